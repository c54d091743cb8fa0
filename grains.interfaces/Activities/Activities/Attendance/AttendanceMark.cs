namespace NetworkBackend.Activities;

/// <summary>A participant's attendance on one day.</summary>
/// <param name="Id">The registration.</param>
/// <param name="Day">
/// The day in Norway, of an activity over several. Null records today, and reverts the last day.
/// </param>
[GenerateSerializer, Immutable, Alias("attendance-mark")]
public sealed partial record AttendanceMark(RegistrationId Id, DateOnly? Day = null);
