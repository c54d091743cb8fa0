using NetworkBackend.Lists.Tables;
using NetworkBackend.Lists.Times;
using NetworkBackend.Offerings;
using NetworkBackend.Updates;
using NetworkBackend.Weekly;

namespace NetworkBackend.Lists.Rows;

/// <summary>Makes offerings of the rows of a list.</summary>
/// <param name="table">The list.</param>
/// <param name="language">The language that the centre writes in.</param>
/// <param name="today">The current day.</param>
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
            title, RowTimes.Of(table, row, today), Joined(row, ListColumn.Place), Joined(row, ListColumn.Town), Joined(row, ListColumn.Price),
            CellWords.KindOf($"{Joined(row, ListColumn.Kind)} {title}"));
    }

    /// <summary>The texts that <see cref="RowPlaces"/> needs the register's answers for.</summary>
    public IEnumerable<string> TownsIn(ListedRow row, RowFields fields) => RowPlaces.ToLookUp(fields.Place, Joined(row, ListColumn.Address), fields.Town);

    /// <summary>Reads a row.</summary>
    /// <param name="row">The row.</param>
    /// <param name="fields">Its cells, with what somebody has corrected.</param>
    /// <param name="places">Says where it is.</param>
    public ImportedRow Read(ListedRow row, RowFields fields, RowPlaces places)
    {
        var when = WhenInWords.Read(fields.When, today);
        var place = places.Of(fields.Place, Joined(row, ListColumn.Address), fields.Town);
        var question = AboutTexts(row, fields) ?? when.Question ?? AboutTimes(row, fields, when.Times) ?? AboutStrokes(row, fields) ?? place.Question;
        return new(row.Number, row.Name, string.Join(" | ", row.Texts), fields)
        {
            State = question is null ? ImportedState.Ready : ImportedState.Asked,
            Question = question,
            Remarks = [.. RemarksOn(row, fields), .. when.Remarks, .. place.Remarks],
            Facts = question is null ? FactsOf(row, fields, when.Times, place.Place!) : null,
        };
    }

    private RowQuestion? AboutTexts(ListedRow row, RowFields fields)
    {
        ListColumn[] others = [ListColumn.Address, ListColumn.About, ListColumn.ForWhom, ListColumn.Contact, ListColumn.Access];
        var shown = string.Join('\n', [fields.Title, fields.When, fields.Place, fields.Town, fields.Price, .. others.Select(it => Joined(row, it))]);
        return CellMarks.DamageIn(shown) is { } damage ? new(Unclear.DamagedCell, damage)
            : fields.Title.Length > LongestTitle || !fields.Title.Any(char.IsLetterOrDigit) ? new(Unclear.NoName)
            : shown.Contains('\uFFFD') ? new(Unclear.BrokenCharacter)
            : null;
    }

    private RowQuestion? AboutTimes(ListedRow row, RowFields fields, WeeklyTimes times)
    {
        bool HasLines(params ListColumn[] about) => about.SelectMany(it => table.Texts(row, it)).Any(it => it.Contains('\n'));
        var isSeveral = times.Times.Length > 1 || times.Times.Any(it => it.Days.Length > 1);
        if (isSeveral && HasLines(ListColumn.Title) && HasLines(ListColumn.When, ListColumn.Starts) && fields.Title == FieldsOf(row).Title
            && !WhenInWords.SaysEveryWeek(fields.When))
        {
            return new(Unclear.SeveralInRow);
        }

        string[] elsewhere = [fields.Title, row.Section ?? "", .. table.Texts(row, ListColumn.About), .. table.Texts(row, null)];
        var isWeekly = !times.Times.IsEmpty && times.Times.All(it => it is { Every: 1, OfMonth: null }) && !WhenInWords.SaysEveryWeek(fields.When);
        return isWeekly && elsewhere.Select(WhenInWords.RhythmIn).FirstOrDefault(it => it is not null) is { } rhythm
            ? new(Unclear.RhythmElsewhere, rhythm) : null;
    }

    /// <summary>An empty cell means the centre's house, or free. A struck-out one does not.</summary>
    private RowQuestion? AboutStrokes(ListedRow row, RowFields fields) =>
        fields.Place.Length == 0 && Joined(row, ListColumn.Address).Length == 0
        && (table.IsStruck(row, ListColumn.Place) || table.IsStruck(row, ListColumn.Address)
            || (fields.Town.Length == 0 && table.IsStruck(row, ListColumn.Town)))
            ? new(Unclear.StruckPlace)
        : fields.Price.Length == 0 && table.IsStruck(row, ListColumn.Price) ? new(Unclear.StruckPrice)
        : null;

    private IEnumerable<RowRemark> RemarksOn(ListedRow row, RowFields fields)
    {
        // A description may say "utgår i skoleferien", and is published with it.
        var about = table.Texts(row, ListColumn.About).Where(it => it.Count(' ') < 2);
        string[] said = [fields.Title, fields.When, fields.Place, .. about, .. table.Texts(row, null)];
        if (said.Select(CellWords.CalledOffIn).FirstOrDefault(it => it is not null) is { } word)
        {
            yield return new(RemarkKind.CalledOff, word);
        }

        if (table.Unheaded(row).Where(it => it.Any(char.IsLetter) || it.Length > 3).ToArray() is { Length: > 0 } outside)
        {
            yield return new(RemarkKind.OutsideColumns, [.. outside]);
        }
    }

    private OfferingFacts FactsOf(ListedRow row, RowFields fields, WeeklyTimes times, OfferingPlace place)
    {
        var (forWhom, isAll) = CellWords.People(Joined(row, ListColumn.ForWhom));
        var (way, isClear) = CellWords.AccessOf(Joined(row, ListColumn.Access), access);
        var (price, contact) = (CellWords.PriceOf(fields.Price), Joined(row, ListColumn.Contact));

        // What no field can hold, people read in the list's own words. These labels are the same in Bokmål and Nynorsk.
        string?[] about =
        [
            .. table.Texts(row, ListColumn.About).SelectMany(it => it.Split('\n')), isAll ? null : $"For: {Joined(row, ListColumn.ForWhom)}",
            isClear ? null : $"Påmelding: {Joined(row, ListColumn.Access)}", contact.Length == 0 ? null : $"Kontakt: {contact}",
            price?.Length > LongestPrice ? price : null,
        ];
        UpdateText text = new(language, fields.Title, string.Join("\n\n", about.OfType<string>()));
        return new(fields.Kind, [text], [], forWhom, [], price?.Length > LongestPrice ? $"{price[..(LongestPrice - 1)]}…" : price, times, way, place, null);
    }

    private string Joined(ListedRow row, ListColumn about, string betweenLines = ", ") => string.Join(
        ", ", table.Texts(row, about).Where(it => it is not ("-" or "–"))
            .Select(it => string.Join(betweenLines, it.Split('\n').Select(line => line.TrimEnd(',')))));
}
