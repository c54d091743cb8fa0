using System.Globalization;
using NetworkBackend.Formats.DocumentWriters;
using NetworkBackend.Html;

namespace NetworkBackend.Consultations;

/// <summary>Reads and searches the parts of the joint text whose grain it is created for.</summary>
internal sealed class JointTextParts(IJournal<Consultation, ConsultationEvent> journal, IEventStore store) : IScoped
{
    private const int ReadAtOnce = 200;
    private const int ExcerptLength = 60;

    /// <summary>The lead's page lists the parts at each visit, and the history grows with every comment.</summary>
    private (long Version, TextInventory Inventory)? _lastRead;

    public async Task<TextInventory> ReadTextInventory(CancellationToken cancellation)
    {
        var version = journal.LastCommit.Version;
        if (_lastRead?.Version == version)
        {
            return _lastRead.Value.Inventory;
        }

        List<RecordedText> texts = [];
        var response = JointResponse.None;
        await foreach (var (recorded, after) in journal.ReadHistory(cancellation))
        {
            var change = EventJson<ConsultationEvent>.Read(recorded.Type, recorded.Payload);
            texts.AddRange(RecordedText.AllReferencedBy(change, EventTexts.TextsHashOf(recorded.Payload)));
            response = after.Response;
        }

        TextInventory inventory = new(response, [.. texts]);
        _lastRead = (version, inventory);
        return inventory;
    }

    /// <inheritdoc cref="IConsultationPrivacy.GetWordMatches"/>
    public async Task<WordMatches> Search(Caller by, string words, CancellationToken cancellation)
    {
        var parts = await ReadParts(by, needsAllTexts: words.Length > 0, cancellation);
        var hasAllWords = ContainsAllWords([.. parts.SelectMany(it => it.Texts)], words);
        var foundParts = parts.Where(it => ContainsAllWords(it.Texts, words)).Select(it => it.Part);
        return new(hasAllWords, [.. foundParts.OrderBy(it => it.Kind).ThenBy(it => it.Number)]);
    }

    private static bool ContainsAllWords(ImmutableArray<string> searched, string words) =>
        words
            .NormalizeLeniently()
            .Split([' ', '-'], StringSplitOptions.RemoveEmptyEntries)
            .All(word => searched.Any(text => text.Contains(word, StringComparison.OrdinalIgnoreCase)));

    /// <inheritdoc cref="IConsultationPrivacy.ListSearchableParts"/>
    public Task<List<SearchablePart>> ReadParts(Caller by, CancellationToken cancellation) =>
        ReadParts(by, needsAllTexts: true, cancellation);

    /// <param name="needsAllTexts">False to leave out the bodies of sections whose titles show them to exist.</param>
    private async Task<List<SearchablePart>> ReadParts(Caller by, bool needsAllTexts, CancellationToken cancellation)
    {
        var state = journal.LastCommit.State;
        List<SearchablePart> read = [DescriptionPart(state.Profile)];
        if (!state.Response.IsVisibleTo(by))
        {
            return read;
        }

        var inventory = await ReadTextInventory(cancellation);
        var parts = inventory.SearchablePartsFor(by);
        var needed = parts.Where(part => needsAllTexts || part.All(it => string.IsNullOrWhiteSpace(it.SectionTitle)));
        var bodies = await ReadBodies(needed.SelectMany(it => it), cancellation);
        foreach (var part in parts)
        {
            var link = part.Key.Kind == TextPartKind.Receipt ? state.Response.FinalFile?.Facts.PublishedUrl : null;
            string[] written = [.. part.Select(it => SearchableTextOf(it, bodies)).Append(link).OfType<string>()];
            var view = part.Key with
            {
                Excerpt = ExcerptOf(part.Key, written, state.Response),
                IsEmpty = written.All(string.IsNullOrWhiteSpace),
                Erasure = inventory.RedactionFor(part.Key, part.Last(it => it.SectionTitle is null), by),
            };
            read.Add(new SearchablePart(view, [.. written]));
        }

        return read;
    }

    /// <summary>Reads past the grain's cache, which can still have a receipt that a correction has erased.</summary>
    private async Task<ImmutableDictionary<string, StoredText>> ReadBodies(
        IEnumerable<RecordedText> allTexts,
        CancellationToken cancellation
    )
    {
        var bodies = ImmutableDictionary<string, StoredText>.Empty;
        var hashes = allTexts.Where(it => it.SectionTitle is null).Select(it => it.Hash).Distinct();
        foreach (var some in hashes.Chunk(ReadAtOnce))
        {
            bodies = bodies.AddRange(await store.ReadTexts(journal.Stream, some, cancellation));
        }

        return bodies;
    }

    private static SearchablePart DescriptionPart(ConsultationProfile profile) =>
        new(
            new TextPart(TextPartKind.Description),
            [
                profile.Title,
                profile.Issuer,
                profile.Reference ?? "",
                .. profile.Questions,
                .. profile.Documents.Select(it => it.Title),
                .. profile.Documents.Select(it => it.Url),
            ]
        );

    private static string SearchableTextOf(RecordedText text, ImmutableDictionary<string, StoredText> bodies)
    {
        var stored = text.SectionTitle ?? bodies.GetValueOrDefault(text.Hash)?.Body ?? "";
        if (text.Role != TextRole.Contact || stored.Length == 0)
        {
            return stored;
        }

        // People group the digits of a number in different ways.
        var sender = JournalJson.Read<ResponseSender>(stored);
        var number = sender.Telephone.Replace(" ", "", StringComparison.Ordinal);
        return $"{sender.Contact} {number} {sender.Email} {sender.Address}";
    }

    private static string ExcerptOf(TextPart part, string[] written, JointResponse response) =>
        part.Kind switch
        {
            TextPartKind.Section or TextPartKind.EarlierVersions => response
                .Sections.FirstOrDefault(it => it.Number == part.Number)
                ?.Title
                ?? "",
            TextPartKind.Comment or TextPartKind.Amendment => TruncateToExcerpt(string.Join(' ', written)),
            _ => "",
        };

    private static string TruncateToExcerpt(string text)
    {
        StringInfo line = new(text.ReplaceLineEndings(" ").Trim());
        return line.LengthInTextElements <= ExcerptLength
            ? line.String
            : $"{line.SubstringByTextElements(0, ExcerptLength)}…";
    }
}
