using System.Globalization;
using NetworkBackend.Activities;
using NetworkBackend.Attention;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Activities.Attendance;

/// <summary>Turns the pressed button of an attendance list into a command.</summary>
internal sealed class AttendanceCommands(
    DeskRequest request,
    IActivityGrain activity,
    IAttention attention,
    DateOnly? day
)
{
    public const string ShownStateField = "vist-status";
    public const string ListedAtField = "vist-tid";

    private string Button => AttendanceButtons.PressedIn(request);

    /// <summary>Null where the page shows the result itself.</summary>
    public DeskMessage? SuccessMessage =>
        Button switch
        {
            AttendanceButtons.TickOff
            or AttendanceButtons.UndoTick
            or AttendanceButtons.MakeDoorLink
            or AttendanceButtons.WithdrawDoorLink => null,
            AttendanceButtons.Erase => ActivityMessages.ParticipantErased,
            AttendanceButtons.SendMessage => ActivityMessages.MessageSent,
            AttendanceButtons.Add => ActivityMessages.PersonAdded,
            AttendanceButtons.Remove => ActivityMessages.PersonRemoved,
            _ => ActivityMessages.ListUpdated,
        };

    public async Task<Refusal?> Send(RegistrationId? person, CancellationToken cancellation)
    {
        var command = request.CreateCommand();
        return (Button, person) switch
        {
            (AttendanceButtons.Add, _) => await AddParticipant(command, cancellation),
            (AttendanceButtons.SendMessage, _) => await SendMessage(command, cancellation),
            (AttendanceButtons.MakeDoorLink, _) => (await activity.MakeDoorLink(command, cancellation)).Refusal,
            (AttendanceButtons.WithdrawDoorLink, _) => await activity.WithdrawDoorLink(command, cancellation),
            (AttendanceButtons.CompleteFollowUp, { } id) => await CompleteFollowUp(command, id, cancellation),
            (_, { } id) => (await ChangeRegistration(command, id, cancellation)).Refusal,
            _ => request.Context.Words.UnknownButton,
        };
    }

    private async Task<Outcome<RegistrationView>> ChangeRegistration(
        Command command,
        RegistrationId id,
        CancellationToken cancellation
    )
    {
        var mode = request.ReadChoice("hvordan", AttendanceMode.Physical);
        AttendanceMark mark = new(id, day);
        RegistrationState? shownState = request.ReadChoices<RegistrationState>(ShownStateField) is [var shown]
            ? shown
            : null;
        return Button switch
        {
            AttendanceButtons.AcceptOffer => await activity.AcceptSeatOffer(command, id, cancellation),
            AttendanceButtons.KeepSeat => await activity.ChooseAttendanceMode(command, id, mode, cancellation),
            AttendanceButtons.TickOff => await activity.RecordAttendance(command, mark, cancellation),
            AttendanceButtons.UndoTick => await activity.RevertAttendance(command, mark, cancellation),
            AttendanceButtons.Erase => await activity.EraseParticipantDetails(command, id, cancellation),
            AttendanceButtons.Remove => await activity.CancelRegistration(command, new(id, shownState), cancellation),
            _ => request.Context.Words.UnknownButton,
        };
    }

    private async Task<Refusal?> AddParticipant(Command command, CancellationToken cancellation)
    {
        var party = request.PartySize ?? 1;
        var added = await activity.RegisterAndRecordAttendance(
            command,
            request.Organisation,
            request.ReadRegistrant(),
            party,
            day,
            cancellation
        );
        return added.Refusal;
    }

    private async Task<Refusal?> SendMessage(Command command, CancellationToken cancellation)
    {
        var text = request.ReadText("beskjed", CommandTextLimits.Message);
        var sent = await activity.SendMessageToParticipants(command, text, cancellation);
        await request.Context.Grains.Mailer.LookNow(cancellation);
        return sent.Refusal;
    }

    private async Task<Refusal?> CompleteFollowUp(Command command, RegistrationId id, CancellationToken cancellation)
    {
        var kind = request.ReadChoice("om", FollowUpKind.Change);
        ParticipantFollowUp followUp = new(id, kind) { ListedAt = ReadListedAt() };
        var changesSeen = request.ReadNumber("sett") ?? 0;
        var registration = await activity.Registration(request.By, id, cancellation);
        var isCall = followUp.Kind is FollowUpKind.Change or FollowUpKind.Undelivered;
        if (isCall && registration.Value?.Changed?.Count > changesSeen)
        {
            return DeskWords.InvalidInputRefusal(request.Context.Words.ChangedSinceTheCall);
        }

        var refusal = await activity.CompleteFollowUp(command, followUp, changesSeen, cancellation);
        if (refusal is not null || followUp.Kind != FollowUpKind.Undelivered || !registration.Succeeded)
        {
            return refusal;
        }

        return await WarnOfLaterFailedMail(registration.Value, cancellation);
    }

    /// <summary>Explains why somebody is still listed after a call has been recorded; null if they are not.</summary>
    private async Task<Refusal?> WarnOfLaterFailedMail(RegistrationView person, CancellationToken cancellation)
    {
        var undelivered = await attention.Undelivered([person.Id], cancellation);
        if (!undelivered.Any(it => it is { Trouble: MailTrouble.Failed, IsFollowedUp: false }))
        {
            return null;
        }

        var words = request.Context.Words;
        return DeskWords.InvalidInputRefusal(words.MailFailedSinceTheCall(words.NameOf(person)));
    }

    /// <summary>Null for a page of a release before 0.13.0.</summary>
    private DateTimeOffset? ReadListedAt() =>
        DateTimeOffset.TryParse(request.ReadText(ListedAtField), CultureInfo.InvariantCulture, out var listedAt)
            ? listedAt.ToUniversalTime()
            : null;
}
