using System.Globalization;
using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;
using NetworkBackend.Formats.FeedParsing.Reading;
using NetworkBackend.Formats.FeedParsing.Reading.Characters;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Html.Converting;
using NetworkBackend.Sources.Fetching;

namespace NetworkBackend.Hearings;

/// <summary>The configured lists of public hearings.</summary>
/// <param name="ListUrls">The URLs of feeds of regjeringen.no or of Stortinget's list; empty to read none.</param>
internal sealed record HearingLists(ImmutableArray<Uri> ListUrls)
{
    private const int September = 9;

    /// <summary>
    /// The URLs to read now. Stortinget lists the hearings of the current session, which ends on 30 September. The next
    /// one has deadlines from its first days on, so it is read during September, too.
    /// </summary>
    public IEnumerable<Uri> ListUrlsToReadAt(DateTimeOffset now)
    {
        var today = Oslo.DayOf(now);
        return today.Month != September
            ? ListUrls
            : ListUrls.SelectMany(it =>
                IsOfCurrentSession(it) ? [it, WithSessionParameter(it, $"{today.Year}-{today.Year + 1}")] : new[] { it }
            );
    }

    private static bool IsOfCurrentSession(Uri list) =>
        list.AbsolutePath.EndsWith("/eksport/horinger", StringComparison.OrdinalIgnoreCase)
        && !list.Query.Contains("sesjonid=", StringComparison.OrdinalIgnoreCase);

    private static Uri WithSessionParameter(Uri list, string session) =>
        new UriBuilder(list) { Query = $"{list.Query.TrimStart('?')}&sesjonid={session}".TrimStart('&') }.Uri;
}

/// <summary>A public hearing as its issuer lists it.</summary>
/// <param name="PageUrl">The URL of its page without tracking parameters, which identifies it.</param>
/// <param name="Issuer">The name of the issuer.</param>
/// <param name="CaseNumber">The issuer's case number; null if unknown.</param>
/// <param name="Deadline">The deadline; null if only the hearing's page has it.</param>
internal sealed record FoundHearing(
    Uri PageUrl,
    string Title,
    string Issuer,
    string? CaseNumber,
    DateTimeOffset? Deadline
)
{
    /// <summary>Everything that the list says about its subject: all titles, the summary and the committee.</summary>
    public string SubjectText { get; init; } = Title;

    /// <summary>The URL in the list, which releases before 0.4.0 stored with its tracking parameters.</summary>
    public Uri UrlWithTrackingParameters { get; init; } = PageUrl;

    /// <summary>True if the list does not name the issuer. The hearing's page often does.</summary>
    public bool IsIssuerUnknown { get; init; }

    /// <summary>True for an oral hearing. Its <see cref="Deadline"/> is for asking to take part.</summary>
    public bool IsOral { get; init; }

    /// <summary>The deadline for written notes to an oral hearing; null if there is none.</summary>
    public DateTimeOffset? NotesDeadline { get; init; }

    /// <summary>When an oral hearing begins; null if the list does not say.</summary>
    public DateTimeOffset? OralHearingStartsAt { get; init; }

    /// <summary>True if the issuer has cancelled it. It may then have lost its deadline.</summary>
    public bool IsCancelled { get; init; }

    /// <summary>True for Stortinget, whose list has an id and all dates for each hearing. A feed has neither.</summary>
    public bool IsFromStortinget { get; init; }
}

/// <summary>Parses lists of hearings, and the pages of single hearings.</summary>
internal static partial class HearingReader
{
    /// <summary>The page of a hearing, up to its id.</summary>
    public const string Stortinget = "https://www.stortinget.no/no/Hva-skjer-pa-Stortinget/Horing/horing/?h=";

    /// <summary>
    /// The hearings in the JSON of Stortinget's open data, or in a feed. Null for anything else, such as a robot check.
    /// </summary>
    public static ImmutableArray<FoundHearing>? TryParseList(FetchResult.Content content, DateTimeOffset now)
    {
        var (text, isGarbled) = DeclaredCharset.Decode(content.Body.Span, content.ContentType);
        if (text.AsSpan().TrimStart().StartsWith('{'))
        {
            return isGarbled ? null : ParseStortingetJson(text);
        }

        var feed = FeedReader.Read(content.Body, content.ContentType, content.FinalAddress, now);
        if (feed.Format is SourceFormat.None or SourceFormat.Page)
        {
            return null;
        }

        return
        [
            .. from item in feed.Items
            let address = LinkCleaner.RemoveTracking(item.Url)
            where item.Title is { Length: > 0 } && address is not null
            let author = item.AuthorNames.FirstOrDefault(it => !string.IsNullOrWhiteSpace(it))
            select new FoundHearing(
                new Uri(address),
                item.Title!,
                author ?? FallbackIssuer(content.FinalAddress),
                CaseNumber: null,
                Deadline: null
            )
            {
                SubjectText = $"{item.Title} {HtmlTagPattern().Replace(item.SummaryHtml ?? "", " ")}",
                UrlWithTrackingParameters = new(item.Url!),
                IsIssuerUnknown = author is null,
            },
        ];
    }

    /// <summary>The first ministry that a hearing's page marks as its owner; null if it marks none.</summary>
    public static string? FindIssuerInPage(string html) =>
        OwnerPattern().Match(html) is { Success: true } match
            ? WhitespacePattern().Replace(WebUtility.HtmlDecode(match.Groups["name"].Value), " ").Trim()
            : null;

    private static string FallbackIssuer(Uri list) =>
        list.IdnHost.EndsWith("regjeringen.no", StringComparison.Ordinal)
            ? "Regjeringen"
            : "Avsenderen står i høringen";

    /// <summary>The deadline on a hearing's page, as 23:59 local time on that day; null if the page has none.</summary>
    public static DateTime? FindDeadlineInPage(string html)
    {
        var words = WhitespacePattern().Replace(HtmlTagPattern().Replace(html, " "), " ");
        if (DeadlinePattern().Match(words) is not { Success: true } match)
        {
            return null;
        }

        var month = match.Groups["month"] is { Success: true, Value: var name }
            ? NorwegianMonthNames.IndexOf(name.ToLowerInvariant()) + 1
            : int.Parse(match.Groups["number"].ValueSpan, CultureInfo.InvariantCulture);
        return ParseEndOfDay(match.Groups["day"].Value, month, match.Groups["year"].Value);
    }

    /// <summary>The case number on a hearing's page; null if there is none.</summary>
    public static string? FindCaseNumberInPage(string html) =>
        CaseNumberPattern().Match(WhitespacePattern().Replace(HtmlTagPattern().Replace(html, " "), " "))
            is { Success: true } match
            ? match.Groups[1].Value
            : null;

    // csharpier-ignore
    private static ImmutableArray<string> NorwegianMonthNames { get; } = [
        "januar", "februar", "mars", "april", "mai", "juni", "juli", "august", "september", "oktober", "november", "desember"];

    private static DateTime? ParseEndOfDay(string day, int month, string year)
    {
        var isDate = DateTime.TryParseExact(
            $"{day}.{month}.{year}",
            "d.M.yyyy",
            CultureInfo.InvariantCulture,
            DateTimeStyles.None,
            out var at
        );
        return isDate ? at.AddHours(23).AddMinutes(59) : null;
    }

    private static ImmutableArray<FoundHearing>? ParseStortingetJson(string json)
    {
        try
        {
            using var document = JsonDocument.Parse(json);
            if (
                !document.RootElement.TryGetProperty("horinger_liste", out var list)
                || list.ValueKind != JsonValueKind.Array
            )
            {
                return null;
            }

            var hearings = list.EnumerateArray().Where(it => it.ValueKind == JsonValueKind.Object);
            return [.. hearings.Select(ParseStortingetJson).OfType<FoundHearing>()];
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static FoundHearing? ParseStortingetJson(JsonElement hearing)
    {
        var cases =
            hearing.TryGetProperty("horing_sak_info_liste", out var list) && list.ValueKind == JsonValueKind.Array
                ? list.EnumerateArray().Where(it => it.ValueKind == JsonValueKind.Object).ToArray()
                : [];
        string[] titles =
        [
            .. cases
                .SelectMany(it => new[] { ReadString(it, "sak_korttittel"), ReadString(it, "sak_tittel") })
                .OfType<string>(),
        ];
        var committee =
            hearing.TryGetProperty("komite", out var listed) && listed.ValueKind == JsonValueKind.Object
                ? ReadString(listed, "navn")
                : null;
        var isWritten = hearing.TryGetProperty("skriftlig", out var written) && written.ValueKind == JsonValueKind.True;
        var toTakePart = isWritten ? null : ParseDotNetDate(ReadString(hearing, "anmodningsfrist_dato_tid"));
        var forNotes = ParseDotNetDate(ReadString(hearing, "innspillsfrist"));
        var deadline = toTakePart ?? forNotes;
        var status = ReadString(hearing, "horing_status");
        var isCancelled = string.Equals(status, "Avlyst", StringComparison.OrdinalIgnoreCase);
        var isComing = deadline is not null && status != "Avholdt";
        if (ReadString(hearing, "id") is not { } id || titles is not [var title, ..] || !(isComing || isCancelled))
        {
            return null;
        }

        return new(
            new Uri($"{Stortinget}{Uri.EscapeDataString(id)}"),
            title,
            committee is null ? "Stortinget" : $"Stortinget, {committee}",
            cases.Select(it => ReadString(it, "sak_henvisning")).FirstOrDefault(it => it is not null),
            deadline
        )
        {
            SubjectText = string.Join(' ', [.. titles, committee]),
            IsOral = toTakePart is not null,
            NotesDeadline = toTakePart is null ? null : forNotes,
            OralHearingStartsAt = toTakePart is null ? null : FirstSittingTime(hearing),
            IsCancelled = isCancelled,
            IsFromStortinget = true,
        };
    }

    private static DateTimeOffset? FirstSittingTime(JsonElement hearing)
    {
        var hasSittings =
            hearing.TryGetProperty("horingstidspunkt_liste", out var list) && list.ValueKind == JsonValueKind.Array;
        var sittings = hasSittings ? list.EnumerateArray().Where(it => it.ValueKind == JsonValueKind.Object) : [];
        return sittings.Min(it => ParseDotNetDate(ReadString(it, "tidspunkt")))
            ?? ParseDotNetDate(ReadString(hearing, "start_dato"));
    }

    private static string? ReadString(JsonElement element, string name)
    {
        if (!element.TryGetProperty(name, out var value))
        {
            return null;
        }

        var text = value.ValueKind switch
        {
            JsonValueKind.String => value.GetString(),
            JsonValueKind.Number => value.GetRawText(),
            _ => null,
        };
        return string.IsNullOrWhiteSpace(text) ? null : text.Trim();
    }

    /// <summary>
    /// Parses a date in .NET's old JSON format, <c>/Date(1760565600000+0200)/</c>. The year 1 means that there is none.
    /// </summary>
    private static DateTimeOffset? ParseDotNetDate(string? text)
    {
        const long StartOf2100 = 4_102_444_800_000;
        if (text is null || DotNetDatePattern().Match(text) is not { Success: true } match)
        {
            return null;
        }

        var digits = match.Groups[1].ValueSpan;
        var isNumber = long.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var milliseconds);
        return isNumber && milliseconds < StartOf2100 ? DateTimeOffset.FromUnixTimeMilliseconds(milliseconds) : null;
    }

    [GeneratedRegex(@"^/Date\((\d{1,13})(?:[+-]\d{4})?\)/$")]
    private static partial Regex DotNetDatePattern();

    /// <summary>The box in which regjeringen.no links to the ministry that a page belongs to.</summary>
    [GeneratedRegex(@"class=""content-owner-dep"">\s*(?:<div[^>]*>\s*)?<a\s[^>]*>\s*(?<name>\p{L}[^<]{0,200})</a>")]
    private static partial Regex OwnerPattern();

    [GeneratedRegex("<[^>]{0,2000}>")]
    private static partial Regex HtmlTagPattern();

    [GeneratedRegex(@"(?:\s|&nbsp;)+")]
    private static partial Regex WhitespacePattern();

    [GeneratedRegex(
        @"h(?:ø|Ø|&oslash;|øy|ØY)rings?frist(?:en)?\s?(?::|er|(?=\d))\s?(?:mandag|tirsdag|onsdag|torsdag|fredag|lørdag|søndag)?\s?(?<day>\d{1,2})\.\s?(?:(?<month>januar|februar|mars|april|mai|juni|juli|august|september|oktober|november|desember)\s|(?<number>\d{1,2})\.\s?)(?<year>20\d\d)",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex DeadlinePattern();

    [GeneratedRegex(
        @"(?:Vår ref|Saksnummer|Saksnr|Referanse)\.?\s?:?\s?(\d{2,4}/\d{1,6}(?:-\d{1,4})?)",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex CaseNumberPattern();
}
