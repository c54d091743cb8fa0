using NetworkBackend.DeclaredTexts;
using NetworkBackend.Offerings;

namespace NetworkBackend.Agendas;

/// <summary>Where a centre keeps its programme. An item remembers what each of them sent last.</summary>
public enum ProgrammeSender
{
    /// <summary>A program with an API key. All its changes follow by themselves.</summary>
    Program,

    /// <summary>A list that staff paste. Only ticked changes follow.</summary>
    List,

    /// <summary>
    /// A calendar. Its times, single dates and cancellations follow by themselves while nobody is signed up.
    /// </summary>
    Calendar,
}

/// <summary>A part of an offering or an activity that is compared, and changed, as a whole.</summary>
public enum ProgrammeField
{
    Title,
    Description,
    Translations,
    Language,
    Kind,

    /// <summary>An offering's weekly times with their period, or an activity's start, end and sessions.</summary>
    Times,

    /// <summary>The single dates of an offering that are cancelled, or have other times or a note.</summary>
    Dates,
    Holidays,
    Place,
    Facilities,
    Format,
    Price,
    Access,
    ForWhom,
    SpokenLanguages,
    FirstTime,
    Topics,
    Tags,
    Networks,

    /// <summary>Who can find it: everybody, a network's members, or people with the link.</summary>
    Audience,
    Url,
    SignUpUrl,
    Full,
    Seats,
    Meeting,

    /// <summary>Whether it is a draft, published, or ended or cancelled.</summary>
    State,
}

/// <summary>Whether a sender wants an item to take place.</summary>
public enum WantedState
{
    /// <summary>A new item stays a draft. It never withdraws a published one.</summary>
    Draft,

    /// <summary>It is published. It returns if this sender has ended it, or if staff tick that.</summary>
    Published,

    /// <summary>An offering ends. An activity is cancelled, unless it has begun.</summary>
    Ended,
}

/// <summary>Who says how an item should be, and what staff have decided about that.</summary>
/// <param name="Owner">The centre that has the item, or gets it.</param>
/// <param name="Sender">Where the wanted values come from.</param>
[GenerateSerializer, Immutable, Alias("reconciliation")]
public sealed partial record Reconciliation(OrganisationId Owner, ProgrammeSender Sender)
{
    /// <summary>
    /// The changes that staff have ticked in a preview. The others then count as declined, until the sender changes
    /// them again. Null if staff have not been asked.
    /// </summary>
    [Id(0)]
    public ImmutableArray<ProgrammeField>? Ticked { get; init; }

    /// <summary>
    /// For a calendar: true if the entry is missing, or the calendar unreadable. Its dates then ask people to ring
    /// first, as they do while a change waits for staff.
    /// </summary>
    [Id(1)]
    public bool IsUnconfirmed { get; init; }

    /// <summary>A program's id for the item, to be stored with it from now on; null to keep what it has.</summary>
    [Id(2)]
    [field: Verbatim]
    public string? NewExternalId { get; init; }
}

/// <summary>What a reconciliation did.</summary>
public enum ReconcileResult
{
    /// <summary>The item is new.</summary>
    Created,

    /// <summary>At least one field changed.</summary>
    Changed,

    /// <summary>No field changed.</summary>
    Unchanged,
}

/// <summary>The result of a reconciliation.</summary>
/// <param name="Result">What it did.</param>
/// <param name="Changed">The fields that changed in an existing item.</param>
/// <param name="Waiting">The fields that the sender has changed, and that still differ.</param>
[GenerateSerializer, Immutable, Alias("reconciled")]
public sealed partial record Reconciled(
    ReconcileResult Result,
    ImmutableArray<ProgrammeField> Changed,
    ImmutableArray<ProgrammeField> Waiting
)
{
    /// <summary>True if the item has ended, or is paused, postponed or cancelled.</summary>
    [Id(0)]
    public bool IsOff { get; init; }

    /// <summary>The sentence that replaces each sent reason that is not public; null if there is no such reason.</summary>
    [Id(1)]
    public string? GeneralReason { get; init; }
}

/// <summary>A field in which an item is not as its sender wants it.</summary>
/// <param name="IsNew">False if the sender has sent this value before, so that the difference is staff's own.</param>
/// <param name="CanChange">
/// False if a tick would do nothing: one time for a whole course, the times of what is called off, the end of what has
/// begun, and anything of an activity that was held.
/// </param>
[GenerateSerializer, Immutable, Alias("programme-difference")]
public sealed partial record ProgrammeDifference(ProgrammeField Field, bool IsNew, bool CanChange);

/// <summary>How an existing item differs from what its sender wants.</summary>
/// <param name="Differences">Empty if it is as wanted.</param>
/// <param name="HasSignUps">True if somebody has a seat, or waits for one, on a coming date.</param>
[GenerateSerializer, Immutable, Alias("programme-comparison")]
public sealed partial record ProgrammeComparison(ImmutableArray<ProgrammeDifference> Differences, bool HasSignUps)
{
    /// <summary>The dates that an offering has, and that the wanted times lack, from whichever day those apply.</summary>
    [Id(0)]
    public ImmutableArray<LostDate> LostDates { get; init; } = [];

    /// <summary>An offering's facts with the wanted single dates among those of staff; null for an activity.</summary>
    [Id(1)]
    public OfferingFacts? WithWantedDates { get; init; }
}
