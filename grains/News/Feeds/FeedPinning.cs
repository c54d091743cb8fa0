using NetworkBackend.Deadlines;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Journals;
using NetworkBackend.Updates;

namespace NetworkBackend.Feeds;

/// <summary>
/// Pins entries and removes pins. The database refuses a pin on an entry that has left in the meantime, and one above
/// the limit.
/// </summary>
internal sealed class FeedPinning(FeedEntries entries, IEventStore store, TimeProvider clock) : ISingleton
{
    private const int Attempts = 5;

    public async Task<Outcome<FeedPin>> Pin(
        PinContext context,
        Command command,
        UpdateId update,
        Moment until,
        CancellationToken cancellation
    )
    {
        var outcome = await DecideAndRecord(
            context.Feed,
            command,
            update,
            (feed, presence, now) => feed.Pin(context, update, presence, until, now),
            cancellation
        );
        return outcome.Select(version => new FeedPin(
            context.Feed,
            update,
            Oslo.InstantOrRefusalOf(until).Instant!.Value,
            version
        ));
    }

    /// <summary>Returns the new version of the feed.</summary>
    public Task<Outcome<long>> Unpin(
        PinContext context,
        Command command,
        UpdateId update,
        CancellationToken cancellation
    ) => DecideAndRecord(context.Feed, command, update, (feed, _, _) => feed.Unpin(context, update), cancellation);

    /// <summary>
    /// Removes expired pins. The command id contains the version of the feed, so concurrent calls have the effect of
    /// one.
    /// </summary>
    /// <returns>The position in the event log.</returns>
    public async Task<long> RemoveExpiredPins(FeedId feed, CancellationToken cancellation)
    {
        var command = Command.Internal(
            Caller.System,
            $"{feed}:pins@{(await entries.ReadVersionAndCount(feed, cancellation)).Version}"
        );
        var outcome = await DecideAndRecord(
            feed,
            command,
            null,
            (it, _, now) => it.RemoveExpiredPins(now),
            cancellation
        );
        if (!outcome.Succeeded)
        {
            throw new StorageException(outcome.Refusal.Code, outcome.Refusal.Detail);
        }

        return outcome.Position;
    }

    /// <summary>Decides on the current rows, records the result, and returns the new version of the feed.</summary>
    private async Task<Outcome<long>> DecideAndRecord(
        FeedId feed,
        Command command,
        UpdateId? update,
        Func<Feed, EntryPresence?, DateTimeOffset, Decision<FeedEvent>> decide,
        CancellationToken cancellation
    )
    {
        for (var i = 0; i < Attempts; i++)
        {
            var (version, _) = await entries.ReadVersionAndCount(feed, cancellation);
            var state = await entries.ReadState(feed, cancellation);
            var presence = update is { } one ? await entries.FindEntryPresence(feed, one, cancellation) : null;
            var now = clock.Now();
            var decision = decide(state, presence, now);
            var refusal = decision.Refusal ?? CommonRefusals.CheckExpectedVersion(command, version);
            if (refusal is not null)
            {
                return await store.FindCommand(command.Id, cancellation) is { } before
                    ? OutcomeOfRepeatedCommand(feed, command, before)
                    : refusal;
            }

            switch (await store.Append(BuildAppendRequest(feed, command, decision.Events, now), cancellation))
            {
                case AppendResult.Appended appended:
                    return new(
                        (await entries.ReadVersionAndCount(feed, cancellation)).Version,
                        Refusal: null,
                        appended.Position,
                        Replayed: false
                    );
                case AppendResult.DuplicateCommand repeated:
                    return OutcomeOfRepeatedCommand(feed, command, repeated.OriginalCommand);
                case AppendResult.ConstraintViolated { ConstraintName: not FeedDefinition.NoSuchEntry } violation:
                    return CommonRefusals.ConstraintViolation(violation.ConstraintName);
            }
        }

        throw StorageException.Contended();
    }

    private static AppendRequest BuildAppendRequest(
        FeedId feed,
        Command command,
        ImmutableArray<FeedEvent> changes,
        DateTimeOffset at
    ) =>
        new(
            Stream: FeedEntries.StreamNameOf(feed),
            ExpectedVersion: AppendRequest.AnyVersion,
            Events: [],
            Texts: [],
            ExtraStatements: [],
            OutboxJson: null,
            CommandToRemember: new(command.Id, command.Fingerprint),
            By: command.By,
            At: at
        )
        {
            SharedEvents = changes.IsDefault
                ? []
                : [.. changes.Select(change => FeedChanges.ToSharedEvent(feed, change, command.By, at))],
        };

    private static Outcome<long> OutcomeOfRepeatedCommand(FeedId feed, Command command, RecordedCommand first) =>
        first.Stream != FeedEntries.StreamNameOf(feed) || first.Fingerprint != command.Fingerprint
            ? CommonRefusals.Mismatch
            : new Outcome<long>(first.Version, Refusal: null, first.Position, Replayed: true);
}
