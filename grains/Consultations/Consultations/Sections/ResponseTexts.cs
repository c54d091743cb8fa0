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
    public static (Section? Section, StoredText? Text, Refusal? Refusal) PrepareSection(
        int number,
        SectionText writtenText,
        QuotedPart? source = null
    )
    {
        var words = writtenText.Text ?? source?.Text;
        if (words is null)
        {
            return (null, null, ConsultationRefusals.NoText);
        }

        var (text, refusal) = NormalisedText.Normalise(words);
        if (text is null)
        {
            return (null, null, refusal);
        }

        var (title, refusedTitle) = NormalisedText.Normalise(writtenText.Title);
        if (title is null)
        {
            return (null, null, refusedTitle);
        }

        var storedText = ConsultationSearch.WithTerms(StoredTextFactory.ToSalted(text.Text));
        var bytes = Encoding.UTF8.GetByteCount(text.Text);
        var line = title.Text.Trim();
        return (
            new(number, line, writtenText.Contributors ?? [], 0, HashOf(line, text.Text), storedText.Hash, bytes)
            {
                Source = source?.Source,
                AllowsFootnotes = true,
            },
            storedText,
            null
        );
    }

    /// <summary>The hash that a signature covers: SHA-256 of the title, two line feeds and the text.</summary>
    private static string HashOf(string title, string text) => Digest.Of($"{title}\n\n{text}");

    /// <summary>Normalises another text, such as a comment, and returns the text to store; nothing for null.</summary>
    public static (string? Text, ImmutableArray<StoredText> Stored, Refusal? Refusal) NormaliseTextForStorage(
        string? written
    )
    {
        var (text, refusal) = written is null ? (null, null) : NormalisedText.Normalise(written);
        return (text?.Text, text is null ? [] : [StoredTextFactory.ToSalted(text.Text)], refusal);
    }

    /// <summary>The same for a text that is compared with the recorded one by its hash.</summary>
    public static (string? Text, ImmutableArray<StoredText> Stored, Refusal? Refusal) PrepareComparableText(
        string? written
    )
    {
        var (text, storedTexts, refusal) = NormaliseTextForStorage(written);
        return (text, [.. storedTexts.Select(it => StoredTextFactory.FromBody(it.Body))], refusal);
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
        var words = points
            .Select(it => (it.Outcome, Asked: PrepareComparableText(it.Asked), Note: PrepareComparableText(it.Note)))
            .ToArray();
        var refusal = points.Any(it => string.IsNullOrWhiteSpace(it.Asked))
            ? ConsultationRefusals.NothingAsked
            : words.Select(it => it.Asked.Refusal ?? it.Note.Refusal).FirstOrDefault(it => it is not null);
        if (refusal is not null)
        {
            return ([], [], refusal);
        }

        var hashed = words.Select(point => new StoredOutcomePoint(
            point.Asked.Stored[0].Hash,
            point.Outcome,
            point.Note.Stored.FirstOrDefault()?.Hash
        ));
        var storedTexts = words.SelectMany(it => it.Asked.Stored.AddRange(it.Note.Stored));
        return ([.. hashed], [.. storedTexts.Select(ConsultationSearch.WithTerms)], null);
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
