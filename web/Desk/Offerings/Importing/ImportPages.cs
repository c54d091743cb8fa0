using System.Collections.Immutable;
using System.Globalization;
using NetworkBackend.Callers;
using NetworkBackend.Offerings;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.UnsavedTexts;
using NetworkBackend.Web.Layout;
using NetworkBackend.Weekly;

namespace NetworkBackend.Web.Desk.Offerings.Importing;

/// <summary>A list of offerings at the desk.</summary>
/// <param name="Text">The list as text; empty before there is one.</param>
/// <param name="Rows">What was read.</param>
public sealed record ImportedList(string Text, ImmutableArray<ImportedRow> Rows)
{
    public static ImportedList None { get; } = new("", []);

    /// <summary>What was not read, and why.</summary>
    public ImmutableArray<string> Notes { get; init; } = [];

    /// <summary>A short digest of the text. Corrections belong to this text only.</summary>
    public string Digest => RenderedForms.Digest([Text]);
}

/// <summary>
/// Makes offerings of the list that a centre has in Excel or Word. The list travels with the form; nothing is stored before somebody says so.
/// </summary>
internal sealed class ImportPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    /// <summary>Publishes all rows that are clear.</summary>
    public const string Publish = "publiser";

    /// <summary>Saves them as drafts.</summary>
    public const string Draft = "utkast";

    private const int MostStored = 1000;
    private const int MostTowns = 40;
    private const int AtOnce = 8;

    public static DeskMenuEntry Menu { get; } = new(10, "/tilbud/liste", at => at.Words.FromAList)
    {
        Help = words => words.HelpWithLists, IsMore = true, IsFor = at => at.IsCentre && at.MayEdit,
    };

    public ImmutableArray<DeskPage> Pages =>
    [
        new("offeringListPage", "GET", "/desk/{organisation}/tilbud/liste", Role.Editor, Show),
        new("importOfferings", "POST", "/desk/{organisation}/tilbud/liste", Role.Editor, Answer) { Publishes = Public },
    ];

    /// <summary>An empty page, or the list that somebody has not finished.</summary>
    private async Task<DeskResponse> Show(DeskRequest it, CancellationToken cancellation) =>
        await Page(it.At, it.Text("liste", ListFiles.Largest).Trim().Length > 0 ? (await Read(it, cancellation)).List : ImportedList.None);

    private async Task<DeskResponse> Answer(DeskRequest it, CancellationToken cancellation)
    {
        var (list, error) = await Read(it, cancellation);
        var button = it.Text("knapp");
        if (error is not null || button is not (Publish or Draft))
        {
            return await Page(it.At.With(error), list);
        }

        var ready = list.Rows.Where(row => row.State == ImportedState.Ready).ToArray();
        if (ready.Length == 0)
        {
            return await Page(it.At.With(it.At.Words.NothingToSave), list);
        }

        Dictionary<int, ImportedRow> saved = [];
        foreach (var some in ready.Chunk(AtOnce))
        {
            foreach (var row in await Task.WhenAll(some.Select(row => Create(it, row, button == Publish, cancellation))))
            {
                saved[row.Number] = row;
            }
        }

        list = list with { Rows = [.. list.Rows.Select(row => saved.GetValueOrDefault(row.Number, row))] };
        var number = saved.Values.Count(row => row.State != ImportedState.Asked);
        var page = await Page(number == 0 ? it.At : it.At with { Done = it.At.Words.ListSaved(number, button == Publish) }, list);
        return page with { HasSaved = !list.Rows.Any(row => row.State == ImportedState.Asked) };
    }

    private async Task<ImportedRow> Create(DeskRequest it, ImportedRow row, bool isPublic, CancellationToken cancellation)
    {
        var step = string.Create(CultureInfo.InvariantCulture, $":{row.Number}");
        var made = await grains.Offering(it.Made<OfferingId>("off", step)).Create(it.Command(step), it.Organisation, row.Facts!, isPublic, cancellation);
        return made.Succeeded ? row with { State = isPublic ? ImportedState.Published : ImportedState.Drafted, Note = null }
            : row with { State = ImportedState.Asked, Note = it.At.Words.RefusalOf(made.Refusal) };
    }

    /// <summary>Reads the file, or the text with its corrections.</summary>
    private async Task<(ImportedList List, string? Error)> Read(DeskRequest it, CancellationToken cancellation)
    {
        var words = it.At.Words;
        ListFile? file = null;
        if (it.Form.Files["fil"] is { Length: > 0 } chosen)
        {
            (file, var wrong) = chosen.Length > ListFiles.Largest ? (null, ListFileError.TooLarge)
                : ListFiles.Read((await it.File("fil", cancellation))!);
            if (wrong is { } error)
            {
                return (ImportedList.None, words.Of(error));
            }
        }

        var text = (file?.Text ?? it.Text("liste", ListFiles.Largest)).ReplaceLineEndings("\n").Replace("\0", "", StringComparison.Ordinal).Trim('\uFEFF');
        var table = ListedTable.In(text);
        if (table is null or { Rows.Length: 0 or > ListedTable.MostRows })
        {
            return (ImportedList.None with { Text = text }, text.Trim().Length == 0 ? words.NoListYet : table is null ? words.NoHeadings
                : table.Rows.IsEmpty ? words.NoRowsBelow : words.TooManyRows);
        }

        var list = new ImportedList(text, []) with
        {
            Notes =
            [
                .. table.Unused.ToArray() is { Length: > 0 } unused ? new[] { words.UnusedColumns(unused) } : [],
                .. file is { Name: { } name, Others.IsEmpty: false } ? new[] { words.SheetRead(name, file.Others) } : [],
            ],
        };
        return (list with { Rows = await Rows(it, list, table, cancellation) }, null);
    }

    private async Task<ImmutableArray<ImportedRow>> Rows(DeskRequest it, ImportedList list, ListedTable table, CancellationToken cancellation)
    {
        // Corrections are by row number: those of another text would go to other rows.
        var isSame = !it.Has("lest") || it.Text("lest") == list.Digest;
        string? Corrected(int number, string field) =>
            string.Create(CultureInfo.InvariantCulture, $"{field}-{number}") is var name && isSame && it.Has(name) ? it.Line(name, 1000) : null;

        var today = DateOnly.FromDateTime(NorwegianDates.Local(it.At.Site.Now));
        RowReader reader = new(
            it.At.Words, (await grains.Centre(it.Organisation).Get(cancellation)).Value?.Profile, it.At.WrittenLanguage, today,
            it.Choice("komme", OfferingAccess.ContactFirst), await Towns(table, number => Corrected(number, "sted"), today, cancellation));
        var stored = (await grains.OfferingQueries.List(it.By, it.Organisation, null, MostStored, cancellation))
            .Where(one => one.State != OfferingState.Ended).SelectMany(one => one.Facts.Texts.Select(text => (Name: Folded(text.Title), one.Facts.Times)))
            .ToLookup(one => one.Name, one => TimesOf(one.Times));
        HashSet<(string, string)> seen = [];
        var rows = ImmutableArray.CreateBuilder<ImportedRow>();
        string? day = null;
        foreach (var row in table.Rows)
        {
            if (reader.DayAbove(row) is { } above)
            {
                day = above;
                continue;
            }

            var read = reader.Read(table, row, day, field => Corrected(row.Number, field));
            var times = read.Facts is { } facts ? TimesOf(facts.Times) : "";
            var same = stored[Folded(read.Title)];
            rows.Add(isSame && it.Form["uten"].Contains(row.Number.ToString(CultureInfo.InvariantCulture)) ? read with { State = ImportedState.LeftOut }
                : read.Facts is null ? read
                : same.Contains(times) || !seen.Add((Folded(read.Title), times)) ? read with { State = ImportedState.Stored }
                : same.Any() ? read with { Note = it.At.Words.HasOtherTimes } : read);
        }

        return rows.ToImmutable();
    }

    /// <summary>The towns that the list names.</summary>
    private async Task<Dictionary<string, string?>> Towns(
        ListedTable table, Func<int, string?> corrected, DateOnly today, CancellationToken cancellation)
    {
        Dictionary<string, string?> towns = new(StringComparer.OrdinalIgnoreCase);
        var named = table.Rows.SelectMany(row => table.Texts(row, ListColumn.Town).Concat(
            new[] { ListColumn.Place, ListColumn.Address }.SelectMany(it => table.Texts(row, it)).Append(corrected(row.Number) ?? "")
                .SelectMany(RowReader.TownsIn)));
        foreach (var name in named.Distinct(StringComparer.OrdinalIgnoreCase).Take(MostTowns))
        {
            // The search also guesses: "Kafeen" is no town.
            var found = (await grains.AgendaQueries.Read(new(today, today) { Place = name }, null, 1, cancellation)).Place?.Name;
            towns[name] = string.Equals(found, name, StringComparison.OrdinalIgnoreCase) ? found : null;
        }

        return towns;
    }

    private static string Folded(string title) =>
        string.Join(' ', title.ToLowerInvariant().Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));

    /// <summary>Days and times in one form, because the same week can be written in several.</summary>
    private static string TimesOf(WeeklyTimes times) => string.Join(';', times.Times
        .SelectMany(it => it.Days.Select(
            day => string.Create(CultureInfo.InvariantCulture, $"{(int)day} {it.Starts:HHmm}-{it.Ends:HHmm} {it.Every} {it.OfMonth}")))
        .Distinct().Order(StringComparer.Ordinal));

    private async Task<PublicForm?> Public(DeskRequest it, CancellationToken cancellation) => it.Text("knapp") != Publish ? null : PublicForm.Of(
        [], (await Read(it, cancellation)).List.Rows.Where(row => row.State == ImportedState.Ready).Select(row => string.Join("\n\n", new[]
        {
            PublicForm.TextOf(row.Facts!.Texts[0]), row.Facts.Price, row.Facts.Place.Venue, row.Facts.Place.Address,
        }.OfType<string>())));

    private async Task<DeskResponse> Page(DeskContext at, ImportedList list) => await renderer.Desk<ImportPage>(at, list);
}
