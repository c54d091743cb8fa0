using System.Globalization;
using NetworkBackend.Ids;

namespace NetworkBackend.Minutes;

/// <summary>
/// The id of a text in the minutes and materials, as at the end of its URL: <c>minutes</c>, <c>groupwork/2</c> for the
/// second question with its summary, or <c>groupwork/2/tables/3</c> for the notes of the third table.
/// </summary>
/// <param name="Value">The text form.</param>
[GenerateSerializer, Immutable, Alias("part-id")]
[IdFormat(
    "minutes, groupwork/{question}, or groupwork/{question}/tables/{table}",
    "^(minutes|groupwork/[1-9][0-9]{0,2}(/tables/[1-9][0-9]{0,2})?)$",
    "groupwork/1/tables/3"
)]
public readonly partial record struct PartId(string Value)
{
    /// <summary>The highest number of a question, and of a table of one question. Both count from 1.</summary>
    public const int Last = 200;

    private const string Questions = "groupwork/";
    private const string Tables = "/tables/";

    public static PartId Minutes { get; } = new("minutes");

    /// <summary>Returns the id of a group work question with its summary.</summary>
    public static PartId OfQuestion(int number) =>
        new(string.Create(CultureInfo.InvariantCulture, $"{Questions}{number}"));

    /// <summary>Returns the id of one table's notes on a question.</summary>
    public static PartId OfTable(int question, int table) =>
        new(string.Create(CultureInfo.InvariantCulture, $"{Questions}{question}{Tables}{table}"));

    /// <summary>The question's number; null for the minutes.</summary>
    public int? Question => QuestionAndTableNumbers is [var question, ..] ? question : null;

    /// <summary>The table's number; null unless the text is a table's notes.</summary>
    public int? Table => QuestionAndTableNumbers is [_, var table] ? table : null;

    /// <inheritdoc/>
    public static bool TryFrom(string? text, out PartId id)
    {
        id = text is null ? default : new(text);
        return text is not null
            && (
                text == Minutes.Value
                || (
                    id.QuestionAndTableNumbers is { } numbers
                    && id == (numbers is [var question, var table] ? OfTable(question, table) : OfQuestion(numbers[0]))
                )
            );
    }

    /// <summary>The question's number, followed by the table's number if there is one; null for other texts.</summary>
    private int[]? QuestionAndTableNumbers
    {
        get
        {
            if (Value?.StartsWith(Questions, StringComparison.Ordinal) != true)
            {
                return null;
            }

            var numbers = Value[Questions.Length..]
                .Split(Tables)
                .Select(it =>
                    int.TryParse(it, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : 0
                )
                .ToArray();
            return numbers.Length <= 2 && numbers.All(it => it is >= 1 and <= Last) ? numbers : null;
        }
    }
}
