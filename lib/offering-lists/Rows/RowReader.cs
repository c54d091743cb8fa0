using NetworkBackend.Lists.Matching;
using NetworkBackend.Lists.Tables;
using NetworkBackend.Lists.Times;
using NetworkBackend.Offerings;
using NetworkBackend.Updates;
using NetworkBackend.Weekly;

namespace NetworkBackend.Lists.Rows;

/// <summary>Makes offerings of the rows of a list.</summary>
/// <param name="table">The list.</param>
/// <param name="language">The language that the centre writes in.</param>
/// <param name="access">How people come, if the row does not say it.</param>
internal sealed class RowReader(ListedTable table, string language, DateOnly today, OfferingAccess access)
{
    private const int MaxTitleLength = 300;
    private const int MaxPriceLength = 200;

    /// <summary>What a row says in the cells that people can correct.</summary>
    public RowFields CorrectableFieldsOf(ListedRow row)
    {
        var listed = NameOf(row);
        var title = listed.Name;
        string[] when = [RowScheduleText.ComposeText(table, row, today), .. listed.Period];
        return new(
            title,
            string.Join(", ", when.Where(it => it.Length > 0)),
            JoinColumnTexts(row, ListColumnMeaning.Place),
            JoinColumnTexts(row, ListColumnMeaning.Town),
            JoinColumnTexts(row, ListColumnMeaning.Price),
            CellTextParser.GuessKind($"{JoinColumnTexts(row, ListColumnMeaning.Kind)} {title}")
        );
    }

    /// <summary>The texts that <see cref="RowPlaceResolver"/> needs the register's answers for.</summary>
    public IEnumerable<string> TownNamesToLookUp(ListedRow row, RowFields fields) =>
        RowPlaceResolver.TownNamesToLookUp(
            fields.Place,
            JoinColumnTexts(row, ListColumnMeaning.Address),
            fields.Town,
            TownNamesAroundRow(row, fields)
        );

    /// <summary>Reads a row.</summary>
    /// <param name="fields">Its cells, with what somebody has corrected.</param>
    /// <param name="places">Says where it is.</param>
    /// <param name="stored">What the centre has. Its only group of this name fills in the times that the row leaves out.</param>
    public ImportedRow ToImportedRow(ListedRow row, RowFields fields, RowPlaceResolver places, StoredProgramme stored)
    {
        var namesake = stored.GroupsNamed(fields.Title) is [var only] ? only.Facts : null;
        var address = JoinColumnTexts(row, ListColumnMeaning.Address);
        var schedule = ReadSchedule(fields.When, namesake?.Times);
        var place = places.Resolve(fields.Place, address, fields.Town, TownNamesAroundRow(row, fields));
        var question = QuestionAboutDamageOrTitle(row, fields)
            ?? schedule.Question
            ?? QuestionAboutTimes(row, fields, schedule.Times)
            ?? QuestionAboutStruckCells(row, fields)
            ?? place.Question
            ?? QuestionAboutPrice(row, fields);
        var audience = JoinColumnTexts(row, ListColumnMeaning.ForWhom);
        return new(row.Number, row.DisplayNumber, string.Join(" | ", row.NonEmptyCellTexts), fields)
        {
            Question = question,
            Remarks = [.. RemarksOn(row, fields), .. schedule.Remarks, .. place.Remarks],
            Facts = question is null ? OfferingFactsOf(row, fields, schedule.Times, place.Place!) : null,
            Date = schedule.Date,
            Address = address,
            HasAudience = audience.Length > 0 && CellTextParser.ParseAudience(audience).IsAll,
            HasAccess = AccessTextOf(row, fields).Length > 0,
            IsPlaceUnknown = place.NeedsAnswer,
        };
    }

    private ListedName NameOf(ListedRow row) => ListedName.Parse(JoinColumnTexts(row, ListColumnMeaning.Title, "\n"));

    /// <summary>What the row's own cell says about how people come, or else its name.</summary>
    private string AccessTextOf(ListedRow row, RowFields fields) =>
        JoinColumnTexts(row, ListColumnMeaning.Access) is { Length: > 0 } cell
            ? cell
            : NameOf(row).Access ?? ListedName.FindAccessPhrase(fields.Title) ?? "";

    private ParsedSchedule ReadSchedule(string text, WeeklyTimes? stored)
    {
        if (text.Length == 0 && stored is not null)
        {
            return new(WeeklyTimes.None);
        }

        var current = stored?.NotEndedOn(today) ?? [];
        TimeSpan[] lengths = [.. current.Select(it => it.TimeOfDay.Length).Distinct()];
        return ParsedSchedule.Read(text, today, lengths is [var length] ? length : null);
    }

    /// <summary>The words in the name of a row and above it that may be a town, the nearest first.</summary>
    private static string[] TownNamesAroundRow(ListedRow row, RowFields fields) =>
        [
            .. CellTextParser.PossibleTownNames(fields.Title, hasFirst: false),
            .. CellTextParser.PossibleTownNames(row.SectionHeading, hasFirst: true),
        ];

    private RowQuestion? QuestionAboutDamageOrTitle(ListedRow row, RowFields fields)
    {
        ListColumnMeaning[] others =
        [
            ListColumnMeaning.Address,
            ListColumnMeaning.About,
            ListColumnMeaning.ForWhom,
            ListColumnMeaning.Contact,
            ListColumnMeaning.Access,
        ];
        var shown = string.Join(
            '\n',
            [
                fields.Title,
                fields.When,
                fields.Place,
                fields.Town,
                fields.Price,
                .. others.Select(it => JoinColumnTexts(row, it)),
            ]
        );
        if (CellMarks.FindSpreadsheetError(shown) is { } damage)
        {
            return new(Unclear.DamagedCell, damage);
        }

        if (fields.Title.Length > MaxTitleLength || !fields.Title.Any(char.IsLetterOrDigit))
        {
            return new(Unclear.NoName);
        }

        return shown.Contains('\uFFFD') ? new(Unclear.BrokenCharacter) : null;
    }

    private RowQuestion? QuestionAboutTimes(ListedRow row, RowFields fields, WeeklyTimes times)
    {
        bool HasLines(params ListColumnMeaning[] about) =>
            about.SelectMany(it => table.CellTextsWithMeaning(row, it)).Any(it => it.Contains('\n'));
        var isSeveral = times.Times.Length > 1 || times.Times.Any(it => it.Days.Length > 1);
        var hasSeveralLines =
            isSeveral
            && HasLines(ListColumnMeaning.Title)
            && HasLines(ListColumnMeaning.When, ListColumnMeaning.Starts);
        if (
            hasSeveralLines
            && fields.Title == CorrectableFieldsOf(row).Title
            && !ParsedSchedule.MentionsEveryWeek(fields.When)
        )
        {
            return new(Unclear.SeveralInRow);
        }

        string[] elsewhere =
        [
            fields.Title,
            row.RhythmHeading ?? "",
            .. table.CellTextsWithMeaning(row, ListColumnMeaning.About),
            .. table.CellTextsWithMeaning(row, null),
        ];
        var isWeekly =
            !times.Times.IsEmpty
            && times.Times.All(it => it is { Every: 1, OfMonth: null })
            && !ParsedSchedule.MentionsEveryWeek(fields.When);
        var rhythm = isWeekly
            ? elsewhere.Select(ParsedSchedule.FindRhythmPhrase).FirstOrDefault(it => it is not null)
            : null;
        var period =
            isWeekly && times is { From: null, Until: null } ? ParsedSchedule.FindPeriodPhrase(fields.Title) : null;
        var phrase = rhythm ?? period;
        return phrase is null ? null : new(Unclear.RhythmElsewhere, phrase);
    }

    /// <summary>An empty cell means free, unless another text names a price.</summary>
    private RowQuestion? QuestionAboutPrice(ListedRow row, RowFields fields)
    {
        string[] elsewhere =
        [
            fields.Title,
            row.SectionHeading,
            .. table.CellTextsWithMeaning(row, ListColumnMeaning.About),
            .. table.CellTextsWithMeaning(row, null),
        ];
        return
            fields.Price.Length == 0
            && elsewhere.Select(CellTextParser.FindPrice).FirstOrDefault(it => it is not null) is { } price
            ? new(Unclear.PriceElsewhere, price)
            : null;
    }

    /// <summary>An empty cell means the centre's own premises, or free. A struck-out one does not.</summary>
    private RowQuestion? QuestionAboutStruckCells(ListedRow row, RowFields fields)
    {
        if (fields.Place.Length == 0 && JoinColumnTexts(row, ListColumnMeaning.Address).Length == 0)
        {
            var isPlaceStruck =
                table.HasOnlyStruckText(row, ListColumnMeaning.Place)
                || table.HasOnlyStruckText(row, ListColumnMeaning.Address)
                || (fields.Town.Length == 0 && table.HasOnlyStruckText(row, ListColumnMeaning.Town));
            if (isPlaceStruck)
            {
                return new(Unclear.StruckPlace);
            }
        }

        return fields.Price.Length == 0 && table.HasOnlyStruckText(row, ListColumnMeaning.Price)
            ? new(Unclear.StruckPrice)
            : null;
    }

    private IEnumerable<RowRemark> RemarksOn(ListedRow row, RowFields fields)
    {
        string[] texts = [fields.Title, fields.When, fields.Place, .. table.CellTextsWithMeaning(row, null)];
        var calledOff = texts
            .Select(CellTextParser.FindCancellationWord)
            .Concat(
                table
                    .CellTextsWithMeaning(row, ListColumnMeaning.About)
                    .Select(CellTextParser.FindCancellationInDescription)
            )
            .Concat(row.SectionHeading.Split('\n').Select(CellTextParser.FindCancellationInHeading));
        if (calledOff.FirstOrDefault(it => it is not null) is { } word)
        {
            yield return new(RemarkKind.CalledOff, word);
        }

        if (row.IsEndAssumed && fields.When == CorrectableFieldsOf(row).When)
        {
            yield return new(RemarkKind.EndAssumed);
        }

        if (
            table.TextsWithoutHeading(row).Where(it => it.Any(char.IsLetter) || it.Length > 3).ToArray() is
            { Length: > 0 } outside
        )
        {
            yield return new(RemarkKind.OutsideColumns, [.. outside]);
        }
    }

    private OfferingFacts OfferingFactsOf(ListedRow row, RowFields fields, WeeklyTimes times, OfferingPlace place)
    {
        var (forWhom, isAll) = CellTextParser.ParseAudience(JoinColumnTexts(row, ListColumnMeaning.ForWhom));
        var accessText = AccessTextOf(row, fields);
        var (way, isClear) = CellTextParser.ParseAccess(accessText, access);
        var price = CellTextParser.NormalisePrice(fields.Price);
        var contact = JoinColumnTexts(row, ListColumnMeaning.Contact);

        // What no field can hold, people read in the list's own words. These labels are the same in Bokmål and Nynorsk.
        string?[] about =
        [
            .. table.CellTextsWithMeaning(row, ListColumnMeaning.About).SelectMany(it => it.Split('\n')),
            isAll ? null : $"For: {JoinColumnTexts(row, ListColumnMeaning.ForWhom)}",
            isClear ? null : $"Påmelding: {accessText}",
            contact.Length == 0 ? null : $"Kontakt: {contact}",
            price?.Length > MaxPriceLength ? price : null,
        ];
        UpdateText text = new(language, fields.Title, string.Join("\n\n", about.OfType<string>()));
        return new(
            fields.Kind,
            [text],
            Topics: [],
            forWhom,
            Languages: [],
            price?.Length > MaxPriceLength ? $"{price[..(MaxPriceLength - 1)]}…" : price,
            times,
            way,
            place,
            FirstTime: null
        );
    }

    private string JoinColumnTexts(ListedRow row, ListColumnMeaning meaning, string betweenLines = ", ") =>
        string.Join(
            ", ",
            table
                .CellTextsWithMeaning(row, meaning)
                .Where(it => it is not ("-" or "–"))
                .Select(it => string.Join(betweenLines, it.Split('\n').Select(line => line.TrimEnd(','))))
        );
}
