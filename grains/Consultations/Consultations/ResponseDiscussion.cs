using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Consultations;

/// <summary>The result of merging an amendment with the current section.</summary>
/// <param name="MergedSectionVersion">The section's version with which it was merged.</param>
/// <param name="MergedSection">
/// The resulting section; null if the text already contains the amendment, or on a conflict.
/// </param>
/// <param name="MergedText">The resulting text, to be stored.</param>
/// <param name="Collision">The conflicting edit; null if there is none.</param>
/// <param name="Refusal">Why the resulting text is invalid; null if it is valid.</param>
internal sealed record RebasedAmendment(
    int MergedSectionVersion,
    Section? MergedSection,
    StoredText? MergedText,
    AmendmentCollision? Collision,
    Refusal? Refusal
)
{
    /// <summary>Why the merged text cannot be accepted; null if it can.</summary>
    /// <param name="previewed">The section's version that the caller saw; null for any.</param>
    public Refusal? CheckCanAccept(int section, int? previewed) =>
        Refusal switch
        {
            { } invalid => invalid,
            _ when Collision is not null => ConsultationRefusals.AmendmentConflict,
            _ when previewed is not null && previewed != MergedSectionVersion => ConsultationRefusals.ChangedSinceRead(
                $"{section}"
            ),
            _ => null,
        };
}

/// <summary>Reads and merges amendments and comments. One instance per activation.</summary>
internal sealed class ResponseDiscussion(IReadModel readModel, ResponseTexts texts) : IScoped
{
    /// <summary>
    /// Validates an amendment against the version that it is based on, and returns its text to store.
    /// </summary>
    public async Task<(StoredText? Stored, Refusal? Refusal)> ValidateAmendment(
        ConsultationId id,
        int section,
        ProposedAmendment amendment,
        CancellationToken cancellation
    )
    {
        if (
            await SectionHistory.ReadVersion(readModel, id, section, amendment.BasedOn, cancellation) is not { } basedOn
        )
        {
            return (null, ConsultationRefusals.NoSectionVersion);
        }

        var body = await texts.ReadText(basedOn.Stored, cancellation);
        return new Replacement(amendment.From, amendment.To, amendment.Text).CheckAppliesTo(body) is { } refusal
            ? (null, refusal)
            : (StoredTextFactory.ToSalted(amendment.Text), null);
    }

    /// <summary>
    /// One amendment for each paragraph in which an edit differs from the version that it is based on.
    /// </summary>
    public async Task<Outcome<ImmutableArray<ProposedAmendment>>> SplitIntoAmendments(
        ConsultationId id,
        ProposedEdit edit,
        CancellationToken cancellation
    )
    {
        var basedOn = await SectionHistory.ReadVersion(readModel, id, edit.Section, edit.BasedOn, cancellation);
        if (basedOn is null)
        {
            return ConsultationRefusals.NoSectionVersion;
        }

        var (after, invalid) = NormalisedText.Normalise(edit.Text);
        if (after is null)
        {
            return invalid!;
        }

        var before = await texts.ReadText(basedOn.Stored, cancellation);
        return ParagraphAmendments
            .SplitEditIntoAmendments(before, after)
            .Select(it => new ProposedAmendment(edit.BasedOn, it.From, it.To, it.Text))
            .ToImmutableArray();
    }

    /// <summary>Merges an open amendment with all edits made since.</summary>
    public async Task<RebasedAmendment> RebaseAmendment(
        ConsultationId id,
        OpenAmendment amendment,
        Section latest,
        CancellationToken cancellation
    )
    {
        RebasedAmendment unchanged = new(
            latest.Version,
            MergedSection: null,
            MergedText: null,
            Collision: null,
            Refusal: null
        );
        var current = await texts.ReadText(latest.Stored, cancellation);
        var merged = await MergeAmendment(id, amendment, current, cancellation);
        if (merged is not { Conflict: null })
        {
            return unchanged with { Collision = CollisionOf(merged) };
        }

        var (section, stored, refusal) = ResponseTexts.PrepareSection(
            latest.Number,
            new(latest.Title, merged.Text, null)
        );
        if (stored?.Body == current)
        {
            return unchanged;
        }

        return unchanged with
        {
            MergedSection = section,
            MergedText = stored,
            Refusal = refusal,
        };
    }

    /// <summary>
    /// An amendment's changes as a replacement in a version that it collides with; null if there is none to propose.
    /// </summary>
    public async Task<Replacement?> RenewedReplacement(
        ConsultationId id,
        JointResponse response,
        AmendmentView amendment,
        Section version,
        CancellationToken cancellation
    )
    {
        var text = await texts.ReadText(version.Stored, cancellation);
        var merged = await MergeIfPending(id, response, amendment, text, cancellation);
        return merged?.Conflict is null ? null : Amendment.SpanningReplacement(text, merged.Text);
    }

    public async Task<AmendmentView?> FindAmendment(ConsultationId id, int amendment, CancellationToken cancellation) =>
        (await ListAmendments(id, null, amendment - 1, 1, cancellation)).FirstOrDefault(it => it.Id == amendment);

    /// <summary>
    /// An amendment with its differences to the text, and the conflicting edit if it is open and has one.
    /// </summary>
    public async Task<AmendmentShown?> LoadAmendmentWithDifferences(
        ConsultationId id,
        JointResponse response,
        int amendment,
        CancellationToken cancellation
    )
    {
        var found = await FindAmendment(id, amendment, cancellation);
        if (
            found is null
            || await SectionHistory.ReadVersion(readModel, id, found.Section, found.Amendment.BasedOn, cancellation)
                is not { } basedOn
        )
        {
            return null;
        }

        var body = await texts.ReadText(basedOn.Stored, cancellation);
        Replacement range = new(found.Amendment.From, found.Amendment.To, found.Amendment.Text);

        // Without the text that it replaces, which was redacted, nothing can be compared.
        var runs = range.CheckAppliesTo(body) is null
            ? Difference.RunsBetween(body, Replacements.Apply(body, range))
            : [];
        var current = await texts.ReadText(response.Sections[found.Section - 1].Stored, cancellation);
        var merged = await MergeIfPending(id, response, found, current, cancellation);
        var result = merged is null ? [] : Difference.RunsBetween(current, merged.Text);
        return new(found, runs, found.State == AmendmentState.Open ? CollisionOf(merged) : null)
        {
            IfRenewed = merged?.Conflict is null || merged.Text == current ? [] : result,
            IfAccepted = merged?.Conflict is null && found.State == AmendmentState.Open ? result : [],
        };
    }

    public async Task<ImmutableArray<AmendmentView>> ListAmendments(
        ConsultationId id,
        AmendmentState? state,
        int after,
        int limit,
        CancellationToken cancellation
    )
    {
        Conditions where = new(
            ("a.consultation =", id.Value),
            ("a.id >", (long)after),
            ("a.state =", state?.LowerCaseName())
        );
        var limitParameter = where.AddParameter((long)limit);
        var rows = await readModel.Query(
            where.ToStatement(
                $"""
                SELECT a.amendment AS amendment, a.state AS state, a.reason_hash AS reason_hash, j.at AS at, j.person AS person, j.organisation AS organisation
                FROM response_amendment a JOIN journal j ON j.position = a.seq WHERE {where} ORDER BY a.id LIMIT {limitParameter}
                """
            ),
            row =>
                (
                    Amendment: JournalJson.Read<OpenAmendment>(row.Text("amendment")),
                    State: row.ReadEnum<AmendmentState>("state"),
                    Reason: row.TextOrNull("reason_hash"),
                    By: row.ReadAuthorship()
                ),
            cancellation
        );
        var hashes = rows.Select(it => it.Amendment.Stored).Union(rows.Select(it => it.Reason).OfType<string>());
        var read = await texts.ReadTexts([.. hashes], cancellation);
        var amendments = ImmutableArray.CreateBuilder<AmendmentView>();
        foreach (var row in rows)
        {
            var text = read[row.Amendment.Stored];
            amendments.Add(
                new AmendmentView(
                    row.Amendment.Id,
                    row.Amendment.Section,
                    new ProposedAmendment(row.Amendment.BasedOn, row.Amendment.From, row.Amendment.To, text),
                    row.State,
                    row.By.At,
                    row.By.Person,
                    row.By.Organisation,
                    row.Reason is null ? null : read[row.Reason]
                )
                {
                    Renews = row.Amendment.Renews,
                }
            );
        }

        return amendments.ToImmutable();
    }

    public async Task<ImmutableArray<CommentView>> ListComments(
        ConsultationId id,
        int section,
        int after,
        int limit,
        CancellationToken cancellation
    )
    {
        var rows = await readModel.Query(
            $"""
            SELECT c.id AS id, c.thread AS thread, c.stored AS stored, c.resolved AS resolved, j.at AS at, j.person AS person, j.organisation AS organisation
            FROM response_comment c JOIN journal j ON j.position = c.seq
            WHERE c.consultation = {id.Value} AND c.section = {(long)section} AND c.id > {(long)after} ORDER BY c.id LIMIT {(long)limit}
            """,
            row =>
                (
                    Id: (int)row.Long("id"),
                    Thread: (int?)row.LongOrNull("thread"),
                    Stored: row.Text("stored"),
                    Resolved: row.TimeOrNull("resolved"),
                    By: row.ReadAuthorship()
                ),
            cancellation
        );
        var read = await texts.ReadTexts([.. rows.Select(it => it.Stored).Distinct()], cancellation);
        return
        [
            .. rows.Select(row => new CommentView(
                row.Id,
                row.Thread,
                read[row.Stored],
                row.By.At,
                row.By.Person,
                row.By.Organisation,
                row.Resolved
            )),
        ];
    }

    /// <summary>
    /// The section and latest author of each thread or amendment that waits for an organisation's answer. New threads
    /// first wait for those who answer for the section. Everybody who wrote in a thread is notified again when somebody
    /// else replies. An amendment that collides also waits for its own author, and is returned without one.
    /// </summary>
    public async Task<ImmutableArray<(int Section, OrganisationId? Author)>> FindDiscussionsAwaitingAnswer(
        ConsultationId id,
        JointResponse response,
        OrganisationId organisation,
        CancellationToken cancellation
    )
    {
        if (response is { Comments: 0, OpenAmendments: [] })
        {
            return [];
        }

        var suggested = await readModel.Query(
            $"""
            SELECT a.id AS id, a.section AS section, j.organisation AS organisation FROM response_amendment a JOIN journal j ON j.position = a.seq
            WHERE a.consultation = {id.Value} AND a.state = {"open"}
            """,
            row =>
                (
                    Id: (int)row.Long("id"),
                    Section: (int)row.Long("section"),
                    By: row.IdOrNull<OrganisationId>("organisation")
                ),
            cancellation
        );
        var contributions = await readModel.Query(
            $"""
            SELECT c.section AS section, c.id AS id, c.thread AS thread, c.resolved AS resolved, j.organisation AS organisation
            FROM response_comment c JOIN journal j ON j.position = c.seq WHERE c.consultation = {id.Value} ORDER BY c.id
            """,
            row =>
                (
                    Section: (int)row.Long("section"),
                    Thread: row.LongOrNull("thread") ?? row.Long("id"),
                    IsSettled: row.TimeOrNull("resolved") is not null,
                    By: row.IdOrNull<OrganisationId>("organisation")
                ),
            cancellation
        );
        var asking =
            from thread in contributions.GroupBy(it => it.Thread)
            let first = thread.First()
            where !first.IsSettled && thread.Last().By != organisation
            where
                thread.Any(it => it.By == organisation)
                || (
                    thread.All(it => it.By == first.By) && response.IsResponsibleForSection(organisation, first.Section)
                )
            select (first.Section, thread.Last().By);
        var toDecide = suggested.Where(it =>
            it.By != organisation && response.IsResponsibleForSection(organisation, it.Section)
        );
        var own = response.OpenAmendments.IntersectBy(
            suggested.Where(it => it.By == organisation).Select(it => it.Id),
            it => it.Id
        );
        var toRenew = await SectionsWithCollisions(id, response, own, cancellation);
        return
        [
            .. toRenew.Select(it => (it, (OrganisationId?)null)),
            .. toDecide.Select(it => (it.Section, it.By)),
            .. asking,
        ];
    }

    /// <summary>The number of a comment's section; null if there is no such comment.</summary>
    public async Task<int?> SectionOfComment(ConsultationId id, int comment, CancellationToken cancellation)
    {
        var sections = await readModel.Query(
            $"SELECT section FROM response_comment WHERE consultation = {id.Value} AND id = {(long)comment}",
            row => (int?)row.Long("section"),
            cancellation
        );
        return sections.SingleOrDefault();
    }

    /// <summary>The organisation that proposed an amendment; none if the operator did.</summary>
    public Task<ImmutableArray<OrganisationId>> AuthorsOfAmendment(
        ConsultationId id,
        int amendment,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            $"""
            SELECT j.organisation AS organisation FROM response_amendment a JOIN journal j ON j.position = a.seq
            WHERE a.consultation = {id.Value} AND a.id = {(long)amendment} AND j.organisation IS NOT NULL
            """,
            row => new OrganisationId(row.Text("organisation")),
            cancellation
        );

    public Task<ImmutableArray<OrganisationId>> AuthorsOfThread(
        ConsultationId id,
        int thread,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            $"""
            SELECT j.organisation AS organisation FROM response_comment c JOIN journal j ON j.position = c.seq
            WHERE c.consultation = {id.Value} AND COALESCE(c.thread, c.id) = {(long)thread} AND j.organisation IS NOT NULL
            """,
            row => new OrganisationId(row.Text("organisation")),
            cancellation
        );

    private async Task<HashSet<int>> SectionsWithCollisions(
        ConsultationId id,
        JointResponse response,
        IEnumerable<OpenAmendment> amendments,
        CancellationToken cancellation
    )
    {
        HashSet<int> sections = [];
        foreach (var amendment in amendments.Where(it => it.BasedOn < response.Sections[it.Section - 1].Version))
        {
            var current = await texts.ReadText(response.Sections[amendment.Section - 1].Stored, cancellation);
            if (
                !sections.Contains(amendment.Section)
                && await MergeAmendment(id, amendment, current, cancellation) is { Conflict: not null }
            )
            {
                sections.Add(amendment.Section);
            }
        }

        return sections;
    }

    private static AmendmentCollision? CollisionOf(MergedAmendment? merged) =>
        merged switch
        {
            null => new("", "", 0, 0), // the text that it replaces was redacted
            { Conflict: { } conflict } => new(
                conflict.ExpectedText,
                conflict.CurrentText,
                conflict.From,
                conflict.From + conflict.CurrentText.Length
            ),
            _ => null,
        };

    /// <summary>Null also for an amendment that was accepted, erased or proposed again.</summary>
    private async Task<MergedAmendment?> MergeIfPending(
        ConsultationId id,
        JointResponse response,
        AmendmentView amendment,
        string current,
        CancellationToken cancellation
    )
    {
        if (amendment.State == AmendmentState.Accepted || response.Renewed.Contains(amendment.Id))
        {
            return null;
        }

        var rows = await readModel.Query(
            $"SELECT amendment FROM response_amendment WHERE consultation = {id.Value} AND id = {(long)amendment.Id}",
            row => JournalJson.Read<OpenAmendment>(row.Text("amendment")),
            cancellation
        );
        return response.Redacted.Contains(rows[0].Stored)
            ? null
            : await MergeAmendment(id, rows[0], current, cancellation);
    }

    /// <summary>Null if the version that the amendment is based on was erased.</summary>
    private async Task<MergedAmendment?> MergeAmendment(
        ConsultationId id,
        OpenAmendment amendment,
        string current,
        CancellationToken cancellation
    )
    {
        var version = await SectionHistory.ReadVersion(
            readModel,
            id,
            amendment.Section,
            amendment.BasedOn,
            cancellation
        )
            ?? throw new InvalidDataException(
                $"Version {amendment.BasedOn} of section {amendment.Section} of {id} is missing."
            );
        var basedOn = await texts.ReadText(version.Stored, cancellation);
        if (basedOn.Length == 0 && version.Bytes > 0)
        {
            return null;
        }

        Replacement range = new(amendment.From, amendment.To, await texts.ReadText(amendment.Stored, cancellation));
        var proposed = Replacements.Apply(basedOn, range);
        return Amendment.MergeThreeWay(basedOn, NormalisedText.Normalise(proposed).Text?.Text ?? proposed, current);
    }
}
