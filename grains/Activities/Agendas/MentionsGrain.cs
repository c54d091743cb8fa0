using System.Collections.Immutable;
using NetworkBackend.Activities;
using NetworkBackend.Callers;
using NetworkBackend.Members;
using NetworkBackend.Offerings;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Texts;
using Orleans.Concurrency;

namespace NetworkBackend.Agendas;

[GrainType("mentions"), StatelessWorker, Reentrant]
internal sealed class MentionsGrain(IReadModel readModel) : Grain, IMentionsGrain
{
    private const int KeyLength = 20;

    public async Task<ImmutableArray<Mention>> List(
        Caller by, OrganisationId organisation, MentionState? state, CancellationToken cancellation)
    {
        if (!by.MayReadFor(organisation))
        {
            return [];
        }

        List<Mention> mentions = [];
        foreach (var (item, mention) in await Read(organisation, state, cancellation))
        {
            mentions.Add(
                OfferingId.TryFrom(item, out var id) ? await WithOffering(mention, id, cancellation) : mention);
        }

        return
        [
            .. mentions.OrderBy(it => it.State != MentionState.Unanswered)
                .ThenByDescending(it => it.Starts ?? DateTimeOffset.MaxValue),
        ];
    }

    public async Task<Refusal?> Answer(
        Command command, OrganisationId organisation, string key, bool agrees, CancellationToken cancellation)
    {
        if (!command.By.MayEditFor(organisation))
        {
            return CommonRefusals.NotAnEditor;
        }

        var all = await Read(organisation, state: null, cancellation);
        if (all.RemoveAll(it => it.Mention.Key != key) is not [var (item, mention)])
        {
            return null;
        }

        if (OfferingId.TryFrom(item, out var offering))
        {
            var outcome = await GrainFactory.Offering(offering).AnswerAsHost(command, organisation, agrees, cancellation);
            return outcome.Refusal;
        }

        // People read their own acts in the audit log, with the activity's id. That id is an unlisted activity's link.
        var recorded = mention.Activity is null ? command with { By = Caller.System } : command;
        return await GrainFactory.Activity(new(item)).AnswerMention(recorded, organisation, agrees, cancellation);
    }

    private Task<ImmutableArray<(string Item, Mention Mention)>> Read(
        OrganisationId organisation, MentionState? state, CancellationToken cancellation)
    {
        Conditions where = new(("m.organisation =", organisation.Value), ("m.state =", state?.Word()));
        var query = where.Of($"""
            SELECT m.item AS item, m.owner AS owner, m.role AS role, m.state AS state, a.facts AS facts,
              a.state AS activity_state, a.ends AS ends
            FROM mention m LEFT JOIN activity_row a ON a.id = m.item WHERE {where} ORDER BY m.item
            """);
        return readModel.Query(query, row => (row.Text("item"), View(row)), cancellation);
    }

    private static Mention View(IRow row)
    {
        var item = row.Text("item");
        Mention mention = new(
            Key: Digest.Of($"mention in {item}", KeyLength),
            Owner: new(row.Text("owner")),
            IsHost: row.Text("role") == Mentions.HostRole,
            row.Value<MentionState>("state"));
        if (row.TextOrNull("facts") is not { } json)
        {
            return mention;
        }

        var facts = JournalJson.Read<ActivityFacts>(json);
        var state = row.Value<ActivityState>("activity_state");
        mention = mention with
        {
            Starts = facts.Times.Starts,
            Ends = state == ActivityState.Postponed ? null : row.Time("ends"),
            IsCancelled = state == ActivityState.Cancelled,
        };
        return facts.IsUnlisted
            ? mention
            : mention with { Title = facts.Profile.Title, Activity = new ActivityId(item) };
    }

    private async Task<Mention> WithOffering(Mention mention, OfferingId id, CancellationToken cancellation)
    {
        var offering = (await GrainFactory.Offering(id).Get(Caller.Public, cancellation)).Value;
        return offering is { Facts.Texts: [var text, ..] }
            ? mention with { Title = text.Title, Offering = id }
            : mention;
    }
}
