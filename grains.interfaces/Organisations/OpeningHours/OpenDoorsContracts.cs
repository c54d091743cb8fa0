namespace NetworkBackend.OpeningHours;

/// <summary>How people can visit a centre.</summary>
public enum Visits
{
    /// <summary>They can walk in.</summary>
    WalkIn,

    /// <summary>They should ring before they come.</summary>
    RingFirst,

    /// <summary>The centre cannot be visited.</summary>
    NoVisits,
}

/// <summary>
/// What to say about a door. Only opening hours that somebody has checked within 60 days make it open.
/// </summary>
public enum DoorState
{
    /// <summary>Nobody has said, or nobody has checked it for 60 days: ring before you come.</summary>
    RingFirst,

    Open,

    OpensLater,

    /// <summary>Was open today.</summary>
    HasClosed,

    /// <summary>Closed all day.</summary>
    ClosedToday,

    /// <summary>The centre cannot be visited.</summary>
    NoVisits,
}

/// <summary>An opening, in Norwegian local time.</summary>
/// <param name="Opens">When the door opens.</param>
[GenerateSerializer, Immutable, Alias("opening")]
public sealed partial record Opening(DateTimeOffset Opens, DateTimeOffset Closes);

/// <summary>The opening hours of one day.</summary>
/// <param name="Openings">When it is open, earliest first; empty when it is closed.</param>
/// <param name="Reason">
/// Why it differs from other weeks, e.g. the name of a public holiday; null if it does not.
/// </param>
/// <param name="ReasonInNynorsk">The same in Nynorsk; null if people wrote the reason, in their own language.</param>
/// <param name="IsUncertain">
/// True if nobody has said yet whether it is open, as on 24 December: ring before you come. It then has no openings.
/// </param>
/// <param name="ReasonInEnglish">The name of the holiday in English; null if people wrote the reason.</param>
[GenerateSerializer, Immutable, Alias("door-day")]
public sealed partial record OpeningDay(
    DateOnly Date,
    ImmutableArray<Opening> Openings,
    string? Reason,
    string? ReasonInNynorsk = null,
    bool IsUncertain = false,
    string? ReasonInEnglish = null
);

/// <summary>Another centre that people can call.</summary>
/// <param name="Telephone">Its telephone number as people write it.</param>
[GenerateSerializer, Immutable, Alias("other-telephone")]
public sealed partial record OtherTelephone(OrganisationId Centre, string Telephone);

/// <summary>A centre's door at a moment.</summary>
/// <param name="State">What to say about it.</param>
/// <param name="Opening">
/// The opening that the state is about: the current one, today's next or last one; null for the other states. It may
/// span days.
/// </param>
/// <param name="Next">The next opening after today; null if there is none within two weeks.</param>
/// <param name="ChangesAt">When the state changes next; the end of the day at the latest.</param>
/// <param name="Town">The town, e.g. <c>Hamar</c>.</param>
/// <param name="Address">The street address.</param>
/// <param name="Telephone">The telephone number as people write it.</param>
/// <param name="Distance">Kilometres as the crow flies, if the query names a place.</param>
/// <param name="Instead">
/// For a centre without a telephone number: the nearest one that has one and is open now. Without one, show 116 123.
/// </param>
[GenerateSerializer, Immutable, Alias("door")]
public sealed partial record OpeningStatus(
    OrganisationId Centre,
    DoorState State,
    Opening? Opening,
    Opening? Next,
    DateTimeOffset ChangesAt,
    string? Town,
    string? Address,
    string? Telephone,
    int? Distance,
    OtherTelephone? Instead = null
)
{
    /// <summary>For a door that is not open: what people can still just come to in its house today.</summary>
    [Id(0)]
    public WalkInItem? WalkIn { get; init; }

    /// <summary>True if <see cref="WalkIn"/> is on now, and people with lived experience can come to it.</summary>
    [Id(1)]
    public bool IsOpenForItem { get; init; }

    /// <summary>
    /// For a door where people should ring first: the current or next opening, if checked hours give one.
    /// </summary>
    [Id(2)]
    public Opening? Staffed { get; init; }

    /// <summary>True if its town has other centres too.</summary>
    [Id(3)]
    public bool SharesTown { get; init; }

    /// <summary>Whether the entrance is step-free.</summary>
    [Id(4)]
    public StepFreeEntrance StepFree { get; init; }

    /// <summary>
    /// True if people can walk in now, by the opening hours or because of an item in the house. Only
    /// <see cref="State"/> says whether somebody answers the telephone.
    /// </summary>
    public bool CanWalkIn => State == DoorState.Open || IsOpenForItem;

    /// <summary>False for a centre that people can only ring, unless an item has opened its house.</summary>
    public bool TakesVisitors => State != DoorState.NoVisits || CanWalkIn;
}

/// <summary>All that a centre's page says about visits.</summary>
/// <param name="Door">The door now.</param>
/// <param name="Days">Seven days from today on.</param>
/// <param name="Exceptions">Announced days within two months that differ from other weeks.</param>
/// <param name="FirstVisit">What happens at the first visit, a step on each line; null if nobody wrote it.</param>
/// <param name="Checked">When somebody last checked the hours; null for never.</param>
[GenerateSerializer, Immutable, Alias("centre-doors")]
public sealed partial record CentreVisitingDetails(
    OpeningStatus Door,
    ImmutableArray<OpeningDay> Days,
    ImmutableArray<OpeningDay> Exceptions,
    string? FirstVisit,
    DateOnly? Checked
)
{
    /// <summary>The nearest centre that is open now and has a telephone number. Without one, show 116 123.</summary>
    [Id(0)]
    public OtherTelephone? Answering { get; init; }

    /// <summary>The changes of hours that its page announces.</summary>
    [Id(1)]
    public SpecialHours SpecialHours { get; init; } = SpecialHours.None;
}

/// <summary>A town or municipality that somebody names, and the centres' doors from there.</summary>
/// <param name="Name">
/// The place as the public register writes it; with its county if there are others of that name, e.g.
/// <c>Våler, Østfold</c>.
/// </param>
/// <param name="Doors">All doors, nearest first.</param>
/// <param name="Others">
/// Other places that may be meant, with their counties, to ask which; empty if there are none. Each text can be asked
/// for again, e.g. <c>Våler, Innlandet</c>.
/// </param>
/// <param name="IsGuess">
/// True if the text does not name this place for certain, e.g. because it is misspelt: say so.
/// </param>
/// <param name="IsFar">
/// True if every centre that takes visits is farther away than people travel: offer telephone and video first.
/// </param>
/// <param name="IsArea">True if the guess is a town in the county or part of the country that was typed.</param>
[GenerateSerializer, Immutable, Alias("doors-from-place")]
public sealed partial record OpeningStatusesNearPlace(
    string Name,
    ImmutableArray<OpeningStatus> Doors,
    ImmutableArray<string> Others,
    bool IsGuess = false,
    bool IsFar = false,
    bool IsArea = false
);

/// <summary>A centre's opening hours as one line.</summary>
/// <param name="Text">In Bokmål, e.g. <c>Mandag til fredag kl. 8–15.30</c>.</param>
[GenerateSerializer, Immutable, Alias("hours-line")]
public sealed partial record HoursLine(OrganisationId Centre, string Text);
