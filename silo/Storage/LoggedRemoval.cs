using System.Globalization;

namespace NetworkBackend.Silo.Storage;

/// <summary>
/// A row of the table <c>removal</c>, and its line in <c>erased.log</c>. Of several for one step, the highest number
/// counts.
/// </summary>
internal sealed record LoggedRemoval(long SequenceNumber, string Stream, string RemovalStep, bool IsReversed)
{
    /// <summary>The second word of its line.</summary>
    public const string Kind = "removal";

    private const string Taken = "taken";
    private const string Reversed = "reversed";

    /// <summary>The last word shows that the line is complete.</summary>
    public string LogLine =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{SequenceNumber} {Kind} {Stream} {RemovalStep} {(IsReversed ? Reversed : Taken)}"
        );

    public static LoggedRemoval Of(IRow row) =>
        new(row.Long("number"), row.Text("stream"), row.Text("step"), row.Bool("reversed"));

    public static LoggedRemoval? Parse(string line)
    {
        if (line.Split(' ') is not [var digits, Kind, var stream, var step, (Taken or Reversed) and var state])
        {
            return null;
        }

        var isNumber = long.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var number);
        return isNumber ? new(number, stream, step, state == Reversed) : null;
    }
}
