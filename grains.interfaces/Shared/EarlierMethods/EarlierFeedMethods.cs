using System.ComponentModel;
using NetworkBackend.Feeds;

/// <summary>Keeps source compiling that calls methods which <see cref="IFeedGrain"/> had in earlier releases.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class EarlierFeedMethods
{
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<long> Hear(this IFeedGrain grain, long position, CancellationToken cancellation) =>
        grain.OnUpdateChanged(position, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<FeedWindow> Window(this IFeedGrain grain, CancellationToken cancellation) =>
        grain.GetNewestEntries(cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<FeedWindow?> Watch(this IFeedGrain grain, long known, CancellationToken cancellation) =>
        grain.WaitForChange(known, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<FeedWindow?> Follow(
        this IFeedGrain grain,
        string gateway,
        long known,
        CancellationToken cancellation
    ) => grain.RenewLeaseAndWaitForChange(gateway, known, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task Leave(this IFeedGrain grain, string gateway, CancellationToken cancellation) =>
        grain.ReleaseLease(gateway, cancellation);
}
