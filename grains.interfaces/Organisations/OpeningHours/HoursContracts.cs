using NetworkBackend.Centres;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Offerings;
using NetworkBackend.Weekly;

namespace NetworkBackend.OpeningHours;

/// <summary>What a centre says about its door.</summary>
/// <param name="Week">The opening hours; without times, people should ring before they come.</param>
/// <param name="Visits">Whether people can walk in.</param>
/// <param name="Address">The centre's street address; see <paramref name="Telephone"/>.</param>
/// <param name="Telephone">
/// The centre's telephone number. In a change, null keeps it and an empty text removes it. It is stored in the centre's
/// profile: stored hours have one only if an earlier release wrote it there, and nobody has changed it since.
/// </param>
/// <param name="FirstVisit">
/// What happens at the first visit, a step on each line; null if nobody has written it.
/// </param>
/// <param name="Checked">When somebody last checked all this. In a change, null keeps the current date.</param>
[GenerateSerializer, Immutable, Alias("centre-hours")]
public sealed partial record CentreHours(
    WeeklyTimes Week,
    Visits Visits,
    string? Address = null,
    string? Telephone = null,
    [Text(2000, ErasedBy.Change, Kind = TextKind.Paragraphs, Public = true)] string? FirstVisit = null,
    DateOnly? Checked = null
)
{
    /// <summary>
    /// Whether the entrance is step-free. In a change, null keeps the answer. Stored hours have null for "not stated".
    /// </summary>
    [Id(0)]
    public StepFreeEntrance? StepFree { get; init; }

    /// <summary>What closings found when they were saved; null for nothing. A change cannot set it.</summary>
    [Id(1)]
    public ImmutableArray<ClosedDay>? ClosedDays { get; init; }
}

/// <summary>A closed day, as it was when its closing was saved.</summary>
/// <param name="Day">The day in Norway.</param>
/// <param name="SavedAt">When it was closed. What had ended by then took place.</param>
/// <param name="VisitedGroups">The groups to which people had come that day.</param>
[GenerateSerializer, Immutable, Alias("closed-day")]
public sealed partial record ClosedDay(DateOnly Day, DateTimeOffset SavedAt, ImmutableArray<OfferingId> VisitedGroups)
{
    /// <summary>
    /// The day's own hours, if the closing has replaced them; else null. Their reason is not kept, because staff could
    /// neither see nor erase it.
    /// </summary>
    [Id(0)]
    public ImmutableArray<TimeOfDay>? FormerTimes { get; init; }
}

/// <summary>
/// Whether people can enter a centre without steps. It says nothing about the rooms in which its groups meet.
/// </summary>
public enum StepFreeEntrance
{
    /// <summary>The centre has not said.</summary>
    NotStated,

    /// <summary>The entrance is step-free.</summary>
    Yes,

    /// <summary>The entrance has steps.</summary>
    No,
}

/// <summary>A season in which centres often close.</summary>
public enum Season
{
    Christmas,
    Easter,
    Summer,
}

/// <summary>The question whether a centre is open in a season.</summary>
/// <param name="From">Its first day.</param>
/// <param name="Until">Its last day.</param>
[GenerateSerializer, Immutable, Alias("season-question")]
public sealed partial record SeasonQuestion(Season Season, DateOnly From, DateOnly Until);

/// <summary>A centre's opening hours, as returned to callers.</summary>
/// <param name="Version">Increases with every change.</param>
/// <param name="Hours">What the centre says.</param>
/// <param name="Question">
/// The season that the centre has not said anything about, from some weeks before; else null.
/// </param>
/// <param name="NeedsCheck">
/// True if nobody has checked the hours for so long that the site will soon say "Ring før du kommer", or already does.
/// </param>
/// <param name="InProfile">
/// The telephone number and the address in the centre's profile, each only if the hours have another; null if they
/// agree.
/// </param>
[GenerateSerializer, Immutable, Alias("hours-view")]
public sealed partial record HoursView(
    long Version,
    CentreHours Hours,
    SeasonQuestion? Question,
    bool NeedsCheck,
    CentreContact? InProfile = null
);

/// <summary>The request to open on days that were closed.</summary>
/// <param name="From">The first day in Norway.</param>
/// <param name="Until">The last day, inclusive.</param>
/// <param name="RemovesException">
/// True to remove only the exception for exactly these days, whether it closes or not. Other closings then stay.
/// </param>
[GenerateSerializer, Immutable, Alias("reopening")]
public sealed partial record Reopening(DateOnly From, DateOnly Until, bool RemovesException = false);

/// <summary>The news that a centre's profile has another telephone number or address.</summary>
/// <param name="CentreVersion">The version of the centre that has them.</param>
/// <param name="Telephone">True if the telephone number has changed.</param>
/// <param name="Address">True if the address has changed.</param>
[GenerateSerializer, Immutable, Alias("contact-changed")]
public sealed partial record ContactChanged(long CentreVersion, bool Telephone, bool Address);
