using System.Globalization;
using System.Text.RegularExpressions;
using NetworkBackend.Audit;
using NetworkBackend.Shared.Audit;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage.Chain;

/// <summary>The first place where the event log is not intact.</summary>
/// <param name="Position">The position of the changed or missing event; null if it has none.</param>
/// <param name="Stream">The stream, if the problem is in one.</param>
/// <param name="Version">The version in that stream.</param>
/// <param name="Problem">The problem, as one sentence.</param>
internal sealed record JournalBreak(long? Position, string? Stream, long? Version, string Problem);

/// <summary>The result of a complete verification.</summary>
internal sealed record JournalVerificationResult(
    long EventCount,
    long StreamCount,
    long TextCount,
    JournalBreak? Break
);

/// <summary>
/// Verifies the hash chains, the sequence of positions, the anchors and the texts, in one run or in slices. Appends can
/// continue meanwhile.
/// </summary>
internal sealed partial class JournalVerifier(
    StorageOptions options,
    IDatabase database,
    HashChainVerifier chains,
    Anchors anchors,
    TextVerifier texts,
    TimeProvider clock
) : IEventLogVerifier
{
    private const int PositionsAtOnce = 10_000;

    /// <summary>
    /// In events. An anchor has one digest over all its events, and larger ones take too long for a request.
    /// </summary>
    private const long DefaultMaxEventsPerAnchor = 100_000;

    /// <summary>The parts of a verification, in order.</summary>
    private enum VerificationPart
    {
        Chains,
        Positions,
        Anchors,
        Texts,
        Said,
        End,
    }

    /// <summary>Verifies everything up to the first problem.</summary>
    /// <param name="cancellation">Stops the verification.</param>
    /// <param name="seen">Called after each event with their number so far.</param>
    public async Task<JournalVerificationResult> Verify(CancellationToken cancellation, Action<long>? seen = null)
    {
        VerificationProgress progress = new(
            new VerificationCursor(VerificationPart.Chains, 0, ""),
            await ReadHeadPosition(cancellation),
            null,
            long.MaxValue,
            () => false
        )
        {
            OnEventVerified = seen,
        };
        while (progress is { Break: null, Cursor.Part: not VerificationPart.End })
        {
            await VerifyNextSlice(progress, cancellation);
        }

        return new(progress.EventCount, progress.StreamCount, progress.TextCount, progress.Break);
    }

    public async Task<VerifiedSlice> Verify(string? stream, string? place, CancellationToken cancellation)
    {
        var began = clock.GetTimestamp();
        var from =
            VerificationCursor.Parse(place) is { } knownCursor
            && (
                stream is null
                || knownCursor is { Part: VerificationPart.Chains } && knownCursor.StreamOrLastTextKey == stream
            )
                ? knownCursor
                : new(VerificationPart.Chains, 0, stream ?? ""); // a caller who may see one stream cannot continue in another
        VerificationProgress progress = new(
            from,
            await ReadHeadPosition(cancellation),
            stream,
            DefaultMaxEventsPerAnchor,
            () => clock.GetElapsedTime(began) >= options.VerificationSliceTimeout
        );
        do
        {
            await VerifyNextSlice(progress, cancellation);
        } while (progress is { Break: null, Cursor.Part: not VerificationPart.End } && !progress.IsOutOfTime());

        return new(
            progress.StreamCount,
            progress.EventCount,
            progress.TextCount,
            from is { Part: VerificationPart.Chains, StreamOrLastTextKey: { Length: > 0 } name } ? name : null,
            progress is { Break: null, Cursor.Part: not VerificationPart.End } ? progress.Cursor.ToString() : null,
            progress.Break is { } journalBreak
                ? new(journalBreak.Stream, journalBreak.Version, journalBreak.Position, journalBreak.Problem)
                : null,
            progress.SkippedAnchorNote
        );
    }

    private Task VerifyNextSlice(VerificationProgress progress, CancellationToken cancellation) =>
        progress.Cursor.Part switch
        {
            VerificationPart.Chains => VerifyChains(progress, cancellation),
            VerificationPart.Positions => VerifyPositions(progress, cancellation),
            VerificationPart.Anchors => VerifyAnchors(progress, cancellation),
            VerificationPart.Texts => VerifyTexts(progress, cancellation),
            _ => VerifyRevisionTextsExist(progress, cancellation),
        };

    private async Task VerifyChains(VerificationProgress progress, CancellationToken cancellation)
    {
        var last = progress.LastLink
            ?? await chains.ReadLinkAt(
                progress.Cursor.StreamOrLastTextKey,
                progress.Cursor.VersionOrPosition,
                cancellation
            );
        if (last is null)
        {
            progress.Break = new(
                null,
                progress.Cursor.StreamOrLastTextKey,
                progress.Cursor.VersionOrPosition,
                $"Version {progress.Cursor.VersionOrPosition} is missing."
            );
            return;
        }

        var page = await chains.VerifyNextPage(last, progress.OnlyStream, cancellation);
        for (var i = 0; i < page.IntactEventCount; i++)
        {
            progress.EventCount++;
            progress.OnEventVerified?.Invoke(progress.EventCount);
        }

        progress.LastLink = page.LastIntactLink;
        progress.StreamCount += page.NewStreamCount;
        progress.Break = page.FirstBreak;
        if (progress is { OnlyStream: { } stream, Break: null })
        {
            var (compared, journalBreak) = await texts.Verify(
                stream,
                page.Payloads.SelectMany(it => HashPattern().Matches(it)).Select(it => it.Value),
                cancellation
            );
            progress.TextCount += compared;
            progress.Break = journalBreak;
        }

        progress.Cursor = !page.IsLastPage
            ? new(VerificationPart.Chains, page.LastIntactLink.Version, page.LastIntactLink.Stream)
            : new(progress.OnlyStream is null ? VerificationPart.Positions : VerificationPart.End, 0, "");
    }

    private async Task VerifyPositions(VerificationProgress progress, CancellationToken cancellation)
    {
        var after = progress.Cursor.VersionOrPosition;
        var until = Math.Min(progress.Cursor.VersionOrPosition + PositionsAtOnce, progress.HeadPosition);
        var found = await database.Read(
            Statement.Of(
                $"SELECT position FROM journal WHERE position > {after} AND position <= {until} ORDER BY position"
            ),
            row => row.Long("position"),
            cancellation
        );
        if (found.Length != until - after)
        {
            var missing = found
                .Index()
                .Where(it => it.Item != after + it.Index + 1)
                .Select(it => after + it.Index + 1)
                .DefaultIfEmpty(after + found.Length + 1)
                .First();
            progress.Break = new(missing, Stream: null, Version: null, "An event is missing: positions have no gaps.");
        }

        progress.Cursor =
            until < progress.HeadPosition
                ? new(VerificationPart.Positions, until, "")
                : new(VerificationPart.Anchors, 0, "");
    }

    private async Task VerifyAnchors(VerificationProgress progress, CancellationToken cancellation)
    {
        var found = await anchors.VerifyAgainstJournal(
            progress.Cursor.VersionOrPosition,
            progress.MaxEventsPerAnchor,
            progress.IsOutOfTime,
            cancellation
        );
        progress.Break = found.Break;
        progress.SkippedAnchorNote ??= found.Left is { } position
            ? $"The anchor at {position} covers too many events for a request: --verify compares it."
            : null;
        progress.Cursor = found.Next is { } next
            ? new(VerificationPart.Anchors, next, "")
            : new(VerificationPart.Texts, 0, "");
    }

    private async Task VerifyTexts(VerificationProgress progress, CancellationToken cancellation)
    {
        var page = await texts.VerifyNextPage(progress.Cursor.StreamOrLastTextKey, cancellation);
        progress.TextCount += page.Texts;
        progress.Break = page.Break;
        progress.Cursor = page.Last is { } last
            ? new(VerificationPart.Texts, 0, last)
            : new(VerificationPart.Said, 0, "");
    }

    private async Task VerifyRevisionTextsExist(VerificationProgress progress, CancellationToken cancellation)
    {
        var (last, journalBreak) = await texts.VerifyNextRevisionTexts(
            progress.Cursor.StreamOrLastTextKey,
            cancellation
        );
        progress.Break = journalBreak;
        progress.Cursor = last is null ? new(VerificationPart.End, 0, "") : new(VerificationPart.Said, 0, last);
    }

    private async Task<long> ReadHeadPosition(CancellationToken cancellation)
    {
        var positions = await database.Read(
            Statement.Of($"SELECT position FROM journal_head"),
            row => row.Long("position"),
            cancellation
        );
        return positions[0];
    }

    [GeneratedRegex("(?<![0-9a-f])[0-9a-f]{64}(?![0-9a-f])")]
    private static partial Regex HashPattern();

    /// <summary>Where a verification continues.</summary>
    /// <param name="VersionOrPosition">The version, for hash chains; otherwise the position.</param>
    /// <param name="StreamOrLastTextKey">The stream, for hash chains; the last text, for texts.</param>
    private sealed record VerificationCursor(VerificationPart Part, long VersionOrPosition, string StreamOrLastTextKey)
    {
        /// <summary>Parses a cursor; null if it is invalid.</summary>
        public static VerificationCursor? Parse(string? text)
        {
            if (text?.Split(' ', 3) is not [var part, var number, var name])
            {
                return null;
            }

            if (
                !Enum.TryParse<VerificationPart>(part, out var knownPart)
                || !Enum.IsDefined(knownPart)
                || knownPart == VerificationPart.End
            )
            {
                return null;
            }

            return long.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out var value)
                ? new(knownPart, value, name)
                : null;
        }

        public override string ToString() =>
            string.Create(CultureInfo.InvariantCulture, $"{(int)Part} {VersionOrPosition} {StreamOrLastTextKey}");
    }

    /// <summary>The state of a running verification.</summary>
    private sealed class VerificationProgress(
        VerificationCursor at,
        long head,
        string? only,
        long maxEventsPerAnchor,
        Func<bool> isLate
    )
    {
        public VerificationCursor Cursor { get; set; } = at;

        public long HeadPosition => head;

        /// <summary>The only stream to verify; null for all.</summary>
        public string? OnlyStream => only;

        public long MaxEventsPerAnchor => maxEventsPerAnchor;

        public Func<bool> IsOutOfTime => isLate;

        public Action<long>? OnEventVerified { get; init; }

        public HashChainVerifier.ChainLink? LastLink { get; set; }

        public long EventCount { get; set; }

        public long StreamCount { get; set; }

        public long TextCount { get; set; }

        public JournalBreak? Break { get; set; }

        public string? SkippedAnchorNote { get; set; }
    }
}
