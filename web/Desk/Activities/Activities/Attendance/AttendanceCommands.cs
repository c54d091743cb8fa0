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
        return (Button, day) switch
        {
            (AttendanceButtons.AcceptOffer, _) => await activity.AcceptOffer(command, id, cancellation),
            (AttendanceButtons.KeepSeat, _) => await activity.Choose(command, id, mode, cancellation),
            (AttendanceButtons.TickOff, { } date) => await activity.AttendOn(command, id, date, cancellation),
            (AttendanceButtons.TickOff, null) => await activity.Attend(command, id, cancellation),
            (AttendanceButtons.UndoTick, { } date) => await activity.TakeBackAttendanceOn(
                command,
                id,
                date,
                cancellation
            ),
            (AttendanceButtons.UndoTick, null) => await activity.TakeBackAttendance(command, id, cancellation),
            (AttendanceButtons.Erase, _) => await activity.EraseEntry(command, id, cancellation),
            (AttendanceButtons.Remove, _) when request.ReadChoices<RegistrationState>(ShownStateField) is [var shown] =>
                await activity.CancelIfUnchanged(command, new(id, shown), cancellation),
            (AttendanceButtons.Remove, _) => await activity.Cancel(command, id, cancellation),
            _ => request.Context.Words.UnknownButton,
        };
    }

    private async Task<Refusal?> AddParticipant(Command command, CancellationToken cancellation)
    {
        var party = request.PartySize ?? 1;
        var added = await activity.Admit(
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
        var sent = await activity.SendMessage(command, text, cancellation);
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
