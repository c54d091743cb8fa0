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
    public async Task<ImmutableArray<ReviewedAmendment>> Read(
        ConsultationId id,
        Caller by,
        Func<AmendmentView, bool> isWanted,
        CancellationToken cancellation
    )
    {
        var all = await discussion.ReadAmendments(id, state: null, after: 0, int.MaxValue, cancellation);
        var consultation = journal.LastCommit.State;
        var response = consultation.Response;
        var shown = all.Where(it => isWanted(it.View)).ToLookup(it => it.View.Section);
        if (shown.Count == 0)
        {
            return [];
        }

        var history = await SectionHistory.ReadAllVersions(readModel, id, cancellation);
        AmendmentDecisions decisions = new(response, consultation.WorkContextFor(by, clock.GetUtcNow()));
        List<ReviewedAmendment> reviewed = [];
        foreach (var amendments in shown)
        {
            var numbers = amendments.SelectMany(it => SectionReview.VersionsNeededFor(it.View, response.Amendments));
            var versions = numbers.Distinct().Select(it => history[(amendments.Key, it)]).ToList();
            var review = await ReadSection(response, amendments.Key, versions, cancellation);
            reviewed.AddRange(amendments.Select(it => review.Review(it.View, it.IsErased, response.Amendments)));
        }

        return [.. reviewed.Select(WithParties)];

        ReviewedAmendment WithParties(ReviewedAmendment review)
        {
            var amendment = review.Amendment;
            ThreadSubject subject = new() { Amendment = amendment.Id, Author = amendment.Organisation };
            CommentThread thread = new(response, amendment.Section, subject, Comments: []);
            var isWaiting = amendment.State == AmendmentState.Open && response.IsUnderWay;
            var deciders = isWaiting ? response.PartiesResponsibleFor(amendment.Section) : [];
            return review with
            {
                CanBeWithdrawn = decisions.CheckAuthorCanChange(amendment) is null,
                CommentRecipients = thread.RecipientsOfNext(by.Organisation),
                WaitsFor = [.. deciders.Where(it => it != amendment.Organisation)],
            };
        }
    }

    /// <summary>True for an open amendment to a current section, and for the caller's own decided one.</summary>
    public static bool IsShown(AmendmentView amendment, JointResponse response, Caller by) =>
        amendment.State == AmendmentState.Open
            ? response.IsCurrentSection(amendment.Section)
            : amendment.Organisation == by.Organisation && !response.Amendments.Renewed.Contains(amendment.Id);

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
