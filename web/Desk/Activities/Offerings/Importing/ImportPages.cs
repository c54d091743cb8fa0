using System.Globalization;
using Microsoft.AspNetCore.Http;
using NetworkBackend.Lists;
using NetworkBackend.Lists.Files;
using NetworkBackend.Lists.Rows;
using NetworkBackend.Lists.Tables;
using NetworkBackend.Offerings;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Offerings.Previews;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.UnsavedTexts;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Offerings.Importing;

/// <summary>
/// Makes offerings of the list that a centre has in Excel or Word. The list travels with the form; nothing is stored
/// before somebody says so.
/// </summary>
internal sealed class ImportPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    public static DeskMenuEntry MenuEntry { get; } =
        new(6, links => links.ImportOfferings, at => at.Words.FromAList)
        {
            HelpTopics = words => words.HelpWithLists,
            Part = MenuPart.More,
            IsVisibleTo = at => at.IsCentre && at.MayEdit,
        };

    public ImmutableArray<DeskPage> Pages =>
        [
            new("offeringListPage", "GET", DeskLinks.Routes.ImportOfferings, Role.Editor, Show),
            new("importOfferings", "POST", DeskLinks.Routes.ImportOfferings, Role.Editor, PreviewOrImport)
            {
                FindPublicTexts = ReadTextsToPublish,
                AllowedButtonValues = ImportButtons.All,
            },
        ];

    /// <summary>An empty page, or the list that somebody has not finished.</summary>
    private async Task<DeskResponse> Show(DeskRequest request, CancellationToken cancellation)
    {
        var unsaved = await UnsavedForms.WithUnsavedText(request, $"{request.Path}#");
        return await renderer.RenderDeskPage<ImportPage>(
            request.Context,
            unsaved.HasField("liste") ? (await ReadList(unsaved, cancellation)).List : ImportedList.None
        );
    }

    private async Task<DeskResponse> PreviewOrImport(DeskRequest request, CancellationToken cancellation)
    {
        var (list, error) = await ReadList(request, cancellation);
        var button = request.PressedButton;
        if (error is not null || button is not (ImportButtons.Publish or ImportButtons.Draft))
        {
            return await RenderPreview(request.Context.WithError(error), list);
        }

        if (list.IsAlreadyImported)
        {
            return (
                await RenderPreview(request.Context with { SuccessMessage = request.Context.Words.ListIsStored }, list)
            ) with
            {
                ClearsUnsavedText = true,
            };
        }

        if (!list.Rows.Any(row => row.State == ImportedState.Ready))
        {
            return await RenderPreview(request.Context.WithError(request.Context.Words.NothingToSave), list);
        }

        if (request.HasField("lest") && !list.MatchesShownPreview(request.ReadText("lest"), request.ReadText("vist")))
        {
            return await RenderPreview(request.Context.WithError(request.Context.Words.LookOnceMore), list);
        }

        var offerings = list
            .Rows.Where(row => row.IsIncludedInImport)
            .Select(row => new ListedOffering(request.DeriveId<OfferingId>("off", $":{row.Number}"), row.Facts!));
        var results = await grains
            .OfferingImport(request.Organisation)
            .Import(request.CreateCommand(), [.. offerings], button == ImportButtons.Publish, cancellation);
        list = list with { Rows = list.Rows.WithResults(results, (row, result) => row.WithImportResult(result)) };
        var number = results.Count(result => result.Succeeded);
        var page = await RenderPreview(
            number == 0
                ? request.Context
                : request.Context with
                {
                    SuccessMessage = request.Context.Words.ListSavedMessage(number, button == ImportButtons.Publish),
                },
            list
        );
        return page with { ClearsUnsavedText = !list.Rows.Any(row => row.State == ImportedState.Asked) };
    }

    /// <summary>Reads the file, or the text with its corrections.</summary>
    private async Task<(ImportedList List, string? Error)> ReadList(DeskRequest request, CancellationToken cancellation)
    {
        var words = request.Context.Words;
        ListFile? file = null;
        if (request.SubmittedFields.Files["fil"] is { Length: > 0 } chosen)
        {
            (file, var fileError) =
                chosen.Length > ListFiles.MaxBytes
                    ? (null, ListFileError.TooLarge)
                    : ListFiles.Read((await request.ReadFile("fil", cancellation))!);
            if (fileError is { } error)
            {
                return (ImportedList.None, words.DescribeFileError(error));
            }
        }

        var text = (file?.TableText ?? request.ReadText("liste", ListFiles.MaxBytes))
            .ReplaceLineEndings("\n")
            .Replace("\0", "", StringComparison.Ordinal)
            .Trim('\uFEFF');
        var table = ListedTable.FindIn(text);
        var lack = table switch
        {
            _ when string.IsNullOrWhiteSpace(text) => words.NoListYet,
            null => words.NoHeadings,
            { IsTooLong: true } => words.DescribeFileError(ListFileError.TooManyRows),
            { Rows.IsEmpty: true } => string.Join(
                ' ',
                words.DescribeAssumptionsAndOmissions(table, file).Prepend(words.NoRowsBelow)
            ),
            _ => null,
        };
        var list = ImportedList.None with { SourceText = text };
        if (lack is not null)
        {
            return (list, lack);
        }

        var filled = list with
        {
            NotesOnUnreadParts = [.. words.DescribeAssumptionsAndOmissions(table!, file)],
            Rows = await ReadRows(request, list, table!, cancellation),
        };
        return (filled, null);
    }

    private async Task<ImmutableArray<ImportedRow>> ReadRows(
        DeskRequest request,
        ImportedList list,
        ListedTable table,
        CancellationToken cancellation
    )
    {
        // Corrections are by row number: those of another text would go to other rows.
        var isSame = !request.HasField("lest") || request.ReadText("lest") == list.SourceTextDigest;
        RowReader reader = new(
            table,
            request.Context.WrittenLanguage,
            request.Context.Site.Today,
            request.ReadChoice("komme", OfferingAccess.ContactFirst)
        );
        var rows = table
            .Rows.Select(row =>
                (
                    Row: row,
                    Fields: isSame
                        ? ApplyCorrections(request, row.Number, reader.CorrectableFieldsOf(row))
                        : reader.CorrectableFieldsOf(row)
                )
            )
            .ToArray();
        var centre = (await grains.CentreQueries.Shown(request.Organisation, cancellation))?.Profile;
        var named = rows.SelectMany(one => reader.TownNamesToLookUp(one.Row, one.Fields))
            .Concat(RowPlaceResolver.TownNamesToLookUp(centre));
        RowPlaceResolver places = new(centre, await ListedTowns.LookUpTowns(grains, request, named, cancellation));

        // What the list calls off is left out until somebody who has seen the preview takes it in.
        var ticked = isSame ? request.SubmittedFields["uten"] : default;
        bool IsLeftOut(ImportedRow row) =>
            ticked.Contains(row.Number.ToString(CultureInfo.InvariantCulture))
            || (
                !(isSame && request.HasField("lest")) && row.Remarks.Any(remark => remark.Kind == RemarkKind.CalledOff)
            );

        var read = rows.Select(one => reader.ToImportedRow(one.Row, one.Fields, places))
            .Select(row => IsLeftOut(row) ? row with { State = ImportedState.LeftOut } : row)
            .ToArray();
        var matches = await grains
            .OfferingImport(request.Organisation)
            .Compare(request.By, read.FactsOfIncludedRows(), cancellation);
        return read.WithResults(matches, (row, match) => row.WithComparisonResult(match));
    }

    private static RowFields ApplyCorrections(DeskRequest request, int number, RowFields listed)
    {
        string Of(string field, string value) =>
            request.HasField(ImportedList.InputName(field, number))
                ? request.ReadLine(ImportedList.InputName(field, number), ListFiles.MaxBytes)
                : value;
        return new(
            Of("navn", listed.Title),
            Of("nar", listed.When),
            Of("sted", listed.Place),
            Of("by", listed.Town),
            Of("pris", listed.Price),
            request.ReadChoice(ImportedList.InputName("slag", number), listed.Kind)
        );
    }

    private async Task<TextsToPublish?> ReadTextsToPublish(DeskRequest request, CancellationToken cancellation)
    {
        if (request.PressedButton != ImportButtons.Publish)
        {
            return null;
        }

        var (list, _) = await ReadList(request, cancellation);
        var texts = list
            .Rows.Where(row => row.State == ImportedState.Ready)
            .Select(row =>
                new[]
                {
                    TextsToPublish.JoinTitleAndBody(row.Facts!.Texts[0]),
                    row.Facts.Price,
                    row.Facts.Place.Venue,
                    row.Facts.Place.Address,
                }
            )
            .Select(parts => string.Join("\n\n", parts.OfType<string>()));
        return TextsToPublish.FromFormTexts([], texts);
    }

    /// <summary>
    /// Shows the list as it was read. Corrections in the form may be those of another list, so the rows show their own.
    /// </summary>
    private Task<DeskResponse> RenderPreview(DeskContext at, ImportedList list)
    {
        var fields = at.SubmittedFields.Where(it => it.Key is "komme" or PersonalDataQuestion.Confirmed).ToDictionary();
        fields["liste"] = list.SourceText;
        fields["uten"] = list
            .Rows.Where(it => it.State == ImportedState.LeftOut)
            .Select(it => $"{it.Number}")
            .ToArray();
        return renderer.RenderDeskPage<ImportPage>(at with { SubmittedFields = new FormCollection(fields) }, list);
    }
}
