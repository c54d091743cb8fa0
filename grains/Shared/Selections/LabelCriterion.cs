using NetworkBackend.Activities;
using NetworkBackend.Offerings;
using NetworkBackend.Shared.Consents;

namespace NetworkBackend.Selections;

/// <summary>
/// One part of a selection in terms of labels: an item needs one of this kind with any of the values.
/// </summary>
/// <param name="LabelValues">The values. Without any, no item matches.</param>
internal sealed record LabelCriterion(string LabelKind, params ImmutableArray<string> LabelValues)
{
    public const string Centre = "centre";
    public const string Network = "network";
    public const string Member = "member";
    public const string Topic = "topic";
    public const string Tag = "tag";
    public const string ForWhom = "for";

    /// <summary>The label with the kind of an item.</summary>
    public const string OfKind = "kind";

    /// <summary>True if it asks for a tag that somebody has typed, which can be a person's name.</summary>
    public bool HasFreeTag => LabelKind == Tag && LabelValues.Any(SuggestedTag.IsFree);

    /// <summary>True if a list with it also has the items that no centre publishes or organises.</summary>
    public bool AdmitsMemberOnlyItems => LabelKind is Member or Network;

    /// <summary>
    /// The parts that name their labels themselves, the most selective first. <see cref="Selector"/> adds the others.
    /// </summary>
    public static IEnumerable<LabelCriterion> DirectCriteriaOf(Selection selection) =>
        new LabelCriterion[]
        {
            new(Tag, [.. selection.Tags.Select(SuggestedTag.KeyOf).Distinct()]),
            new(Network, [.. selection.Networks.Select(it => it.Value)]),
            new(Centre, [.. selection.Centres.Select(it => it.Value)]),
            new(Member, [.. selection.Members.Select(it => it.Value)]),
            new(OfKind, selection.Kinds),
            new(ForWhom, [.. selection.ForWhom.Select(it => it.LowerCaseName())]),
            new(Topic, selection.Topics),
        }.Where(it => !it.LabelValues.IsEmpty);

    /// <summary>A criterion for each value that is not null.</summary>
    public static IEnumerable<LabelCriterion> FromLabels(params (string Kind, string? Value)[] labels) =>
        labels.Where(it => it.Value is not null).Select(it => new LabelCriterion(it.Kind, it.Value!));

    public bool IsMetBy(OfferingView offering) =>
        LabelKind switch
        {
            Centre => LabelValues.Contains(offering.Owner.Value),
            Network => (offering.Facts.ShownIn ?? []).Any(it => LabelValues.Contains(it.Value)),
            Topic => offering.Facts.Topics.Any(LabelValues.Contains),
            ForWhom => offering.Facts.ForWhom.Any(it => LabelValues.Contains(it.LowerCaseName()))
                || MatchesPeopleTags(offering.Facts.Tags),
            Tag => MatchesAnyTag(offering.Facts.Tags),
            OfKind => LabelValues.Contains(SelectionRules.NameOf(offering.Facts.Kind)),
            _ => false,
        };

    /// <param name="centres">The centres that organise it.</param>
    public bool IsMetBy(ActivityView activity, IEnumerable<OrganisationId> centres) =>
        LabelKind switch
        {
            Member => activity.Members.ParticipatingMemberIds.Any(it => LabelValues.Contains(it.Value)),
            Centre => centres.Any(it => LabelValues.Contains(it.Value)),
            Network => activity.Profile.Network is { } network && LabelValues.Contains(network.Value),
            Topic => activity.Profile.Topics.Any(LabelValues.Contains),
            ForWhom => MatchesPeopleTags(activity.Profile.Tags),
            Tag => MatchesAnyTag(activity.Profile.Tags),
            OfKind => LabelValues.Contains(SelectionRules.NameOf(activity.Profile.Kind)),
            _ => false,
        };

    /// <summary>The SQL condition that a column has one of the values.</summary>
    public string ColumnInValuesSql(string column, Conditions where) =>
        $"{column} IN ({string.Join(", ", LabelValues.Select(where.AddParameter).DefaultIfEmpty("NULL"))})";

    /// <summary>
    /// The condition that an item has one of the values. It reads that item's labels, whereas <c>EXISTS</c> lets
    /// PostgreSQL read all items with the label for each row.
    /// </summary>
    /// <param name="labels">The item's labels <c>m</c>, as a table with a <c>WHERE</c> clause.</param>
    /// <param name="where">Takes the parameters.</param>
    public string HasLabelSql(string labels, Conditions where)
    {
        var hasValue = Conditions.WithoutIndex(ColumnInValuesSql("m.value", where));
        return $"(SELECT 1 FROM {labels} AND m.kind = {where.AddParameter(LabelKind)} AND {hasValue} LIMIT 1) IS NOT NULL";
    }

    private bool MatchesPeopleTags(ImmutableArray<string>? tags) =>
        SuggestedTag.PeopleIn(tags ?? []).Any(it => LabelValues.Contains(it.LowerCaseName()));

    private bool MatchesAnyTag(ImmutableArray<string>? tags) =>
        (tags ?? []).Select(SuggestedTag.KeyOf).Any(LabelValues.Contains);
}
