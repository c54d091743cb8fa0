using NetworkBackend.Activities;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Offerings;
using Orleans.Concurrency;

namespace NetworkBackend.Agendas;

/// <summary>Lists where others name an organisation, and passes its answers on to the activity or offering.</summary>
[GrainType("mentions"), StatelessWorker, Reentrant]
internal sealed class PartnerConsentGrain(IReadModel readModel, TimeProvider clock) : Grain, IPartnerConsentGrain
{
    private const int KeyLength = 20;

    public async Task<ImmutableArray<Mention>> List(
        Caller by,
        OrganisationId organisation,
        MentionState? state,
        CancellationToken cancellation
    )
    {
        if (!by.MayReadFor(organisation))
        {
            return [];
        }

        List<Mention> mentions = [];
        foreach (var (item, mention) in await LoadMentions(organisation, state, cancellation))
        {
            mentions.Add(
                OfferingId.TryFrom(item, out var id)
                    ? await WithOfferingTitleAndTimes(mention, id, cancellation)
                    : mention
            );
        }

        return
        [
            .. mentions
                .OrderBy(it => it.State != MentionState.Unanswered)
                .ThenByDescending(it => it.Starts ?? DateTimeOffset.MaxValue),
        ];
    }

    public Task<Refusal?> AnswerConsentRequest(
        Command command,
        OrganisationId organisation,
        string key,
        bool agrees,
        CancellationToken cancellation
    ) => ForwardAnswer(command, organisation, key, agrees, changesSeen: null, cancellation);

    public Task<Refusal?> GiveConsent(
        Command command,
        OrganisationId organisation,
        string key,
        int changesSeen,
        CancellationToken cancellation
    ) => ForwardAnswer(command, organisation, key, agrees: true, changesSeen, cancellation);

    private async Task<Refusal?> ForwardAnswer(
        Command command,
        OrganisationId organisation,
        string key,
        bool agrees,
        int? changesSeen,
        CancellationToken cancellation
    )
    {
        if (!command.By.MayEditFor(organisation))
        {
            return CommonRefusals.NotAnEditor;
        }

        var all = await LoadMentions(organisation, state: null, cancellation);
        if (all.RemoveAll(it => it.Mention.Key != key) is not [var (item, mention)])
        {
            return null;
        }

        if (changesSeen is not null && changesSeen != mention.Changes)
        {
            return CommonRefusals.StaleVersion(mention.Changes);
        }

        if (OfferingId.TryFrom(item, out var offering))
        {
            var outcome = await GrainFactory
                .Offering(offering)
                .AnswerAsHost(command, organisation, agrees, cancellation);
            return outcome.Refusal;
        }

        // People read their own acts in the audit log, with the activity's id. That id is an unlisted activity's link.
        var recorded = mention.Activity is null ? command with { By = Caller.System } : command;
        return await GrainFactory
            .Activity(new(item))
            .AnswerAsPartnerOrHost(recorded, organisation, agrees, cancellation);
    }

    private Task<ImmutableArray<(string Item, Mention Mention)>> LoadMentions(
        OrganisationId organisation,
        MentionState? state,
        CancellationToken cancellation
    )
    {
        Conditions where = new(("m.organisation =", organisation.Value), ("m.state =", state?.LowerCaseName()));
        var query = where.ToStatement(
            $"""
            SELECT m.item AS item, m.owner AS owner, m.role AS role, m.state AS state, a.facts AS facts,
              a.state AS activity_state, a.ends AS ends, m.changes AS changes, a.doubts AS doubts,
              a.declined AS declined, a.history AS history
            FROM mention m LEFT JOIN activity_row a ON a.id = m.item WHERE {where} ORDER BY m.item
            """
        );
        return readModel.Query(query, row => (row.Text("item"), ReadMention(row, organisation)), cancellation);
    }

    private Mention ReadMention(IRow row, OrganisationId organisation)
    {
        var item = row.Text("item");
        var role = row.Text("role");
        Mention mention = new(
            Key: Digest.Of($"mention in {item}", KeyLength),
            Owner: new(row.Text("owner")),
            IsHost: role is PartnerConsents.HostRole or PartnerConsents.FormerHostRole,
            row.ReadEnum<MentionState>("state")
        )
        {
            HasLeft = role == PartnerConsents.FormerHostRole,
            Changes = (int)row.Long("changes"),
        };
        if (ReadJson<ActivityFacts>(row, "facts") is not { } facts)
        {
            return mention;
        }

        if (!facts.IsUnlisted)
        {
            mention = mention with { Title = facts.Profile.Title, Activity = new ActivityId(item) };
        }

        // A former host learns nothing of the new times.
        return mention.HasLeft ? mention : WithActivityTimes(mention, row, facts, organisation);
    }

    private Mention WithActivityTimes(Mention mention, IRow row, ActivityFacts facts, OrganisationId organisation)
    {
        var now = clock.GetUtcNow();
        var state = row.ReadEnum<ActivityState>("activity_state");
        var doubts = ReadJson<ActivityDoubts>(row, "doubts") ?? ActivityDoubts.None;
        var isHalted = state is ActivityState.Cancelled or ActivityState.Postponed;
        var dropped =
            from day in ReadJson<CourseHistory>(row, "history")?.Dropped ?? []
            where day.Ends > now
            select new HostedDay(day.Starts, day.Ends, IsCancelled: true, IsDespiteClosing: false);
        var days = HostedDays.OfActivity(facts, doubts, organisation, isHalted, now).Concat(dropped);
        return mention with
        {
            Starts = facts.Times.Starts,
            Ends = state == ActivityState.Postponed ? null : row.Time("ends"),
            IsCancelled = state == ActivityState.Cancelled,
            IsPaused = state == ActivityState.Postponed,
            IsDeclined = ReadJson<OrganisationId[]>(row, "declined")?.Contains(organisation) == true,
            Days = mention.IsHost ? [.. days.OrderBy(it => it.Starts)] : [],
        };
    }

    /// <summary>Of an offering that only members see, the host gets the times, and no text.</summary>
    private async Task<Mention> WithOfferingTitleAndTimes(
        Mention mention,
        OfferingId id,
        CancellationToken cancellation
    )
    {
        var grain = GrainFactory.Offering(id);
        var offering = (await grain.Get(Caller.Public, cancellation)).Value;
        if (offering is { Facts.Texts: [var text, ..] })
        {
            mention = mention with { Title = text.Title, Offering = id };
        }

        offering ??= (await grain.Get(Caller.System, cancellation)).Value;
        if (offering is null || (mention.HasLeft && offering.State != OfferingState.Ended))
        {
            return mention;
        }

        var times = offering.Facts.Times;
        return mention with
        {
            Weekly = times with { Exceptions = [] },
            Days = offering.State == OfferingState.Published ? HostedDays.OfOffering(times, clock.GetUtcNow()) : [],
            IsPaused = offering.State == OfferingState.Paused,
            IsDeclined = offering.IsHouseDeclined,
        };
    }

    private static T? ReadJson<T>(IRow row, string column)
        where T : class => row.TextOrNull(column) is { } json ? JournalJson.Read<T>(json) : null;
}
