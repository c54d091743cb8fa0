using NetworkBackend.Formats.Diff;

namespace NetworkBackend.Consultations;

/// <summary>Reads sections and their earlier versions, as of one state. It serves one request.</summary>
internal sealed class SectionReader(
    IReadModel readModel,
    ResponseTexts texts,
    ConsultationId id,
    JointResponse response
)
{
    public Task<SectionView> ReadCurrent(int number, CancellationToken cancellation) =>
        BuildView(response.Sections[number - 1], cancellation);

    public async Task<Outcome<SectionView>> ReadVersion(int number, int version, CancellationToken cancellation)
    {
        var section = await FindVersion(number, version, cancellation);
        return section is null ? ConsultationRefusals.NoSectionVersion : await BuildView(section, cancellation);
    }

    public Task<ImmutableArray<SectionVersion>> ListVersions(
        int number,
        int after,
        int limit,
        CancellationToken cancellation
    ) => SectionHistory.ListVersions(readModel, id, number, after, limit, response.RedactedHashes, cancellation);

    public async Task<Outcome<VersionDifference>> Compare(
        int number,
        int? from,
        int? to,
        CancellationToken cancellation
    )
    {
        var last = to ?? response.Sections[number - 1].Version;
        var first = from ?? Math.Max(1, last - 1);
        var before = await FindVersion(number, first, cancellation);
        var after = await FindVersion(number, last, cancellation);
        if (before is null || after is null)
        {
            return ConsultationRefusals.NoSectionVersion;
        }

        var oldText = await texts.ReadText(before.Stored, cancellation);
        var newText = await texts.ReadText(after.Stored, cancellation);
        return new VersionDifference(first, last, Difference.RunsBetween(oldText, newText));
    }

    public async Task<Outcome<EditReview>> Review(EditToReview edit, CancellationToken cancellation)
    {
        var versions = await ListVersions(edit.Section, after: 0, int.MaxValue, cancellation);
        var sections = await SectionHistory.ReadAllVersions(readModel, id, cancellation);
        var hashes = versions.Select(it => sections[(edit.Section, it.Number)].Stored).ToList();
        var bodies = await texts.ReadTexts([.. hashes.Distinct()], cancellation);
        var withTexts = versions.Zip(hashes, (version, hash) => new VersionWithText(version, bodies[hash]));
        return new EditReviewer([.. withTexts]).Review(edit);
    }

    /// <summary>Adds what an edit needs from the version before it: its author, and where its paragraphs go.</summary>
    public async Task<SectionEdit> AddHistory(SectionEdit edit, CancellationToken cancellation)
    {
        var author = edit.Request.Replaces ? await FindAuthor(edit.Section.Number, edit.BasedOn, cancellation) : null;
        var section = await AddShifts(edit, cancellation);
        return edit with { Section = section, ReplacedAuthor = author };
    }

    /// <summary>Adds the differences between the versions to the refusal of a conflicting edit, and to no other.</summary>
    public async Task<Refusal> AddDifferences(Refusal refusal, SectionEdit edit, CancellationToken cancellation)
    {
        var isConflict = refusal.Kind == RefusalKind.Stale && edit.BasedOn > 0;
        var before = isConflict ? await FindVersion(edit.Section.Number, edit.BasedOn, cancellation) : null;
        if (before is null)
        {
            return refusal;
        }

        var current = response.Sections[edit.Section.Number - 1];
        var original = WithTitle(before, await texts.ReadText(before.Stored, cancellation));
        var theirs = WithTitle(current, await texts.ReadText(current.Stored, cancellation));
        var mine = WithTitle(edit.Section, edit.Text.Body);
        return refusal with { Difference = SectionHistory.CompareThreeWay(original, mine, theirs) };
    }

    private async Task<SectionView> BuildView(Section section, CancellationToken cancellation)
    {
        var text = await texts.ReadText(section.Stored, cancellation);
        return new(section.Summary, text) { PartyChanges = response.PartyChangeCount };
    }

    private Task<Section?> FindVersion(int number, int version, CancellationToken cancellation) =>
        SectionHistory.ReadVersion(readModel, id, number, version, cancellation);

    private async Task<OrganisationId?> FindAuthor(int number, int version, CancellationToken cancellation)
    {
        var versions = await ListVersions(number, after: version - 1, limit: 1, cancellation);
        return versions.FirstOrDefault()?.Organisation;
    }

    /// <summary>A new section has none, and an outdated or overlong edit is about to be refused.</summary>
    private async Task<Section> AddShifts(SectionEdit edit, CancellationToken cancellation)
    {
        var previous = response.Sections.ElementAtOrDefault(edit.Section.Number - 1);
        if (previous?.Version != edit.BasedOn || edit.Section.Bytes > JointResponse.MaxBytes)
        {
            return edit.Section;
        }

        var before = await texts.ReadText(previous.Stored, cancellation);
        return edit.Section with { Shifts = ParagraphShift.Between(before, edit.Text.Body) };
    }

    private static string WithTitle(Section section, string text) => $"{section.Title}\n\n{text}";
}
