using NetworkBackend.Activities.Participants;

namespace NetworkBackend.Activities;

/// <summary>Attendance, check-in at the door, and certificates.</summary>
internal sealed partial class ActivityGrain : IActivityAttendance
{
    public Task<Outcome<RegistrationView>> RecordAttendance(
        Command command,
        AttendanceMark mark,
        CancellationToken cancellation
    ) =>
        Execute(
            command,
            it => it.Attendance.RecordAttendance(command.By, mark.Id, Clock.Now(), mark.Day),
            it => it.ToView(mark.Id),
            cancellation
        );

    public Task<Outcome<RegistrationView>> RevertAttendance(
        Command command,
        AttendanceMark mark,
        CancellationToken cancellation
    ) =>
        Execute(
            command,
            it => it.Attendance.RevertAttendance(command.By, mark.Id, mark.Day),
            it => it.ToView(mark.Id),
            cancellation
        );

    public Task<Outcome<CheckInLink>> CreateCheckInLink(Command command, CancellationToken cancellation) =>
        Participants.CheckIn.CreateCheckInLink(command, cancellation);

    public Task<Refusal?> RevokeCheckInLink(Command command, CancellationToken cancellation) =>
        Participants.CheckIn.RevokeCheckInLink(command, cancellation);

    public Task<Refusal?> SetAttendanceByCheckInLink(
        Command command,
        string code,
        RegistrationId id,
        bool isHere,
        CancellationToken cancellation
    ) => Participants.CheckIn.SetAttendanceByCheckInLink(command, code, id, isHere, cancellation);

    public Task<CheckInLink?> GetCheckInLink(Caller by, CancellationToken cancellation) =>
        Participants.CheckIn.FindCurrentLink(by, cancellation);

    public Task<Outcome<CheckInList>> GetCheckInList(CheckInQuery query, CancellationToken cancellation) =>
        Participants.CheckIn.GetCheckInViewByCode(query.Code, query.Only, cancellation);

    public Task<Outcome<ActivityFile>> GetCertificate(
        Caller by,
        CertificateQuery request,
        CancellationToken cancellation
    )
    {
        var certificates = Participants.Certificates;
        return request.Companion is { } name
            ? certificates.IssueToCompanion(by, request.Id, name, request.Format, cancellation)
            : certificates.Issue(by, request.Id, companion: null, request.Format, cancellation);
    }
}
