namespace NetworkBackend.Activities;

/// <summary>Attendance, check-in at the door, and certificates.</summary>
[Alias("activity-attendance")]
public interface IActivityAttendance : IGrainWithStringKey
{
    /// <summary>Records that a participant attended. For organisers.</summary>
    [Alias("record-attendance")]
    Task<Outcome<RegistrationView>> RecordAttendance(
        Command command,
        AttendanceMark mark,
        CancellationToken cancellation
    );

    /// <summary>
    /// Reverts <see cref="RecordAttendance"/>, until the activity is reported. Has no effect on a registration without
    /// attendance. For organisers.
    /// </summary>
    [Alias("revert-attendance")]
    Task<Outcome<RegistrationView>> RevertAttendance(
        Command command,
        AttendanceMark mark,
        CancellationToken cancellation
    );

    /// <summary>
    /// Makes the link for the door, which replaces an earlier one. For organisers. The link ends with the role of
    /// whoever made it, and with the day after the activity.
    /// </summary>
    [Alias("make-door-link")]
    Task<Outcome<CheckInLink>> CreateCheckInLink(Command command, CancellationToken cancellation);

    /// <summary>Withdraws the link for the door, effective at once. For organisers. Idempotent.</summary>
    [Alias("withdraw-door-link")]
    Task<Refusal?> RevokeCheckInLink(Command command, CancellationToken cancellation);

    /// <summary>
    /// Records that a participant came, or reverts it, with the code of the link for the door. The caller is not
    /// recorded.
    /// </summary>
    [Alias("set-attendance-by-door-link")]
    Task<Refusal?> SetAttendanceByCheckInLink(
        Command command,
        string code,
        RegistrationId id,
        bool isHere,
        CancellationToken cancellation
    );

    /// <summary>Returns the link for the door to organisers; null if there is none that works.</summary>
    [Alias("door-link")]
    Task<CheckInLink?> GetCheckInLink(Caller by, CancellationToken cancellation);

    /// <summary>
    /// Returns who comes to the door, to whoever has the code of the link; <c>activity.no_door_link</c> if it does not
    /// work.
    /// </summary>
    [Alias("get-check-in-list")]
    Task<Outcome<CheckInList>> GetCheckInList(CheckInQuery query, CancellationToken cancellation);

    /// <summary>
    /// Returns the certificate of attendance, for the participant and for organisers. Available once an organiser has
    /// recorded the attendance, until the participant's identity is erased. Other callers get
    /// <c>registration.not_found</c>.
    /// </summary>
    [Alias("issue-certificate")]
    Task<Outcome<ActivityFile>> GetCertificate(Caller by, CertificateQuery request, CancellationToken cancellation);
}
