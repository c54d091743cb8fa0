using System.Globalization;
using Microsoft.AspNetCore.WebUtilities;
using NetworkBackend.Activities;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Notifications;
using NetworkBackend.Web.Desk.Activities.Changes;
using NetworkBackend.Web.Desk.Activities.Editing;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Activities.Attendance;

/// <summary>Turns the pressed button of an attendance list into a command, and leads to its result.</summary>
internal sealed class AttendanceCommands(
    DeskRequest request,
    IActivityGrain activity,
    INotificationSettings attention,
    AttendanceListAddress address
)
{
    public const string ShownStateField = "vist-status";
    public const string ListedAtField = "vist-tid";
    public const string LastMessageField = "sett-beskjed";
    public const string ListsCallsField = "ringeliste";
    public const string AudienceField = "lesere";

    private string Button => AttendanceButtons.PressedIn(request);

    /// <summary>The id of a person's line on the list of calls.</summary>
    public static string CallAnchorOf(RegistrationId person) => $"ring-{person}";

    public async Task<Outcome<DeskResponse>> Send(CancellationToken cancellation)
    {
        var command = request.CreateCommand();
        return (Button, address.Person) switch
        {
            (AttendanceButtons.Add or AttendanceButtons.AddArrived, _) => await AddParticipant(command, cancellation),
            (AttendanceButtons.SendMessage, _) => await SendMessage(command, cancellation),
            (AttendanceButtons.MakeDoorLink or AttendanceButtons.WithdrawDoorLink, _) => await ChangeDoorLink(
                command,
                cancellation
            ),
            (AttendanceButtons.CompleteFollowUp, { } id) => await CompleteFollowUps(id, cancellation),
            (AttendanceButtons.MarkNeedsAsRead, { } id) => await MarkNeedsAsRead(command, id, cancellation),
            (AttendanceButtons.UndoCall, { } id) => await UndoCall(command, id, cancellation),
            (_, { } id) => (await ChangeRegistration(command, id, cancellation)).Select(RedirectAfterChange),
            _ => request.Context.Words.UnknownButton,
        };
    }

    private DeskResponse RedirectAfterChange(RegistrationView person) =>
        Button switch
        {
            // The row shows the result itself.
            AttendanceButtons.TickOff or AttendanceButtons.UndoTick => DeskResponse.Redirect(
                $"{address.ListUrl}#{address.Person}"
            ),
            AttendanceButtons.Erase => ParticipantConfirmation.Redirect(
                address.ListUrl,
                person,
                ActivityMessages.ParticipantErased
            ),
            _ => ParticipantConfirmation.Redirect(address.ListUrl, person, ActivityMessages.ListUpdated),
        };

    private async Task<Outcome<DeskResponse>> ChangeDoorLink(Command command, CancellationToken cancellation)
    {
        var refusal =
            Button == AttendanceButtons.MakeDoorLink
                ? (await activity.CreateCheckInLink(command, cancellation)).Refusal
                : await activity.RevokeCheckInLink(command, cancellation);
        return refusal is null ? DeskResponse.Redirect($"{address.Url}#dor") : refusal;
    }

    private async Task<Outcome<RegistrationView>> ChangeRegistration(
        Command command,
        RegistrationId id,
        CancellationToken cancellation
    )
    {
        var mode = request.ReadChoice("hvordan", AttendanceMode.Physical);
        AttendanceMark mark = new(id, address.Day);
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

    private async Task<Outcome<DeskResponse>> AddParticipant(Command command, CancellationToken cancellation)
    {
        ParticipantAddition addition = new(
            request.Organisation,
            request.ReadRegistrant(),
            request.PartySize ?? 1,
            HasCome: Button == AttendanceButtons.AddArrived,
            address.Day
        );
        var added = await activity.AddParticipant(command, addition, cancellation);

        // The form stays open, because staff often add several people in a row.
        return added.Select(it => ParticipantConfirmation.Redirect(address.Url, it, ActivityMessages.ListUpdated));
    }

    private async Task<Outcome<DeskResponse>> SendMessage(Command command, CancellationToken cancellation)
    {
        if (request.ReadChoices<MessageAudience>(AudienceField) is not [var audience])
        {
            return DeskWords.InvalidInputRefusal(request.Context.Words.ChooseWhoMayReadMessage);
        }

        var text = request.ReadText("beskjed", CommandTextLimits.Message);
        ParticipantMessage message = new(text, ListsCalls: request.HasField(ListsCallsField), audience);
        var sent = await activity.SendMessageToParticipants(command, message, cancellation);
        if (!sent.Succeeded)
        {
            return sent.Refusal;
        }

        var recipients = await AffectedPeople.Load(request, activity: null, sent.Value.Told, cancellation);
        await request.Context.Grains.Mailer.SendQueuedMail(cancellation);
        var counts = QueryHelpers.ParseQuery(ActivitySaveFeedback.QueryWithCounts(recipients).Value);
        var done = recipients.CanSendMail ? ActivityMessages.MessageSent : ActivityMessages.MessageListed;
        return DeskResponse.Redirect(QueryHelpers.AddQueryString(address.Url, counts), done);
    }

    /// <summary>One call settles everything that the page listed for the person.</summary>
    private async Task<Outcome<DeskResponse>> CompleteFollowUps(RegistrationId id, CancellationToken cancellation)
    {
        var registration = await activity.GetRegistration(request.By, id, cancellation);
        if (!registration.Succeeded)
        {
            return registration.Refusal;
        }

        var kinds = request.ReadChoices<FollowUpKind>("om").DefaultIfEmpty(FollowUpKind.Change);
        foreach (var kind in kinds)
        {
            if (await CompleteFollowUp(registration.Value, kind, cancellation) is { } refusal)
            {
                return refusal;
            }
        }

        return kinds.Any(AttendanceListModel.IsAboutDuplicate)
            ? ParticipantConfirmation.Redirect(address.ListUrl, registration.Value, ActivityMessages.ListUpdated)
            : ParticipantConfirmation.Redirect(
                address.ListUrl,
                registration.Value,
                ActivityMessages.ParticipantTold,
                $"#{CallAnchorOf(id)}"
            );
    }

    private async Task<Outcome<DeskResponse>> MarkNeedsAsRead(
        Command command,
        RegistrationId id,
        CancellationToken cancellation
    )
    {
        ParticipantFollowUp followUp = new(id, FollowUpKind.Needs) { ListedAt = ReadListedAt() };
        if (await activity.MarkParticipantAsContacted(command, followUp, changesSeen: 0, cancellation) is { } refusal)
        {
            return refusal;
        }

        var open = await activity.ListParticipantsToContact(request.By, hasMail: true, cancellation);
        if (open.Any(it => it.Id == id && it.Kind == FollowUpKind.Needs))
        {
            return DeskWords.InvalidInputRefusal(request.Context.Words.NeedsChangedAgain);
        }

        return DeskResponse.Redirect(address.ListUrl, ActivityMessages.ListUpdated);
    }

    private async Task<Outcome<DeskResponse>> UndoCall(
        Command command,
        RegistrationId id,
        CancellationToken cancellation
    ) =>
        await activity.UndoCall(command, new(id), cancellation) is { } refusal
            ? refusal
            : DeskResponse.Redirect($"{address.ListUrl}#{CallAnchorOf(id)}");

    private async Task<Refusal?> CompleteFollowUp(
        RegistrationView person,
        FollowUpKind kind,
        CancellationToken cancellation
    )
    {
        var seen = request.ReadNumber(kind == FollowUpKind.Message ? LastMessageField : "sett") ?? 0;
        if (kind is FollowUpKind.Change or FollowUpKind.Undelivered && person.Changed?.Count > seen)
        {
            return DeskWords.InvalidInputRefusal(request.Context.Words.ChangedSinceTheCall);
        }

        ParticipantFollowUp followUp = new(person.Id, kind) { ListedAt = ReadListedAt() };
        var refusal = await activity.MarkParticipantAsContacted(
            request.CreateCommand($":{kind}"),
            followUp,
            seen,
            cancellation
        );
        return kind switch
        {
            _ when refusal is not null => refusal,
            FollowUpKind.Undelivered => await WarnOfLaterUndeliveredMail(person, cancellation),
            FollowUpKind.Message => await WarnOfLaterMessage(person, cancellation),
            _ => null,
        };
    }

    private async Task<Refusal?> WarnOfLaterMessage(RegistrationView person, CancellationToken cancellation)
    {
        var words = request.Context.Words;
        var messages = await activity.ListSentMessages(request.By, cancellation);
        return messages.Any(it => it.Untold.Contains(person.Id))
            ? DeskWords.InvalidInputRefusal(words.MessageSinceTheCall(words.NameOf(person)))
            : null;
    }

    /// <summary>Explains why somebody is still listed after a call has been recorded; null if they are not.</summary>
    private async Task<Refusal?> WarnOfLaterUndeliveredMail(RegistrationView person, CancellationToken cancellation)
    {
        var undelivered = await attention.ListUndeliveredMail([person.Id], cancellation);
        if (!undelivered.Any(it => !it.IsFollowedUp))
        {
            return null;
        }

        var words = request.Context.Words;
        return DeskWords.InvalidInputRefusal(words.MailFailedSinceTheCall(words.NameOf(person)));
    }

    /// <summary>A form without the time has shown nothing, and so settles nothing.</summary>
    private DateTimeOffset ReadListedAt() =>
        DateTimeOffset.TryParse(request.ReadText(ListedAtField), CultureInfo.InvariantCulture, out var listedAt)
            ? listedAt.ToUniversalTime()
            : DateTimeOffset.UnixEpoch;
}
