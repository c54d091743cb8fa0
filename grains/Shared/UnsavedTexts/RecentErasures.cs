using System.IO.Enumeration;
using System.Security.Cryptography;
using System.Text;

namespace NetworkBackend.UnsavedTexts;

/// <summary>The secret key of the digests of erased words.</summary>
internal interface IErasuresKey
{
    /// <summary>At least 256 bits. The same on every silo, and after every restart.</summary>
    byte[] ErasuresKey { get; }
}

/// <summary>
/// Keeps a page that was open during an erasure from storing the erased words again. It recognises the page and the
/// words by digests with a key that is not in the database (docs/design/privacy.md#copies-of-erased-texts).
/// </summary>
internal sealed class RecentErasures(IReadModel readModel, IErasuresKey secret, TimeProvider clock) : ISingleton
{
    private const int DigestBytes = 6;

    /// <summary>Short, because somebody with the key could test guesses against the digests.</summary>
    private static readonly TimeSpan kept = TimeSpan.FromDays(7);

    public static Statement DeleteExpiredStatement(DateTimeOffset now) =>
        Statement.OfErasure($"DELETE FROM recent_erasure WHERE at < {now - kept}");

    /// <summary>The statements for the transaction that erases these texts.</summary>
    public ImmutableArray<Statement> RecordErasureStatements(
        string stream,
        IEnumerable<string> erased,
        ErasedWordRemover words
    )
    {
        // No form keeps the answers of participants.
        if (stream.StartsWith("evaluation/", StringComparison.Ordinal))
        {
            return [];
        }

        var id = RandomNumberGenerator.GetHexString(16, lowercase: true);
        var digest = DigestFunctionFor(stream);
        return
        [
            Statement.Of(
                $"""
                INSERT INTO recent_erasure (item, id, stream, at, bases, marks)
                VALUES ({StreamTexts.ItemAndFormPathPatterns(stream).Item}, {id}, {stream}, {clock.GetUtcNow()},
                  {Sorted(FieldValueDigestsOf(erased))}, {Sorted(words.Marks)})
                """
            ),
        ];

        string Sorted(IEnumerable<string> values) =>
            string.Join(' ', values.Select(digest).Order(StringComparer.Ordinal));
    }

    /// <summary>
    /// Returns a text without the words that were erased since its page was opened, and the ids of those erasures.
    /// </summary>
    /// <param name="text">What the page sent.</param>
    /// <param name="known">
    /// Those ids of the person's other texts in this form. The page after a conflict is new, but has the old words.
    /// </param>
    /// <param name="cancellation">Stops reading.</param>
    public async Task<(UnsavedText Text, ImmutableArray<string> Erasures)> RemoveErasedWords(
        UnsavedText text,
        IReadOnlySet<string> known,
        CancellationToken cancellation
    )
    {
        ImmutableArray<string> applied = [];
        foreach (var erasures in (await ReadErasuresForForm(text.Of.Form, cancellation)).GroupBy(it => it.Stream))
        {
            var digest = DigestFunctionFor(erasures.Key);
            var bases = text.Bases ?? [];
            if (Since(bases).Length == 0)
            {
                continue;
            }

            // A text that was written again says nothing about the age of a page.
            string[] remaining =
            [
                .. (await StreamTexts.ReadUnerasedTexts(readModel, erasures.Key, cancellation)).SelectMany(
                    StreamTexts.InputValuesIn
                ),
            ];
            var missed = Since(bases.Except(FieldValueDigestsOf(remaining)));
            if (missed.Length == 0)
            {
                continue;
            }

            var marks = missed.SelectMany(it => it.MarkerDigests.Split(' ')).ToHashSet();
            ErasedWordRemover words = new(it => marks.Contains(digest(it)), remaining);
            text = text with
            {
                Title = words.RemoveFromTitle(text.Title),
                Fields = [.. text.Fields.Select(words.RemoveFromField)],
            };
            applied = applied.AddRange(missed.Select(it => it.Id));

            // A page that has missed one erasure has missed the later ones, too.
            RecentErasureRow[] Since(IEnumerable<string> shown)
            {
                var digests = shown.Select(digest).ToHashSet();
                var first = erasures
                    .Where(it => known.Contains(it.Id) || digests.Overlaps(it.BaseDigests))
                    .MinBy(it => it.At);
                return [.. erasures.Where(it => it.At >= first?.At)];
            }
        }

        return (text, applied);
    }

    private async Task<IEnumerable<RecentErasureRow>> ReadErasuresForForm(string form, CancellationToken cancellation)
    {
        var rows = await readModel.Query(
            Statements.WithInList(
                "SELECT id, stream, at, bases, marks FROM recent_erasure WHERE item IN",
                form.Split('/', '#', '?').Distinct()
            ),
            row => new RecentErasureRow(
                row.Text("id"),
                row.Text("stream"),
                row.Time("at"),
                row.Text("bases").Split(' '),
                row.Text("marks")
            ),
            cancellation
        );
        return rows.Where(row =>
            StreamTexts
                .ItemAndFormPathPatterns(row.Stream)
                .Patterns.Any(it => FileSystemName.MatchesSimpleExpression(it.Replace('%', '*'), form))
        );
    }

    /// <summary>Each stream has its own key, so that a name cannot be followed from one item to another.</summary>
    private Func<string, string> DigestFunctionFor(string stream)
    {
        var key = HMACSHA256.HashData(secret.ErasuresKey, Encoding.UTF8.GetBytes($"erased words\n{stream}"));
        return it => Convert.ToHexStringLower(HMACSHA256.HashData(key, Encoding.UTF8.GetBytes(it)), 0, DigestBytes);
    }

    private static IEnumerable<string> FieldValueDigestsOf(IEnumerable<string> texts) =>
        texts.Where(it => !string.IsNullOrWhiteSpace(it)).Select(it => TypedField.DigestOf([it]));

    private sealed record RecentErasureRow(
        string Id,
        string Stream,
        DateTimeOffset At,
        string[] BaseDigests,
        string MarkerDigests
    );
}
