using NetworkBackend.Agendas;
using NetworkBackend.Deadlines;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Ids;
using NetworkBackend.Networks;
using NetworkBackend.Offerings;
using NetworkBackend.Pictures;

namespace NetworkBackend.Activities;

/// <summary>The id of an activity, e.g. <c>act-3f9k…</c>.</summary>
[GenerateSerializer, Immutable, Alias("activity-id"), PrefixedFormat("act")]
public readonly partial record struct ActivityId(string Value);

/// <summary>The kind of activity.</summary>
public enum ActivityKind
{
    /// <summary>A gathering (samling).</summary>
    Gathering,

    /// <summary>A conference (konferanse).</summary>
    Conference,

    /// <summary>A course (kurs).</summary>
    Course,

    /// <summary>A seminar (fagdag).</summary>
    Seminar,

    /// <summary>A dialogue meeting (dialogmøte).</summary>
    Dialogue,

    /// <summary>A debate (debatt).</summary>
    Debate,
}

/// <summary>Whether the activity takes place in person, online, or both.</summary>
public enum ActivityFormat
{
    /// <summary>On site.</summary>
    Physical,

    /// <summary>Online.</summary>
    Digital,

    /// <summary>On site and online.</summary>
    Hybrid,
}

/// <summary>Whether somebody attends in person or online.</summary>
public enum AttendanceMode
{
    /// <summary>On site.</summary>
    Physical,

    /// <summary>Online.</summary>
    Digital,
}

/// <summary>The state of an activity.</summary>
public enum ActivityState
{
    /// <summary>No activity with this id exists.</summary>
    Unknown,

    /// <summary>In planning; visible to its organisers only.</summary>
    Proposed,

    /// <summary>Confirmed and public.</summary>
    Confirmed,

    /// <summary>Open for registration, with free seats.</summary>
    Open,

    /// <summary>Open for registration; new registrations join the waiting list.</summary>
    Full,

    /// <summary>It has taken place.</summary>
    Held,

    /// <summary>It has taken place and its report is published.</summary>
    Reported,

    Postponed,

    Cancelled,
}

/// <summary>A partner's role in an activity.</summary>
public enum PartnerRole
{
    /// <summary>Co-organises it.</summary>
    CoOrganiser,

    /// <summary>Funds it.</summary>
    Funder,

    /// <summary>Provides a speaker.</summary>
    Speaker,

    /// <summary>Supports it.</summary>
    Supporter,

    /// <summary>The service that asked for it, to hear what its users say. It never sees who takes part.</summary>
    Commissioner,
}

/// <summary>The status of the funding.</summary>
public enum FundingStatus
{
    NotNeeded,

    Applied,

    Secured,

    /// <summary>The application was rejected.</summary>
    Refused,
}

/// <summary>
/// An organisation that contributes to an activity. Unlike an organiser, it does not have to accept first.
/// </summary>
/// <param name="Id">The organisation.</param>
/// <param name="Role">Its contribution.</param>
[GenerateSerializer, Immutable, Alias("activity-partner")]
public sealed partial record ActivityPartner(OrganisationId Id, PartnerRole Role);

/// <summary>A speaker, given by role and organisation, never by name.</summary>
/// <param name="Role">E.g. "peer support worker" in one line.</param>
/// <param name="Organisation">The organisation that the speaker represents.</param>
[GenerateSerializer, Immutable, Alias("programme-speaker")]
public sealed partial record ProgrammeSpeaker(
    [Text(200, ErasedBy.Redaction, Public = true)] string Role,
    OrganisationId? Organisation
);

/// <summary>A session of the programme.</summary>
/// <param name="Ends">End time; not before the start.</param>
/// <param name="Title">1 to 300 characters in one line.</param>
/// <param name="Track">The parallel track that it belongs to.</param>
[GenerateSerializer, Immutable, Alias("programme-session")]
public sealed partial record ProgrammeSession(
    Moment Starts,
    Moment Ends,
    string Title,
    string? Track,
    string? Room,
    ImmutableArray<ProgrammeSpeaker> Speakers
);

/// <summary>When an activity takes place: a start and an end or, while these are not known, a period.</summary>
/// <param name="Starts">Start time; null while only the period is known.</param>
/// <param name="Period">
/// ISO 8601: a year, a month, a day, or two days separated by a slash. Null when the exact times are known.
/// </param>
[GenerateSerializer, Immutable, Alias("activity-time")]
public sealed partial record ActivityTime(Moment? Starts, Moment? Ends, string? Period);

/// <summary>The description of an activity.</summary>
/// <param name="Kind">Its type.</param>
/// <param name="Title">The title in one line.</param>
/// <param name="Language">The language of title and summary: <c>nb</c>, <c>nn</c>, <c>se</c> or <c>en</c>.</param>
/// <param name="Summary">A description.</param>
/// <param name="Series">
/// The key of the series that it belongs to, e.g. a yearly conference. Same format as an id.
/// </param>
/// <param name="Network">The network that it belongs to.</param>
/// <param name="Place">The venue, in one line.</param>
/// <param name="Url">A page with more information: an absolute http or https URL.</param>
/// <param name="Funding">The status of its funding.</param>
/// <param name="Topics">Keys of the recovery topics.</param>
/// <param name="Partners">Contributing organisations.</param>
/// <param name="Picture">
/// A picture that one of its organisers uploaded. In a change, null keeps the current one and an empty id removes it.
/// </param>
/// <param name="Offering">The offering of which it is one date, with seats.</param>
/// <param name="Questions">
/// What people are asked when they sign up, or null. In a change, null keeps the questions and an empty list removes
/// them.
/// </param>
/// <param name="Tags">Free tags, which lists can be filtered by.</param>
/// <param name="Location">
/// Whether it is in a centre's house; null if nobody has said. In a change, null keeps it.
/// </param>
/// <param name="Access">How people come; null if nobody has said. In a change, null keeps it.</param>
/// <param name="Price">What it costs, in one line.</param>
/// <param name="SignUpUrl">The absolute http or https URL where people sign up, if that is on another website.</param>
[GenerateSerializer, Immutable, Alias("activity-profile")]
public sealed partial record ActivityProfile(
    ActivityKind Kind,
    [Text(300, ErasedBy.Redaction, Public = true, Searched = true)] string Title,
    string Language,
    [Text(2000, ErasedBy.Redaction, Kind = TextKind.Paragraphs, Public = true, Searched = true)] string? Summary,
    [Text(64, ErasedBy.Nothing, Kind = TextKind.Key, Public = true, Searched = true)] string? Series,
    NetworkId? Network,
    [Text(300, ErasedBy.Redaction, Public = true, Searched = true)] string? Place,
    [Text(2000, ErasedBy.Redaction, Kind = TextKind.Url, Public = true)] string? Url,
    FundingStatus Funding,
    ImmutableArray<string> Topics,
    ImmutableArray<ActivityPartner> Partners,
    PictureId? Picture = null,
    OfferingId? Offering = null,
    ImmutableArray<SignUpQuestion>? Questions = null,
    [Text(60, ErasedBy.Redaction, MaxItems = 50, Kind = TextKind.Key, Public = true, KeptIfOmitted = true)]
        ImmutableArray<string>? Tags = null,
    Location? Location = null,
    OfferingAccess? Access = null,
    [Text(200, ErasedBy.Redaction, Public = true, KeptIfOmitted = true)] string? Price = null,
    [Text(2000, ErasedBy.Redaction, Kind = TextKind.Url, Public = true, KeptIfOmitted = true)] string? SignUpUrl = null
)
{
    /// <summary>
    /// True if the sign-up at <see cref="SignUpUrl"/> has no seats left, and otherwise null. In a change, null keeps it
    /// as long as that link stays, and false takes it back.
    /// </summary>
    [Id(0)]
    public bool? IsSignUpFull { get; init; }

    /// <summary>True if people who sign up are asked this.</summary>
    public bool Asks(SignUpQuestion question) => Questions?.Contains(question) == true;

    /// <summary>What is asked after a change to this description, in the order of the form; null for nothing.</summary>
    public ImmutableArray<SignUpQuestion>? QuestionsAfter(ImmutableArray<SignUpQuestion>? was)
    {
        var questions = Questions ?? was;
        return questions is { IsDefaultOrEmpty: false } askedQuestions ? [.. askedQuestions.Distinct().Order()] : null;
    }
}
