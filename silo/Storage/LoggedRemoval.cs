using System.Globalization;
using NetworkBackend.Shared.Removals;

namespace NetworkBackend.Silo.Storage;

/// <summary>
/// A row of the table <c>removal</c>, and its line in <c>erased.log</c>. Of several for one step, the highest number
/// counts.
/// </summary>
internal sealed record LoggedRemoval(long SequenceNumber, string Stream, string RemovalStep, bool IsReversed)
{
    /// <summary>The second word of its line.</summary>
    public const string Kind = "removal";

    /// <summary>
    /// The second word for an <see cref="EditedOut"/>. Releases before 0.15.0 must not read such a line: they remove a
    /// page for any step of it.
    /// </summary>
    public const string EditKind = "edit";

    private const string Taken = "taken";
    private const string Reversed = "reversed";

    /// <summary>The last word shows that the line is complete.</summary>
    public string LogLine =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{SequenceNumber} {LineKind} {Stream} {RemovalStep} {(IsReversed ? Reversed : Taken)}"
        );

    private string LineKind => EditedOut.From(Removal.Parse(RemovalStep)) is null ? Kind : EditKind;

    public static LoggedRemoval Of(IRow row) =>
        new(row.Long("number"), row.Text("stream"), row.Text("step"), row.Bool("reversed"));

    public static LoggedRemoval? Parse(string line)
    {
        if (
            line.Split(' ')
            is not [var digits, Kind or EditKind, var stream, var step, (Taken or Reversed) and var state]
        )
        {
            return null;
        }

        var isNumber = long.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var number);
        return isNumber ? new(number, stream, step, state == Reversed) : null;
    }
}
