using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Centres;
using NetworkBackend.Lists.Files;
using NetworkBackend.Lists.Matching;
using NetworkBackend.Lists.Rows;
using NetworkBackend.Lists.Tables;
using NetworkBackend.Offerings;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Offerings.Previews;
using NetworkBackend.Web.Desk.OpeningHours;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Offerings.Importing;

/// <summary>Reads the list of a form with its corrections and answers, and compares it with the programme.</summary>
internal sealed class ListReading(IGrainFactory grains, DeskRequest request)
{
    private const int PageSize = 500;

    /// <summary>A list is about this term or the next.</summary>
    private const int MaxDaysAhead = 400;

    /// <summary>Last term's activities explain a list's past dates, and know places.</summary>
    private const int DaysBack = 200;

    private DateOnly Today => request.Context.Site.Today;

    /// <summary>The day from which new times apply; null if the form's is empty, or too far ahead.</summary>
    public DateOnly? TimesFrom
    {
        get
        {
            var typed = request.HasField(ImportedList.TimesFromField)
                ? HoursForm.ParseDate(request.ReadLine(ImportedList.TimesFromField))
                : Today;
            if (typed > Today.AddDays(MaxDaysAhead))
            {
                return null;
            }

            return typed < Today ? Today : typed;
        }
    }

    /// <summary>The list, or why it cannot be read.</summary>
    public async Task<(ImportedList List, string? Error)> Read(CancellationToken cancellation)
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
        ImportedList list = new(text);
        if (lack is not null)
        {
            return (list, lack);
        }

        list = list with
        {
            NotesOnUnreadParts = [.. words.DescribeAssumptionsAndOmissions(table!, file)],
            Access = request.ReadChoice(ImportedList.AccessField, OfferingAccess.WalkIn),
        };
        return (await Compare(list, table!, cancellation), null);
    }

    private async Task<ImportedList> Compare(ImportedList list, ListedTable table, CancellationToken cancellation)
    {
        // Corrections, choices and ticks are by row number: those of another text would go to other rows.
        var isSameText = !request.HasField("lest") || request.ReadText("lest") == list.SourceTextDigest;
        var now = request.Context.Site.Now;
        var centre = (await grains.CentreQueries.GetForDisplay(request.Organisation, cancellation))?.Profile;
        var offerings = (await LoadOfferings(days: 0, cancellation)).Offerings;
        var activities = await LoadActivities(cancellation);
        var knownPlaces = KnownPlaces.Of(request.Organisation, centre?.Contact?.Address, offerings, activities);
        StoredProgramme stored = new(offerings, activities, now);

        RowReader reader = new(table, request.Context.WrittenLanguage, Today, list.Access);
        var fields = table.Rows.Select(reader.CorrectableFieldsOf).ToArray();
        var corrected = isSameText ? table.Rows.Zip(fields, ApplyCorrections).ToArray() : fields;
        var lookups = table.Rows.Zip(corrected, reader.TownNamesToLookUp).SelectMany(it => it);
        var places = await CreatePlaceResolver(centre, knownPlaces, corrected, lookups, cancellation);
        ImmutableArray<ImportedRow> rows =
        [
            .. table.Rows.Zip(corrected, (row, cells) => reader.ToImportedRow(row, cells, places, stored)),
        ];

        ListMatcher matcher = new(stored, await LoadGroupDates(rows, cancellation), row =>
            isSameText ? request.ReadLineOrNull(ImportedList.InputName(ImportedList.ChoiceField, row.Number)) : null
        );
        var matches = matcher.Match(rows);
        var suggestedDay = WantedGroups.SuggestFirstDay(matches, Today);
        var chosenDay = request.HasField(ImportedList.TimesFromField) ? TimesFrom : null;
        FirstDayCorrection correction = new(matches, chosenDay, NorwegianDates.ToLocal(now));
        ListLines lines = new(request, list.SourceTextDigest, chosenDay ?? suggestedDay, correction, knownPlaces);
        var import = grains.OfferingImport(request.Organisation);
        var listed = await lines.Describe(matches, import, cancellation);
        var missing = await lines.DescribeMissing(
            [.. matcher.FindMissingGroups(matches)],
            chosenDay,
            import,
            cancellation
        );
        ImmutableArray<ListLine> all =
        [
            .. listed,
            .. missing.OrderBy(it => it.Preview.Title, NorwegianOrder.NameComparer),
        ];
        var ticked = (list with { Lines = all }).Preview.WithSubmittedTicks(request).Rows;
        return list with
        {
            Rows = rows,
            Lines = [.. all.Zip(ticked, (line, row) => line with { Preview = row })],
            SuggestedTimesFrom = correction.CurrentDay ?? suggestedDay,
            CanCorrectTimesFrom = correction.CurrentDay is not null,
            HasGroupsThatRunOut = matches.Any(WantedGroups.RunsOut),
        };
    }

    private async Task<RowPlaceResolver> CreatePlaceResolver(
        CentreProfile? centre,
        KnownPlaces knownPlaces,
        IEnumerable<RowFields> rows,
        IEnumerable<string> namesInRows,
        CancellationToken cancellation
    )
    {
        PlaceAnswer? FindAnswer(string place) => knownPlaces.Find(place) ?? PlaceQuestion.ReadAnswer(request, place);

        var namesInAnswers = rows.Select(it => FindAnswer(it.Place))
            .OfType<PlaceAnswer>()
            .SelectMany(it => RowPlaceResolver.TownNamesToLookUp("", it.Address ?? "", it.Town ?? "", around: []));
        var names = namesInRows.Concat(namesInAnswers).Concat(RowPlaceResolver.TownNamesToLookUp(centre));
        var towns = await ListedTowns.LookUpTowns(grains, request, names, cancellation);
        return new(request.Organisation, centre, towns, FindAnswer);
    }

    private RowFields ApplyCorrections(ListedRow row, RowFields listed)
    {
        string Of(string field, string value) =>
            request.HasField(ImportedList.InputName(field, row.Number))
                ? request.ReadLine(ImportedList.InputName(field, row.Number), ListFiles.MaxBytes)
                : value;
        return new(
            Of("navn", listed.Title),
            Of("nar", listed.When),
            Of("sted", listed.Place),
            Of("by", listed.Town),
            Of("pris", listed.Price),
            request.ReadChoice(ImportedList.InputName("slag", row.Number), listed.Kind)
        );
    }

    private async Task<ImmutableArray<Occurrence>> LoadGroupDates(
        ImmutableArray<ImportedRow> rows,
        CancellationToken cancellation
    )
    {
        if (rows.Max(it => it.Date?.Day) is not { } lastDay || lastDay < Today)
        {
            return [];
        }

        var days = Math.Min(lastDay.DayNumber - Today.DayNumber, MaxDaysAhead);
        return (await LoadOfferings(days, cancellation)).Dates;
    }

    private Task<OfferingDays> LoadOfferings(int days, CancellationToken cancellation) =>
        grains.OfferingQueries.ListWithDates(
            request.By,
            request.Organisation,
            NorwegianDates.StartOfDay(Today.ToDateTime(TimeOnly.MinValue)),
            days,
            limit: int.MaxValue,
            cancellation
        );

    private async Task<ImmutableArray<ActivityView>> LoadActivities(CancellationToken cancellation)
    {
        var earliest = request.Context.Site.Now.AddDays(-DaysBack);
        ActivityFilter filter = new(request.Organisation, Network: null, Kind: null, State: null, earliest, To: null);
        List<ActivityView> activities = [];
        ImmutableArray<ActivityView> page;
        do
        {
            ActivityCursor? cursor = activities is [.., var last] ? new(last.Dated, last.Id) : null;
            page = await grains.ActivityQueries.List(request.By, filter, cursor, PageSize, cancellation);
            activities.AddRange(page);
        } while (page.Length == PageSize);

        return [.. activities];
    }
}
