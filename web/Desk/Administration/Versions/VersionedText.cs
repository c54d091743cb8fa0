using NetworkBackend.Activities;
using NetworkBackend.Versions;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Versions;

/// <summary>A version of something that several people write.</summary>
/// <param name="Number">Its number. Numbers increase, but not always by one.</param>
/// <param name="By">Who wrote it, and when.</param>
/// <param name="IsErased">True if its text was erased.</param>
public sealed record VersionInList(long Number, Authorship By, bool IsErased);

/// <summary>Names something that has earlier versions, as the parts of the path to them.</summary>
public sealed record HistoryKey(string Kind, string Id, string Part = "alt")
{
    internal HistoryLinks LinksFor(DeskContext at) => at.Links.History(Kind, Id, Part);
}

/// <summary>
/// A kind of text that several people write, and whose earlier versions they can read and take back. Found by type.
/// </summary>
internal interface IVersionedTextKind : ISingleton
{
    /// <summary>Its name in the path.</summary>
    string PathSegment { get; }

    /// <summary>Finds what the path names; null for callers who may not write it.</summary>
    Task<VersionedText?> Find(DeskRequest request, CancellationToken cancellation);
}

/// <summary>What an earlier version says.</summary>
/// <param name="RestoreAsNewVersion">
/// Writes them as a new version, given the command and the version that it expects.
/// </param>
internal sealed record EarlierText(
    ImmutableArray<Field> Fields,
    Func<Command, long, Task<Refusal?>> RestoreAsNewVersion
)
{
    /// <summary>True if <c>^[…]</c> in this version is a footnote.</summary>
    public bool AllowsFootnotes { get; init; }
}

/// <summary>Something that several people write, for a caller who may write it.</summary>
/// <param name="DeskPageUrl">Its page at the desk.</param>
/// <param name="CurrentVersion">The number of the current version.</param>
internal sealed record VersionedText(string Title, string DeskPageUrl, long CurrentVersion)
{
    /// <summary>The version that commands expect. It also counts changes to other things than texts.</summary>
    public long ExpectedVersion { get; init; } = CurrentVersion;

    /// <summary>True if it can still be changed.</summary>
    public bool IsEditable { get; init; } = true;

    /// <summary>True if everybody can read the current version, or will be able to without another step.</summary>
    public bool IsPublic { get; init; }

    /// <inheritdoc cref="PersonalData.TextsToPublish.AsksAboutPersonNames"/>
    public bool AsksAboutNames { get; init; }

    /// <inheritdoc cref="PersonalData.TextsToPublish.ReportedActivity"/>
    public ActivityId? ReportedActivity { get; init; }

    /// <summary>Returns at most so many versions before a number, newest first.</summary>
    public required Func<long, int, Task<IEnumerable<VersionInList>>> ListVersionsBefore { get; init; }

    /// <summary>Returns the version that applied at a number; null if it was erased.</summary>
    public required Func<long, Task<EarlierText?>> ReadVersion { get; init; }
}
