using System.Collections.Immutable;
using NetworkBackend.Agendas;
using NetworkBackend.Callers;
using NetworkBackend.Centres;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Members;
using NetworkBackend.Networks;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Weekly;

namespace NetworkBackend.Offerings;

[GrainType("offering")]
internal sealed partial class OfferingGrain(
    IJournal<Offering, OfferingEvent> journal,
    IEventStore store,
    AgendaRows agenda,
    TimeProvider clock
) : ScheduledGrain<Offering, OfferingEvent>(journal, clock), IOfferingGrain
{
    protected override DateTimeOffset? NextDue => Journal.Durable.State.Facts?.Times.ForgetsAt;

    private DateOnly Today => Oslo.DayOf(Clock.GetUtcNow());

    public async Task<Outcome<OfferingView>> Create(
        Command command,
        OrganisationId owner,
        OfferingFacts facts,
        bool publish,
        CancellationToken cancellation
    )
    {
        if (!(await GrainFactory.CentreQueries.Missing([owner], cancellation)).IsEmpty)
        {
            return CentreRefusals.NotFound;
        }

        return await GrainFactory.IsClosed(owner, cancellation)
            ? CentreRefusals.Closed
            : await Write(
                command,
                owner,
                facts,
                (it, hashed) => it.Create(command.By, owner, hashed, publish, Clock.GetUtcNow()),
                cancellation
            );
    }

    public async Task<Outcome<OfferingView>> Change(
        Command command,
        OfferingFacts facts,
        CancellationToken cancellation
    ) =>
        await Current(cancellation) is not { } current
            ? OfferingRefusals.NotFound
            : await Write(
                command,
                current.State.Owner,
                facts,
                (now, hashed) => now.ChangeSeries(command.By, hashed, Clock.GetUtcNow()),
                cancellation
            );

    public async Task<Outcome<OfferingView>> Correct(
        Command command,
        OfferingFacts facts,
        CancellationToken cancellation
    ) =>
        await Current(cancellation) is not { } stored
            ? OfferingRefusals.NotFound
            : await Write(
                command,
                stored.State.Owner,
                facts,
                (it, hashed) => it.Correct(command.By, hashed, Clock.GetUtcNow()),
                cancellation
            );

    public async Task<Outcome<OfferingView>> ChangeSeries(
        Command command,
        OfferingFacts facts,
        CancellationToken cancellation
    ) =>
        await Seen(command.By, cancellation) is not { } stored
            ? OfferingRefusals.NotFound
            : await Change(
                command,
                facts with
                {
                    Times = facts.Times with { Exceptions = stored.Times.Exceptions },
                },
                cancellation
            );

    public async Task<Outcome<OfferingView>> ChangeAndPublish(
        Command command,
        OfferingFacts facts,
        CancellationToken cancellation
    )
    {
        if (await Seen(command.By, cancellation) is not { } stored)
        {
            return OfferingRefusals.NotFound;
        }

        var owner = Journal.Durable.State.Owner;
        var now = Clock.GetUtcNow();
        return await GrainFactory.IsClosed(owner, cancellation)
            ? CentreRefusals.Closed
            : await Write(
                command,
                owner,
                facts with
                {
                    Times = facts.Times with { Exceptions = stored.Times.Exceptions },
                },
                (offering, hashed) =>
                    offering
                        .ChangeSeries(command.By, hashed, now)
                        .Then(events => offering.With(events).Move(command.By, OfferingState.Published, now)),
                cancellation
            );
    }

    public async Task<Outcome<OfferingView>> Redact(Command command, string reason, CancellationToken cancellation) =>
        await Seen(command.By, cancellation) is not { } facts
            ? OfferingRefusals.NotFound
            : await Store(
                command,
                OfferingFactsFields.All.Erase(facts) with
                {
                    Texts = [new("nb", ErasedTexts.Untitled, reason)],
                },
                (offering, hashed) =>
                    offering
                        .Redact(command.By, hashed, Clock.GetUtcNow())
                        .Unless(CommandTextFields.RedactionReason.Check(reason)),
                cancellation
            );

    public override async Task ReplaceMissingTexts(Command command, CancellationToken cancellation)
    {
        if (await Seen(command.By, cancellation) is { } left)
        {
            var facts = OfferingTexts.AfterRestore(Journal.Durable.State.Facts!, left);
            await Store(command, facts, (it, hashed) => it.Erase(hashed, Clock.GetUtcNow()), cancellation);
        }
    }

    public async Task<Outcome<OfferingView>> AddTime(
        Command command,
        DateOnly date,
        TimeOfDay time,
        CancellationToken cancellation
    ) =>
        await Seen(command.By, cancellation) is not { } facts
            ? OfferingRefusals.NotFound
            : await ChangeDate(command, facts.Times.WithTime(date, time), cancellation);

    public async Task<Outcome<OfferingView>> Move(Command command, OfferingState to, CancellationToken cancellation) =>
        to == OfferingState.Published
        && Journal.Durable.State is { Facts: not null, Owner: var owner }
        && await GrainFactory.IsClosed(owner, cancellation)
            ? CentreRefusals.Closed
            : await Record(command, it => it.Move(command.By, to, Clock.GetUtcNow()), cancellation);

    public async Task<Outcome<OfferingView>> ChangeDate(
        Command command,
        WeeklyException date,
        CancellationToken cancellation
    )
    {
        if (await Seen(command.By, cancellation) is not { } facts)
        {
            return OfferingRefusals.NotFound;
        }

        return date.IsClosing && !facts.Times.CanCancel(date.Date)
            ? OfferingRefusals.NotOnThen
            : await Write(
                command,
                Journal.Durable.State.Owner,
                facts with
                {
                    Times = facts.Times.With(date),
                },
                (it, hashed) => it.Change(command.By, hashed, Clock.GetUtcNow()),
                cancellation
            );
    }

    public async Task<Outcome<OfferingView>> GoOn(
        Command command,
        ImmutableArray<DateOnly> days,
        bool goesOn,
        CancellationToken cancellation
    ) =>
        await Seen(command.By, cancellation) is not { } facts
            ? OfferingRefusals.NotFound
            : await Change(
                command,
                facts with
                {
                    Times = days.Aggregate(facts.Times, (times, day) => times.GoingOn(day, goesOn)),
                },
                cancellation
            );

    public async Task<Outcome<OfferingView>> Count(
        Command command,
        DateOnly date,
        int people,
        CancellationToken cancellation
    ) => await Record(command, it => it.Count(command.By, date, people, Today), cancellation);

    public Task<Outcome<OfferingView>> CountDays(
        Command command,
        ImmutableArray<OfferingCount> counts,
        CancellationToken cancellation
    ) => Record(command, it => it.Count(command.By, counts, Today), cancellation);

    public async Task<Outcome<OfferingView>> RestoreDate(
        Command command,
        DateOnly date,
        CancellationToken cancellation
    ) =>
        await Seen(command.By, cancellation) is not { } facts
            ? OfferingRefusals.NotFound
            : await Write(
                command,
                Journal.Durable.State.Owner,
                facts with
                {
                    Times = facts.Times.Without(date),
                },
                (it, hashed) => it.Restore(command.By, hashed, date, Clock.GetUtcNow()),
                cancellation
            );

    public async Task<Outcome<OfferingView>> Check(Command command, CancellationToken cancellation) =>
        await Record(command, it => it.Check(command.By, Today), cancellation);

    public async Task<Outcome<OfferingView>> Get(Caller by, CancellationToken cancellation) =>
        await Current(cancellation) is { } current
        && (current.State.IsSeenBy(by) || current.State.IsSeenBy(by, await IsMember(current.State, by, cancellation)))
            ? await View(current, by, cancellation)
            : OfferingRefusals.NotFound;

    public async Task<bool> HasBeenPublic(CancellationToken cancellation) =>
        await Current(cancellation) is { State.HasBeenPublic: true };

    public async Task<Outcome<bool>> AnswerAsHost(
        Command command,
        OrganisationId centre,
        bool agrees,
        CancellationToken cancellation
    )
    {
        var outcome = await Record(
            command,
            it => it.AnswerAsHost(command.By, centre, agrees, Clock.Now()),
            cancellation
        );
        return outcome.Select(_ => agrees);
    }

    public async Task Follow(Command command, WatchedChange change, CancellationToken cancellation)
    {
        if (
            change is not { Before: { } before, After: { } after }
            || await Seen(command.By, cancellation) is not { } facts
        )
        {
            return;
        }

        var place = OfferingPlaces.Follow(facts.Place, before.AsHouse(), after.AsHouse());
        if (place != facts.Place)
        {
            await Store(
                command,
                facts with
                {
                    Place = place,
                },
                (it, hashed) => it.Change(command.By, hashed, Clock.GetUtcNow()),
                cancellation
            );
        }
    }

    protected override void WhenRecorded(AppendExtras extras)
    {
        base.WhenRecorded(extras);
        GrainFactory.HouseWatch.LookNow(CancellationToken.None).Ignore();
    }

    /// <summary>Forgets days that differed long ago, with their reasons.</summary>
    protected override async Task HandleDue(CancellationToken cancellation)
    {
        var version = Journal.Durable.Version;
        var facts = Journal.Durable.State.Facts!;
        var today = Today;
        var kept = OfferingTexts.In(facts with { Times = facts.Times.KeptOn(today) });
        await Record(
            new(Caller.System, $"offering:{IdText}:tidy@{version}", "", version),
            it => it.Tidy(today),
            AppendExtras.None with
            {
                Personal = [EraseOthers(kept)],
            },
            cancellation
        );
    }

    /// <summary>Checks facts, and stores them.</summary>
    private async Task<Outcome<OfferingView>> Write(
        Command command,
        OrganisationId owner,
        OfferingFacts facts,
        Func<Offering, OfferingFacts, Decision<OfferingEvent>> decide,
        CancellationToken cancellation
    )
    {
        if (facts.Error(Today) is { } wrong)
        {
            return wrong;
        }

        var stored = await Seen(command.By, cancellation);
        var shownIn = facts.ShownIn ?? stored?.ShownIn ?? [];
        var added = shownIn
            .RemoveRange(stored?.ShownIn ?? [])
            .AddRange((facts.MembersOf ?? []).Except(stored?.MembersOf ?? []));
        if (!await GrainFactory.MayName(command.By, owner, added, cancellation))
        {
            return OfferingRefusals.NotAMember;
        }

        facts = facts with { ShownIn = shownIn.IsEmpty ? null : shownIn };
        var sent = facts.Place with { Location = facts.Place.Location ?? stored?.Place.Location };
        var houses = sent.Location?.Centre is { } centre ? await agenda.Houses([centre.Value], cancellation) : [];
        var place = OfferingPlaces.Settle(sent, stored?.Place, houses.FirstOrDefault());
        if (!place.Succeeded)
        {
            return place.Refusal;
        }

        var times = facts.Times.KeptOn(Oslo.DayOf(ClockWatch.TrustedNow));
        facts = OfferingFactsFields.All.KeepOmitted(facts with { Place = place.Value }, stored) with { Times = times };
        return await Store(
            command,
            facts,
            (it, hashed) => decide(it, hashed).Unless(OfferingFactsFields.All.Check(facts, stored)),
            cancellation
        );
    }

    /// <summary>Records facts with their texts, and erases all earlier texts.</summary>
    private async Task<Outcome<OfferingView>> Store(
        Command command,
        OfferingFacts facts,
        Func<Offering, OfferingFacts, Decision<OfferingEvent>> decide,
        CancellationToken cancellation
    )
    {
        var hashed = OfferingTexts.Hashed(facts);
        var texts = OfferingTexts.Of(facts);
        AppendExtras extras = AppendExtras.None with
        {
            Texts = texts,
            Personal = [EraseOthers(texts.Select(it => it.Hash))],
        };
        var outcome = await Record(command, it => it.WithNotice(decide(it, hashed)), extras, cancellation);
        return await outcome.Then(it => View(it, command.By, cancellation));
    }

    private async Task<Outcome<OfferingView>> Record(
        Command command,
        Func<Offering, Decision<OfferingEvent>> decide,
        CancellationToken cancellation
    ) =>
        await (await Record(command, it => it.WithNotice(decide(it)), AppendExtras.None, cancellation)).Then(it =>
            View(it, command.By, cancellation)
        );

    /// <summary>The current facts with their texts; null if the caller may not see them.</summary>
    private async Task<OfferingFacts?> Seen(Caller by, CancellationToken cancellation) =>
        (await Get(by, cancellation)).Value?.Facts;

    private async Task<bool> IsMember(Offering offering, Caller by, CancellationToken cancellation) =>
        !offering.MembersOf.IsEmpty
        && by is { Organisation: { } organisation, Role: >= Role.Reader }
        && await GrainFactory.NetworkQueries.IsMember(offering.MembersOf, organisation, cancellation);

    private async Task<OfferingView> View(Versioned<Offering> of, Caller by, CancellationToken cancellation)
    {
        var offering = of.State;
        var texts = await store.ReadTexts(Journal.Stream, [.. OfferingTexts.In(offering.Facts!)], cancellation);
        return new(
            new(IdText),
            of.Version,
            offering.Owner,
            offering.State,
            OfferingTexts.Whole(offering.Facts!, hash => texts.GetValueOrDefault(hash)),
            offering.Changed,
            OfferingCounts.Years(offering.Counts, Today),
            OfferingCounts.For(by, offering.Owner, offering.Counts)
        )
        {
            IsHouseDeclined = offering.DeclinedHouse is not null,
        };
    }
}
