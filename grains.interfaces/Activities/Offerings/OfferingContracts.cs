using System.Collections.Immutable;
using NetworkBackend.Agendas;
using NetworkBackend.Calendars;
using NetworkBackend.Callers;
using NetworkBackend.Changes;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Ids;
using NetworkBackend.Members;
using NetworkBackend.Networks;
using NetworkBackend.Outcomes;
using NetworkBackend.Selections;
using NetworkBackend.Updates;
using NetworkBackend.Weekly;

namespace NetworkBackend.Offerings;

/// <summary>The id of an offering.</summary>
[GenerateSerializer, Immutable, Alias("offering-id"), PrefixedFormat("off")]
public readonly partial record struct OfferingId(string Value);

/// <summary>What people come for.</summary>
public enum OfferingKind
{
    /// <summary>People with the same experience help each other.</summary>
    SelfHelpGroup,

    /// <summary>Coffee, a workshop or a walk, where anybody can turn up.</summary>
    DropIn,

    /// <summary>A group that people can join at any time.</summary>
    OpenGroup,

    /// <summary>A conversation with somebody who has been through it.</summary>
    PeerSupport,

    /// <summary>Somebody with experience who goes along, e.g. to appointments.</summary>
    RecoveryContact,

    /// <summary>What a course is about. Its dates with seats are activities.</summary>
    Course,
}

/// <summary>The state of an offering.</summary>
public enum OfferingState
{
    /// <summary>Only its centre sees it.</summary>
    Draft,

    /// <summary>Everybody sees it.</summary>
    Published,

    /// <summary>Its page says that it takes a break. It has no dates.</summary>
    Paused,

    /// <summary>It does not exist any more.</summary>
    Ended,
}

/// <summary>How people come.</summary>
public enum OfferingAccess
{
    /// <summary>They just come.</summary>
    WalkIn,

    /// <summary>They ring or write first.</summary>
    ContactFirst,

    /// <summary>They sign up for a date.</summary>
    SignUp,

    /// <summary>Somebody refers them.</summary>
    Referral,
}

/// <summary>Whom an offering is for. Without any, it is for everybody.</summary>
public enum ForWhom
{
    Users,
    Relatives,
    YoungPeople,
    Staff,
}

/// <summary>What makes a place easier to use.</summary>
public enum Facility
{
    StepFree,
    Toilet,
    HearingLoop,
    QuietRoom,
}

/// <summary>Where an offering takes place.</summary>
/// <param name="Town">A town or municipality of the public register, e.g. <c>Elverum</c>; null if it is online or on the telephone.</param>
/// <param name="Venue">The house or room, in one line.</param>
/// <param name="Address">The street address; null if people get it when they make contact, so that nobody is seen going in.</param>
/// <param name="Facilities">What makes the place easier to use.</param>
/// <param name="Location">Whether it is in a centre's house; null if nobody has said. In a change, null keeps it.</param>
[GenerateSerializer, Immutable, Alias("offering-place")]
public sealed partial record OfferingPlace(
    [Text(100, ErasedBy.Nothing, Public = true)] string? Town,
    [Text(200, ErasedBy.Change, Public = true)] string? Venue,
    [Text(300, ErasedBy.Change, Public = true)] string? Address,
    ImmutableArray<Facility> Facilities,
    Location? Location = null);

/// <summary>What a centre says about an offering.</summary>
/// <param name="Kind">Its type.</param>
/// <param name="Texts">Its title and description in each language.</param>
/// <param name="Topics">Keys of the recovery topics.</param>
/// <param name="ForWhom">Whom it is for; empty for everybody.</param>
/// <param name="Languages">The languages that are spoken there, besides Norwegian.</param>
/// <param name="Price">What it costs; null if it is free.</param>
/// <param name="Times">When it takes place, with the dates that differ.</param>
/// <param name="Access">How people come.</param>
/// <param name="Place">Where it takes place.</param>
/// <param name="FirstTime">What happens the first time, e.g. who meets people at the door.</param>
/// <param name="Checked">When somebody last checked all this. In a change, null keeps the current date.</param>
/// <param name="MembersOf">The networks whose members alone see it; null for everybody.</param>
/// <param name="Tags">Free tags, which lists can be filtered by.</param>
/// <param name="ShownIn">The networks on whose pages and in whose agendas it appears. In a change, null keeps them.</param>
[GenerateSerializer, Immutable, Alias("offering-facts")]
public sealed partial record OfferingFacts(
    OfferingKind Kind,
    ImmutableArray<UpdateText> Texts,
    ImmutableArray<string> Topics,
    ImmutableArray<ForWhom> ForWhom,
    ImmutableArray<string> Languages,
    [Text(200, ErasedBy.Change, Public = true)] string? Price,
    WeeklyTimes Times,
    OfferingAccess Access,
    OfferingPlace Place,
    [Text(2000, ErasedBy.Change, Kind = TextKind.Paragraphs, Public = true)] string? FirstTime,
    DateOnly? Checked = null,
    ImmutableArray<NetworkId>? MembersOf = null,
    [Text(60, ErasedBy.Nothing, MaxItems = 50, Kind = TextKind.Key, Public = true, KeptIfOmitted = true)]
    ImmutableArray<string>? Tags = null,
    ImmutableArray<NetworkId>? ShownIn = null);

/// <summary>How many people came on a day.</summary>
/// <param name="Day">The day.</param>
/// <param name="People">The number.</param>
[GenerateSerializer, Immutable, Alias("offering-count")]
public sealed partial record OfferingCount(DateOnly Day, int People);

/// <summary>How many people came in a year that is over.</summary>
/// <param name="Year">The year.</param>
/// <param name="People">The sum of all days: somebody who came ten times counts ten times.</param>
/// <param name="Days">The number of days that were counted.</param>
[GenerateSerializer, Immutable, Alias("offering-year")]
public sealed partial record OfferingYear(int Year, int People, int Days);

/// <summary>An offering, as returned to callers.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Version">Increases with every change.</param>
/// <param name="Owner">The centre that it belongs to.</param>
/// <param name="State">Its state.</param>
/// <param name="Facts">What the centre says about it.</param>
/// <param name="Changed">When it last changed.</param>
/// <param name="Years">How many people came in earlier years. Small numbers are left out, because they may tell who.</param>
/// <param name="Counts">How many people came on each day, earliest first; empty for callers who are not of its centre.</param>
[GenerateSerializer, Immutable, Alias("offering-view")]
public sealed partial record OfferingView(
    OfferingId Id, long Version, OrganisationId Owner, OfferingState State, OfferingFacts Facts, DateTimeOffset Changed,
    ImmutableArray<OfferingYear> Years, ImmutableArray<OfferingCount> Counts)
{
    /// <summary>After so many days, the desk asks whether everything is still right.</summary>
    public const int DaysUntilCheck = 90;

    /// <summary>After so many days without an answer, it leaves the lists, and its page says that people should ring first.</summary>
    public const int DaysUntilDoubt = 180;

    /// <summary>Its changes, as the API reports them.</summary>
    public static ChangedThing Changes { get; } = new("offering", "/v1/offerings/{id}", "offering.changed", "offering.ended", "offering.published");

    /// <summary>True if the centre in whose house it is has said no.</summary>
    [Id(0)]
    public bool IsHouseDeclined { get; init; }

    /// <summary>What somebody does to take part.</summary>
    public WayToJoin Way => Facts switch
    {
        { Access: OfferingAccess.WalkIn, Place: { Town: null, Venue: null } } => WayToJoin.Call,
        { Access: OfferingAccess.WalkIn } => WayToJoin.WalkIn,
        { Access: OfferingAccess.SignUp } => WayToJoin.SignUp,
        { Access: OfferingAccess.Referral } => WayToJoin.Referral,
        _ => WayToJoin.ContactFirst,
    };

    /// <summary>Returns whether so many days have passed since somebody checked it.</summary>
    public bool IsUncheckedFor(int days, DateOnly today) => (Facts.Checked ?? DateOnly.MinValue).AddDays(days) < today;
}

/// <summary>The offerings of a centre with their dates, for its staff.</summary>
/// <param name="Dates">The dates, earliest first.</param>
/// <param name="Offerings">All its offerings, also drafts and those that have ended.</param>
[GenerateSerializer, Immutable, Alias("offering-days")]
public sealed partial record OfferingDays(ImmutableArray<Occurrence> Dates, ImmutableArray<OfferingView> Offerings);

/// <summary>Something that takes place at a centre every week, or that people can ask for. Keyed by <see cref="OfferingId"/>.</summary>
[Alias("offering"), GrainKey<OfferingId>('v')]
public interface IOfferingGrain : IActsWhenDue, IRemovableFromNetwork
{
    /// <summary>Creates the offering, as a draft or published. For the centre's editors. Idempotent.</summary>
    [Alias("create")] Task<Outcome<OfferingView>> Create(
        Command command, OrganisationId owner, OfferingFacts facts, bool publish, CancellationToken cancellation);

    /// <summary>Replaces what is said about it, with the dates that differ. A date with its own times does not outlive its series. Idempotent.</summary>
    [Alias("change")] Task<Outcome<OfferingView>> Change(Command command, OfferingFacts facts, CancellationToken cancellation);

    /// <summary>As <see cref="Change"/>, and also after it has ended if only texts differ. It stays ended.</summary>
    [Alias("correct")] Task<Outcome<OfferingView>> Correct(Command command, OfferingFacts facts, CancellationToken cancellation);

    /// <summary>As <see cref="Change"/>, but the stored dates that differ stay, whichever the facts have.</summary>
    [Alias("change-series")] Task<Outcome<OfferingView>> ChangeSeries(Command command, OfferingFacts facts, CancellationToken cancellation);

    /// <summary>As <see cref="ChangeSeries"/>, and publishes it in the same transaction.</summary>
    [Alias("change-and-publish")] Task<Outcome<OfferingView>> ChangeAndPublish(Command command, OfferingFacts facts, CancellationToken cancellation);

    /// <summary>
    /// Erases all texts of an offering that has ended. The reason takes the place of its description.
    /// Its counts stay. Idempotent.
    /// </summary>
    [Alias("redact")] Task<Outcome<OfferingView>> Redact(Command command, string reason, CancellationToken cancellation);

    /// <summary>Adds a time on one day to those that it has then. Idempotent.</summary>
    [Alias("add-time")] Task<Outcome<OfferingView>> AddTime(Command command, DateOnly date, TimeOfDay time, CancellationToken cancellation);

    /// <summary>Publishes it, pauses it, or ends it. Idempotent.</summary>
    [Alias("move")] Task<Outcome<OfferingView>> Move(Command command, OfferingState to, CancellationToken cancellation);

    /// <summary>Cancels one date, or gives it other times. No other date changes. Idempotent.</summary>
    [Alias("change-date")] Task<Outcome<OfferingView>> ChangeDate(Command command, WeeklyException date, CancellationToken cancellation);

    /// <summary>Says whether it goes on during these days although its centre is closed. Their times stay. Idempotent.</summary>
    [Alias("go-on")] Task<Outcome<OfferingView>> GoOn(Command command, ImmutableArray<DateOnly> days, bool goesOn, CancellationToken cancellation);

    /// <summary>Notes how many people came on a day that is not in the future. Idempotent.</summary>
    [Alias("count")] Task<Outcome<OfferingView>> Count(Command command, DateOnly date, int people, CancellationToken cancellation);

    /// <summary>The same for several days: all or none.</summary>
    [Alias("count-days")] Task<Outcome<OfferingView>> CountDays(Command command, ImmutableArray<OfferingCount> counts, CancellationToken cancellation);

    /// <summary>Lets the date be as in other weeks again, and forgets how many came. Idempotent.</summary>
    [Alias("restore-date")] Task<Outcome<OfferingView>> RestoreDate(Command command, DateOnly date, CancellationToken cancellation);

    /// <summary>Confirms that all of it is still right today. Idempotent.</summary>
    [Alias("check")] Task<Outcome<OfferingView>> Check(Command command, CancellationToken cancellation);

    /// <summary>Says whether it may be in a centre's house. For that centre's editors. Idempotent.</summary>
    [Alias("answer-as-host")]
    Task<Outcome<bool>> AnswerAsHost(
        Command command, OrganisationId centre, bool agrees, CancellationToken cancellation);

    /// <summary>Takes the new town and address of a centre, if it is in that centre's house. Idempotent.</summary>
    [Alias("follow")] Task Follow(Command command, WatchedChange change, CancellationToken cancellation);

    /// <summary>Returns the offering, or <c>offering.not_found</c> if the caller may not see it.</summary>
    [Alias("get")] Task<Outcome<OfferingView>> Get(Caller by, CancellationToken cancellation);
}

/// <summary>Lists offerings and their dates. Stateless; any key works.</summary>
[Alias("offering-queries"), GrainKey('q', "offerings")]
public interface IOfferingQueries : IGrainWithStringKey
{
    /// <summary>Returns offerings by id, after a cursor: published and paused ones, and all of the caller's own centre.</summary>
    /// <param name="by">The caller.</param>
    /// <param name="centre">Only those of this centre.</param>
    /// <param name="after">The cursor; null for the first page.</param>
    /// <param name="limit">The maximum number.</param>
    /// <param name="cancellation">Cancels the call.</param>
    [Alias("list")] Task<ImmutableArray<OfferingView>> List(Caller by, OrganisationId? centre, string? after, int limit, CancellationToken cancellation);

    /// <summary>The same for the centres, regions, topics, tags and kinds of a selection.</summary>
    [Alias("select")] Task<ImmutableArray<OfferingView>> Select(Caller by, Selection selection, string? after, int limit, CancellationToken cancellation);

    /// <summary>Returns the offerings of a centre that the caller may see, with their dates.</summary>
    /// <param name="by">The caller.</param>
    /// <param name="centre">The centre.</param>
    /// <param name="from">Dates that end after this time.</param>
    /// <param name="days">The number of days from then on.</param>
    /// <param name="limit">The maximum number of dates of each offering. Cancelled ones count.</param>
    /// <param name="cancellation">Cancels the call.</param>
    [Alias("days-of")] Task<OfferingDays> DaysOf(
        Caller by, OrganisationId centre, DateTimeOffset from, int days, int limit, CancellationToken cancellation);
}
