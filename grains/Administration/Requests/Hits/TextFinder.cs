namespace NetworkBackend.Requests.Hits;

/// <summary>Finds a name in every text that an organisation's leaders may correct or erase, or co-publish.</summary>
/// <remarks>
/// <para>Each kind of text is searched in two steps. The stored texts say which items have the name. The grain of each
/// such item is then asked twice, as the leader and as the public, so that its own rules decide what a hit shows and
/// whether it is public. A new kind of text fails <c>ErasingEveryMarker</c> until it is searched here.</para>
/// <para>Rejected alternative: An index of all texts. It would be one more copy to erase, for a question that a centre
/// gets a few times a year.</para>
/// </remarks>
internal sealed class TextFinder(IGrainFactory grains, IReadModel readModel) : ISingleton
{
    private static readonly Func<TextSearch, IAsyncEnumerable<TextHit>>[] kinds =
    [
        UpdateHits.FindInOwnUpdates,
        UpdateHits.FindInCoPublishedUpdates,
        UpdateHits.FindInOwnInvitationAnswers,
        RecommendationHits.FindInRecommendations,
        MediaHits.FindInPictureDescriptions,
        MediaHits.FindInFiles,
        ActivityHits.FindInActivities,
        SignUpHits.FindInSignUps,
        MinutesHits.FindInMinutesAndGroupWork,
        MinutesHits.FindInEvaluations,
        JointTextHits.FindInJointTexts,
        SiteHits.FindInOfferings,
        SiteHits.FindInPages,
        SiteHits.FindInPageAddresses,
        SiteHits.FindInHelpTexts,
        OrganisationHits.FindInCentreProfile,
        OrganisationHits.FindInMemberProfile,
        OrganisationHits.FindInNetworkProfiles,
        OrganisationHits.FindInPendingRemovalReasons,
        UnsavedHits.FindInOwnUnsavedTexts,
    ];

    /// <param name="by">A leader of the organisation, or an operator, who then finds what its leaders would.</param>
    public async Task<FoundTexts> Find(
        Caller by,
        OrganisationId organisation,
        string words,
        CancellationToken cancellation
    )
    {
        TextSearchTerm term = new(words);
        if (term.IsEmpty)
        {
            return new(Hits: [], HasMore: false);
        }

        var leader = by with { Organisation = organisation, Role = Role.Leader };
        TextSearch search = new(term, leader, grains, readModel, cancellation);
        List<TextHit> hits = [];
        var hasMore = false;
        foreach (var findHits in kinds)
        {
            var foundHits = await findHits(search).Take(TextSearch.MaxHitsPerKind + 1).ToListAsync(cancellation);
            hits.AddRange(foundHits.Take(TextSearch.MaxHitsPerKind));
            hasMore |= foundHits.Count > TextSearch.MaxHitsPerKind;
        }

        return new([.. hits.OrderByDescending(it => it.IsPublic)], hasMore);
    }
}
