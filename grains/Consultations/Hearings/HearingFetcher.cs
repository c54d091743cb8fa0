using System.Text;
using System.Text.RegularExpressions;
using Microsoft.Extensions.Logging;
using NetworkBackend.Formats.FeedParsing.Reading;
using NetworkBackend.Sources.Fetching;

namespace NetworkBackend.Hearings;

/// <summary>
/// Fetches the lists and pages of hearings, and remembers which could not be read. Memory is enough for that, because
/// each pass tries them again, also the first one after a start.
/// </summary>
internal sealed partial class HearingFetcher(SourceFetcher fetcher, TimeProvider clock, ILogger<HearingFetcher> log)
    : IScoped
{
    private Dictionary<Uri, HearingFailure> _earlier = [];
    private Dictionary<Uri, HearingFailure> _ofThisPass = [];

    public ImmutableArray<HearingFailure> Failures =>
        [.. _earlier.Values.Concat(_ofThisPass.Values).OrderBy(it => it.Address, StringComparer.Ordinal)];

    /// <summary>Empty if the list cannot be read.</summary>
    public async Task<ImmutableArray<FoundHearing>> FetchList(Uri address, CancellationToken cancellation)
    {
        var content = await FetchAndTrackFailure(
            address,
            "application/rss+xml, application/json, application/xml;q=0.9",
            cancellation
        );
        if (content is null)
        {
            return [];
        }

        if (HearingReader.TryParseList(content, clock.GetUtcNow()) is { } hearings)
        {
            return hearings;
        }

        ReportFailure(address, FlawCodes.NotAFeed);
        return [];
    }

    /// <summary>Null if the page cannot be read.</summary>
    public async Task<string?> FetchPage(Uri address, CancellationToken cancellation)
    {
        var content = await FetchAndTrackFailure(address, "text/html", cancellation);
        if (content is null)
        {
            return null;
        }

        // A robot check can have a successful status. Taken for a hearing without a deadline, it would never be read
        // again.
        var page = Encoding.UTF8.GetString(content.Body.Span);
        var isHtml = content.ContentType?.Contains("html", StringComparison.OrdinalIgnoreCase) == true;
        if (isHtml && !HearingOrDeadlinePattern().IsMatch(page))
        {
            ReportFailure(address, FetchFailure.ChallengeRequired.Code);
            return null;
        }

        return page;
    }

    /// <summary>Forgets the pages that this pass no longer needed. Their warning would never end.</summary>
    public void ForgetFailuresOfEarlierPass()
    {
        _earlier = _ofThisPass;
        _ofThisPass = [];
    }

    private async Task<FetchResult.Content?> FetchAndTrackFailure(
        Uri address,
        string accept,
        CancellationToken cancellation
    )
    {
        var result = await fetcher.Fetch(
            new FetchRequest(address, ETag: null, LastModified: null, accept),
            cancellation
        );
        _earlier.Remove(address);
        _ofThisPass.Remove(address);
        if (result is FetchResult.Content content)
        {
            return content;
        }

        var failure = result is FetchResult.Failed failed ? failed.Failure : FetchFailure.NotFound;
        ReportFailure(address, failure.Code);
        return null;
    }

    private void ReportFailure(Uri address, string code)
    {
        var withoutPassword = address.GetComponents(UriComponents.HttpRequestUrl, UriFormat.UriEscaped);
        _ofThisPass[address] = new(withoutPassword, code);
        NotRead(withoutPassword, code);
    }

    [GeneratedRegex(
        "h(?:ø|&oslash;|&#248;|&#xf8;)y?ring|frist",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex HearingOrDeadlinePattern();

    [LoggerMessage(
        LogLevel.Warning,
        "Hearings or their deadlines may be missing, because {Address} could not be read "
            + "({Code}); it is tried again in an hour"
    )]
    private partial void NotRead(string address, string code);
}
