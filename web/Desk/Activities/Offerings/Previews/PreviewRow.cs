using NetworkBackend.Web.Desk.Forms;

namespace NetworkBackend.Web.Desk.Offerings.Previews;

/// <summary>How a line of a list or a calendar compares with the centre's programme.</summary>
public enum PreviewSection
{
    /// <summary>It cannot be saved before somebody answers.</summary>
    Asked,
    Changed,
    New,

    /// <summary>Only the programme has it. A tick ends it.</summary>
    Missing,
    Unchanged,

    /// <summary>It is new, and was left unticked earlier.</summary>
    Declined,
}

/// <summary>A field's stored value and its proposed one, as people read them.</summary>
public sealed record PreviewChange(string Before, string After);

/// <summary>A line of the preview.</summary>
/// <param name="Section">Where it stands.</param>
/// <param name="Id">Unique in its section, and the same each time that the preview is made. It has no blanks.</param>
/// <param name="Title">The name of the group or the activity.</param>
public sealed record PreviewRow(PreviewSection Section, string Id, string Title)
{
    /// <summary>Its time, place and price in one line.</summary>
    public string? Summary { get; init; }

    public ImmutableArray<PreviewChange> Changes { get; init; } = [];

    public bool IsTicked { get; init; }

    /// <summary>The number of participants who have to be notified if it is ticked.</summary>
    public int SignUps { get; init; }

    /// <summary>True for a group with sign-ups for single dates, whom a tick can notify.</summary>
    public bool HasUncountedSignUps { get; init; }

    public string? Question { get; init; }

    public ImmutableArray<string> Remarks { get; init; } = [];

    /// <summary>Its place, if nobody has said before whether that is in the house.</summary>
    public string? UnknownPlace { get; init; }

    /// <summary>The value of its checkbox. A tick does not follow a row into another section.</summary>
    public string Key => $"{Section}-{Id}";

    public bool HasCheckbox => Section is not (PreviewSection.Asked or PreviewSection.Unchanged);

    /// <summary>Its key with a digest of all that it says.</summary>
    internal string KeyAndDigest
    {
        get
        {
            var changes = Changes.Select(it => $"{it.Before}→{it.After}");
            string[] texts = [Title, Summary ?? "", $"{SignUps > 0}", .. changes, .. Remarks];
            return $"{Key}:{Digests.ShortHash(string.Join('\n', texts), length: 10)}";
        }
    }
}
