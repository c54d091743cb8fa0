using NetworkBackend.Agendas;
using NetworkBackend.Offerings;
using NetworkBackend.Search;
using NetworkBackend.Shared.Search;

namespace NetworkBackend.SiteSearch;

/// <summary>Orders the hits that have a question's words or meet its needs. Pure.</summary>
/// <param name="needsById">The needs that each of them meets, the most important first.</param>
internal sealed class NeedRanking(AskedNeeds needs, AgendaSources sources, ILookup<string, Need> needsById)
{
    private readonly bool _isRelativeAsking = needs.IsRelativeAsking;

    /// <summary>How well something suits the person who asks, best first.</summary>
    private enum AudienceFit
    {
        Intended,
        Open,
        ForOtherRelatives,
        ForOthers,
    }

    /// <summary>The ids of those that have all words of the question.</summary>
    public required HashSet<string> WithWords { get; init; }

    /// <summary>The ids of those that have a word by which the question names a need, such as "babyen".</summary>
    public required HashSet<string> WithOwnWord { get; init; }

    /// <summary>The ids of those whose title has a word of a need.</summary>
    public required HashSet<string> WithNeedInTitle { get; init; }

    /// <summary>The ids of those that name partners, parents or another kind of relative.</summary>
    public required HashSet<string> WithRelationship { get; init; }

    public ImmutableArray<LocalHit> Order(IEnumerable<LocalHit> hits) =>
        [
            .. hits.Select(it => (Hit: it, it.Row, Met: needsById[it.Row.Id]))
                .OrderBy(it => it.Hit.Fit)
                .ThenByDescending(it => it.Hit.IsInTitle && !_isRelativeAsking)
                .ThenBy(it => _isRelativeAsking ? FitForRelative(it.Row) : FitForOneself(it.Row))
                .ThenByDescending(it => WithWords.Contains(it.Row.Id) && it.Row.Kind != ThingKind.Centre)
                .ThenByDescending(it => needs.CountMentionsOf(it.Met))
                .ThenBy(it => it.Hit.Distance ?? int.MaxValue)
                .ThenBy(it => it.Met.FirstOrDefault(Need.All[^1]).Rank)
                .ThenByDescending(it => it.Row.Kind == ThingKind.Offering)
                .ThenByDescending(it => WithOwnWord.Contains(it.Row.Id))
                .ThenByDescending(it => WithNeedInTitle.Contains(it.Row.Id))
                .ThenByDescending(it => it.Met.Count())
                .Select(it => it.Hit),
        ];

    private ImmutableArray<ForWhom> AudienceOf(FoundRow row) =>
        row.Kind == ThingKind.Offering ? sources.FindOffering(new(row.Id))?.Audience ?? [] : [];

    private AudienceFit FitForRelative(FoundRow row)
    {
        var met = needsById[row.Id];
        if (!met.Contains(Need.OfAllRelatives))
        {
            return AudienceFit.ForOthers;
        }

        if (WithRelationship.Contains(row.Id) && !met.Intersect(needs.Relationships).Any())
        {
            return AudienceFit.ForOtherRelatives;
        }

        return AudienceOf(row).Contains(ForWhom.Users) ? AudienceFit.Open : AudienceFit.Intended;
    }

    /// <summary>Centres often file a group for the bereaved under relatives.</summary>
    private AudienceFit FitForOneself(FoundRow row)
    {
        var audience = AudienceOf(row);
        var isOpen = audience switch
        {
            [] => true,
            _ when audience.Contains(ForWhom.Users) => true,
            _ when audience.Contains(ForWhom.Relatives) => needs.Has(NeedKind.LifeEvents),
            _ => audience.Contains(ForWhom.YoungPeople),
        };
        return isOpen ? AudienceFit.Open : AudienceFit.ForOthers;
    }
}
