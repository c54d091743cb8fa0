namespace NetworkBackend.Consultations;

/// <summary>Reads all amendments of a joint text's page, with each version that they need read only once.</summary>
internal sealed class AmendmentReviews(
    IReadModel readModel,
    ResponseTexts texts,
    ResponseDiscussion discussion,
    IJournal<Consultation, ConsultationEvent> journal,
    TimeProvider clock
) : IScoped
{
    /// <inheritdoc cref="IConsultationAmendments.ListAmendmentsForReview"/>
    public async Task<ImmutableArray<ReviewedAmendment>> ReadFor(
        ConsultationId id,
        Caller by,
        CancellationToken cancellation
    )
    {
        var all = await discussion.ReadAmendments(id, state: null, after: 0, int.MaxValue, cancellation);
        var consultation = journal.LastCommit.State;
        var response = consultation.Response;
        var shown = all.Where(it => IsShown(it.View, response, by)).ToLookup(it => it.View.Section);
        if (shown.Count == 0)
        {
            return [];
        }

        var history = await SectionHistory.ReadAllVersions(readModel, id, cancellation);
        FeedbackDecisions decisions = new(consultation, by, clock.GetUtcNow());
        List<ReviewedAmendment> reviewed = [];
        foreach (var amendments in shown)
        {
            var numbers = amendments.SelectMany(it => SectionReview.VersionsNeededFor(it.View, response.Discussion));
            var versions = numbers.Distinct().Select(it => history[(amendments.Key, it)]).ToList();
            var review = await ReadSection(response, amendments.Key, versions, cancellation);
            reviewed.AddRange(amendments.Select(it => review.Review(it.View, it.IsErased, response.Discussion)));
        }

        return
        [
            .. reviewed.Select(it => it with { CanBeWithdrawn = decisions.CheckAuthorCanChange(it.Amendment) is null }),
        ];
    }

    private static bool IsShown(AmendmentView amendment, JointResponse response, Caller by) =>
        amendment.State == AmendmentState.Open
            ? response.IsCurrentSection(amendment.Section)
            : amendment.Organisation == by.Organisation && !response.Renewed.Contains(amendment.Id);

    /// <summary>A deleted section counts as empty, so that what was accepted into it counts as changed.</summary>
    private async Task<SectionReview> ReadSection(
        JointResponse response,
        int number,
        List<Section> versions,
        CancellationToken cancellation
    )
    {
        var current = response.Sections[number - 1].Stored;
        var bodies = await texts.ReadTexts([.. versions.Select(it => it.Stored).Union([current])], cancellation);
        var unerased = versions.Where(it => it.Bytes == 0 || bodies[it.Stored].Length > 0);
        return new(
            response.IsCurrentSection(number) ? bodies[current] : "",
            unerased.ToDictionary(it => it.Version, it => bodies[it.Stored])
        );
    }
}
