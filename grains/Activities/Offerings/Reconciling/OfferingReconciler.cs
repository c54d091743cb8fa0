using NetworkBackend.Agendas;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Weekly;

namespace NetworkBackend.Offerings;

/// <summary>Works out how an offering differs from what a sender wants, and what changes. Pure.</summary>
internal sealed class OfferingReconciler(
    OfferingId id,
    Offering offering,
    Reconciliation reconciliation,
    WantedOffering wanted,
    DateTimeOffset now
)
{
    /// <summary>A week before the desk would ask staff, so that a nightly job spares them the question.</summary>
    private const int DaysUntilRenewal = OfferingView.DaysUntilCheck - 7;

    private readonly SentProgramme _sent = SentProgramme.Of(reconciliation.Sender, offering.Sent);
    private readonly ImmutableArray<FieldDigest> _digests = [.. WantedOfferingFields.All.DigestsOf(wanted)];

    /// <summary>The fields that the sender has changed since last time.</summary>
    public ImmutableArray<ProgrammeField> ChangedBySender => [.. _sent.FindChanged(_digests), .. FindChangedSchedule()];

    /// <summary>True if the sender says the same as last time, and staff have ticked nothing.</summary>
    public bool IsRepetition => ChangedBySender.IsEmpty && reconciliation.Ticked is null or [];

    private DateOnly Today => Oslo.DayOf(now);

    private WantedSchedule Schedule => new(wanted, _sent, now);

    private WantedNotes Notes => new(wanted, _sent, Today);

    /// <summary>True if it gets a last day instead of ending, so that it meets until then.</summary>
    private bool EndsLater => Schedule.EndLater(offering.Facts!.Times) is not null;

    /// <summary>The state that the sender asks for; null if that is no difference.</summary>
    private OfferingState? TargetState =>
        (wanted.State, offering.State) switch
        {
            (WantedState.Ended, not OfferingState.Ended) => OfferingState.Ended,
            (WantedState.Published, OfferingState.Ended) when offering.StateBeforeEnd == OfferingState.Paused =>
                OfferingState.Paused,
            (WantedState.Published, not OfferingState.Published) => OfferingState.Published,
            (WantedState.Draft, OfferingState.Ended) when offering.StateBeforeEnd == OfferingState.Draft =>
                OfferingState.Draft,
            _ => null,
        };

    public Refusal? CheckCaller(Caller by)
    {
        if (!by.MayEditFor(reconciliation.Owner))
        {
            return OfferingRefusals.NotAnEditor;
        }

        var isOfAnotherCentre = offering.Facts is not null && offering.Owner != reconciliation.Owner;
        return isOfAnotherCentre ? OfferingRefusals.NotFound : null;
    }

    /// <summary>The facts of a new offering.</summary>
    public Outcome<OfferingFacts> ToNewFacts()
    {
        if (wanted.Title is null || wanted.State == WantedState.Ended)
        {
            return OfferingRefusals.NotFound;
        }

        if (Schedule.Check(WeeklyTimes.None) is { } refusal)
        {
            return refusal;
        }

        var facts = WantedOfferingFields.All.ApplyAll(WantedOfferingFields.Defaults, wanted);
        return ApplyDates(facts with { Times = Schedule.ToFirstTimes(facts.Times) });
    }

    public Decision<OfferingEvent> Create(Caller by, PreparedOffering prepared)
    {
        var plan = ReconciliationPlan.Nothing with { Settled = ChangedBySender };
        var sent = Remember(plan, WeeklyTimes.None, prepared.Facts.Times);
        return offering
            .Create(by, reconciliation.Owner, prepared, publish: false, now)
            .Then(_ => new OfferingSent(sent))
            .Then(_ =>
                wanted.State == WantedState.Draft ? Decision.AlreadySo : new OfferingMoved(OfferingState.Published, now)
            )
            .WithExternalId(reconciliation, id.Value);
    }

    /// <param name="stored">The offering's facts with their texts.</param>
    public Outcome<ProgrammeComparison> Compare(OfferingFacts stored, bool hasSignUps)
    {
        if (Schedule.Check(stored.Times) is { } refusal)
        {
            return refusal;
        }

        var changed = ChangedBySender;
        var state = CompareState(changed.Contains(ProgrammeField.State));
        var returns = state is not null && ReconciliationPlan.Applies(reconciliation, state, hasSignUps);
        var canChange = offering.State != OfferingState.Ended || returns;
        var differences = FindDiffering(stored)
            .Select(it => new ProgrammeDifference(it, changed.Contains(it), canChange));
        return new ProgrammeComparison(state is null ? [.. differences] : [.. differences, state], hasSignUps);
    }

    /// <summary>The comparison with what staff need to know before they tick it.</summary>
    public Outcome<ProgrammeComparison> Preview(OfferingFacts stored, bool hasSignUps) =>
        Compare(stored, hasSignUps)
            .Select(it => it with { LostDates = Schedule.FindLostDates(stored), WithWantedDates = ApplyDates(stored) });

    /// <summary>Which of the differences are applied, and which wait for staff.</summary>
    public Outcome<ReconciliationPlan> Plan(OfferingFacts stored, bool hasSignUps) =>
        Compare(stored, hasSignUps)
            .Select(it => ReportWithheldPlace(ReconciliationPlan.Of(reconciliation, it, ChangedBySender), stored))
            .Select(it => ReportBlockedDates(it, stored));

    /// <summary>The facts after a plan; null if it changes none.</summary>
    public SentFacts? ToChangedFacts(OfferingFacts stored, ReconciliationPlan plan)
    {
        var facts = Apply(stored, plan.Applied);
        if (facts == stored)
        {
            return null;
        }

        // Null would keep the stored networks, tags and day of the last check.
        var complete = facts with { ShownIn = facts.ShownIn ?? [], Tags = facts.Tags ?? [], Checked = null };
        return new(offering.Owner, complete, stored) { SendersDates = _sent.OwnDates };
    }

    /// <summary>A closed centre can neither publish a draft nor bring back what has ended.</summary>
    public bool MakesOfferingVisible(ReconciliationPlan plan) =>
        plan.Applied.Contains(ProgrammeField.State) && TargetState is OfferingState.Published or OfferingState.Paused;

    /// <param name="prepared">The result of <see cref="ToChangedFacts"/>; null if no fact changes.</param>
    public Decision<OfferingEvent> Decide(Caller by, ReconciliationPlan plan, PreparedOffering? prepared)
    {
        var movesNow = plan.Applied.Contains(ProgrammeField.State) && !EndsLater;
        var target = movesNow ? TargetState : null;
        var isUnconfirmed = plan.LeavesUnconfirmed(reconciliation, offering.IsUnconfirmed);
        var before = prepared?.StoredFacts!.Times ?? WeeklyTimes.None;
        var after = prepared?.Facts.Times ?? WeeklyTimes.None;
        List<OfferingEvent> events = [];
        var endsLater = plan.Applied.Contains(ProgrammeField.State) && EndsLater;
        var ending = endsLater ? Schedule.ToEnding(offering.Facts!.Times) : _sent.Ending;
        if (!plan.Settled.IsEmpty || ending?.Day != _sent.Ending?.Day)
        {
            events.Add(new OfferingSent(Remember(plan, before, after) with { Ending = ending }));
        }

        if (isUnconfirmed != offering.IsUnconfirmed)
        {
            events.Add(new OfferingDoubted(isUnconfirmed, now));
        }

        if (target != OfferingState.Ended && plan.Waiting.IsEmpty && !isUnconfirmed && NeedsRenewal(target))
        {
            events.Add(new OfferingChecked(Today));
        }

        // An offering that has ended cannot change, so it ends last and returns first.
        Decision<OfferingEvent> decision = events.ToImmutableArray();
        var complete =
            offering.State == OfferingState.Ended ? decision.Then(Move).Then(Write) : decision.Then(Write).Then(Move);
        return complete.WithExternalId(reconciliation, id.Value);

        Decision<OfferingEvent> Move(ImmutableArray<OfferingEvent> earlier) =>
            target is { } state ? new OfferingMoved(state, now) { Sender = reconciliation.Sender } : Decision.AlreadySo;

        Decision<OfferingEvent> Write(ImmutableArray<OfferingEvent> earlier) =>
            prepared is null ? Decision.AlreadySo : offering.With(earlier).ChangeSingleDate(by, prepared, now);
    }

    /// <summary>Tells a program, once for each change of its place, that a part of it is not published.</summary>
    private ReconciliationPlan ReportWithheldPlace(ReconciliationPlan plan, OfferingFacts stored)
    {
        var hasNewPlace = plan.Settled.Contains(ProgrammeField.Place);
        var isWithheld = hasNewPlace && WantedOfferingFields.WithholdsPartOfPlace(stored.Place, wanted);
        return isWithheld && reconciliation.Sender == ProgrammeSender.Program
            ? plan.WithWaiting(ProgrammeField.Place)
            : plan;
    }

    /// <summary>A program's new hours for a date that staff have cancelled wait until the date is back.</summary>
    private ReconciliationPlan ReportBlockedDates(ReconciliationPlan plan, OfferingFacts stored)
    {
        var blocked = Schedule.FindBlockedDates(stored.Times);
        var hasNewDates =
            reconciliation.Sender == ProgrammeSender.Program && plan.Settled.Contains(ProgrammeField.Dates);
        if (!hasNewDates || blocked.IsEmpty)
        {
            return plan;
        }

        var waiting = plan.WithWaiting(ProgrammeField.Dates) with { WaitingDates = blocked };
        var hasOtherChanges = Schedule.HasChangedDatesExcept(blocked) || Notes.HaveChanged;
        return hasOtherChanges ? waiting : waiting with { Settled = plan.Settled.Remove(ProgrammeField.Dates) };
    }

    /// <summary>The facts with the wanted values of some fields.</summary>
    private OfferingFacts Apply(OfferingFacts stored, ImmutableArray<ProgrammeField> fields)
    {
        var facts = WantedOfferingFields.All.Apply(stored, wanted, fields);
        if (fields.Contains(ProgrammeField.Translations))
        {
            facts = WithoutWithdrawnTranslations(facts);
        }

        if (fields.Contains(ProgrammeField.Times))
        {
            facts = facts with { Times = Schedule.ApplyTimes(facts.Times, offering.State == OfferingState.Draft) };
        }

        if (fields.Contains(ProgrammeField.State) && Schedule.EndLater(facts.Times) is { } ending)
        {
            facts = facts with { Times = ending };
        }

        return fields.Contains(ProgrammeField.Dates) ? ApplyDates(facts) : facts;
    }

    private OfferingFacts ApplyDates(OfferingFacts facts) =>
        Notes.ApplyTo(facts with { Times = Schedule.ApplyDates(facts.Times) });

    /// <summary>A sender that names the offering's times or title says that it still exists.</summary>
    private bool NeedsRenewal(OfferingState? target)
    {
        var isDescribed = wanted.Title is not null || wanted.Times is not null;
        var isPublished = (target ?? offering.State) == OfferingState.Published;
        var lastCheck = offering.Facts!.Checked ?? DateOnly.MinValue;
        return isDescribed && isPublished && lastCheck.AddDays(DaysUntilRenewal) < Today;
    }

    /// <summary>By itself, a sender takes back only its own ending, and publishes only its own draft.</summary>
    private ProgrammeDifference? CompareState(bool isChanged)
    {
        if (TargetState is not { } target)
        {
            return null;
        }

        // A program that has adopted a draft of staff is told that it waits for them.
        var isDraftOfStaff = offering.State == OfferingState.Draft && _sent.State != WantedState.Draft;
        if (isDraftOfStaff && target == OfferingState.Published && reconciliation.Sender == ProgrammeSender.Program)
        {
            return new(ProgrammeField.State, IsNew: isChanged, CanChange: false);
        }

        var isSendersOwn = offering.State switch
        {
            _ when target == OfferingState.Ended => true,
            OfferingState.Ended => offering.EndedBy == reconciliation.Sender,
            OfferingState.Draft => _sent.State == WantedState.Draft,
            _ => false,
        };
        var isErased = offering is { State: OfferingState.Ended, StateBeforeEnd: null };
        return new(ProgrammeField.State, IsNew: isChanged && isSendersOwn, CanChange: !isErased);
    }

    private IEnumerable<ProgrammeField> FindChangedSchedule()
    {
        if (Schedule.HasChangedTimes)
        {
            yield return ProgrammeField.Times;
        }

        if (Schedule.HasChangedDates || Notes.HaveChanged)
        {
            yield return ProgrammeField.Dates;
        }

        if (wanted.State is { } state && state != _sent.State)
        {
            yield return ProgrammeField.State;
        }
    }

    private IEnumerable<ProgrammeField> FindDiffering(OfferingFacts stored)
    {
        ProgrammeField[] withOwnRules = [ProgrammeField.Translations, ProgrammeField.Times, ProgrammeField.Dates];
        return WantedOfferingFields
            .All.FindDiffering(stored, wanted)
            .Union(withOwnRules.Where(it => Apply(stored, [it]) != stored))
            .Order();
    }

    private OfferingFacts WithoutWithdrawnTranslations(OfferingFacts facts)
    {
        if (wanted.Translations is not { } translations)
        {
            return facts;
        }

        var main = wanted.Language ?? facts.Texts.FirstOrDefault()?.Language;
        var withdrawn = _sent.Languages.Except(translations.Select(it => it.Language)).Where(it => it != main);
        return facts with { Texts = facts.Texts.RemoveAll(it => withdrawn.Contains(it.Language)) };
    }

    private SentProgramme Remember(ReconciliationPlan plan, WeeklyTimes before, WeeklyTimes after)
    {
        var fields = plan.Settled;
        var sent = Schedule.Remember(plan, before, after).WithDigests(_digests, fields);
        if (fields.Contains(ProgrammeField.Translations))
        {
            sent = sent with { Languages = [.. wanted.Translations!.Value.Select(it => it.Language)] };
        }

        if (fields.Contains(ProgrammeField.Dates))
        {
            sent = sent with { Notes = Notes.Digests };
        }

        return fields.Contains(ProgrammeField.State) ? sent with { State = wanted.State } : sent;
    }
}
