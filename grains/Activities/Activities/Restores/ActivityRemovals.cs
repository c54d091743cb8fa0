using System.Globalization;
using NetworkBackend.Activities.Access;
using NetworkBackend.Agendas;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Networks;
using NetworkBackend.Shared.Removals;

namespace NetworkBackend.Activities;

/// <summary>
/// Cancelled, postponed, moved and unlisted activities, organisers and partners that left, and ended seats and links.
/// </summary>
internal sealed class ActivityRemovals : IRemovals<Activity, ActivityEvent>
{
    private const string Cancelled = "cancelled";
    private const string Postponed = "postponed";
    private const string Moved = "moved";
    private const string ClosingApplies = "closing-applies";
    private const string Unlisted = "unlisted";
    private const string Private = "turned-private";
    private const string OrganiserLeft = "organiser-left";
    private const string OrganiserRemoved = "organiser-removed";
    private const string Uninvited = "organiser-uninvited";
    private const string PartnerRemoved = "partner-removed";
    private const string NetworkRemoved = "network-removed";
    private const string DayCancelled = "day-cancelled";
    private const string LostWithOffering = "lost-with-offering";
    private const string CheckInLinkEnded = "door-link-ended";
    private const string RegistrationCancelled = "registration-cancelled";

    public IEnumerable<Removal> RemovalsIn(Transition<Activity, ActivityEvent> transition)
    {
        var before = transition.Before;
        var after = transition.After;
        var cancellations =
            from seat in transition.Events.OfType<SeatsChanged>().SelectMany(it => it.Changes)
            where seat is { State: RegistrationState.Cancelled, Cause: SeatCause.Withdrawal or SeatCause.Removal }
            select new Removal(RegistrationCancelled, $"{seat.Registration},{seat.Cause.LowerCaseName()}");
        return
        [
            .. Removal.RemovalsAndReversalsBetween(CancelRemovals(before), CancelRemovals(after)),
            .. Removal.ForFlagChange(
                Postponed,
                before.HaltState == ActivityHaltState.Postponed,
                after.HaltState == ActivityHaltState.Postponed
            ),
            .. Removal.RemovalsAndReversalsBetween(UnlistRemovals(before), UnlistRemovals(after)),
            .. RemovalsOfOrganisers(before, after),
            .. Removal.ForListChange(
                PartnerRemoved,
                before.Facts!.Profile.Partners.Select(PartnerKey),
                after.Facts!.Profile.Partners.Select(PartnerKey)
            ),
            .. before.DoorLinkKey is { } door && door != after.DoorLinkKey
                ? [new(CheckInLinkEnded, door.Id)]
                : Array.Empty<Removal>(),
            .. Removal.ForLostSubjects(
                RemovedNetworks.Step,
                after.Networks.Removals.Select(it => it.Network),
                before.Networks.Removals.Select(it => it.Network)
            ),
            .. Removal.ForListChange(NetworkRemoved, NetworkIds(before.Facts), NetworkIds(after.Facts)),
            .. RemovalsForCancelledDays(before.Facts, after.Facts),
            // After the cancellations, because repeating one makes it the staff's own.
            .. Removal.RemovalsAndReversalsBetween(LossesWithOffering(before), LossesWithOffering(after)),
            .. Removal.ForFlagChange(Moved, wasInForce: false, HasChangedTimeOrPlace(transition)),
            .. Removal.ForListChange(ClosingApplies, OverruledClosingDayKeys(before), OverruledClosingDayKeys(after)),
            .. PartnerConsents.RemovalsBetween(before.Mentions, after.Mentions),
            .. cancellations,
        ];
    }

    public Decision<ActivityEvent> DecideRepeatedRemoval(Activity state, Removal removal, RemovalContext context)
    {
        var facts = state.Facts!;
        var partners = facts.Profile.Partners.RemoveAll(it => PartnerKey(it) == removal.AffectedIdsOrDates);
        return removal.ActionCode switch
        {
            Cancelled when state.HaltState != ActivityHaltState.Cancelled => RepeatCancel(state, removal, context.Now),
            Postponed when state.HaltState != ActivityHaltState.Postponed => RepeatCancelOrPostpone(
                state,
                ActivityShape.Postponed,
                context.Now
            ),
            PartnerConsents.Step
                when !state.Mentions.Declined.Contains(new OrganisationId(removal.AffectedIdsOrDates)) =>
                new MentionAnswered(new OrganisationId(removal.AffectedIdsOrDates), Agrees: false, context.Now),
            Moved => state.MarkScheduleLost(context.Now),
            ClosingApplies => state.OverruleVenueClosing(
                Caller.System,
                ParseRemovedDay(removal),
                goesOn: false,
                VenueLookup.None,
                context.Now
            ),
            Unlisted => Write(facts with { IsUnlisted = true }),
            Private => state.SetPrivate(Caller.System, isPrivate: true, context.Now),
            PartnerRemoved => Write(facts with { Profile = facts.Profile with { Partners = partners } }),
            OrganiserLeft => state.RepeatOrganiserWithdrawal(
                new OrganisationId(removal.AffectedIdsOrDates),
                context.Now
            ),
            OrganiserRemoved or Uninvited => OrganiserRemovals.Remove(
                state,
                Caller.System,
                new OrganiserRemoval(new OrganisationId(removal.AffectedIdsOrDates), IsInvitationOnly: false),
                VenueLookup.None,
                context.Now
            ),
            DayCancelled => state.RepeatDayCancellation(ParseRemovedDay(removal), context.Now),
            LostWithOffering => state.RepeatLossWithOffering(ParseLostDate(removal), context.Now),
            NetworkRemoved when NetworkIds(facts).Contains(removal.AffectedIdsOrDates) => Write(
                facts with
                {
                    Profile = facts.Profile with { Network = null },
                }
            ),
            RemovedNetworks.Step => state.RemoveNetwork(
                new NetworkRemoval(new NetworkId(removal.AffectedIdsOrDates), RemovalContext.PlaceholderReason.Body),
                context.Now
            ),
            CheckInLinkEnded when state.DoorLinkKey?.Id == removal.AffectedIdsOrDates => new CheckInLinkRevoked(),
            RegistrationCancelled => state.Bookings.RepeatCancellation(
                new RegistrationId(removal.SubjectParts[0]),
                Enum.Parse<SeatCause>(removal.SubjectParts[1], true),
                context.Now
            ),
            _ => ContactRemovals.RepeatAfterRestore(state, removal, context),
        };

        Decision<ActivityEvent> Write(ActivityFacts changed) =>
            changed == facts ? Decision.AlreadySo : new ActivityChanged(changed, state.SeatRules, context.Now);
    }

    public OrganisationId? OrganisationThatMustRewrite(Activity state, ImmutableArray<string> hashes, string id) =>
        state.Facts is { Profile.Title: "" } ? state.Owner : null;

    private static IEnumerable<Removal> RemovalsOfOrganisers(Activity before, Activity after)
    {
        // An invitation that was taken back must not return as a no.
        var stillAsked = before.OrganisersAndInvitees.Intersect(after.OrganiserList.AskedIds);
        return
        [
            .. Removal.ForLostSubjects(Uninvited, before.OrganiserList.AskedIds, after.OrganiserList.AskedIds),
            .. Removal.ForRegainedSubjects(Uninvited, before.OrganisersAndInvitees, after.OrganisersAndInvitees),
            .. Removal.ForLostSubjects(
                OrganiserRemoved,
                after.OrganiserList.RemovedIds,
                before.OrganiserList.RemovedIds
            ),
            .. Removal.ForRegainedSubjects(OrganiserRemoved, before.OrganisersAndInvitees, after.OrganisersAndInvitees),
            .. Removal.ForLostSubjects(OrganiserLeft, stillAsked, after.OrganisersAndInvitees),
            .. Removal.ForRegainedSubjects(
                OrganiserLeft,
                before.PubliclyShownOrganisers,
                after.PubliclyShownOrganisers
            ),
        ];
    }

    /// <summary>True if people who trust the earlier plan come at the wrong time, or to the wrong place.</summary>
    private static bool HasChangedTimeOrPlace(Transition<Activity, ActivityEvent> transition)
    {
        var before = transition.Before;
        var after = transition.After;
        if (!before.IsPublic || before.Revision == after.Revision)
        {
            return false;
        }

        var losesMode = before.Format != after.Format && after.Format != ActivityFormat.Hybrid;
        var hasOtherPlace = transition.Events.Any(it =>
            it is ActivityReshaped { HasOtherPlace: true } or ScheduleChanged { HasOtherPlace: true }
        );
        return losesMode || hasOtherPlace || after.Schedule.HasNewTimesComparedTo(before.Schedule);
    }

    private static DateOnly ParseRemovedDay(Removal removal) =>
        DateOnly.Parse(removal.AffectedIdsOrDates, CultureInfo.InvariantCulture);

    private static IEnumerable<Removal> LossesWithOffering(Activity activity) =>
        from date in activity.ScheduleDoubts.CancelledWithOffering ?? []
        select new Removal(LostWithOffering, $"{date.Starts.ToUnixTimeSeconds()},{date.Ends.ToUnixTimeSeconds()}");

    private static DroppedDate ParseLostDate(Removal removal)
    {
        var starts = removal.TimeInSubjectPart(0);
        return new(Oslo.DayOf(starts), starts, Ends: removal.TimeInSubjectPart(1));
    }

    private static IEnumerable<string> OverruledClosingDayKeys(Activity activity) =>
        activity.ScheduleDoubts.Overruled.Select(it => $"{it.Day:O}");

    /// <summary>
    /// Moving a day cancels nothing. Its new date is lost, so staff need the old one to move it again.
    /// </summary>
    private static IEnumerable<Removal> RemovalsForCancelledDays(ActivityFacts before, ActivityFacts after)
    {
        if (ReferenceEquals(before, after))
        {
            return [];
        }

        var planned = MeetingDayKeys(before);
        var left = MeetingDayKeys(after);
        return Removal
            .ForListChange(DayCancelled, planned, left)
            .Where(it => it.IsReversed || left.Length < planned.Length);
    }

    private static string[] MeetingDayKeys(ActivityFacts facts) =>
        [.. PlannedDays.MeetingDays(facts.Times, facts.Programme).Select(it => $"{it.Day:O}")];

    private static string[] NetworkIds(ActivityFacts facts) =>
        facts.Profile.Network is { } network ? [network.Value] : [];

    private static string PartnerKey(ActivityPartner partner) => $"{partner.Id},{partner.Role.LowerCaseName()}";

    /// <summary>A calendar has a step of its own, so that it can still list the activity again after a restore.</summary>
    private static Removal[] UnlistRemovals(Activity activity) =>
        activity.Facts!.IsUnlisted ? [new(activity.IsPrivate ? Private : Unlisted)] : [];

    /// <summary>The step names the sender that has cancelled it, which can still bring it back after a restore.</summary>
    private static Removal[] CancelRemovals(Activity activity) =>
        activity.HaltState == ActivityHaltState.Cancelled ? [new(Cancelled, $"{activity.CancelledBy}")] : [];

    private static Decision<ActivityEvent> RepeatCancel(Activity activity, Removal removal, DateTimeOffset now)
    {
        var decision = RepeatCancelOrPostpone(activity, ActivityShape.Cancelled, now);
        if (removal.AffectedIdsOrDates.Length == 0)
        {
            return decision;
        }

        var sender = Enum.Parse<ProgrammeSender>(removal.AffectedIdsOrDates);
        return Activity
            .MarkAsCancelledBy(sender, decision)
            .Then(_ => new ActivitySent(SentProgramme.AfterEnding(sender, activity.Sent)));
    }

    /// <summary>Repeats a cancellation or a postponement. The other organisers were notified the first time.</summary>
    private static Decision<ActivityEvent> RepeatCancelOrPostpone(
        Activity activity,
        ActivityShape to,
        DateTimeOffset now
    )
    {
        var reason = RemovalContext.PlaceholderReason;
        ScheduleChange change = new(
            to,
            Reason: reason.Body,
            Starts: null,
            Ends: null,
            Physical: null,
            Digital: null,
            Unanswered: activity.UnansweredChoiceRule
        );
        var decision = activity.DecideScheduleChange(Caller.System, basedOn: null, change, reason.Hash, now);
        return decision with
        {
            Events =
            [
                .. decision.Events.Select(it => it is ActivityReshaped reshaped ? reshaped with { Told = null } : it),
            ],
        };
    }
}
