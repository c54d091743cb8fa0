using System.Globalization;

namespace NetworkBackend.Shared.Removals;

/// <summary>The step which says that an edit removed words or an attachment from a part of a public item.</summary>
/// <param name="IsAtSource">True if the edit followed another website.</param>
internal sealed record EditedOut(string Key, bool IsAtSource)
{
    private const string ByStaff = "edited-out";
    private const string AtSource = "edited-out-at-source";

    /// <summary>Null for other steps.</summary>
    public static EditedOut? From(Removal removal) =>
        removal.ActionCode is ByStaff or AtSource
            ? new(string.Join(',', removal.SubjectParts.Skip(1)), IsAtSource: removal.ActionCode == AtSource)
            : null;

    /// <summary>
    /// The time makes each edit a step of its own. Otherwise an edit on a machine that has gone back would stand in for
    /// the lost one.
    /// </summary>
    public Removal ToRemoval(DateTimeOffset now) =>
        new(
            IsAtSource ? AtSource : ByStaff,
            string.Create(CultureInfo.InvariantCulture, $"{now.ToUnixTimeMilliseconds()},{Key}")
        );
}
