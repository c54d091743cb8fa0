using System.Collections.Immutable;
using System.Globalization;
using NetworkBackend.Activities.Access;
using NetworkBackend.Agendas;
using NetworkBackend.Callers;
using NetworkBackend.Members;
using NetworkBackend.Networks;
using NetworkBackend.Shared.Consents;
using NetworkBackend.Shared.Journals;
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
    private const string OrganiserLeft = "organiser-left";
    private const string PartnerRemoved = "partner-removed";
    private const string NetworkRemoved = "network-removed";
    private const string DayCancelled = "day-cancelled";
    private const string DoorLinkEnded = "door-link-ended";
    private const string RegistrationCancelled = "registration-cancelled";

    public IEnumerable<Removal> In(Transition<Activity, ActivityEvent> change)
    {
        var before = change.Before;
        var after = change.After;
        var cancellations =
            from seat in change.Events.OfType<SeatsChanged>().SelectMany(it => it.Changes)
            where seat is { State: RegistrationState.Cancelled, Cause: SeatCause.Withdrawal or SeatCause.Removal }
            select new Removal(RegistrationCancelled, $"{seat.Registration},{seat.Cause.LowerCaseName()}");
        return
        [
            .. Removal.When(Cancelled, before.Halt == ActivityHalt.Cancelled, after.Halt == ActivityHalt.Cancelled),
            .. Removal.When(Postponed, before.Halt == ActivityHalt.Postponed, after.Halt == ActivityHalt.Postponed),
            .. Removal.When(Unlisted, before.Facts!.IsUnlisted, after.Facts!.IsUnlisted),
            .. Removal.Lost(OrganiserLeft, before.Others.Parties, after.Others.Parties),
            .. Removal.Regained(OrganiserLeft, before.Others.Accepted, after.Others.Accepted),
            .. Removal.Lost(OrganiserLeft, before.InvitedMembers.Parties, after.InvitedMembers.Parties),
            .. Removal.Regained(OrganiserLeft, before.InvitedMembers.Accepted, after.InvitedMembers.Accepted),
            .. Removal.OfList(
                PartnerRemoved,
                before.Facts.Profile.Partners.Select(NameOf),
                after.Facts.Profile.Partners.Select(NameOf)
            ),
            .. before.Door is { } door && door != after.Door ? [new(DoorLinkEnded, door.Id)] : Array.Empty<Removal>(),
            .. Removal.Lost(
                RemovedNetworks.Step,
                after.Removals.Select(it => it.Network),
                before.Removals.Select(it => it.Network)
            ),
            .. Removal.OfList(NetworkRemoved, Networks(before.Facts), Networks(after.Facts)),
            .. CancelledDays(before.Facts, after.Facts),
            .. Removal.When(Moved, wasInForce: false, HasMoved(change)),
            .. Removal.OfList(ClosingApplies, OverruledDays(before), OverruledDays(after)),
            .. Mentions.Steps(before.Mentions, after.Mentions),
            .. cancellations,
        ];
    }

    public Decision<ActivityEvent> Repeat(Activity state, Removal removal, RemovalContext context)
    {
        var facts = state.Facts!;
        var partners = facts.Profile.Partners.RemoveAll(it => NameOf(it) == removal.Subject);
        return removal.Kind switch
        {
            Cancelled when state.Halt != ActivityHalt.Cancelled => Halt(state, ActivityShape.Cancelled, context.Now),
            Postponed when state.Halt != ActivityHalt.Postponed => Halt(state, ActivityShape.Postponed, context.Now),
            Mentions.Step when !state.Mentions.Declined.Contains(new(removal.Subject)) => new MentionAnswered(
                new(removal.Subject),
                Agrees: false,
                context.Now
            ),
            Moved => state.LoseSchedule(context.Now),
            ClosingApplies => state.GoOn(Caller.System, DayOf(removal), goesOn: false, VenueLookup.None, context.Now),
            Unlisted => Write(facts with { IsUnlisted = true }),
            PartnerRemoved => Write(facts with { Profile = facts.Profile with { Partners = partners } }),
            OrganiserLeft => state.LeaveAgain(new(removal.Subject), context.Now),
            DayCancelled => state.CancelDayAgain(DayOf(removal), context.Now),
            NetworkRemoved when Networks(facts).Contains(removal.Subject) => Write(
                facts with
                {
                    Profile = facts.Profile with { Network = null },
                }
            ),
            RemovedNetworks.Step => state.RemoveNetwork(
                new(new NetworkId(removal.Subject), RemovalContext.Reason.Body),
                context.Now
            ),
            DoorLinkEnded when state.Door?.Id == removal.Subject => new DoorLinkWithdrawn(),
            RegistrationCancelled => state.CancelAgain(
                new(removal.Parts[0]),
                Enum.Parse<SeatCause>(removal.Parts[1], true),
                context.Now
            ),
            _ => ContactRemovals.Repeat(state, removal, context),
        };

        Decision<ActivityEvent> Write(ActivityFacts changed) =>
            changed == facts ? Decision.AlreadySo : new ActivityChanged(changed, state.Rules, context.Now);
    }

    public OrganisationId? OwnerOfErased(Activity state, ImmutableArray<string> hashes, string id) =>
        state.Facts is { Profile.Title: "" } ? state.Owner : null;

    /// <summary>True if people who trust the earlier plan come at the wrong time, or to the wrong place.</summary>
    private static bool HasMoved(Transition<Activity, ActivityEvent> change)
    {
        var before = change.Before;
        var after = change.After;
        if (!before.IsPublic || before.Revision == after.Revision)
        {
            return false;
        }

        var losesMode = before.Format != after.Format && after.Format != ActivityFormat.Hybrid;
        var hasOtherPlace = change.Events.Any(it =>
            it is ActivityReshaped { HasOtherPlace: true } or ScheduleChanged { HasOtherPlace: true }
        );
        return losesMode || hasOtherPlace || after.Schedule.IsMovedFrom(before.Schedule);
    }

    private static DateOnly DayOf(Removal removal) => DateOnly.Parse(removal.Subject, CultureInfo.InvariantCulture);

    private static IEnumerable<string> OverruledDays(Activity activity) =>
        activity.Doubts.Overruled.Select(it => $"{it.Day:O}");

    /// <summary>Moving a day cancels nothing. Its new date is lost, so staff need the old one to move it again.</summary>
    private static IEnumerable<Removal> CancelledDays(ActivityFacts before, ActivityFacts after)
    {
        if (ReferenceEquals(before, after))
        {
            return [];
        }

        var planned = Days(before);
        var left = Days(after);
        return Removal.OfList(DayCancelled, planned, left).Where(it => it.IsReversed || left.Length < planned.Length);
    }

    private static string[] Days(ActivityFacts facts) =>
        [.. PlannedDays.Meetings(facts.Times, facts.Programme).Select(it => $"{it.Day:O}")];

    private static string[] Networks(ActivityFacts facts) =>
        facts.Profile.Network is { } network ? [network.Value] : [];

    private static string NameOf(ActivityPartner partner) => $"{partner.Id},{partner.Role.LowerCaseName()}";

    /// <summary>The other organisers were told the first time.</summary>
    private static Decision<ActivityEvent> Halt(Activity activity, ActivityShape to, DateTimeOffset now)
    {
        var reason = RemovalContext.Reason;
        ShapeChange change = new(
            to,
            Reason: reason.Body,
            Starts: null,
            Ends: null,
            Physical: null,
            Digital: null,
            Unanswered: activity.Unanswered
        );
        var decision = activity.Reshape(Caller.System, basedOn: null, change, reason.Hash, now);
        return decision with
        {
            Events = [.. decision.Events.Select(it => it is ActivityReshaped told ? told with { Told = null } : it)],
        };
    }
}
