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
    private const int LongestTitle = 300;
    private const int LongestPrice = 200;

    /// <summary>What a row says in the cells that people can correct.</summary>
    public RowFields FieldsOf(ListedRow row)
    {
        var title = Joined(row, ListColumn.Title, " ");
        return new(
            title,
            RowTimes.Of(table, row, today),
            Joined(row, ListColumn.Place),
            Joined(row, ListColumn.Town),
            Joined(row, ListColumn.Price),
            CellWords.KindOf($"{Joined(row, ListColumn.Kind)} {title}")
        );
    }

    /// <summary>The texts that <see cref="RowPlaces"/> needs the register's answers for.</summary>
    public IEnumerable<string> TownsIn(ListedRow row, RowFields fields) =>
        RowPlaces.ToLookUp(fields.Place, Joined(row, ListColumn.Address), fields.Town, NamesAround(row, fields));

    /// <summary>Reads a row.</summary>
    /// <param name="fields">Its cells, with what somebody has corrected.</param>
    /// <param name="places">Says where it is.</param>
    public ImportedRow Read(ListedRow row, RowFields fields, RowPlaces places)
    {
        var when = WhenInWords.Read(fields.When, today);
        var place = places.Of(fields.Place, Joined(row, ListColumn.Address), fields.Town, NamesAround(row, fields));
        var question = AboutTexts(row, fields)
            ?? when.Question
            ?? AboutTimes(row, fields, when.Times)
            ?? AboutStrokes(row, fields)
            ?? place.Question
            ?? AboutPrice(row, fields);
        return new(row.Number, row.Name, string.Join(" | ", row.Texts), fields)
        {
            State = question is null ? ImportedState.Ready : ImportedState.Asked,
            Question = question,
            Remarks = [.. RemarksOn(row, fields), .. when.Remarks, .. place.Remarks],
            Facts = question is null ? FactsOf(row, fields, when.Times, place.Place!) : null,
        };
    }

    /// <summary>The words in the name of a row and above it that may be a town, the nearest first.</summary>
    private static string[] NamesAround(ListedRow row, RowFields fields) =>
        [.. CellWords.NamesIn(fields.Title, hasFirst: false), .. CellWords.NamesIn(row.Heading, hasFirst: true)];

    private RowQuestion? AboutTexts(ListedRow row, RowFields fields)
    {
        ListColumn[] others =
        [
            ListColumn.Address,
            ListColumn.About,
            ListColumn.ForWhom,
            ListColumn.Contact,
            ListColumn.Access,
        ];
        var shown = string.Join(
            '\n',
            [
                fields.Title,
                fields.When,
                fields.Place,
                fields.Town,
                fields.Price,
                .. others.Select(it => Joined(row, it)),
            ]
        );
        if (CellMarks.DamageIn(shown) is { } damage)
        {
            return new(Unclear.DamagedCell, damage);
        }

        if (fields.Title.Length > LongestTitle || !fields.Title.Any(char.IsLetterOrDigit))
        {
            return new(Unclear.NoName);
        }

        return shown.Contains('\uFFFD') ? new(Unclear.BrokenCharacter) : null;
    }

    private RowQuestion? AboutTimes(ListedRow row, RowFields fields, WeeklyTimes times)
    {
        bool HasLines(params ListColumn[] about) =>
            about.SelectMany(it => table.Texts(row, it)).Any(it => it.Contains('\n'));
        var isSeveral = times.Times.Length > 1 || times.Times.Any(it => it.Days.Length > 1);
        var hasSeveralLines = isSeveral && HasLines(ListColumn.Title) && HasLines(ListColumn.When, ListColumn.Starts);
        if (hasSeveralLines && fields.Title == FieldsOf(row).Title && !WhenInWords.SaysEveryWeek(fields.When))
        {
            return new(Unclear.SeveralInRow);
        }

        string[] elsewhere =
        [
            fields.Title,
            row.Section ?? "",
            .. table.Texts(row, ListColumn.About),
            .. table.Texts(row, null),
        ];
        var isWeekly =
            !times.Times.IsEmpty
            && times.Times.All(it => it is { Every: 1, OfMonth: null })
            && !WhenInWords.SaysEveryWeek(fields.When);
        var rhythm = isWeekly ? elsewhere.Select(WhenInWords.RhythmIn).FirstOrDefault(it => it is not null) : null;
        var period = isWeekly && times is { From: null, Until: null } ? WhenInWords.PeriodIn(fields.Title) : null;
        var phrase = rhythm ?? period;
        return phrase is null ? null : new(Unclear.RhythmElsewhere, phrase);
    }

    /// <summary>An empty cell means free, unless another text names a price.</summary>
    private RowQuestion? AboutPrice(ListedRow row, RowFields fields)
    {
        string[] elsewhere =
        [
            fields.Title,
            row.Heading,
            .. table.Texts(row, ListColumn.About),
            .. table.Texts(row, null),
        ];
        return
            fields.Price.Length == 0
            && elsewhere.Select(CellWords.PriceIn).FirstOrDefault(it => it is not null) is { } price
            ? new(Unclear.PriceElsewhere, price)
            : null;
    }

    /// <summary>An empty cell means the centre's house, or free. A struck-out one does not.</summary>
    private RowQuestion? AboutStrokes(ListedRow row, RowFields fields)
    {
        if (fields.Place.Length == 0 && Joined(row, ListColumn.Address).Length == 0)
        {
            var isPlaceStruck =
                table.IsStruck(row, ListColumn.Place)
                || table.IsStruck(row, ListColumn.Address)
                || (fields.Town.Length == 0 && table.IsStruck(row, ListColumn.Town));
            if (isPlaceStruck)
            {
                return new(Unclear.StruckPlace);
            }
        }

        return fields.Price.Length == 0 && table.IsStruck(row, ListColumn.Price) ? new(Unclear.StruckPrice) : null;
    }

    private IEnumerable<RowRemark> RemarksOn(ListedRow row, RowFields fields)
    {
        string[] texts = [fields.Title, fields.When, fields.Place, .. table.Texts(row, null)];
        var calledOff = texts
            .Select(CellWords.CalledOffIn)
            .Concat(table.Texts(row, ListColumn.About).Select(CellWords.CalledOffInDescription))
            .Concat(row.Heading.Split('\n').Select(CellWords.CalledOffInHeading));
        if (calledOff.FirstOrDefault(it => it is not null) is { } word)
        {
            yield return new(RemarkKind.CalledOff, word);
        }

        if (row.IsEndAssumed && fields.When == FieldsOf(row).When)
        {
            yield return new(RemarkKind.EndAssumed);
        }

        if (
            table.Unheaded(row).Where(it => it.Any(char.IsLetter) || it.Length > 3).ToArray() is { Length: > 0 } outside
        )
        {
            yield return new(RemarkKind.OutsideColumns, [.. outside]);
        }
    }

    private OfferingFacts FactsOf(ListedRow row, RowFields fields, WeeklyTimes times, OfferingPlace place)
    {
        var (forWhom, isAll) = CellWords.People(Joined(row, ListColumn.ForWhom));
        var (way, isClear) = CellWords.AccessOf(Joined(row, ListColumn.Access), access);
        var price = CellWords.PriceOf(fields.Price);
        var contact = Joined(row, ListColumn.Contact);

        // What no field can hold, people read in the list's own words. These labels are the same in Bokmål and Nynorsk.
        string?[] about =
        [
            .. table.Texts(row, ListColumn.About).SelectMany(it => it.Split('\n')),
            isAll ? null : $"For: {Joined(row, ListColumn.ForWhom)}",
            isClear ? null : $"Påmelding: {Joined(row, ListColumn.Access)}",
            contact.Length == 0 ? null : $"Kontakt: {contact}",
            price?.Length > LongestPrice ? price : null,
        ];
        UpdateText text = new(language, fields.Title, string.Join("\n\n", about.OfType<string>()));
        return new(
            fields.Kind,
            [text],
            Topics: [],
            forWhom,
            Languages: [],
            price?.Length > LongestPrice ? $"{price[..(LongestPrice - 1)]}…" : price,
            times,
            way,
            place,
            FirstTime: null
        );
    }

    private string Joined(ListedRow row, ListColumn about, string betweenLines = ", ") =>
        string.Join(
            ", ",
            table
                .Texts(row, about)
                .Where(it => it is not ("-" or "–"))
                .Select(it => string.Join(betweenLines, it.Split('\n').Select(line => line.TrimEnd(','))))
        );
}
