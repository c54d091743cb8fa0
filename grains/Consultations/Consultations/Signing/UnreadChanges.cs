using NetworkBackend.Formats.Diff;

namespace NetworkBackend.Consultations;

/// <summary>Compares the text that a party has read with the current one. It serves one request.</summary>
internal sealed class UnreadChanges(
    IReadModel readModel,
    ResponseTexts texts,
    ConsultationId id,
    JointResponse response
)
{
    private static readonly string editsAndReplies = $"""
        SELECT j.version AS version, j.organisation AS organisation, j.type AS type, j.payload AS payload, {EventTexts.StoredTextsSql(
            "j"
        )} AS texts
        FROM journal j
        WHERE j.stream = @p0 AND (
          j.type IN ('consultation.section_written', 'consultation.sections_arranged', 'consultation.nothing_to_add', 'consultation.signing_begun')
          OR (j.type IN ('consultation.commented', 'consultation.amendment_proposed') AND j.organisation = @p1))
        ORDER BY j.version
        """;

    public Task<ChangesSinceReading> FindFor(OrganisationId party, string stream, CancellationToken cancellation) =>
        response.FindVerdictOf(party) is { } verdict
            ? FindSinceVerdict(verdict, cancellation)
            : FindSinceReply(stream, party, cancellation);

    /// <inheritdoc cref="IConsultationSigning.ListDifferencesSinceVerdict"/>
    public async Task<Outcome<ImmutableArray<SectionDifference>>> ListDifferencesSinceVerdict(
        OrganisationId party,
        CancellationToken cancellation
    )
    {
        if (response.FindVerdictOf(party) is not { } verdict)
        {
            return ConsultationRefusals.NoVerdictGiven;
        }

        var differences = ImmutableArray.CreateBuilder<SectionDifference>();
        foreach (var number in response.LapsedSectionsOf(verdict with { IsForEarlierHeadline = false }))
        {
            var read = verdict.Read.FirstOrDefault(it => it.Number == number) is { } signed
                ? await SectionHistory.ReadVersion(readModel, id, number, signed.Version, cancellation)
                : null;
            var current = response.IsCurrentSection(number) ? response.Sections[number - 1] : null;
            var before = await ReadText(read, cancellation);
            var after = await ReadText(current, cancellation);
            differences.Add(new(number, Difference.RunsBetween(before, after)));
        }

        return differences.ToImmutable();
    }

    private async Task<ChangesSinceReading> FindSinceVerdict(CentreVerdict verdict, CancellationToken cancellation)
    {
        var lapsed = response.LapsedSectionsOf(verdict with { IsForEarlierHeadline = false });
        return new(await Compare(lapsed, [.. verdict.Read.Select(it => (it.Number, it.Version))], cancellation));
    }

    private async Task<ChangesSinceReading> FindSinceReply(
        string stream,
        OrganisationId party,
        CancellationToken cancellation
    )
    {
        if (party == response.Lead)
        {
            return new(Sections: []);
        }

        var history = await readModel.Query(
            new Statement(editsAndReplies, [stream, party.Value]),
            ReadEvent,
            cancellation
        );
        if (DraftReading.FindSectionsReadBy(party, history) is not { } read)
        {
            var hadDraft =
                response.SigningSince > response.DraftingSince || response.Sections.Any(it => it.Version > 1);
            return new(Sections: [], IsUnknown: hadDraft);
        }

        var before = read.ConvertAll(it => it.Number);
        var current = response.CurrentSections.Select(it => it.Number).ToList();
        var keepsOrder = before.Intersect(current).SequenceEqual(current.Intersect(before));

        // A silent reader who asks what has changed has not thereby read the changes.
        var mayHaveReadEarlierText =
            !DraftReading.HasRepliedBeforeSigning(party, history) && read.Exists(it => it.Version > 1);
        var changed = await Compare(current.Union(before), read, cancellation);
        return new(changed, IsReordered: !keepsOrder, IsUnknown: mayHaveReadEarlierText);
    }

    private async Task<ImmutableArray<ChangedSection>> Compare(
        IEnumerable<int> numbers,
        List<(int Number, int Version)> read,
        CancellationToken cancellation
    )
    {
        List<ChangedSection> changed = [];
        foreach (var number in numbers)
        {
            var version = read.Find(it => it.Number == number).Version;
            var before = await SectionHistory.ReadVersion(readModel, id, number, version, cancellation);
            var current = response.IsCurrentSection(number) ? response.Sections[number - 1] : null;
            if (before?.Hash == current?.Hash)
            {
                continue;
            }

            var isErased = before is { Bytes: > 0 } && response.RedactedHashes.Contains(before.Stored);
            PassageChange change = new(
                From: 0,
                await ReadText(before, cancellation),
                await ReadText(current, cancellation)
            );
            changed.Add(new(number, isErased ? null : change));
        }

        return [.. changed];
    }

    private async Task<string> ReadText(Section? section, CancellationToken cancellation) =>
        section is null ? "" : $"{section.Title}\n\n{await texts.ReadText(section.Stored, cancellation)}";

    private static AuthoredEvent ReadEvent(IRow row)
    {
        var payload = EventTexts.PayloadWithTextsInserted(row.Text("payload"), row.TextOrNull("texts"));
        var change = EventJson<ConsultationEvent>.Read(row.Text("type"), payload);
        return new(row.Long("version"), row.IdOrNull<OrganisationId>("organisation"), change);
    }
}
