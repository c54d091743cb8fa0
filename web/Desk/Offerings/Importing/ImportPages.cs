using System.Collections.Immutable;
using System.Globalization;
using Microsoft.AspNetCore.Http;
using NetworkBackend.Callers;
using NetworkBackend.Lists;
using NetworkBackend.Lists.Files;
using NetworkBackend.Lists.Rows;
using NetworkBackend.Lists.Tables;
using NetworkBackend.Offerings;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.UnsavedTexts;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Offerings.Importing;

/// <summary>
/// Makes offerings of the list that a centre has in Excel or Word. The list travels with the form; nothing is stored before somebody says so.
/// </summary>
internal sealed class ImportPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    public ImmutableArray<DeskPage> Pages =>
        [
            new("offeringListPage", "GET", DeskLinks.Routes.ImportOfferings, Role.Editor, Show),
            new("importOfferings", "POST", DeskLinks.Routes.ImportOfferings, Role.Editor, Answer)
            {
                Publishes = Public,
                Buttons = ImportButtons.All,
            },
        ];

    /// <summary>An empty page, or the list that somebody has not finished.</summary>
    private async Task<DeskResponse> Show(DeskRequest request, CancellationToken cancellation)
    {
        var unsaved = await UnsavedForms.WithText(request, $"{request.Path}#");
        return await renderer.Desk<ImportPage>(
            request.At,
            unsaved.Has("liste") ? (await Read(unsaved, cancellation)).List : ImportedList.None
        );
    }

    private async Task<DeskResponse> Answer(DeskRequest request, CancellationToken cancellation)
    {
        var (list, error) = await Read(request, cancellation);
        var button = request.Button;
        if (error is not null || button is not (ImportButtons.Publish or ImportButtons.Draft))
        {
            return await Page(request.At.With(error), list);
        }

        if (list.IsStored)
        {
            return (await Page(request.At with { Done = request.At.Words.ListIsStored }, list)) with
            {
                HasSaved = true,
            };
        }

        if (!list.Rows.Any(row => row.State == ImportedState.Ready))
        {
            return await Page(request.At.With(request.At.Words.NothingToSave), list);
        }

        if (request.Has("lest") && !list.WasShown(request.Text("lest"), request.Text("vist")))
        {
            return await Page(request.At.With(request.At.Words.LookOnceMore), list);
        }

        var offerings = list
            .Rows.Where(row => row.IsIncludedInImport)
            .Select(row => new ListedOffering(request.Made<OfferingId>("off", $":{row.Number}"), row.Facts!));
        var results = await grains
            .OfferingImport(request.Organisation)
            .Import(request.Command(), [.. offerings], button == ImportButtons.Publish, cancellation);
        list = list with { Rows = list.Rows.WithResults(results, (row, result) => row.WithImportResult(result)) };
        var number = results.Count(result => result.Succeeded);
        var page = await Page(
            number == 0
                ? request.At
                : request.At with
                {
                    Done = request.At.Words.ListSaved(number, button == ImportButtons.Publish),
                },
            list
        );
        return page with { HasSaved = !list.Rows.Any(row => row.State == ImportedState.Asked) };
    }

    /// <summary>Reads the file, or the text with its corrections.</summary>
    private async Task<(ImportedList List, string? Error)> Read(DeskRequest request, CancellationToken cancellation)
    {
        var words = request.At.Words;
        ListFile? file = null;
        if (request.Form.Files["fil"] is { Length: > 0 } chosen)
        {
            (file, var wrong) =
                chosen.Length > ListFiles.Largest
                    ? (null, ListFileError.TooLarge)
                    : ListFiles.Read((await request.File("fil", cancellation))!);
            if (wrong is { } error)
            {
                return (ImportedList.None, words.Of(error));
            }
        }

        var text = (file?.TableText ?? request.Text("liste", ListFiles.Largest))
            .ReplaceLineEndings("\n")
            .Replace("\0", "", StringComparison.Ordinal)
            .Trim('\uFEFF');
        var table = ListedTable.FindIn(text);
        var lack = table switch
        {
            _ when string.IsNullOrWhiteSpace(text) => words.NoListYet,
            null => words.NoHeadings,
            { IsTooLong: true } => words.Of(ListFileError.TooManyRows),
            { Rows.IsEmpty: true } => string.Join(' ', words.NotesOn(table, file).Prepend(words.NoRowsBelow)),
            _ => null,
        };
        var list = ImportedList.None with { Text = text };
        if (lack is not null)
        {
            return (list, lack);
        }

        var filled = list with
        {
            Notes = [.. words.NotesOn(table!, file)],
            Rows = await Rows(request, list, table!, cancellation),
        };
        return (filled, null);
    }

    private async Task<ImmutableArray<ImportedRow>> Rows(
        DeskRequest request,
        ImportedList list,
        ListedTable table,
        CancellationToken cancellation
    )
    {
        // Corrections are by row number: those of another text would go to other rows.
        var isSame = !request.Has("lest") || request.Text("lest") == list.Digest;
        RowReader reader = new(
            table,
            request.At.WrittenLanguage,
            request.At.Site.Today,
            request.Choice("komme", OfferingAccess.ContactFirst)
        );
        var rows = table
            .Rows.Select(row =>
                (Row: row, Fields: isSame ? Corrected(request, row.Number, reader.CorrectableFieldsOf(row)) : reader.CorrectableFieldsOf(row))
            )
            .ToArray();
        var centre = (await grains.CentreQueries.Shown(request.Organisation, cancellation))?.Profile;
        var named = rows.SelectMany(one => reader.TownNamesToLookUp(one.Row, one.Fields)).Concat(RowPlaceResolver.TownNamesToLookUp(centre));
        RowPlaceResolver places = new(centre, await ListedTowns.Find(grains, request, named, cancellation));

        // What the list calls off is left out until somebody who has seen the preview takes it in.
        var ticked = isSame ? request.Form["uten"] : default;
        bool IsLeftOut(ImportedRow row) =>
            ticked.Contains(row.Number.ToString(CultureInfo.InvariantCulture))
            || (!(isSame && request.Has("lest")) && row.Remarks.Any(remark => remark.Kind == RemarkKind.CalledOff));

        var read = rows.Select(one => reader.ToImportedRow(one.Row, one.Fields, places))
            .Select(row => IsLeftOut(row) ? row with { State = ImportedState.LeftOut } : row)
            .ToArray();
        var matches = await grains
            .OfferingImport(request.Organisation)
            .Compare(request.By, read.FactsOfIncludedRows(), cancellation);
        return read.WithResults(matches, (row, match) => row.WithComparisonResult(match));
    }

    private static RowFields Corrected(DeskRequest request, int number, RowFields listed)
    {
        string Of(string field, string value) =>
            request.Has(ImportedList.NameOf(field, number))
                ? request.Line(ImportedList.NameOf(field, number), ListFiles.Largest)
                : value;
        return new(
            Of("navn", listed.Title),
            Of("nar", listed.When),
            Of("sted", listed.Place),
            Of("by", listed.Town),
            Of("pris", listed.Price),
            request.Choice(ImportedList.NameOf("slag", number), listed.Kind)
        );
    }

    private async Task<PublicForm?> Public(DeskRequest request, CancellationToken cancellation)
    {
        if (request.Button != ImportButtons.Publish)
        {
            return null;
        }

        var (list, _) = await Read(request, cancellation);
        var texts = list
            .Rows.Where(row => row.State == ImportedState.Ready)
            .Select(row =>
                new[]
                {
                    PublicForm.TextOf(row.Facts!.Texts[0]),
                    row.Facts.Price,
                    row.Facts.Place.Venue,
                    row.Facts.Place.Address,
                }
            )
            .Select(parts => string.Join("\n\n", parts.OfType<string>()));
        return PublicForm.Of([], texts);
    }

    /// <summary>Shows the list as it was read. Corrections in the form may be those of another list, so the rows show their own.</summary>
    private Task<DeskResponse> Page(DeskContext at, ImportedList list)
    {
        var fields = at.Form.Where(it => it.Key is "komme" or PersonalDataQuestion.Confirmed).ToDictionary();
        fields["liste"] = list.Text;
        fields["uten"] = list
            .Rows.Where(it => it.State == ImportedState.LeftOut)
            .Select(it => $"{it.Number}")
            .ToArray();
        return renderer.Desk<ImportPage>(at with { Form = new FormCollection(fields) }, list);
    }
}
