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
    private const long LargestAnchor = 100_000;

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
        VerificationProgress walk = new(
            new VerificationCursor(VerificationPart.Chains, 0, ""),
            await ReadHeadPosition(cancellation),
            null,
            long.MaxValue,
            () => false
        )
        {
            OnEventVerified = seen,
        };
        while (walk is { Break: null, Cursor.Part: not VerificationPart.End })
        {
            await VerifyNextSlice(walk, cancellation);
        }

        return new(walk.EventCount, walk.StreamCount, walk.TextCount, walk.Break);
    }

    public async Task<VerifiedSlice> Verify(string? stream, string? place, CancellationToken cancellation)
    {
        var began = clock.GetTimestamp();
        var from =
            VerificationCursor.Parse(place) is { } known
            && (stream is null || known is { Part: VerificationPart.Chains } && known.StreamOrLastTextKey == stream)
                ? known
                : new(VerificationPart.Chains, 0, stream ?? ""); // a caller who may see one stream cannot continue in another
        VerificationProgress walk = new(from, await ReadHeadPosition(cancellation), stream, LargestAnchor, () =>
            clock.GetElapsedTime(began) >= options.VerificationSliceTimeout
        );
        do
        {
            await VerifyNextSlice(walk, cancellation);
        } while (walk is { Break: null, Cursor.Part: not VerificationPart.End } && !walk.IsOutOfTime());

        return new(
            walk.StreamCount,
            walk.EventCount,
            walk.TextCount,
            from is { Part: VerificationPart.Chains, StreamOrLastTextKey: { Length: > 0 } name } ? name : null,
            walk is { Break: null, Cursor.Part: not VerificationPart.End } ? walk.Cursor.ToString() : null,
            walk.Break is { } fault ? new(fault.Stream, fault.Version, fault.Position, fault.Problem) : null,
            walk.SkippedAnchorNote
        );
    }

    private Task VerifyNextSlice(VerificationProgress walk, CancellationToken cancellation) =>
        walk.Cursor.Part switch
        {
            VerificationPart.Chains => VerifyChains(walk, cancellation),
            VerificationPart.Positions => VerifyPositions(walk, cancellation),
            VerificationPart.Anchors => VerifyAnchors(walk, cancellation),
            VerificationPart.Texts => VerifyTexts(walk, cancellation),
            _ => VerifyRevisionTextsExist(walk, cancellation),
        };

    private async Task VerifyChains(VerificationProgress walk, CancellationToken cancellation)
    {
        var last = walk.LastLink
            ?? await chains.ReadLinkAt(walk.Cursor.StreamOrLastTextKey, walk.Cursor.VersionOrPosition, cancellation);
        if (last is null)
        {
            walk.Break = new(
                null,
                walk.Cursor.StreamOrLastTextKey,
                walk.Cursor.VersionOrPosition,
                $"Version {walk.Cursor.VersionOrPosition} is missing."
            );
            return;
        }

        var page = await chains.VerifyNextPage(last, walk.OnlyStream, cancellation);
        for (var i = 0; i < page.IntactEventCount; i++)
        {
            walk.EventCount++;
            walk.OnEventVerified?.Invoke(walk.EventCount);
        }

        walk.LastLink = page.LastIntactLink;
        walk.StreamCount += page.NewStreamCount;
        walk.Break = page.FirstBreak;
        if (walk is { OnlyStream: { } stream, Break: null })
        {
            var (compared, wrong) = await texts.Verify(
                stream,
                page.Payloads.SelectMany(it => HashPattern().Matches(it)).Select(it => it.Value),
                cancellation
            );
            walk.TextCount += compared;
            walk.Break = wrong;
        }

        walk.Cursor = !page.IsLastPage
            ? new(VerificationPart.Chains, page.LastIntactLink.Version, page.LastIntactLink.Stream)
            : new(walk.OnlyStream is null ? VerificationPart.Positions : VerificationPart.End, 0, "");
    }

    private async Task VerifyPositions(VerificationProgress walk, CancellationToken cancellation)
    {
        var after = walk.Cursor.VersionOrPosition;
        var until = Math.Min(walk.Cursor.VersionOrPosition + PositionsAtOnce, walk.HeadPosition);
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
            walk.Break = new(missing, Stream: null, Version: null, "An event is missing: positions have no gaps.");
        }

        walk.Cursor =
            until < walk.HeadPosition
                ? new(VerificationPart.Positions, until, "")
                : new(VerificationPart.Anchors, 0, "");
    }

    private async Task VerifyAnchors(VerificationProgress walk, CancellationToken cancellation)
    {
        var found = await anchors.VerifyAgainstJournal(
            walk.Cursor.VersionOrPosition,
            walk.MaxEventsPerAnchor,
            walk.IsOutOfTime,
            cancellation
        );
        walk.Break = found.Break;
        walk.SkippedAnchorNote ??= found.Left is { } position
            ? $"The anchor at {position} covers too many events for a request: --verify compares it."
            : null;
        walk.Cursor = found.Next is { } next
            ? new(VerificationPart.Anchors, next, "")
            : new(VerificationPart.Texts, 0, "");
    }

    private async Task VerifyTexts(VerificationProgress walk, CancellationToken cancellation)
    {
        var page = await texts.VerifyNextPage(walk.Cursor.StreamOrLastTextKey, cancellation);
        walk.TextCount += page.Texts;
        walk.Break = page.Break;
        walk.Cursor = page.Last is { } last ? new(VerificationPart.Texts, 0, last) : new(VerificationPart.Said, 0, "");
    }

    private async Task VerifyRevisionTextsExist(VerificationProgress walk, CancellationToken cancellation)
    {
        var (last, found) = await texts.VerifyNextRevisionTexts(walk.Cursor.StreamOrLastTextKey, cancellation);
        walk.Break = found;
        walk.Cursor = last is null ? new(VerificationPart.End, 0, "") : new(VerificationPart.Said, 0, last);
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
                !Enum.TryParse<VerificationPart>(part, out var known)
                || !Enum.IsDefined(known)
                || known == VerificationPart.End
            )
            {
                return null;
            }

            return long.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out var value)
                ? new(known, value, name)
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
        long largestAnchor,
        Func<bool> isLate
    )
    {
        public VerificationCursor Cursor { get; set; } = at;

        public long HeadPosition => head;

        /// <summary>The only stream to verify; null for all.</summary>
        public string? OnlyStream => only;

        public long MaxEventsPerAnchor => largestAnchor;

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
