namespace NetworkBackend.ApiClient;

/// <summary>A weekly offering of your system. A field that is null changes nothing, and an empty one is removed.</summary>
public sealed record ExternalOffering(IReadOnlyList<UpdateText> Texts) : ApiObject
{
    public string? Kind { get; init; }
    public IReadOnlyList<WeeklyTime>? Times { get; init; }
    public DateOnly? From { get; init; }
    public DateOnly? Until { get; init; }

    /// <summary>All the coming dates that you have cancelled or moved.</summary>
    public IReadOnlyList<ChangedDate>? Exceptions { get; init; }

    public string? Town { get; init; }
    public string? Venue { get; init; }
    public string? Address { get; init; }

    /// <summary>True to publish the place although the offering has withheld its address.</summary>
    public bool? RevealAddress { get; init; }

    public string? Price { get; init; }
    public string? Access { get; init; }
    public IReadOnlyList<string>? ForWhom { get; init; }
    public IReadOnlyList<string>? Tags { get; init; }

    /// <summary>False leaves a new offering as a draft for staff.</summary>
    public bool? Publish { get; init; }

    /// <summary>The id of an existing offering, which gets yours.</summary>
    public string? Adopt { get; init; }
}

/// <summary>A time that returns on days such as <c>tue</c>, between Norwegian local times such as <c>18:00</c>.</summary>
public sealed record WeeklyTime(IReadOnlyList<string> Days, string Starts, string Ends) : ApiObject
{
    /// <summary>2 for every second week.</summary>
    public int? Every { get; init; }

    public string? OfMonth { get; init; }
    public DateOnly? From { get; init; }
    public DateOnly? Until { get; init; }
}

/// <summary>A date with other times. Without any, it is cancelled.</summary>
/// <param name="ReasonIsPublic">True to publish the reason. Otherwise people read a general sentence.</param>
public sealed record ChangedDate(
    DateOnly Date,
    IReadOnlyList<TimeOfDay> Times,
    string? Reason = null,
    bool? ReasonIsPublic = null
) : ApiObject;

public sealed record TimeOfDay(string Starts, string Ends) : ApiObject;

/// <summary>An activity of your system. A field that is null changes nothing, and an empty one is removed.</summary>
public sealed record ExternalActivity(string Title) : ApiObject
{
    public DateTimeOffset? Starts { get; init; }
    public DateTimeOffset? Ends { get; init; }

    /// <summary>All sessions, such as the evenings of a course.</summary>
    public IReadOnlyList<ActivitySession>? Programme { get; init; }

    public string? Summary { get; init; }
    public string? Kind { get; init; }
    public string? Format { get; init; }
    public string? Place { get; init; }
    public string? Price { get; init; }
    public string? Access { get; init; }

    /// <summary>The seats for people who sign up on the server; 0 for no limit.</summary>
    public int? Capacity { get; init; }

    public string? SignUpUrl { get; init; }

    /// <summary>True if your own sign-up has no seats left.</summary>
    public bool? Full { get; init; }

    public IReadOnlyList<string>? Tags { get; init; }

    /// <summary>False leaves a new activity as a draft for staff.</summary>
    public bool? Publish { get; init; }

    /// <summary>True to announce it in the news when it is published.</summary>
    public bool? Announce { get; init; }

    /// <summary>The reason for a move.</summary>
    public string? Reason { get; init; }

    /// <summary>True to publish the reason. Otherwise people read a general sentence.</summary>
    public bool? ReasonIsPublic { get; init; }

    /// <summary>The id of an existing activity, which gets yours.</summary>
    public string? Adopt { get; init; }
}

public sealed record ActivitySession(string Title, DateTimeOffset Starts, DateTimeOffset Ends) : ApiObject;

/// <summary>What sending an item did.</summary>
/// <param name="Result"><c>created</c>, <c>changed</c> or <c>unchanged</c>.</param>
/// <param name="Waiting">The parts that you have changed, and that cannot change on the server.</param>
/// <param name="Off">True if it has ended, or is paused, postponed or cancelled.</param>
/// <param name="GeneralReason">The sentence that replaces each reason of yours that is not public.</param>
public sealed record SentItem(
    string ExternalId,
    string Id,
    string Result,
    IReadOnlyList<string> Changed,
    IReadOnlyList<string> Waiting,
    bool Off,
    string? GeneralReason
) : ApiObject;

public sealed record SentItemSummary(string ExternalId, string Id, bool Off) : ApiObject;
