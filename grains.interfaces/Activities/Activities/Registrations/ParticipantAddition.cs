namespace NetworkBackend.Activities;

/// <summary>The request to add somebody who calls a centre, or who stands at its door.</summary>
/// <param name="Centre">The centre that adds them. They get one of its reserved seats if it has any.</param>
/// <param name="Details">Their name and contact details.</param>
/// <param name="Party">The number of people, from 1.</param>
/// <param name="HasCome">True to record their attendance too, also if every seat is taken.</param>
/// <param name="Day">The day of a course to which they have come; null for the current one.</param>
[GenerateSerializer, Immutable, Alias("participant-addition")]
public sealed partial record ParticipantAddition(
    OrganisationId Centre,
    RegistrantDetails Details,
    int Party,
    bool HasCome,
    DateOnly? Day = null
);
