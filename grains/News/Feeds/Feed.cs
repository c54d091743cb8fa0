using System.Text.Json.Serialization;
using NetworkBackend.Deadlines;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Networks;
using NetworkBackend.Updates;

namespace NetworkBackend.Feeds;

/// <summary>The events of a feed. Their names are stored in the event log and never change.</summary>
[JsonDerivedType(typeof(EntryJoined), "feed.entry_joined")]
[JsonDerivedType(typeof(EntryChanged), "feed.entry_changed")]
[JsonDerivedType(typeof(EntryLeft), "feed.entry_left")]
[JsonDerivedType(typeof(EntryPinned), "feed.entry_pinned")]
[JsonDerivedType(typeof(EntryUnpinned), "feed.entry_unpinned")]
[JsonDerivedType(typeof(EntryPictureChanged), "feed.entry_picture_changed")]
internal abstract record FeedEvent;

/// <summary>
/// An update joined the feed: on top, or further down if it was published long before (<see cref="FeedSortKey"/>).
/// </summary>
internal sealed record EntryJoined(UpdateId Update, long Source, int Revision, DateTimeOffset At, long? Stands = null)
    : FeedEvent;

/// <summary>An update in the feed changed. It keeps its position.</summary>
/// <param name="At">The time of a change without a new revision, such as an erasure; null in earlier releases.</param>
internal sealed record EntryChanged(UpdateId Update, long Source, int Revision, DateTimeOffset? At = null) : FeedEvent;

/// <summary>An update left the feed, and its pin with it. A tombstone stays.</summary>
internal sealed record EntryLeft(UpdateId Update, long Source) : FeedEvent;

/// <summary>An update in the feed was pinned, or its pin got another end.</summary>
internal sealed record EntryPinned(UpdateId Update, DateTimeOffset Until) : FeedEvent;

/// <summary>A pin was removed or expired. The update stays in the feed.</summary>
internal sealed record EntryUnpinned(UpdateId Update) : FeedEvent;

/// <summary>The picture of an update in the feed was described anew, or deleted.</summary>
/// <param name="At">The time of the change; null in earlier releases.</param>
internal sealed record EntryPictureChanged(UpdateId Update, DateTimeOffset? At = null) : FeedEvent;

/// <summary>The state of an update in a feed.</summary>
/// <param name="UpdateVersion">The version of the update that last changed the entry.</param>
/// <param name="IsPresent">True while the update is in the feed.</param>
internal sealed record EntryPresence(long UpdateVersion, bool IsPresent);

/// <summary>A pinned update and the end of its pin.</summary>
internal sealed record Pin(UpdateId Update, DateTimeOffset Until);

/// <summary>The part of a feed's state that decisions need: its pins. The entries are rows.</summary>
internal sealed record Feed
{
    /// <summary>The precision of stored times.</summary>
    private static readonly TimeSpan microsecond = TimeSpan.FromMicroseconds(1);

    public static Feed Empty { get; } = new();

    public ImmutableArray<Pin> Pins { get; init; } = [];

    /// <summary>When the next pin ends.</summary>
    [JsonIgnore]
    public DateTimeOffset? NextPinExpiry => Pins.IsEmpty ? null : Pins.Min(it => it.Until);

    /// <summary>
    /// Pins an entry. The database checks once more at the commit that the entry is still in the feed.
    /// </summary>
    public Decision<FeedEvent> Pin(
        PinContext context,
        UpdateId update,
        EntryPresence? presence,
        Moment until,
        DateTimeOffset now
    )
    {
        var (end, timeRefusal) = Oslo.InstantOrRefusalOf(until);
        var before = Pins.FirstOrDefault(it => it.Update == update);
        return (context.PermissionRefusal ?? timeRefusal, before) switch
        {
            ({ } refusal, _) => refusal,
            _ when context.IsNetworkClosed => MembershipRefusals.Closed,
            _ when presence is not { IsPresent: true } => FeedRefusals.NoEntry,
            (_, { } pin) when (end - pin.Until)?.Duration() < microsecond => Decision.AlreadySo,
            _ when end <= now => FeedRefusals.PinPast,
            (_, null) when Pins.Length >= IFeedGrain.MostPins => FeedRefusals.TooManyPins,
            _ => new EntryPinned(update, end!.Value),
        };
    }

    public Decision<FeedEvent> Unpin(PinContext context, UpdateId update) =>
        (context.PermissionRefusal, Pins.Any(it => it.Update == update)) switch
        {
            ({ } refusal, _) => refusal,
            (_, false) => Decision.AlreadySo,
            _ => new EntryUnpinned(update),
        };

    /// <summary>Removes expired pins.</summary>
    public Decision<FeedEvent> RemoveExpiredPins(DateTimeOffset now) =>
        Pins.Where(it => it.Until <= now).Select(it => (FeedEvent)new EntryUnpinned(it.Update)).ToImmutableArray();

    public Feed With(FeedEvent change) =>
        change switch
        {
            EntryLeft left => this with { Pins = PinsWithout(left.Update) },
            EntryPinned pinned => this with
            {
                Pins = PinsWithout(pinned.Update).Add(new Pin(pinned.Update, pinned.Until)),
            },
            EntryUnpinned unpinned => this with { Pins = PinsWithout(unpinned.Update) },
            _ => this,
        };

    private ImmutableArray<Pin> PinsWithout(UpdateId update) =>
        Pins.IsEmpty ? Pins : [.. Pins.Where(it => it.Update != update)];
}
