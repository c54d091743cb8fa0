using System.Globalization;
using System.IO.Compression;
using System.Text;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Http.Features;
using NetworkBackend.Api.Files;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Browsers;
using NetworkBackend.Api.Http.Limits;
using NetworkBackend.Api.Pictures;
using NetworkBackend.Web.Desk;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Api.Desk;

/// <summary>Maps the paths of the desk. The web project decides what is there.</summary>
internal static partial class DeskEndpoints
{
    /// <summary>The cookie of a page that was opened with its button. Its path is the page's.</summary>
    private const string OpenedCookie = "apnet";

    /// <summary>The largest form: a picture, and the longest text with it.</summary>
    private const int MaxFormBytes = PictureUpload.MaxBytes + (2 * BodyReader.MaxBytes);

    /// <summary>A list of 500 offerings has five fields in each row. The usual limit is 1,024.</summary>
    private const int MaxFields = 4000;

    public static void MapDesk(this IEndpointRouteBuilder routes)
    {
        foreach (var page in routes.ServiceProvider.GetRequiredService<DeskPages>().All)
        {
            routes
                .MapMethods(
                    page.RoutePattern,
                    page.HttpMethodName == HttpMethods.Get
                        ? [HttpMethods.Get, HttpMethods.Head]
                        : [page.HttpMethodName],
                    (HttpContext http) => ServePage(http, page)
                )
                .ExcludeFromDescription()
                .WithMetadata(page, new BrowserEndpoint { IsSafeToResend = page.IsSafeToResend });
        }
    }

    private static async Task ServePage(HttpContext http, DeskPage page)
    {
        SecurityHeaders.WriteForDesk(http, isPrivateLink: page.HasSecretCode);
        var request = http.Request;
        var (form, problem) = HttpMethods.IsPost(request.Method)
            ? await ReadFormAndStoreUploads(http, page)
            : (FormCollection.Empty, null);
        if (problem is not null)
        {
            await problem.ExecuteAsync(http);
            return;
        }

        var wait =
            page.CountsAsSignUp?.Invoke(form) == true
                ? http.RequestServices.GetRequiredService<RateLimits>().TakeTokensOrGetWait(http, RateLimitKind.SignUp)
                : 0;
        var language = LanguageCookie.ResolveRequestLanguage(request);
        var services = http.RequestServices;
        var now = services.GetRequiredService<TimeProvider>().GetUtcNow();

        // A post is never cancelled, because a double click aborts the first request.
        var cancellation = HttpMethods.IsPost(request.Method) ? CancellationToken.None : http.RequestAborted;
        var answer = await services
            .GetRequiredService<DeskPages>()
            .Respond(page, language, $"{request.Scheme}://{request.Host}", now, RequestOf, cancellation);
        if (wait > 0 && answer.PageContent is not null)
        {
            http.Response.Headers.RetryAfter = wait.ToString(CultureInfo.InvariantCulture);
            answer = answer with { StatusCode = StatusCodes.Status429TooManyRequests };
        }

        await WriteResponse(http, answer);

        DeskRequest RequestOf(SiteContext site, DeskWords words)
        {
            DeskContext context = new(
                site,
                words,
                UnscopedCallerOrPublic(http),
                DeskSessionMiddleware.OrganisationInPath(request)
            )
            {
                SuccessMessage = words.SuccessMessageFor(request.Query[DeskResponse.DoneParameter].ToString()),
                ChangesToShare = ChangeScope.Parse(name => request.Query[name]),
                SubmittedFields = form,
                LanguageInUrl = language.LanguageInUrl,
                PageUrl = LanguageCookie.UrlWithoutLanguage(request),
            };
            return new(
                context,
                request.Path.Value!,
                request.RouteValues.ToDictionary(it => it.Key, it => it.Value as string ?? ""),
                request.Query,
                request.Headers.UserAgent.ToString(),
                SessionCookies.ReadSessions(request)
            )
            {
                HasPressedOpenPageButton = request.Cookies.ContainsKey(OpenedCookie),
                IsOverSignUpLimit = wait > 0,
            };
        }
    }

    /// <summary>Reads a posted form. Only an editor of the organisation may send files with it.</summary>
    private static async Task<(IFormCollection Form, Problem? Problem)> ReadFormAndStoreUploads(
        HttpContext http,
        DeskPage page
    )
    {
        var request = http.Request;
        var isMultipart = request.ContentType?.StartsWith("multipart/", StringComparison.OrdinalIgnoreCase) == true;
        if (
            page.AcceptsFileUploads
            && isMultipart
            && DeskSessionMiddleware.OrganisationInPath(request) is { } organisation
        )
        {
            var caller = UnscopedCallerOrPublic(http);
            if (caller.MayEditFor(organisation))
            {
                return await FormWithFiles.ReadFieldsAndStoreFiles(http, caller, organisation, MaxFormBytes);
            }
        }

        return await ReadFormIntoMemory(http, page.MinimumRole == Role.None ? BodyReader.MaxBytes : MaxFormBytes);
    }

    /// <summary>
    /// The signed-in caller. A key that is limited to scopes cannot sign in, because permissions at the desk depend on
    /// the role only.
    /// </summary>
    private static Caller UnscopedCallerOrPublic(HttpContext http) =>
        http.Caller() is { Scopes.IsDefaultOrEmpty: true } caller ? caller : Caller.Public;

    [GeneratedRegex("[^!-~]+")]
    private static partial Regex NonAsciiPattern();

    /// <summary>Reads the form into memory, within the limits for request bodies.</summary>
    private static async Task<(IFormCollection Form, Problem? Problem)> ReadFormIntoMemory(
        HttpContext http,
        int maxBytes
    )
    {
        if (http.Features.Get<IHttpMaxRequestBodySizeFeature>() is { IsReadOnly: false } limit)
        {
            limit.MaxRequestBodySize = maxBytes;
        }

        var (bytes, problem) = await BodyReader.ReadBytes(
            http.Request,
            it => it.HasFormContentType,
            GatewayProblems.MediaType,
            maxBytes
        );
        http.Request.Body = new MemoryStream(bytes);
        try
        {
            return (
                problem is null && http.Request.HasFormContentType
                    ? await http.Request.ReadFormAsync(
                        new FormOptions { ValueCountLimit = MaxFields },
                        http.RequestAborted
                    )
                    : FormCollection.Empty,
                problem
            );
        }
        catch (InvalidDataException)
        {
            return (FormCollection.Empty, GatewayProblems.Request);
        }
    }

    private static async Task WriteResponse(HttpContext http, DeskResponse answer)
    {
        var response = http.Response;
        var wait = answer.CountsTowardsGuessLimit
            ? http.RequestServices.GetRequiredService<RateLimits>().TakeTokensOrGetWait(http, RateLimitKind.Rejection)
            : 0;
        if (wait > 0)
        {
            await GatewayProblems.TooManyRequests(wait).ExecuteAsync(http);
            return;
        }

        foreach (var session in answer.NewSession is { } first ? answer.AdditionalSessions.Add(first) : [])
        {
            SessionCookies.SetSessionCookie(http, session, answer.IsSharedDevice);
        }

        foreach (var ended in answer.EndedSessions)
        {
            SessionCookies.DeleteSessionCookie(http, ended.Organisation);
        }

        LanguageCookie.RememberChoiceIfSignedIn(http);
        if (answer.RemembersPageOpenedInBrowser)
        {
            response.Cookies.Append(
                OpenedCookie,
                "1",
                new CookieOptions()
                {
                    HttpOnly = true,
                    Secure = http.Request.IsHttps,
                    SameSite = SameSiteMode.Lax,
                    Path = http.Request.Path.ToUriComponent(),
                }
            );
        }

        if (answer.RedirectTo is { } address)
        {
            response.StatusCode = StatusCodes.Status303SeeOther;
            response.Headers.Location = NonAsciiPattern()
                .Replace(LanguageCookie.AddLanguageToRedirect(http.Request, address), it =>
                    Uri.EscapeDataString(it.Value)
                );
            return;
        }

        if (answer.StreamedFile is { } attached)
        {
            await new FileDownload(attached, http.RequestServices.GetRequiredService<IGrainFactory>()).Send(http);
            return;
        }

        if (answer.FileContent is not null && answer.MediaType.StartsWith("text/html", StringComparison.Ordinal))
        {
            SecurityHeaders.WriteForUntrustedDocument(http);
        }

        if (answer.FileName is { } name)
        {
            Microsoft.Net.Http.Headers.ContentDispositionHeaderValue disposition = new("attachment");
            disposition.SetHttpFileName(name);
            response.Headers.ContentDisposition = disposition.ToString();
        }

        var body = answer.FileContent is { } file
            ? [.. file]
            : CompressIfSameOrigin(http, Encoding.UTF8.GetBytes(answer.PageContent!));
        response.StatusCode = answer.StatusCode;
        response.ContentType = answer.MediaType;
        response.ContentLength = body.Length;
        if (!HttpMethods.IsHead(http.Request.Method))
        {
            await response.Body.WriteAsync(body, http.RequestAborted);
        }
    }

    /// <summary>
    /// Compresses a page, unless another site may have caused the request. That site could guess private text from the
    /// lengths of the answers (BREACH).
    /// </summary>
    private static byte[] CompressIfSameOrigin(HttpContext http, byte[] page)
    {
        var headers = http.Request.Headers;
        var isOwnRequest = headers["Sec-Fetch-Site"].ToString() is "same-origin" or "none";
        var coding = ContentCodings.Negotiate(headers.AcceptEncoding);
        if (!isOwnRequest || coding == ContentCoding.Identity || page.Length < ContentCodings.MinBytesToCompress)
        {
            return page;
        }

        http.Response.Headers.ContentEncoding = ContentCodings.HeaderValueOf(coding);
        return ContentCodings.Compress(page, coding, CompressionLevel.Optimal);
    }
}
