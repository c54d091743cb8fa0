using System.Diagnostics.CodeAnalysis;
using System.Text;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Minutes;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Consultations;

/// <summary>Reads the texts of the response whose grain it is created for. One instance per activation.</summary>
internal sealed class ResponseTexts(IEventStore store, IJournal<Consultation, ConsultationEvent> journal) : IScoped
{
    private readonly TextCache _texts = new(store);

    /// <summary>Creates a section from the given or quoted text, and the text to store.</summary>
    public static Outcome<PreparedSection> PrepareSection(
        int number,
        SectionText writtenText,
        QuotedPart? source = null
    )
    {
        var words = writtenText.Text ?? source?.Text;
        if (words is null)
        {
            return ConsultationRefusals.NoText;
        }

        var text = Normalise(words);
        if (!text.Succeeded)
        {
            return text.Refusal;
        }

        var title = Normalise(writtenText.Title);
        if (!title.Succeeded)
        {
            return title.Refusal;
        }

        var storedText = ConsultationSearch.WithTerms(StoredTextFactory.ToSalted(text.Value));
        var bytes = Encoding.UTF8.GetByteCount(text.Value);
        var line = title.Value.Trim();
        Section section = new(
            number,
            line,
            writtenText.Contributors ?? [],
            0,
            HashOf(line, text.Value),
            storedText.Hash,
            bytes
        )
        {
            Source = source?.Source,
            AllowsFootnotes = true,
        };
        return new PreparedSection(section, storedText);
    }

    /// <summary>The hash that a signature covers: SHA-256 of the title, two line feeds and the text.</summary>
    private static string HashOf(string title, string text) => Digest.Of($"{title}\n\n{text}");

    /// <summary>Normalises another text, such as a comment, and returns the text to store; null for null.</summary>
    [return: NotNullIfNotNull(nameof(written))]
    public static Outcome<StoredText>? NormaliseTextForStorage(string? written) =>
        written is null ? null : Normalise(written).Select(StoredTextFactory.ToSalted);

    /// <summary>The same for a text that is compared with the recorded one by its hash.</summary>
    private static Outcome<StoredText> NormaliseComparableText(string written) =>
        Normalise(written).Select(StoredTextFactory.FromBody);

    private static Outcome<string> Normalise(string written)
    {
        var (text, refusal) = NormalisedText.Normalise(written);
        return text is null ? refusal! : text.Text;
    }

    /// <summary>Replaces the texts by their hashes, and returns the texts to store.</summary>
    /// <param name="change">The details of a submission.</param>
    /// <param name="isSalted">True for those of a fixed file, which must share no text with a discarded one.</param>
    public static (SubmissionChange Facts, ImmutableArray<StoredText> Stored) PrepareSubmissionDetails(
        SubmissionChange change,
        bool isSalted = false
    )
    {
        var storedTexts = new[] { change.Channel, change.Receipt, change.Reference }
            .Select(line => line is null ? null : ToStore(line))
            .ToArray();
        return (
            change with
            {
                Channel = storedTexts[0]?.Hash,
                Receipt = storedTexts[1]?.Hash,
                Reference = storedTexts[2]?.Hash,
            },
            [.. storedTexts.OfType<StoredText>().DistinctBy(text => text.Hash)]
        );

        StoredText ToStore(string line) =>
            isSalted ? StoredTextFactory.ToSalted(line) : StoredTextFactory.FromBody(line);
    }

    /// <summary>The same for the outcome of a response.</summary>
    public static (
        ImmutableArray<StoredOutcomePoint> Points,
        ImmutableArray<StoredText> Stored,
        Refusal? Refusal
    ) PrepareOutcomePoints(ImmutableArray<OutcomePoint> points)
    {
        if (points.Any(it => string.IsNullOrWhiteSpace(it.Asked)))
        {
            return ([], [], ConsultationRefusals.NothingAsked);
        }

        List<StoredOutcomePoint> hashed = [];
        List<StoredText?> texts = [];
        foreach (var point in points)
        {
            var asked = NormaliseComparableText(point.Asked);
            var note = point.Note is null ? null : NormaliseComparableText(point.Note);
            if (!asked.Succeeded || note is { Succeeded: false })
            {
                return ([], [], asked.Refusal ?? note?.Refusal);
            }

            hashed.Add(new(asked.Value.Hash, point.Outcome, note?.Value?.Hash));
            texts.AddRange(asked.Value, note?.Value);
        }

        return ([.. hashed], [.. texts.OfType<StoredText>().Select(ConsultationSearch.WithTerms)], null);
    }

    /// <inheritdoc cref="TextCache.AddToCache"/>
    public void AddToCache(ImmutableArray<StoredText> texts) => _texts.AddToCache(texts);

    /// <summary>A text; empty if it was redacted.</summary>
    public async Task<string> ReadText(string stored, CancellationToken cancellation) =>
        (await ReadTexts([stored], cancellation))[stored];

    /// <summary>Several texts; redacted ones are empty.</summary>
    public async Task<ImmutableDictionary<string, string>> ReadTexts(
        ImmutableArray<string> stored,
        CancellationToken cancellation
    )
    {
        // Gateways render pages again before the command that redacts has returned.
        _texts.MarkErased(journal.LastCommit.State.Response.RedactedHashes);
        var texts = await _texts.ReadUnerasedByHash(journal.Stream, stored, cancellation);
        return stored.ToImmutableDictionary(it => it, it => texts.GetValueOrDefault(it)?.Body ?? "");
    }
}
