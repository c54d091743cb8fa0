using System.Globalization;
using System.Net;
using System.Text;
using Microsoft.Net.Http.Headers;
using NetworkBackend.Api.Http.Browsers;
using NetworkBackend.Journals;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Api.Http.Problems;

/// <summary>
/// An error as a page for people who followed a link, in their language. Other clients get
/// <c>application/problem+json</c>.
/// </summary>
internal static class ErrorPage
{
    private const string MediaType = "text/html; charset=utf-8";
    private const string OperatorsPage = "/drift";
    private const string OutageRunbook = "/docs/manual/operate/runbook#the-database-is-down";

    /// <summary>The title of a kind of error, and advice.</summary>
    private sealed record Text(string Title, string Advice);

    private sealed record Words(
        string Language,
        Text Missing,
        Text Gone,
        Text BadRequest,
        Text Forbidden,
        Text Large,
        Text Busy,
        Text Full,
        Text Failed,
        Text MaybeUnsaved,
        Text DatabaseDown,
        string Runbook,
        string Resend,
        string Front,
        string Centres,
        string Call,
        string Search,
        string ToFrontPage,
        string Help
    );

    private static readonly Words bokmal = new(
        Language: "nb",
        Missing: new(
            "Siden finnes ikke",
            "Adressen kan være skrevet feil, eller siden kan være flyttet eller fjernet."
        ),
        Gone: new("Siden er fjernet", "Det som sto her, er trukket tilbake eller fjernet."),
        BadRequest: new(
            "Adressen stemmer ikke",
            "Noe i adressen er skrevet slik at vi ikke forstår den. Prøv uten det som står etter spørsmålstegnet."
        ),
        Forbidden: new("Du har ikke tilgang", "Denne siden er bare for dem som har tilgang."),
        Large: new("Filen er for stor", "Et bilde kan ha 15 MB. Gå tilbake, og velg et mindre."),
        Busy: new("Prøv igjen om litt", "Vi kan ikke vise siden akkurat nå."),
        Full: new("Serveren er full", "Ingenting ble lagret. Si fra til den som drifter, eller ring senteret."),
        Failed: new("Noe gikk galt", "Feilen ligger hos oss. Prøv igjen om litt."),
        MaybeUnsaved: new(
            "Det du sendte, er kanskje ikke lagret",
            "Vi har tekniske problemer. Vent litt, og sjekk i en ny fane om det ble lagret. "
                + "Hvis ikke, går du tilbake i denne fanen og prøver igjen."
        ),
        DatabaseDown: new(
            "Serveren får ikke kontakt med databasen",
            "Ingen får logget inn eller lagret noe før den er tilbake."
        ),
        Runbook: "Se løsning i driftshåndboka (på engelsk)",
        Resend: "Vi har tekniske problemer. Vent litt, og last inn denne siden på nytt. "
            + "Svar ja hvis nettleseren vil sende skjemaet igjen. Vi lagrer det bare én gang.",
        Front: "/",
        Centres: "/sentre",
        Call: "Finner du ikke fram? Ring et senter.",
        Search: "Søk",
        ToFrontPage: "Til forsiden",
        Help: "Si dette hvis du ber om hjelp:"
    );

    private static readonly Words nynorsk = new(
        Language: "nn",
        Missing: new("Sida finst ikkje", "Adressa kan vere skriven feil, eller sida kan vere flytta eller fjerna."),
        Gone: new("Sida er fjerna", "Det som stod her, er trekt tilbake eller fjerna."),
        BadRequest: new(
            "Adressa stemmer ikkje",
            "Noko i adressa er skrive slik at vi ikkje forstår ho. Prøv utan det som står etter spørjeteiknet."
        ),
        Forbidden: new("Du har ikkje tilgang", "Denne sida er berre for dei som har tilgang."),
        Large: new("Fila er for stor", "Eit bilde kan ha 15 MB. Gå tilbake, og vel eit mindre."),
        Busy: new("Prøv igjen om litt", "Vi kan ikkje vise sida akkurat no."),
        Full: new("Serveren er full", "Ingenting vart lagra. Sei frå til den som driftar, eller ring senteret."),
        Failed: new("Noko gjekk gale", "Feilen ligg hos oss. Prøv igjen om litt."),
        MaybeUnsaved: new(
            "Det du sende, er kanskje ikkje lagra",
            "Vi har tekniske problem. Vent litt, og sjekk i ei ny fane om det vart lagra. "
                + "Viss ikkje, går du tilbake i denne fana og prøver igjen."
        ),
        DatabaseDown: new(
            "Tenaren får ikkje kontakt med databasen",
            "Ingen får logga inn eller lagra noko før han er tilbake."
        ),
        Runbook: "Sjå løysing i driftshandboka (på engelsk)",
        Resend: "Vi har tekniske problem. Vent litt, og last inn denne sida på nytt. "
            + "Svar ja om nettlesaren vil sende skjemaet igjen. Vi lagrar det berre éin gong.",
        Front: "/nn",
        Centres: "/nn/sentre",
        Call: "Finn du ikkje fram? Ring eit senter.",
        Search: "Søk",
        ToFrontPage: "Til framsida",
        Help: "Sei dette om du ber om hjelp:"
    );

    private static readonly Words english = new(
        Language: "en",
        Missing: new("Page not found", "The address may be misspelt, or the page may have been moved or removed."),
        Gone: new("This page has been removed", "What was here has been withdrawn or removed."),
        BadRequest: new(
            "Something is wrong with the address",
            "We cannot read part of it. Try without what follows the question mark."
        ),
        Forbidden: new("You do not have access", "This page is only for those who have access."),
        Large: new("The file is too large", "A picture can have 15 MB. Go back, and choose a smaller one."),
        Busy: new("Try again in a moment", "We cannot show the page right now."),
        Full: new("The server is full", "Nothing was saved. Tell its operator, or call the centre."),
        Failed: new("Something went wrong", "The fault is ours. Try again in a moment."),
        MaybeUnsaved: new(
            "Your form may not have been saved",
            "We are having technical problems. Wait a moment, and check in a new tab whether it was saved. "
                + "If it was not, go back in this tab and try again."
        ),
        DatabaseDown: new("The database cannot be reached", "Nobody can sign in or save anything until it is back."),
        Runbook: "See the runbook for what to do",
        Resend: "We are having technical problems. Wait a moment, and reload this page. "
            + "Confirm if your browser asks to resend the form. We will save it only once.",
        Front: "/en",
        Centres: "/en/sentre",
        Call: "Cannot find your way? Ring a centre.",
        Search: "Search",
        ToFrontPage: "To the front page",
        Help: "Quote this when you ask for help:"
    );

    /// <summary>
    /// True for a browser that opens a page: it prefers HTML to JSON. A client that accepts anything gets JSON.
    /// </summary>
    public static bool IsPreferredOverJsonBy(HttpRequest request)
    {
        var isPageRequest =
            HttpMethods.IsGet(request.Method)
            || HttpMethods.IsHead(request.Method)
            || request.HttpContext.GetEndpoint()?.Metadata.GetMetadata<BrowserEndpoint>() is not null;
        if (!isPageRequest || !MediaTypeHeaderValue.TryParseList(request.Headers.Accept, out var ranges))
        {
            return false;
        }

        var htmlQuality = 0.0;
        var jsonQuality = 0.0;
        foreach (var range in ranges)
        {
            var quality = range.Quality ?? 1;
            if (range.MediaType.Equals("text/html", StringComparison.OrdinalIgnoreCase))
            {
                htmlQuality = Math.Max(htmlQuality, quality);
            }
            else if (range.MediaType.EndsWith("json", StringComparison.OrdinalIgnoreCase))
            {
                jsonQuality = Math.Max(jsonQuality, quality);
            }
        }

        return htmlQuality > jsonQuality;
    }

    /// <summary>Writes the page. The status and the headers of the problem are already set.</summary>
    public static Task Write(HttpContext http, Problem problem, string traceId)
    {
        var response = http.Response;
        var words = WordsFor(http.Request);
        var body = Render(problem, TextFor(http, problem, words), words, traceId, http.Request.Path);
        response.Headers.ContentLanguage = words.Language;
        response.Headers.Vary = "Accept, Accept-Language";
        SecurityHeaders.WriteForSite(http);
        response.ContentType = MediaType;
        response.ContentLength = body.Length;
        return HttpMethods.IsHead(http.Request.Method)
            ? Task.CompletedTask
            : response.Body.WriteAsync(body, http.RequestAborted).AsTask();
    }

    /// <summary>
    /// The language in the URL, otherwise the browser's: Bokmål without a preference, English for languages that the
    /// site does not have.
    /// </summary>
    internal static string LanguageOf(HttpRequest request)
    {
        var ofPath = SiteWords.FromPathPrefix(request.Path.Value ?? "/")?.Language;
        var requested = ofPath
            ?? NearestSupportedLanguage(request.Query["lang"].FirstOrDefault())
            ?? NearestSupportedLanguage(request.Query["sprak"].FirstOrDefault());
        if (requested is not null)
        {
            return requested;
        }

        var header = request.Headers.AcceptLanguage;
        if (!StringWithQualityHeaderValue.TryParseList(header, out var ranges) || ranges.Count == 0)
        {
            return bokmal.Language;
        }

        var preferred = ranges
            .Where(it => it.Quality != 0)
            .OrderByDescending(it => it.Quality ?? 1)
            .Select(it => NearestSupportedLanguage(it.Value.Value))
            .FirstOrDefault(it => it is not null);
        return preferred ?? english.Language;
    }

    private static Text TextFor(HttpContext http, Problem problem, Words words)
    {
        var isForm = HttpMethods.IsPost(http.Request.Method);
        var isSafeToResend = http.GetEndpoint()?.Metadata.GetMetadata<BrowserEndpoint>() is { IsSafeToResend: true };
        return problem.Status switch
        {
            404 => words.Missing,
            410 => words.Gone,
            401 or 403 => words.Forbidden,
            413 => words.Large,
            503 when problem.Code == StorageException.Full => words.Full,
            503 when IsOutageOfOperatorsPage(problem, http.Request.Path) => words.DatabaseDown,
            408 or >= 500 when isForm && isSafeToResend => words.MaybeUnsaved with { Advice = words.Resend },
            408 or >= 500 when isForm => words.MaybeUnsaved,
            408 or 429 or 503 => words.Busy,
            >= 500 => words.Failed,
            _ => words.BadRequest,
        };
    }

    /// <summary>
    /// No session can be checked during an outage, so anybody may be reading. A gateway without a silo cannot reach the
    /// database either.
    /// </summary>
    private static bool IsOutageOfOperatorsPage(Problem problem, PathString path)
    {
        var isOutage = problem.Code is "storage.unavailable" or "service.unavailable";
        return isOutage && path == OperatorsPage;
    }

    private static string LinksHtml(Problem problem, Words words, PathString path)
    {
        if (IsOutageOfOperatorsPage(problem, path))
        {
            return $"""<p><a class="more" href="{OutageRunbook}" hreflang="en">{words.Runbook}</a></p>""";
        }

        return $"""
            <p><a class="more" href="{words.Centres}">{words.Call}</a></p>
            <p><a class="more" href="{words.Front}">{words.ToFrontPage}</a></p>
            """;
    }

    private static byte[] Render(Problem problem, Text text, Words words, string traceId, PathString path)
    {
        var (title, advice) = text;
        var siteWords = SiteWords.ForLanguage(words.Language);
        var isUnknownApiRoute = problem.ListsRoutes && RouteDirectory.Covers(path);
        var reference = isUnknownApiRoute ? "<p><a class=\"more\" href=\"/docs\">API: /docs</a></p>\n" : "";

        // A search would meet the same outage or limit.
        var search = problem.Status is 408 or 429 or >= 500 ? "" : SearchFormHtml(words, new(siteWords.Prefix));

        // Only a server error shows its trace id, so that it can be found in the log.
        var help =
            problem.Status < 500
                ? ""
                : $"<p class=\"small\">{words.Help} {problem.Status} <a href=\"/problems/{WebUtility.HtmlEncode(problem.Code)}\">{WebUtility.HtmlEncode(problem.Code)}</a> {traceId}</p>\n";
        return Encoding.UTF8.GetBytes(
            string.Create(
                CultureInfo.InvariantCulture,
                $"""
                <!doctype html>
                <html lang="{siteWords.Language}">
                <head>
                <meta charset="utf-8">
                <meta name="viewport" content="width=device-width, initial-scale=1">
                <meta name="robots" content="noindex">
                <meta name="problem" content="{WebUtility.HtmlEncode(problem.Code)} {traceId}">
                <title>{title}</title>
                <link rel="icon" href="/site/icon.svg" type="image/svg+xml">
                <link rel="stylesheet" href="{SiteFiles.StyleSheetUrl}">
                </head>
                <body>
                {PageFrame.HeaderHtml(
                    siteWords,
                    siteWords.SiteName,
                    "",
                    FrontPageUrlIn
                )}<main id="innhold" lang="{words.Language}">
                <div class="night street"><div class="wrap">
                <h1>{title}</h1>
                <p class="lead">{advice}</p>
                {search}
                </div></div>
                <div class="band"><div class="wrap text">
                {reference}{LinksHtml(problem, words, path)}
                {help}</div></div>
                </main>
                {PageFrame.FooterHtml(siteWords, FrontPageUrlIn)}</body>
                </html>

                """
            )
        );
    }

    private static string SearchFormHtml(Words words, SiteLinks links) =>
        $"""<form class="find" role="search" aria-label="{words.Search}" action="{links.Search}"><label for="sok">{words.Search}</label><div><input type="search" id="sok" name="q" maxlength="200"><button>{words.Search}</button></div></form>""";

    private static string FrontPageUrlIn(SiteWords words) => new SiteLinks(words.Prefix).FrontPagePath;

    private static Words WordsFor(HttpRequest request) =>
        LanguageOf(request) switch
        {
            "nn" => nynorsk,
            "en" => english,
            _ => bokmal,
        };

    /// <summary>The nearest available language. Readers of Sámi, Danish and Swedish get Bokmål.</summary>
    private static string? NearestSupportedLanguage(string? tag) =>
        tag?.Split('-')[0].ToLowerInvariant() switch
        {
            "nn" => "nn",
            "nb" or "no" or "se" or "da" or "sv" or "lettlest" => "nb",
            "en" => "en",
            _ => null,
        };
}
