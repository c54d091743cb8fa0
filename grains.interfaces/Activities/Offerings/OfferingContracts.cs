using NetworkBackend.Agendas;
using NetworkBackend.Changes;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Ids;
using NetworkBackend.Networks;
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
/// <param name="Town">
/// A town or municipality of the public register, e.g. <c>Elverum</c>; null if it is online or on the telephone.
/// </param>
/// <param name="Venue">The house or room, in one line.</param>
/// <param name="Address">
/// The street address; null if people get it when they make contact, so that nobody is seen going in.
/// </param>
/// <param name="Facilities">What makes the place easier to use.</param>
/// <param name="Location">
/// Whether it is in a centre's house; null if nobody has said. In a change, null keeps it.
/// </param>
[GenerateSerializer, Immutable, Alias("offering-place")]
public sealed partial record OfferingPlace(
    [Text(100, ErasedBy.Nothing, Public = true)] string? Town,
    [Text(200, ErasedBy.Change, Public = true)] string? Venue,
    [Text(300, ErasedBy.Change, Public = true)] string? Address,
    ImmutableArray<Facility> Facilities,
    Location? Location = null
);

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
/// <param name="ShownIn">
/// The networks on whose pages and in whose agendas it appears. In a change, null keeps them.
/// </param>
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
    [Text(60, ErasedBy.Change, MaxItems = 50, Kind = TextKind.Key, Public = true, KeptIfOmitted = true)]
        ImmutableArray<string>? Tags = null,
    ImmutableArray<NetworkId>? ShownIn = null
)
{
    /// <summary>The lines about single dates, earliest first. In a change, an empty list keeps them.</summary>
    [Id(0)]
    public ImmutableArray<DateNote> Notes { get; init; } = [];

    /// <summary>Returns the line about a day; null for none.</summary>
    public string? NoteOn(DateOnly day) => Notes.FirstOrDefault(it => it.Day == day)?.Text;
}

/// <summary>How many people came on a day.</summary>
/// <param name="People">The number.</param>
[GenerateSerializer, Immutable, Alias("offering-count")]
public sealed partial record OfferingCount(DateOnly Day, int People);

/// <summary>A new count of a day.</summary>
/// <param name="People">How many came; null removes the count.</param>
[GenerateSerializer, Immutable, Alias("offering-count-change")]
public sealed partial record OfferingCountChange(DateOnly Day, int? People);

/// <summary>How many people came in a year that is over.</summary>
/// <param name="People">The sum of all days: somebody who came ten times counts ten times.</param>
/// <param name="Days">The number of days that were counted.</param>
[GenerateSerializer, Immutable, Alias("offering-year")]
public sealed partial record OfferingYear(int Year, int People, int Days);

/// <summary>An offering, as returned to callers.</summary>
/// <param name="Version">Increases with every change.</param>
/// <param name="Owner">The centre that it belongs to.</param>
/// <param name="Facts">What the centre says about it.</param>
/// <param name="Changed">When it last changed.</param>
/// <param name="Years">
/// How many people came in earlier years. Small numbers are left out, because they may tell who.
/// </param>
/// <param name="Counts">
/// How many people came on each day, earliest first; empty for callers who are not of its centre.
/// </param>
[GenerateSerializer, Immutable, Alias("offering-view")]
public sealed partial record OfferingView(
    OfferingId Id,
    long Version,
    OrganisationId Owner,
    OfferingState State,
    OfferingFacts Facts,
    DateTimeOffset Changed,
    ImmutableArray<OfferingYear> Years,
    ImmutableArray<OfferingCount> Counts
)
{
    /// <summary>After so many days, the desk asks whether everything is still right.</summary>
    public const int DaysUntilCheck = 90;

    /// <summary>
    /// After so many days without an answer, it leaves the lists, and its page says that people should ring first.
    /// </summary>
    public const int DaysUntilDoubt = 180;

    /// <summary>Its changes, as the API reports them.</summary>
    public static ChangedThing Changes { get; } =
        new("offering", "/v1/offerings/{id}", "offering.changed", "offering.ended", "offering.published");

    /// <summary>True if the centre in whose house it is has said no.</summary>
    [Id(0)]
    public bool IsHouseDeclined { get; init; }

    /// <summary>True while the calendar that it follows does not confirm it, so that people should ring first.</summary>
    [Id(1)]
    public bool IsUnconfirmed { get; init; }

    /// <summary>True if it is a draft only because its calendar entry has turned private.</summary>
    [Id(2)]
    public bool IsPrivate { get; init; }

    /// <summary>What somebody does to take part.</summary>
    public WayToJoin Way =>
        Facts switch
        {
            { Access: OfferingAccess.WalkIn, Place: { Town: null, Venue: null } } => WayToJoin.Call,
            { Access: OfferingAccess.WalkIn } => WayToJoin.WalkIn,
            { Access: OfferingAccess.SignUp } => WayToJoin.SignUp,
            { Access: OfferingAccess.Referral } => WayToJoin.Referral,
            _ => WayToJoin.ContactFirst,
        };

    /// <summary>Whom it is for, also by its tags; empty for everybody.</summary>
    public ImmutableArray<ForWhom> ForWhom() =>
        Facts.Tags is { IsEmpty: false } tags ? [.. Facts.ForWhom.Union(SuggestedTag.PeopleIn(tags))] : Facts.ForWhom;

    /// <summary>Returns whether so many days have passed since somebody checked it.</summary>
    public bool IsUncheckedFor(int days, DateOnly today) => (Facts.Checked ?? DateOnly.MinValue).AddDays(days) < today;
}

/// <summary>The offerings of a centre with their dates, for its staff.</summary>
/// <param name="Dates">The dates, earliest first.</param>
/// <param name="Offerings">All its offerings, also drafts and those that have ended.</param>
[GenerateSerializer, Immutable, Alias("offering-days")]
public sealed partial record OfferingDays(ImmutableArray<Occurrence> Dates, ImmutableArray<OfferingView> Offerings);
