using NetworkBackend.Activities;
using NetworkBackend.Offerings;
using NetworkBackend.Updates;

namespace NetworkBackend.OpeningHours;

/// <summary>An occurrence to which people can just come, with no more than a list of doors shows.</summary>
/// <param name="Titles">Its title in each language, without a body.</param>
/// <param name="ForWhom">Whom it is for; empty if it names no audience.</param>
/// <param name="Owner">Its owner, who may have borrowed the house.</param>
/// <param name="Offering">The offering of which it is a date.</param>
/// <param name="Activity">The activity of which it is a day.</param>
[GenerateSerializer, Immutable, Alias("walk-in-item")]
public sealed partial record WalkInItem(
    DateTimeOffset Starts,
    DateTimeOffset Ends,
    ImmutableArray<UpdateText> Titles,
    ImmutableArray<ForWhom> ForWhom,
    OrganisationId Owner,
    OfferingId? Offering,
    ActivityId? Activity
);

/// <summary>A day on which people can walk into a centre, by hours that somebody has checked.</summary>
[GenerateSerializer, Immutable, Alias("open-house")]
public sealed partial record OpenHouse(OrganisationId Centre, OpeningDay Day);
