using NetworkBackend.Activities;
using NetworkBackend.Offerings;
using NetworkBackend.Selections;
using NetworkBackend.Updates;

namespace NetworkBackend.Agendas;

/// <summary>Whether people can count on an occurrence.</summary>
public enum OccurrenceState
{
    /// <summary>It takes place.</summary>
    On,

    /// <summary>It may not take place: people should ring before they come.</summary>
    RingFirst,

    /// <summary>It does not take place.</summary>
    Cancelled,
}

/// <summary>Why an occurrence is cancelled or in doubt.</summary>
public enum OccurrenceCause
{
    /// <summary>
    /// Its organisers have cancelled it. An activity is in doubt if it goes on although the date of the offering
    /// that it stands for is cancelled.
    /// </summary>
    CalledOff,

    /// <summary>Its organisers have postponed it, and there is no new date yet.</summary>
    Postponed,

    /// <summary>Its centre is closed on that day.</summary>
    CentreClosed,

    /// <summary>It is usually within the centre's opening hours, but these are shorter on that day.</summary>
    ShorterHours,

    /// <summary>It is 24 or 31 December or Easter Saturday, and nobody has said whether it takes place.</summary>
    Eve,

    /// <summary>Nobody has confirmed the offering for half a year.</summary>
    Unchecked,

    /// <summary>A restore has lost a change of its time or place, and staff have not entered them again.</summary>
    ScheduleLost,

    /// <summary>The centre in whose house it is has said no.</summary>
    HostDeclined,

    /// <summary>The calendar that it follows has a change that waits for staff, or no longer confirms it.</summary>
    Unconfirmed,
}

/// <summary>What somebody does to take part.</summary>
public enum WayToJoin
{
    /// <summary>Nobody can join: it is cancelled or over, or the sign-up is not open.</summary>
    NotOpen,

    /// <summary>They just come.</summary>
    WalkIn,

    /// <summary>They just ring: it is on the telephone.</summary>
    Call,

    /// <summary>They ring or write first.</summary>
    ContactFirst,

    SignUp,

    /// <summary>They sign up for the waiting list.</summary>
    WaitingList,

    /// <summary>Somebody refers them.</summary>
    Referral,
}

/// <summary>How well the start and the end of an occurrence are known.</summary>
public enum TimePrecision
{
    /// <summary>To the minute.</summary>
    Exact,

    /// <summary>Only the days. It starts and ends at midnight.</summary>
    Days,

    /// <summary>Only the month or the year in which it will be.</summary>
    Rough,
}

/// <summary>Where an occurrence takes place.</summary>
/// <param name="Town">The town; null if it is only online or on the telephone, or if nobody has said.</param>
/// <param name="Venue">The house or room; of an activity, its whole place as its organisers wrote it.</param>
/// <param name="Address">The street address; null if it is not public or not known.</param>
/// <param name="IsOnline">True if people can take part from wherever they are.</param>
/// <param name="IsNamed">
/// True if the venue says by itself where it is, so that a map finds it. A room's name does not.
/// </param>
/// <param name="IsElsewhere">True for an offering whose address is another than its centre's.</param>
[GenerateSerializer, Immutable, Alias("occurrence-place")]
public sealed partial record OccurrencePlace(
    string? Town,
    string? Venue,
    string? Address,
    bool IsOnline,
    bool IsNamed = false,
    bool IsElsewhere = false
)
{
    /// <summary>
    /// The centre in whose house an activity is; null if it is elsewhere, or if that would be a guess.
    /// </summary>
    [Id(0)]
    public OrganisationId? House { get; init; }

    /// <summary>The venue and the address in one line; null without either.</summary>
    public string? Line => Venue is not null && Address is not null ? $"{Venue}, {Address}" : Venue ?? Address;
}

/// <summary>
/// One date of an offering, or an activity or one of its days. An activity that gives seats to a date of an offering is
/// both.
/// </summary>
/// <param name="Id">
/// Stays the same when its time of day or its state changes. Several on one day are numbered in their order.
/// </param>
/// <param name="Centres">The centres behind it, its owner first.</param>
/// <param name="Place">Where it takes place.</param>
/// <param name="Way">What somebody does to take part.</param>
[GenerateSerializer, Immutable, Alias("occurrence")]
public sealed partial record Occurrence(
    string Id,
    DateTimeOffset Starts,
    DateTimeOffset Ends,
    ImmutableArray<OrganisationId> Centres,
    OccurrencePlace Place,
    WayToJoin Way
)
{
    /// <summary>The offering of which it is a date.</summary>
    [Id(0)]
    public OfferingView? Offering { get; init; }

    /// <summary>The activity of which it is a day, or the whole.</summary>
    [Id(1)]
    public ActivityView? Activity { get; init; }

    /// <summary>Whether people can count on it.</summary>
    [Id(2)]
    public OccurrenceState State { get; init; }

    /// <summary>Why they cannot; null if it is on.</summary>
    [Id(3)]
    public OccurrenceCause? Cause { get; init; }

    /// <summary>What staff wrote about its state or its changed time; null if they wrote nothing.</summary>
    [Id(4)]
    public string? Reason { get; init; }

    /// <summary>How well its times are known.</summary>
    [Id(5)]
    public TimePrecision Precision { get; init; }

    /// <summary>The day in Norway on which it starts.</summary>
    [Id(6)]
    public DateOnly Day { get; init; }

    /// <summary>
    /// True if a place was asked for, and people there can only take part online or on the telephone.
    /// </summary>
    [Id(7)]
    public bool IsRemote { get; init; }

    /// <summary>When its activity or offering, or the hours of the centre that it depends on, last changed.</summary>
    [Id(8)]
    public DateTimeOffset Modified { get; init; }

    /// <summary>Kilometres from the one place that was asked for; null without one, or if it is remote.</summary>
    [Id(9)]
    public int? Distance { get; init; }

    /// <summary>True for a date with seats whose address people get when they contact the centre.</summary>
    [Id(10)]
    public bool IsAddressOnContact { get; init; }

    /// <summary>True if it does not take place.</summary>
    public bool IsCancelled => State == OccurrenceState.Cancelled;

    /// <summary>True if it takes place and asks nothing of people before they come or ring.</summary>
    public bool IsForAnybody => State == OccurrenceState.On && Way is WayToJoin.WalkIn or WayToJoin.Call;

    /// <summary>What staff wrote about this date of an offering; null for nothing, and if it is cancelled.</summary>
    public string? Note => IsCancelled ? null : Offering?.Facts.NoteOn(Day);

    /// <summary>Its position in the agenda.</summary>
    public AgendaCursor Cursor => new(Starts, Id);

    /// <summary>
    /// True if people need to know its state: it is not over, was never held, or may be later than a restore says.
    /// </summary>
    public bool MattersAt(DateTimeOffset now) => Ends > now || IsCancelled || Cause == OccurrenceCause.ScheduleLost;

    /// <summary>The new start, for the line that a moved activity leaves on its old day; null for all others.</summary>
    public DateTimeOffset? MovedTo() =>
        IsCancelled
        && Activity is { State: not (ActivityState.Cancelled or ActivityState.Postponed) }
        && Activity.History?.FormerStarts?.Contains(Starts) == true
            ? Activity.Starts
            : null;

    /// <summary>What it costs, as staff wrote it; null if they wrote nothing.</summary>
    public string? Price() => Activity?.Profile.Price ?? Offering?.Facts.Price;

    /// <summary>Whom it is for, by the same fields and tags as selections go by; empty for everybody.</summary>
    public ImmutableArray<ForWhom> ForWhom()
    {
        var ofActivity = Activity?.Profile.Tags is { } tags ? SuggestedTag.PeopleIn(tags) : [];
        return [.. (Offering?.ForWhom() ?? []).Union(ofActivity).Order()];
    }

    /// <summary>
    /// The member organisations that organise it. One that owns it is the first of <see cref="Centres"/>, too.
    /// </summary>
    public ImmutableArray<OrganisationId> Members() =>
        [
            .. (Activity?.Members ?? [])
                .Where(it => it.Consent is ConsentState.Owner or ConsentState.Accepted)
                .Select(it => it.Id),
        ];
}
