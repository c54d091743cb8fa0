using NetworkBackend.Agendas;
using NetworkBackend.Networks;
using NetworkBackend.Shared.Removals;
using NetworkBackend.Weekly;

namespace NetworkBackend.Offerings;

/// <summary>Ended and paused offerings, cancelled dates, and offerings that not everybody may see from now on.</summary>
internal sealed class OfferingRemovals : IRemovals<Offering, OfferingEvent>
{
    private const string Ended = "ended";
    private const string Paused = "paused";
    private const string Private = "turned-private";
    private const string MembersOnly = "members-only";
    private const string NetworkRemoved = "network-removed";

    public IEnumerable<Removal> RemovalsIn(Transition<Offering, OfferingEvent> transition)
    {
        var before = transition.Before;
        var after = transition.After;
        return
        [
            .. RemovedNetworks.NewRemovals(before.RemovedFrom, after.RemovedFrom),
            .. PartnerConsents.RemovalsBetween(before.Mentions, after.Mentions),
            .. Removal.RemovalsAndReversalsBetween(EndRemovals(before), EndRemovals(after)),
            .. Removal.ForFlagChange(Paused, IsPaused(before), IsPaused(after)),
            .. Removal.ForFlagChange(
                Private,
                before.StateBeforePrivate is not null,
                after.StateBeforePrivate is not null
            ),
            .. Removal.RemovalsAndReversalsBetween(MembersOnlyRemovals(before), MembersOnlyRemovals(after)),
            .. ClosedDayRemovals.RemovalsBetween(before.Facts!.Times, after.Facts!.Times, transition.Today),
            .. CancelledTimeRemovals.RemovalsBetween(before.Facts.Times, after.Facts.Times, transition.Today),
            .. Removal.ForListChange(NetworkRemoved, before.Facts.ShownIn ?? [], after.Facts.ShownIn ?? []),
        ];
    }

    public Decision<OfferingEvent> DecideRepeatedRemoval(Offering state, Removal removal, RemovalContext context)
    {
        var facts = state.Facts!;
        return removal.ActionCode switch
        {
            Ended when state.State != OfferingState.Ended && removal.AffectedIdsOrDates.Length > 0 => RepeatEndBySender(
                state,
                Enum.Parse<ProgrammeSender>(removal.AffectedIdsOrDates),
                context.Now
            ),
            Ended => state.ChangeState(Caller.System, OfferingState.Ended, context.Now),
            PartnerConsents.Step
                when !state.Mentions.Declined.Contains(new OrganisationId(removal.AffectedIdsOrDates)) =>
                new OfferingHostAnswered(new OrganisationId(removal.AffectedIdsOrDates), Agrees: false, context.Now),
            Paused => state.ChangeState(Caller.System, OfferingState.Paused, context.Now),
            Private => state.SetPrivate(Caller.System, isPrivate: true, context.Now),
            MembersOnly => Write(facts with { MembersOf = [.. removal.SubjectParts.Select(it => new NetworkId(it))] }),
            ClosedDayRemovals.Kind => Write(
                facts with
                {
                    Times = ClosedDayRemovals.WithDaysClosedAgain(facts.Times, removal, context.Today),
                }
            ),
            CancelledTimeRemovals.Kind => Write(
                facts with
                {
                    Times = CancelledTimeRemovals.WithTimeCancelledAgain(facts.Times, removal, context.Today),
                }
            ),
            RemovedNetworks.Step when !state.RemovedFrom.HasNetwork(new NetworkId(removal.AffectedIdsOrDates)) =>
                new OfferingNetworkRemoved(new(removal.AffectedIdsOrDates), ReasonHash: null, context.Now),
            NetworkRemoved => Write(WithoutNetwork(facts, new NetworkId(removal.AffectedIdsOrDates))),
            _ => Decision.AlreadySo,
        };

        Decision<OfferingEvent> Write(OfferingFacts changed) => state.ReplaceFacts(Caller.System, changed, context.Now);
    }

    private static bool IsPaused(Offering offering) =>
        (offering.StateBeforePrivate ?? offering.State) == OfferingState.Paused;

    /// <summary>The step names the sender that has ended it, which can still bring it back after a restore.</summary>
    private static Removal[] EndRemovals(Offering offering) =>
        offering.State == OfferingState.Ended ? [new(Ended, $"{offering.EndedBy}")] : [];

    private static ImmutableArray<OfferingEvent> RepeatEndBySender(
        Offering state,
        ProgrammeSender sender,
        DateTimeOffset now
    ) =>
        [
            new OfferingSent(SentProgramme.AfterEnding(sender, state.Sent)),
            new OfferingMoved(OfferingState.Ended, now) { Sender = sender },
        ];

    private static OfferingFacts WithoutNetwork(OfferingFacts facts, NetworkId network)
    {
        var left = (facts.ShownIn ?? []).Remove(network);
        return facts with { ShownIn = left.IsEmpty ? null : left };
    }

    private static Removal[] MembersOnlyRemovals(Offering offering) =>
        offering.MembersOf.IsEmpty ? [] : [new(MembersOnly, string.Join(',', offering.MembersOf))];
}
