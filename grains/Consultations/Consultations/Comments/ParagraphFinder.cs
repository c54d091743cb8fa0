using NetworkBackend.Formats.Diff.Merging;

namespace NetworkBackend.Consultations;

/// <summary>Finds the paragraphs of comments in the current text. It serves one request.</summary>
internal sealed class ParagraphFinder(
    IReadModel readModel,
    ResponseTexts texts,
    ConsultationId id,
    JointResponse response
)
{
    private readonly Dictionary<string, BlockText> _textsByHash = [];
    private Dictionary<(int Number, int Version), Section>? _versions;

    /// <summary>The start of the paragraph or item that has an offset. In an erased version, it is kept.</summary>
    public async Task<Outcome<ParagraphPosition>> FindStart(
        int section,
        ParagraphPosition position,
        CancellationToken cancellation
    )
    {
        _versions ??= await SectionHistory.ReadAllVersions(readModel, id, cancellation);
        if (!_versions.TryGetValue((section, position.Version), out var version))
        {
            return ConsultationRefusals.NoSectionVersion;
        }

        var text = await ReadText(version, cancellation);
        var length = text.Blocks is [] ? version.Bytes : text.Text.Length;
        if (position.Offset < 0 || position.Offset >= length)
        {
            return ConsultationRefusals.NoParagraph;
        }

        var block = text.Blocks.ElementAtOrDefault(BlockAt(text, position.Offset));
        return position with { Offset = block?.From ?? position.Offset };
    }

    /// <summary>Where a thread's paragraph now begins, or else its words. Neither if it is about none.</summary>
    public async Task<(ParagraphPosition? Current, string? Quotation)> Follow(
        CommentThread thread,
        CancellationToken cancellation
    )
    {
        if (thread.Subject?.Paragraph is not { } start)
        {
            return default;
        }

        _versions ??= await SectionHistory.ReadAllVersions(readModel, id, cancellation);
        var current = response.Sections[thread.Section - 1];
        var isInLetter = response.IsCurrentSection(current.Number) && !response.RedactedHashes.Contains(current.Stored);
        if (isInLetter && FollowShifts(start, current) is { } offset)
        {
            return (new(current.Version, offset), null);
        }

        var read = await ReadText(_versions[(current.Number, start.Version)], cancellation);
        if (read.Blocks is [])
        {
            return (null, "");
        }

        var position = BlockAt(read, start.Offset);
        if (isInLetter && FindRestored(read, position, await ReadText(current, cancellation)) is { } restored)
        {
            return (new(current.Version, restored.From), null);
        }

        return (null, read.TextOf(read.ParagraphAt(position)));
    }

    public async Task<CommentThread> AddSuggesters(
        CommentThread thread,
        ImmutableArray<ReviewedAmendment> amendments,
        CancellationToken cancellation
    )
    {
        var (current, _) = await Follow(thread, cancellation);
        if (current is null)
        {
            return thread;
        }

        var text = await ReadText(response.Sections[thread.Section - 1], cancellation);
        var paragraph = text.ParagraphAt(BlockAt(text, current.Offset));
        var authors =
            from reviewed in amendments
            where reviewed.Amendment.State == AmendmentState.Open && reviewed.Amendment.Section == thread.Section
            where text.ParagraphAt(BlockAt(text, reviewed.Offset)) == paragraph
            select reviewed.Amendment.Organisation;
        return thread with { Suggesters = [.. authors.OfType<OrganisationId>()] };
    }

    private int? FollowShifts(ParagraphPosition start, Section current)
    {
        int? offset = start.Offset;
        for (var version = start.Version + 1; version <= current.Version && offset is not null; version++)
        {
            offset = ParagraphShift.Follow(offset.Value, _versions![(current.Number, version)].Shifts ?? []);
        }

        return offset;
    }

    /// <summary>A paragraph can be cut in one version, and pasted in a later one.</summary>
    private static MarkdownBlock? FindRestored(BlockText read, int position, BlockText current)
    {
        var body = read.Blocks[position].Body;
        var wasUnique = read.Blocks.Count(it => it.Body == body) == 1;
        return wasUnique && current.Blocks.FindAll(it => it.Body == body) is [var only] ? only : null;
    }

    private static int BlockAt(BlockText text, int offset) => Math.Max(0, text.CountBlocksBefore(offset + 1) - 1);

    private async Task<BlockText> ReadText(Section version, CancellationToken cancellation)
    {
        if (!_textsByHash.TryGetValue(version.Stored, out var text))
        {
            text = BlockText.Of(await texts.ReadText(version.Stored, cancellation));
            _textsByHash[version.Stored] = text;
        }

        return text;
    }
}
