using NetworkBackend.Activities;
using NetworkBackend.Centres;
using NetworkBackend.Offerings;
using NetworkBackend.Weekly;

namespace NetworkBackend.Agendas;

/// <summary>A change to a house or an offering that is not saved yet. Whatever is null stays as it is.</summary>
/// <param name="Centre">The centre, or the offering's owner.</param>
/// <param name="Offering">The offering; null for the house.</param>
/// <param name="Times">The new opening hours, or the offering's new times.</param>
/// <param name="Profile">The centre's new profile.</param>
/// <param name="Added">Days to add to those that differ.</param>
/// <param name="Overlap">What becomes of other exceptions on these days.</param>
/// <param name="ClosedDays">Days of the offering on which its house is closed.</param>
/// <param name="GoesOn">True if the offering goes on all the same on these days.</param>
/// <param name="IsResumed">True if the offering becomes public with these times.</param>
/// <param name="Price">The offering's new price; empty if it is free.</param>
/// <param name="Place">The offering's new place.</param>
[GenerateSerializer, Immutable, Alias("planned-change")]
public sealed partial record PlannedChange(
    OrganisationId Centre,
    OfferingId? Offering = null,
    WeeklyTimes? Times = null,
    CentreProfile? Profile = null,
    WeeklyException? Added = null,
    Overlap Overlap = Overlap.Ask,
    ImmutableArray<DateOnly>? ClosedDays = null,
    bool GoesOn = false,
    bool IsResumed = false,
    string? Price = null,
    OfferingPlace? Place = null
);

/// <summary>An activity whose participants would be told of a change.</summary>
/// <param name="Activity">The activity; null if it is unlisted, and the caller does not organise it.</param>
/// <param name="Participants">Those who would be told.</param>
[GenerateSerializer, Immutable, Alias("affected-activity")]
public sealed partial record AffectedActivity(ActivityView? Activity, ImmutableArray<AffectedParticipant> Participants);
