using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Outages;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Api.Site.Outages;

/// <summary>
/// Keeps this gateway's copy of the doors. While nothing changes, a refresh costs one statement. One caller at a time
/// may refresh it.
/// </summary>
internal sealed partial class OpeningHoursCopyKeeper(
    OutageProbe probe,
    SiteDirectory directory,
    IGrainFactory grains,
    ILogger<OpeningHoursCopyKeeper> log
) : ISingleton
{
    private volatile OpeningHoursSnapshot? _snapshot;

    /// <summary>The copy; null if this gateway has never had the data.</summary>
    public OpeningHoursSnapshot? CurrentOpeningHoursCopy => _snapshot;

    /// <summary>
    /// Confirms the copy, or reads it again. If that fails, the earlier one stays, with its age. Never throws.
    /// </summary>
    public async Task RefreshOpeningHoursCopy(CancellationToken cancellation)
    {
        try
        {
            if (await probe.ProbeOrJoinRunningProbe().WaitAsync(cancellation) is not { } answer)
            {
                return;
            }

            if (_snapshot is { } knownSnapshot && knownSnapshot.IsUpToDateWithDatabase(answer.Change, answer.Asked))
            {
                _snapshot = knownSnapshot with { ConfirmedAt = answer.Asked };
                return;
            }

            _snapshot = await LoadOpeningHoursCopy(answer, cancellation);
            Copied(answer.Change);
        }
        catch (Exception failure) when (failure is not OutOfMemoryException)
        {
            if (!cancellation.IsCancellationRequested)
            {
                NotRead(failure.GetType().Name);
            }
        }
    }

    /// <summary>The last change was read first, so one that comes meanwhile is merely read once more.</summary>
    private async Task<OpeningHoursSnapshot> LoadOpeningHoursCopy(ProbeAnswer answer, CancellationToken cancellation)
    {
        var names = await directory.WithCentresAndNetworks(
            new SiteContext(SiteWords.Bokmal, PublicOrigin: "", PathWithoutLanguage: "/", answer.Asked),
            cancellation
        );
        return new(
            names,
            await grains.OpeningHoursQueries.GetForecast(answer.Asked, cancellation),
            answer.Change,
            answer.Asked
        );
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "The gateway has a copy of the doors, up to change {Change}"
    )]
    private partial void Copied(long change);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The copy of the doors could not be read ({Cause}); it is tried again"
    )]
    private partial void NotRead(string cause);
}
