using NetworkBackend.Agendas;
using NetworkBackend.Changes;
using NetworkBackend.Networks;
using NetworkBackend.Search;
using NetworkBackend.Selections;
using NetworkBackend.Shared.Deadlines;
using NetworkBackend.Shared.Search;

namespace NetworkBackend.Offerings;

/// <summary>Maps the events of an offering to state and read-model rows.</summary>
internal sealed class OfferingDefinition : IAggregateDefinition<Offering, OfferingEvent>
{
    public string GrainTypeName => "offering";

    public char KeyPrefix => 'v';

    public Offering InitialState => Offering.None;

    public ImmutableArray<string> ReadModelTableNames { get; } =
    [
        "offering_row",
        PartnerConsents.Table,
        "change",
        "member_change",
        DeadlineRows.Table,
        SearchDocument.Table,
        RemovedNetworks.Table,
    ];

    public ImmutableArray<string> EditEventTypes { get; } = ["offering.written"];

    public int SnapshotFormatVersion => 5;

    public Offering With(Offering state, OfferingEvent change) => state.With(change);

    public string AuditSentence(string id, OfferingEvent change) =>
        change switch
        {
            OfferingWritten { IsErasure: true } => $"erased texts of the offering {id}",
            OfferingWritten => $"wrote the offering {id}",
            OfferingMoved { To: OfferingState.Published } => $"published the offering {id}",
            OfferingMoved { To: OfferingState.Paused } => $"paused the offering {id}",
            OfferingMoved { To: OfferingState.Draft } => $"made the offering {id} a draft again",
            OfferingSent => $"sent how the offering {id} should be",
            OfferingDoubted { IsUnconfirmed: true } => $"marked the offering {id} as not confirmed by its calendar",
            OfferingDoubted => $"marked the offering {id} as confirmed again",
            OfferingMoved => $"ended the offering {id}",
            OfferingChecked => $"checked the offering {id}",
            OfferingCounted => $"counted who came to the offering {id}",
            OfferingHostNamed { Change: not null } named =>
                $"told {named.Centre} of a change to the offering {id} in its house",
            OfferingHostNamed named => $"named the house of {named.Centre} for the offering {id}",
            OfferingHostAnswered { Agrees: true } answered =>
                $"agreed for {answered.Centre} to house the offering {id}",
            OfferingHostAnswered answered => $"declined for {answered.Centre} to house the offering {id}",
            OfferingTidied => $"forgot past exceptions of the offering {id}",
            OfferingNetworkRemoved removed => $"removed the offering {id} from the network {removed.Network}",
            OfferingRemovalSeen seen => $"read why the network {seen.Network} removed the offering {id}",
            _ => throw new InvalidOperationException($"no words for {change.GetType().Name}"),
        };

    public IEnumerable<OrganisationId> AffectedOrganisations(AppliedEvent<Offering, OfferingEvent> applied) =>
        [applied.After.Owner];

    public ImmutableArray<Statement> ReadModelRows(AppliedEvent<Offering, OfferingEvent> applied)
    {
        var id = applied.Id;
        var after = applied.After;
        var droppedUntil = after.Dropped.Max(date => (DateTimeOffset?)date.Ends);
        return
        [
            Statement.Of(
                $"""
                INSERT INTO offering_row (id, version, owner, state, members_of, facts, counts, changed, dropped, dropped_until)
                VALUES ({id}, {applied.Version}, {after.Owner.Value}, {after.State.ToString()}, {MemberNetworkIdsAsCsv(
                    after
                )},
                  {JournalJson.Write(after.Facts)}, {JournalJson.Write(after.Counts)}, {after.Changed},
                  {JournalJson.Write(after.Dropped)}, {droppedUntil})
                ON CONFLICT (id) DO UPDATE SET version = excluded.version, state = excluded.state, members_of = excluded.members_of, facts = excluded.facts,
                counts = excluded.counts, changed = excluded.changed, dropped = excluded.dropped, dropped_until = excluded.dropped_until
                """
            ),
            .. PublicChangeStatements(applied),
            .. HostStatements(applied),
            .. DoubtStatements(applied),
            .. PrivacyStatements(applied),
            .. after.RemovedFrom.OwnerTaskRows($"offering/v:{id}", id, after.Owner, after.Owner),
            .. SearchDocument.IndexStatementsForChange(
                $"offering/v:{id}",
                id,
                SearchDocumentOf(applied.Before),
                SearchDocumentOf(after)
            ),
            .. DeadlineRows.RowsForChange(
                $"offering/v:{id}",
                applied.Before.Facts?.NextExpiryTime,
                after.Facts!.NextExpiryTime
            ),
        ];
    }

    private static IEnumerable<Statement> HostStatements(AppliedEvent<Offering, OfferingEvent> applied)
    {
        var before = applied.Before;
        var after = applied.After;
        if (
            before.Mentions == after.Mentions
            && before.MentionedOrganisations.SequenceEqual(after.MentionedOrganisations)
        )
        {
            return [];
        }

        var declined = after.DeclinedHost?.Value;
        return after
            .Mentions.ReplaceRowsStatements(applied.Id, after.Owner, after.MentionedOrganisations)
            .Append(Statement.Of($"UPDATE offering_row SET declined_house = {declined} WHERE id = {applied.Id}"));
    }

    private static IEnumerable<Statement> DoubtStatements(AppliedEvent<Offering, OfferingEvent> applied) =>
        applied.Change is OfferingDoubted doubted
            ? [Statement.Of($"UPDATE offering_row SET unconfirmed = {doubted.IsUnconfirmed} WHERE id = {applied.Id}")]
            : [];

    private static IEnumerable<Statement> PrivacyStatements(AppliedEvent<Offering, OfferingEvent> applied)
    {
        var state = applied.After.StateBeforePrivate?.ToString();
        return applied.Before.StateBeforePrivate == applied.After.StateBeforePrivate
            ? []
            : [Statement.Of($"UPDATE offering_row SET state_before_private = {state} WHERE id = {applied.Id}")];
    }

    /// <summary>The networks as one text, in which a query finds each; empty for everybody.</summary>
    private static string MemberNetworkIdsAsCsv(Offering offering) =>
        offering.MembersOf.IsEmpty ? "" : $",{string.Join(',', offering.MembersOf.Select(it => it.Value))},";

    /// <summary>
    /// The change log entries for everybody, or for the members of each network. How many came is not among them.
    /// </summary>
    private static IEnumerable<Statement> PublicChangeStatements(AppliedEvent<Offering, OfferingEvent> applied)
    {
        if (applied.Change is OfferingCounted or OfferingHostNamed or OfferingRemovalSeen or OfferingSent)
        {
            yield break;
        }

        var before = applied.Before.Readers;
        var after = applied.After.Readers;
        foreach (var network in before.Union(after))
        {
            var isGone = !after.Contains(network);
            var type = before.Contains(network) switch
            {
                _ when isGone => "offering.ended",
                true => "offering.changed",
                false => "offering.published",
            };
            yield return network is { } members
                ? PublicChanges.InsertMembersOnlyChangeStatement(
                    members.Value,
                    type,
                    "offering",
                    applied.Id,
                    applied.Version,
                    applied.At,
                    isGone
                )
                : PublicChanges.InsertPublicChangeStatement(
                    type,
                    "offering",
                    applied.Id,
                    applied.Version,
                    applied.At,
                    isGone
                );
        }
    }

    /// <summary>Its kind, audience and languages, as pages and the API name them. The town is a filter, and no text.</summary>
    private static ImmutableArray<string> KeywordsOf(OfferingFacts facts)
    {
        var audience = facts.ForWhom.Union(SuggestedTag.PeopleIn(facts.Tags ?? [])).ToArray();
        var languages = facts.Languages.Select(SpokenLanguages.LabelOf).OfType<OfferingLabel>();
        var labels = audience.Select(OfferingLabel.Of).Prepend(OfferingLabel.Of(facts.Kind)).Concat(languages);
        var names = audience.Select(SelectionRules.NameOf).Prepend(SelectionRules.NameOf(facts.Kind));
        return [.. labels.SelectMany(it => new[] { it.Bokmal, it.Nynorsk, it.English }).Union(names)];
    }

    private static SearchDocument? SearchDocumentOf(Offering offering)
    {
        if (offering is not { State: OfferingState.Published, Facts: { } facts })
        {
            return null;
        }

        return new()
        {
            Kind = ThingKind.Offering,
            Texts =
            [
                .. facts.Texts.Select(it => new SearchDocumentText(it.Language, it.Title, Title: null, Text: null)),
            ],
            Keywords = facts.Texts.IsEmpty ? [] : KeywordsOf(facts),
            Centres = [offering.Owner],
            Networks = facts.ShownIn ?? [],
            Topics = facts.Topics,
            Tags = [.. OfferingFactsFields.Tags.Values(facts).Except(OfferingTexts.TagHashesIn(facts))],
            TagHashes = [.. OfferingTexts.TagHashesIn(facts)],
            Readers = offering.IsPublic
                ? [SearchLabelTerms.Public]
                :
                [
                    .. offering.MembersOf.Select(SearchLabelTerms.NetworkMembersOnlyTerm),
                    SearchLabelTerms.CentreStaffOnlyTerm(offering.Owner),
                ],
        };
    }
}
