using NetworkBackend.Formats.CalendarReading;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Sources.Fetching;

namespace NetworkBackend.ExternalCalendars;

/// <summary>Fetches and reads a calendar, within the limits that apply to sources.</summary>
internal sealed class CalendarFetcher(SourceFetcher fetcher, TimeProvider clock) : ISingleton
{
    private const int MaxBytes = 20 * 1024 * 1024;
    private const int MaxAddressLength = 2000;

    private static readonly TimeSpan timeout = TimeSpan.FromSeconds(45);

    /// <summary>Reads an address as calendar programs give it out. <c>webcal</c> stands for <c>https</c>.</summary>
    public static Uri? ParseAddress(string text)
    {
        if (text.Length > MaxAddressLength || text.Trim().Split("://", 2) is not [var scheme, var rest])
        {
            return null;
        }

        var webScheme = scheme.ToLowerInvariant() switch
        {
            "https" or "webcal" or "webcals" => Uri.UriSchemeHttps,
            "http" => Uri.UriSchemeHttp,
            _ => null,
        };
        var isUrl = Uri.TryCreate($"{webScheme}://{rest}", UriKind.Absolute, out var address);
        return isUrl && webScheme is not null && address!.UserInfo.Length == 0 ? address : null;
    }

    /// <summary>True if this server calls nobody just now, which says nothing about the calendar.</summary>
    public static bool WasHeldBack(Refusal refusal) => refusal.Code == FetchFailure.Offline.Code;

    /// <summary>
    /// The request is not conditional, because new dates come into view in an unchanged calendar too.
    /// </summary>
    public async Task<Outcome<CalendarContents>> Read(Uri address)
    {
        using CancellationTokenSource deadline = new(timeout);
        FetchRequest request = new(address, ETag: null, LastModified: null, "text/calendar, */*;q=0.1")
        {
            MaxBytes = MaxBytes,
            BeginsLikeBrowser = true,
        };
        var result = await fetcher.FetchBefore(request, deadline.Token);
        if (result is not FetchResult.Content content)
        {
            return RefusalFor((result as FetchResult.Failed)?.Failure);
        }

        try
        {
            var now = clock.Now();
            var entries = CalendarReader.Read(content.Body.Span, Oslo.DayOf(now), deadline.Token);
            return entries.Select(it => new CalendarContents(it, now));
        }
        catch (OperationCanceledException)
        {
            return ExternalCalendarRefusals.TooLarge;
        }
    }

    private static Refusal RefusalFor(FetchFailure? failure)
    {
        if (failure is null || failure == FetchFailure.NotFound || failure == FetchFailure.AccessDenied)
        {
            return ExternalCalendarRefusals.NotPublished;
        }

        return failure == FetchFailure.TooLarge
            ? ExternalCalendarRefusals.TooLarge
            : new(RefusalKind.Invalid, failure.Code, failure.Detail);
    }
}
