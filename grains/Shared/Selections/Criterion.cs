using System.Collections.Immutable;
using NetworkBackend.Activities;
using NetworkBackend.Members;
using NetworkBackend.Offerings;
using NetworkBackend.Shared.Consents;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Selections;

/// <summary>One part of a selection in terms of labels: an item needs one of this kind with any of the values.</summary>
/// <param name="Kind">The kind of label.</param>
/// <param name="Values">The values. Without any, no item matches.</param>
internal sealed record Criterion(string Kind, params ImmutableArray<string> Values)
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
    public bool HasFreeTag => Kind == Tag && Values.Any(SuggestedTag.IsFree);

    /// <summary>True if a list with it also has the items that no centre stands behind.</summary>
    public bool AdmitsMembers => Kind is Member or Network;

    /// <summary>The parts that name their labels themselves, the most selective first. <see cref="Selector"/> adds the others.</summary>
    public static IEnumerable<Criterion> NamedBy(Selection selection) =>
        new Criterion[]
        {
            new(Tag, [.. selection.Tags.Select(SuggestedTag.KeyOf).Distinct()]),
            new(Network, [.. selection.Networks.Select(it => it.Value)]),
            new(Centre, [.. selection.Centres.Select(it => it.Value)]),
            new(Member, [.. selection.Members.Select(it => it.Value)]),
            new(OfKind, selection.Kinds),
            new(ForWhom, [.. selection.ForWhom.Select(it => it.LowerCaseName())]),
            new(Topic, selection.Topics),
        }.Where(it => !it.Values.IsEmpty);

    /// <summary>A criterion for each value that is not null.</summary>
    public static IEnumerable<Criterion> ForEach(params (string Kind, string? Value)[] labels) =>
        labels.Where(it => it.Value is not null).Select(it => new Criterion(it.Kind, it.Value!));

    public bool IsMetBy(OfferingView offering) =>
        Kind switch
        {
            Centre => Values.Contains(offering.Owner.Value),
            Network => (offering.Facts.ShownIn ?? []).Any(it => Values.Contains(it.Value)),
            Topic => offering.Facts.Topics.Any(Values.Contains),
            ForWhom => offering.Facts.ForWhom.Any(it => Values.Contains(it.LowerCaseName())) || NamesPeople(offering.Facts.Tags),
            Tag => HasAny(offering.Facts.Tags),
            OfKind => Values.Contains(SelectionRules.NameOf(offering.Facts.Kind)),
            _ => false,
        };

    /// <param name="centres">The centres that organise it.</param>
    public bool IsMetBy(ActivityView activity, IEnumerable<OrganisationId> centres) =>
        Kind switch
        {
            Member => activity.Members.Members.Any(it => Values.Contains(it.Value)),
            Centre => centres.Any(it => Values.Contains(it.Value)),
            Network => activity.Profile.Network is { } network && Values.Contains(network.Value),
            Topic => activity.Profile.Topics.Any(Values.Contains),
            ForWhom => NamesPeople(activity.Profile.Tags),
            Tag => HasAny(activity.Profile.Tags),
            OfKind => Values.Contains(SelectionRules.NameOf(activity.Profile.Kind)),
            _ => false,
        };

    /// <summary>The SQL condition that a column has one of the values.</summary>
    public string In(string column, Conditions where) =>
        $"{column} IN ({string.Join(", ", Values.Select(where.AddParameter).DefaultIfEmpty("NULL"))})";

    /// <summary>
    /// The condition that an item has one of the values. It reads that item's labels, whereas <c>EXISTS</c> lets
    /// PostgreSQL read all items with the label for each row.
    /// </summary>
    /// <param name="labels">The item's labels <c>m</c>, as a table with a <c>WHERE</c> clause.</param>
    /// <param name="where">Takes the parameters.</param>
    public string IsAmong(string labels, Conditions where)
    {
        var hasValue = Conditions.WithoutIndex(In("m.value", where));
        return $"(SELECT 1 FROM {labels} AND m.kind = {where.AddParameter(Kind)} AND {hasValue} LIMIT 1) IS NOT NULL";
    }

    private bool NamesPeople(ImmutableArray<string>? tags) =>
        SuggestedTag.PeopleIn(tags ?? []).Any(it => Values.Contains(it.LowerCaseName()));

    private bool HasAny(ImmutableArray<string>? tags) => (tags ?? []).Select(SuggestedTag.KeyOf).Any(Values.Contains);
}
