using NetworkBackend.Formats.Diff;
using NetworkBackend.Formats.Diff.Merging;
using NetworkBackend.Formats.Prose;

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
    /// <summary>Nothing was merged. No section has its version, so it cannot be accepted.</summary>
    public static RebasedAmendment None { get; } =
        new(MergedSectionVersion: 0, MergedSection: null, MergedText: null, Collision: null, Refusal: null);

    /// <summary>True if the text has the decider's words instead of the amendment's.</summary>
    public bool IsReworded { get; init; }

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

/// <summary>Reads and merges amendments. One instance per activation.</summary>
internal sealed class ResponseDiscussion(
    IReadModel readModel,
    ResponseTexts texts,
    IJournal<Consultation, ConsultationEvent> journal
) : IScoped
{
    /// <summary>Why an amendment does not fit the version that it is based on; null if it does.</summary>
    public async Task<Refusal?> CheckAppliesToItsVersion(
        ConsultationId id,
        int section,
        ProposedAmendment amendment,
        CancellationToken cancellation
    )
    {
        var basedOn = await SectionHistory.ReadVersion(readModel, id, section, amendment.BasedOn, cancellation);
        if (basedOn is null)
        {
            return ConsultationRefusals.NoSectionVersion;
        }

        var body = await texts.ReadText(basedOn.Stored, cancellation);
        return new Replacement(amendment.From, amendment.To, amendment.Text).CheckAppliesTo(body);
    }

    /// <summary>
    /// One amendment for each paragraph in which an edit differs from the version that it is based on, unless the
    /// edit asks for a single one.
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
        var replacements = ParagraphAmendments.SplitEditIntoAmendments(before, after);
        if (edit.IsOneAmendment && replacements.Length > 1)
        {
            replacements = [Difference.SpanningReplacement(before, after.Text)!.Value];
        }

        return replacements
            .Select(it => new ProposedAmendment(edit.BasedOn, it.From, it.To, it.Text))
            .ToImmutableArray();
    }

    /// <summary>Merges an open amendment with all edits made since, unless the request has its own text.</summary>
    public async Task<RebasedAmendment> RebaseAmendment(
        ConsultationId id,
        OpenAmendment amendment,
        Section latest,
        AmendmentAcceptance request,
        CancellationToken cancellation
    )
    {
        var unchanged = RebasedAmendment.None with { MergedSectionVersion = latest.Version };
        if (request is { Text: not null, BasedOn: null })
        {
            return unchanged with { Refusal = ConsultationRefusals.WordingWithoutVersion };
        }

        var current = await texts.ReadText(latest.Stored, cancellation);
        var merged = await MergeAmendment(id, amendment, current, cancellation);
        if (request.Text is null && merged is not { Conflict: null })
        {
            return unchanged with { Collision = CollisionOf(merged) };
        }

        var prepared = ResponseTexts.PrepareSection(
            latest.Number,
            new(latest.Title, request.Text ?? merged!.Text, null)
        );
        var wording = prepared.Value?.Text.Body;
        var isReworded = request.Text is not null && wording != merged?.Text;
        if (wording == current)
        {
            var acceptsNothing = isReworded || merged?.Conflict is not null;
            return unchanged with { Refusal = acceptsNothing ? ConsultationRefusals.WordingUnchanged : null };
        }

        if (!prepared.Succeeded)
        {
            return unchanged with { Refusal = prepared.Refusal, IsReworded = isReworded };
        }

        var (section, text) = prepared.Value;
        if (section.Bytes <= JointResponse.MaxBytes)
        {
            section = section with { Shifts = ParagraphShift.Between(current, text.Body) };
        }

        return unchanged with
        {
            MergedSection = section,
            MergedText = text,
            IsReworded = isReworded,
        };
    }

    /// <summary>Turns an amendment's changes into one replacement in a version that it collides with.</summary>
    public async Task<Outcome<AmendmentRenewal>> PrepareRenewal(
        ConsultationId id,
        JointResponse response,
        int amendment,
        int basedOn,
        CancellationToken cancellation
    )
    {
        if (await FindAmendment(id, amendment, cancellation) is not { } old)
        {
            return ConsultationRefusals.NoAmendment;
        }

        if (await SectionHistory.ReadVersion(readModel, id, old.Section, basedOn, cancellation) is not { } version)
        {
            return ConsultationRefusals.NoSectionVersion;
        }

        var text = await texts.ReadText(version.Stored, cancellation);
        var merged = await MergeIfPending(id, response, old, text, cancellation);
        var replacement = merged?.Conflict is null ? null : Difference.SpanningReplacement(text, merged.Text);
        var renewed = replacement is { } range
            ? EditPart.Of(old.Section, new(basedOn, range.From, range.To, range.Text))
            : null;
        return new AmendmentRenewal(old, renewed);
    }

    /// <summary>The amendment must exist.</summary>
    public async Task<AmendmentView?> FindAmendment(ConsultationId id, int amendment, CancellationToken cancellation) =>
        (await ListAmendments(id, null, amendment - 1, 1, cancellation)).FirstOrDefault(it => it.Id == amendment);

    /// <summary>
    /// An amendment with its differences to the text, and the conflicting edit if it is open and has one.
    /// </summary>
    public async Task<AmendmentWithDiff?> LoadAmendmentWithDifferences(
        ConsultationId id,
        JointResponse response,
        int amendment,
        CancellationToken cancellation
    )
    {
        var foundAmendment = await FindAmendment(id, amendment, cancellation);
        if (
            foundAmendment is null
            || await SectionHistory.ReadVersion(
                readModel,
                id,
                foundAmendment.Section,
                foundAmendment.Amendment.BasedOn,
                cancellation
            )
                is not { } basedOn
        )
        {
            return null;
        }

        var body = await texts.ReadText(basedOn.Stored, cancellation);
        Replacement range = new(
            foundAmendment.Amendment.From,
            foundAmendment.Amendment.To,
            foundAmendment.Amendment.Text
        );

        // Without the text that it replaces, which was redacted, nothing can be compared.
        var runs = range.CheckAppliesTo(body) is null
            ? Difference.RunsBetween(body, Replacements.Apply(body, range))
            : [];
        var current = await texts.ReadText(response.Sections[foundAmendment.Section - 1].Stored, cancellation);
        var merged = await MergeIfPending(id, response, foundAmendment, current, cancellation);
        var result = merged is null ? [] : Difference.RunsBetween(current, merged.Text);
        return new(foundAmendment, runs, foundAmendment.State == AmendmentState.Open ? CollisionOf(merged) : null)
        {
            IfRenewed = merged?.Conflict is null || merged.Text == current ? [] : result,
            IfAccepted = merged?.Conflict is null && foundAmendment.State == AmendmentState.Open ? result : [],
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
        var amendments = await ReadAmendments(id, state, after, limit, cancellation);
        return [.. amendments.Select(it => it.View)];
    }

    /// <summary>An erased amendment has no text, and so looks like a deletion. This tells them apart.</summary>
    public async Task<ImmutableArray<(AmendmentView View, bool IsErased)>> ReadAmendments(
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
        var facts = journal.LastCommit.State.Response.Amendments;
        var explanations = rows.Select(it => facts.Explanations.GetValueOrDefault(it.Amendment.Id)).OfType<string>();
        var read = await texts.ReadTexts([.. hashes.Union(explanations)], cancellation);
        var erased = journal.LastCommit.State.Response.RedactedHashes;
        var amendments = ImmutableArray.CreateBuilder<(AmendmentView, bool)>();
        foreach (var row in rows)
        {
            var text = read[row.Amendment.Stored];
            var explanation = facts.Explanations.TryGetValue(row.Amendment.Id, out var hash) ? read[hash].Trim() : "";
            AmendmentView view = new(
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
                Explanation = explanation.Length == 0 ? null : explanation,
                IsReworded = facts.RewordedIn.ContainsKey(row.Amendment.Id),
                IsWithdrawn = facts.Withdrawn.Contains(row.Amendment.Id),
            };
            amendments.Add((view, erased.Contains(row.Amendment.Stored)));
        }

        return amendments.ToImmutable();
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

    private static AmendmentCollision? CollisionOf(MergedSectionText? merged) =>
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

    /// <summary>Null also for an amendment that was accepted, withdrawn, erased or proposed again.</summary>
    private async Task<MergedSectionText?> MergeIfPending(
        ConsultationId id,
        JointResponse response,
        AmendmentView amendment,
        string current,
        CancellationToken cancellation
    )
    {
        if (
            amendment.State == AmendmentState.Accepted
            || amendment.IsWithdrawn
            || response.Amendments.Renewed.Contains(amendment.Id)
        )
        {
            return null;
        }

        var rows = await readModel.Query(
            $"SELECT amendment FROM response_amendment WHERE consultation = {id.Value} AND id = {(long)amendment.Id}",
            row => JournalJson.Read<OpenAmendment>(row.Text("amendment")),
            cancellation
        );
        return response.RedactedHashes.Contains(rows[0].Stored)
            ? null
            : await MergeAmendment(id, rows[0], current, cancellation);
    }

    /// <summary>Null if the version that the amendment is based on was erased.</summary>
    private async Task<MergedSectionText?> MergeAmendment(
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
        AmendmentMerger merger = new(BlockText.Of(current));
        var merged = merger.Merge(new AmendedExcerpt(BlockText.Of(basedOn), range));
        return new(merger.Current.With(merged.Passages), merged.Conflict);
    }

    private sealed record MergedSectionText(string Text, AmendmentConflict? Conflict);
}
