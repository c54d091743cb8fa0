namespace NetworkBackend.ApiClient;

/// <summary>An update in a feed. <c>Update</c> is its id, and <c>Page</c> its URL for people.</summary>
public sealed record FeedEntry(
    string Id,
    string Update,
    int Revision,
    string Title,
    string Summary,
    string? Language,
    DateTimeOffset Published,
    DateTimeOffset? Revised,
    string Owner,
    IReadOnlyList<string> Centres,
    IReadOnlyList<string> Topics,
    IReadOnlyList<string> Tags,
    Picture? Picture,
    string? Page
) : ApiObject
{
    /// <summary><c>centre</c> or <c>member</c>.</summary>
    public string? OwnerKind { get; init; }

    /// <summary>The listed activity that it announces.</summary>
    public string? Activity { get; init; }

    /// <summary>The consultation whose joint text it announces.</summary>
    public string? Consultation { get; init; }

    /// <summary>The member organisations that stand behind it.</summary>
    public IReadOnlyList<string>? Members { get; init; }

    /// <summary>All its pictures, if it has several, or a caption or credit.</summary>
    public IReadOnlyList<CaptionedPicture>? Pictures { get; init; }
}

public sealed record Picture(string Url, string Alt, int Width, int Height) : ApiObject;

public sealed record CaptionedPicture(
    string Id,
    string Url,
    string Alt,
    int Width,
    int Height,
    string? Caption,
    string? Credit
) : ApiObject;

/// <summary>
/// A date of an offering or an activity. <c>State</c> is <c>on</c>, <c>ring-first</c> or <c>cancelled</c>, and
/// <c>Reason</c> says why. Show only <c>on</c> as taking place: somebody may travel to a locked door.
/// </summary>
public sealed record Occurrence(
    string Id,
    string Title,
    string Language,
    DateTimeOffset Starts,
    DateTimeOffset Ends,
    bool WholeDays,
    string State,
    string? Cause,
    string? Reason,
    string Join,
    IReadOnlyList<string> Centres,
    OccurrencePlace Place,
    string Page,
    string? Offering,
    string? Activity
) : ApiObject
{
    /// <summary>The member organisations that organise it.</summary>
    public IReadOnlyList<string>? Members { get; init; }

    /// <summary>What it costs, as staff wrote it; null if they wrote nothing.</summary>
    public string? Price { get; init; }

    /// <summary>Whom it is for, e.g. <c>relatives</c>; empty for everybody.</summary>
    public IReadOnlyList<string>? ForWhom { get; init; }
}

public sealed record OccurrencePlace(string? Town, string? Venue, string? Address, bool Online) : ApiObject;

/// <summary>What the centres answered to a consultation.</summary>
public sealed record SubmittedResponse(
    string Consultation,
    string Title,
    string Issuer,
    string Summary,
    DateTimeOffset Submitted,
    IReadOnlyList<string> Centres,
    string Page
) : ApiObject
{
    /// <summary><c>response</c>, <c>op-ed</c> or <c>oral-hearing</c>.</summary>
    public string? Kind { get; init; }

    public string? Network { get; init; }

    public IReadOnlyList<string>? Topics { get; init; }
}
