using System.Collections.Immutable;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Consultations;

/// <summary>The result of merging an amendment with the current section.</summary>
/// <param name="Version">The section's version with which it was merged.</param>
/// <param name="Written">The resulting section; null if the text already contains the amendment, or on a conflict.</param>
/// <param name="Text">The resulting text, to be stored.</param>
/// <param name="MadeBy">The exact replacement; null if only a comparison of the two texts shows it.</param>
/// <param name="Collision">The conflicting edit; null if there is none.</param>
/// <param name="Refusal">Why the resulting text is invalid; null if it is valid.</param>
internal sealed record RebasedAmendment(int Version, Section? Written, StoredText? Text, MadeBy? MadeBy, AmendmentCollision? Collision, Refusal? Refusal);

/// <summary>Reads and merges amendments and comments. One instance per activation.</summary>
internal sealed class ResponseDiscussion(IReadModel readModel, ResponseTexts texts) : IScoped
{
    /// <summary>Validates an amendment against the version that it is based on, and returns its text to store.</summary>
    public async Task<(StoredText? Stored, Refusal? Refusal)> Check(
        ConsultationId id, int section, ProposedAmendment it, CancellationToken cancellation)
    {
        if (await SectionHistory.At(readModel, id, section, it.BasedOn, cancellation) is not { } basedOn)
        {
            return (null, ConsultationRefusals.NoSectionVersion);
        }

        var body = await texts.Body(basedOn.Stored, cancellation);
        return new Replacement(it.From, it.To, it.Text).Check(body) is { } refusal ? (null, refusal) : (WrittenText.Salted(it.Text), null);
    }

    /// <summary>Merges an open amendment with all edits made since.</summary>
    public async Task<RebasedAmendment> Carry(ConsultationId id, OpenAmendment amendment, Section now, CancellationToken cancellation)
    {
        var (basedOn, text, since) = await Since(id, amendment, now.Version, cancellation);
        Replacement replacement = new(amendment.From, amendment.To, await texts.Body(amendment.Stored, cancellation));
        if (replacement.Check(basedOn) is not null)
        {
            return new(now.Version, null, null, null, new("", "", 0, 0), null); // the text that it replaces was redacted
        }

        var fate = Amendment.Carry(basedOn, replacement, since);
        return fate switch
        {
            AmendmentApplies it => Take(amendment, now, text, it.Replacement),
            AmendmentConflict it => new(now.Version, null, null, null, new(it.Wanted, it.Now, it.From, it.To), null),
            _ => new(now.Version, null, null, null, null, null),
        };
    }

    /// <summary>An amendment with its differences to the text, and the conflicting edit if it is open and has one.</summary>
    public async Task<AmendmentShown?> Show(ConsultationId id, JointResponse response, int amendment, CancellationToken cancellation)
    {
        var found = (await Amendments(id, null, amendment - 1, 1, cancellation)).FirstOrDefault(it => it.Id == amendment);
        if (found is null || await SectionHistory.At(readModel, id, found.Section, found.Amendment.BasedOn, cancellation) is not { } basedOn)
        {
            return null;
        }

        var body = await texts.Body(basedOn.Stored, cancellation);
        Replacement it = new(found.Amendment.From, found.Amendment.To, found.Amendment.Text);
        var open = response.OpenAmendments.FirstOrDefault(one => one.Id == amendment);
        var carried = open is null ? null : await Carry(id, open, response.Sections[open.Section - 1], cancellation);

        // Without the text that it replaces, which was redacted, nothing can be compared.
        return new(found, it.Check(body) is null ? Difference.Runs(body, Replacements.Apply(body, it)) : [], carried?.Collision);
    }

    public async Task<ImmutableArray<AmendmentView>> Amendments(
        ConsultationId id, AmendmentState? state, int after, int limit, CancellationToken cancellation)
    {
        Conditions where = new(
            ("a.consultation =", id.Value), ("a.id >", (long)after), ("a.state =", state?.Word()));
        var rows = await readModel.Query(
            where.Of($"""
                SELECT a.amendment AS amendment, a.state AS state, a.reason_hash AS reason_hash, j.at AS at, j.person AS person, j.organisation AS organisation
                FROM response_amendment a JOIN journal j ON j.position = a.seq WHERE {where} ORDER BY a.id LIMIT {where.Value((long)limit)}
                """),
            row => (
                Amendment: JournalJson.Read<OpenAmendment>(row.Text("amendment")), State: row.Value<AmendmentState>("state"),
                Reason: row.TextOrNull("reason_hash"), By: row.Author()),
            cancellation);
        var amendments = ImmutableArray.CreateBuilder<AmendmentView>();
        foreach (var it in rows)
        {
            var text = await texts.Body(it.Amendment.Stored, cancellation);
            amendments.Add(new(
                it.Amendment.Id, it.Amendment.Section, new(it.Amendment.BasedOn, it.Amendment.From, it.Amendment.To, text),
                it.State, it.By.At, it.By.Person, it.By.Organisation, it.Reason is null ? null : await texts.Body(it.Reason, cancellation)));
        }

        return amendments.ToImmutable();
    }

    public async Task<ImmutableArray<CommentView>> Comments(ConsultationId id, int section, int after, int limit, CancellationToken cancellation)
    {
        var rows = await readModel.Query(
            $"""
            SELECT c.id AS id, c.thread AS thread, c.stored AS stored, c.resolved AS resolved, j.at AS at, j.person AS person, j.organisation AS organisation
            FROM response_comment c JOIN journal j ON j.position = c.seq
            WHERE c.consultation = {id.Value} AND c.section = {(long)section} AND c.id > {(long)after} ORDER BY c.id LIMIT {(long)limit}
            """,
            row => (
                Id: (int)row.Long("id"), Thread: (int?)row.LongOrNull("thread"), Stored: row.Text("stored"), Resolved: row.TimeOrNull("resolved"),
                By: row.Author()),
            cancellation);
        var read = await texts.Bodies([.. rows.Select(it => it.Stored).Distinct()], cancellation);
        return [.. rows.Select(it => new CommentView(it.Id, it.Thread, read[it.Stored], it.By.At, it.By.Person, it.By.Organisation, it.Resolved))];
    }

    /// <summary>
    /// The sections with comments or amendments that wait for an organisation's answer. New threads first wait for those who answer for the section. Everybody
    /// who wrote in a thread is notified again when somebody else replies.
    /// </summary>
    public async Task<ImmutableArray<int>> Unanswered(ConsultationId id, JointResponse response, OrganisationId organisation, CancellationToken cancellation)
    {
        if (response is { Comments: 0, OpenAmendments: [] })
        {
            return [];
        }

        var suggested = await readModel.Query(
            $"""
            SELECT a.section AS section, j.organisation AS organisation FROM response_amendment a JOIN journal j ON j.position = a.seq
            WHERE a.consultation = {id.Value} AND a.state = {"open"}
            """,
            row => (Section: (int)row.Long("section"), By: row.IdOrNull<OrganisationId>("organisation")), cancellation);
        var said = await readModel.Query(
            $"""
            SELECT c.section AS section, c.id AS id, c.thread AS thread, c.resolved AS resolved, j.organisation AS organisation
            FROM response_comment c JOIN journal j ON j.position = c.seq WHERE c.consultation = {id.Value} ORDER BY c.id
            """,
            row => (Section: (int)row.Long("section"), Thread: row.LongOrNull("thread") ?? row.Long("id"), IsSettled: row.TimeOrNull("resolved") is not null,
                By: row.IdOrNull<OrganisationId>("organisation")),
            cancellation);
        var asking =
            from thread in said.GroupBy(it => it.Thread)
            let first = thread.First()
            where !first.IsSettled && thread.Last().By != organisation
            where thread.Any(it => it.By == organisation) || (thread.All(it => it.By == first.By) && response.AnswersFor(organisation, first.Section))
            select first.Section;
        return [.. suggested.Where(it => it.By != organisation && response.AnswersFor(organisation, it.Section)).Select(it => it.Section).Concat(asking)
            .Distinct().Order()];
    }

    /// <summary>The number of a comment's section; null if there is no such comment.</summary>
    public async Task<int?> SectionOf(ConsultationId id, int comment, CancellationToken cancellation) =>
        (await readModel.Query(
            $"SELECT section FROM response_comment WHERE consultation = {id.Value} AND id = {(long)comment}", row => (int?)row.Long("section"),
            cancellation)).SingleOrDefault();

    private static RebasedAmendment Take(OpenAmendment amendment, Section now, string text, Replacement replacement)
    {
        var (before, _) = NormalisedText.Of(text);
        var (edit, refusal) = TextEdit.Replace(before!, replacement);
        if (edit is null)
        {
            return new(now.Version, null, null, null, null, refusal);
        }

        var (section, stored, unwritable) = ResponseTexts.Section(now.Number, new(now.Title, edit.Text.Text, null));
        var isExact = edit.Replacements is [var only] && only == replacement;
        return new(now.Version, section, stored, isExact ? new(amendment.Id, replacement.From, replacement.To, amendment.Stored) : null, null, unwritable);
    }

    /// <summary>The text on which an amendment is based, the current text, and the edits of each version in between.</summary>
    private async Task<(string BasedOn, string Now, List<ImmutableArray<Replacement>> Edits)> Since(
        ConsultationId id, OpenAmendment amendment, int upTo, CancellationToken cancellation)
    {
        var first = await SectionHistory.At(readModel, id, amendment.Section, amendment.BasedOn, cancellation)
            ?? throw new InvalidDataException($"Version {amendment.BasedOn} of section {amendment.Section} of {id} is missing.");
        var basedOn = await texts.Body(first.Stored, cancellation);
        List<ImmutableArray<Replacement>> edits = [];
        var text = basedOn;
        foreach (var (section, madeBy) in (await SectionHistory.Since(readModel, id, amendment.Section, amendment.BasedOn, cancellation))
            .Where(it => it.Section.Version <= upTo))
        {
            var next = await texts.Body(section.Stored, cancellation);
            Replacement? made = madeBy is null ? null : new(madeBy.From, madeBy.To, await texts.Body(madeBy.Stored, cancellation));

            // If one of the texts was redacted, the recorded replacement no longer leads from one version to the next.
            edits.Add(made is { } exact && exact.Check(text) is null && Replacements.Apply(text, exact) == next ? [exact] : Difference.Between(text, next));
            text = next;
        }

        return (basedOn, text, edits);
    }
}
