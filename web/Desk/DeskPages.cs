using System.Collections.Concurrent;
using Microsoft.AspNetCore.Http;
using NetworkBackend.Journals;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Pasting;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.Pictures;
using NetworkBackend.Web.Desk.Requests;
using NetworkBackend.Web.Desk.SignIn;
using NetworkBackend.Web.Desk.UnsavedTexts;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Desk;

/// <summary>The desk, where organisations' staff work. Stateless for visitors, and thread-safe.</summary>
internal sealed class DeskPages(
    IEnumerable<IDeskSection> sections,
    IGrainFactory grains,
    PageRenderer renderer,
    SiteDirectory directory,
    SignInPages signIn,
    UnsavedForms unsaved,
    PictureUploads pictures,
    PersonalDataGate gate
) : ISingleton
{
    private readonly ConcurrentDictionary<string, Lazy<Task<DeskResponse>>> _underWay = new();

    /// <summary>All pages and forms.</summary>
    public ImmutableArray<DeskPage> All { get; } = [.. sections.SelectMany(it => it.Pages)];

    /// <summary>Handles a request after checking the permissions.</summary>
    /// <param name="page">The requested page or form.</param>
    /// <param name="language">What the request says about the language of the interface.</param>
    /// <param name="host">The public scheme and host.</param>
    /// <param name="request">Creates the request from the site's context and the desk's texts.</param>
    public async Task<DeskResponse> Respond(
        DeskPage page,
        DeskLanguage language,
        string host,
        DateTimeOffset now,
        Func<SiteContext, DeskWords, DeskRequest> request,
        CancellationToken cancellation
    )
    {
        SiteContext Bare(string tag) => new(SiteWords.ForLanguage(tag), host, DeskLinks.Choice, now);
        var bare = request(Bare(language.RequestLanguage), DeskWords.ForLanguage(language.RequestLanguage));
        try
        {
            var isOfStaff = page.MinimumRole != Role.None && bare.By is { Person: not null, Organisation: not null };
            var tag = isOfStaff
                ? await language.ResolveAndSaveChoice(bare.By, grains, cancellation)
                : language.RequestLanguage;
            return await AuthoriseAndDispatch(
                page,
                request(await directory.WithCentresAndNetworks(Bare(tag), cancellation), DeskWords.ForLanguage(tag)),
                cancellation
            );
        }
        catch (Exception e)
            when (page.OutageHandler is { } instead
                && e is StorageException or TimeoutException or OrleansException
                && bare.By.IsOperator
            )
        {
            return await instead(bare, cancellation);
        }
    }

    /// <summary>
    /// Many forms are sent to a path that has no page, so the language links of their responses lead to the start page.
    /// </summary>
    private string LanguageLinkAddress(DeskPage page, DeskContext at) =>
        All.Any(it => it.HttpMethodName == "GET" && it.RoutePattern == page.RoutePattern)
            ? at.PageUrl
            : $"{DeskLinks.Choice}/{at.Organisation}".TrimEnd('/');

    private async Task<DeskResponse> AuthoriseAndDispatch(
        DeskPage page,
        DeskRequest request,
        CancellationToken cancellation
    )
    {
        var context = request.Context with
        {
            SessionOrganisations = [.. request.BrowserSessions.Select(it => it.Organisation).Distinct()],
            Grains = grains,
            PageUrl = LanguageLinkAddress(page, request.Context),
            DropsFormFromHistory = page.DropsFormFromHistory,
            IsOpenedFromHit = request.Query.ContainsKey(TextHitPaths.FromHit),
        };
        request = request with { Context = context };
        if (!HasRequiredRole(page, request) || !HasValidOrganisation(page, request))
        {
            return await DenyAccess(page, request);
        }

        // Only staff have editors, and converting their texts is much work.
        var form =
            page.MinimumRole == Role.None
                ? request.SubmittedFields
                : EditedTexts.ApplyEditsToForm(request.SubmittedFields);
        if (form is null)
        {
            return await KeepTextAndShowFailure(
                request.WithError(
                    request.Context.Words.FieldTooLongMessage(new FieldTooLongException(EditedTexts.MaxTextLength))
                ),
                cancellation
            );
        }

        request = request with { Context = request.Context with { SubmittedFields = form } };
        if (!page.NeedsRecentSignIn || !request.By.IsOldSession)
        {
            return await DispatchMergingDuplicates(page, request, cancellation);
        }

        await unsaved.StoreUnsavedText(request, cancellation);
        return await signIn.AskToConfirmIdentity(page, request, cancellation) with
        {
            StatusCode = StatusCodes.Status401Unauthorized,
        };
    }

    private static bool HasRequiredRole(DeskPage page, DeskRequest request)
    {
        if (page.MinimumRole == Role.None)
        {
            return true;
        }

        return request.Context.Organisation is { } organisation
            ? request.By.IsOperator || (request.By.Organisation == organisation && request.By.Role >= page.MinimumRole)
            : request.By.Role >= page.MinimumRole;
    }

    private static bool HasValidOrganisation(DeskPage page, DeskRequest request) =>
        request.Context.Organisation is { } namedOrganisation
            ? request.Context.Site.OrganisationNames.ContainsKey(namedOrganisation)
            : !page.BelongsToOrganisation;

    private async Task<DeskResponse> DenyAccess(DeskPage page, DeskRequest request)
    {
        var by = request.By;
        var organisation = request.Context.Organisation;
        if (by.Role != Role.None && (by.Organisation == organisation || by.IsOperator))
        {
            return await renderer.RenderDeskPage<NoAccessPage>(request.Context) with
            {
                StatusCode = StatusCodes.Status403Forbidden,
            };
        }

        // An expired session must not take precedence over an operator's valid one.
        ImmutableArray<BrowserSession> ended =
            by.Role == Role.None && organisation is not null
                ? [.. request.BrowserSessions.Where(it => it.Organisation == organisation)]
                : [];
        var next =
            !ended.IsEmpty && request.BrowserSessions.Any(it => it.Organisation is null)
                ? request.Path
                : $"{DeskLinks.SignIn}?til={request.Path}";
        if (page.HttpMethodName == "GET")
        {
            return DeskResponse.Redirect(next) with { EndedSessions = ended };
        }

        return await renderer.RenderDeskPage<SessionExpiredPage>(request.Context, request) with
        {
            StatusCode = StatusCodes.Status401Unauthorized,
            EndedSessions = ended,
        };
    }

    /// <summary>
    /// Handles a form. A duplicate that arrives while the first is being processed, e.g. after a double click, gets the
    /// same response.
    /// </summary>
    private async Task<DeskResponse> DispatchMergingDuplicates(
        DeskPage page,
        DeskRequest request,
        CancellationToken cancellation
    )
    {
        if (page.HttpMethodName == "GET")
        {
            return await unsaved.OpenWithUnsavedText(request, page.Handler, cancellation);
        }

        var form = request.SubmissionDigest();
        try
        {
            return !page.HasOnlyDeclaredButtons(request.SubmittedFields)
                ? await KeepTextAndShowFailure(request.WithError(request.Context.Words.UnknownButton), cancellation)
                : await _underWay.GetOrAdd(form, _ => new(() => SubmitForm(page, request, cancellation))).Value;
        }
        catch (FieldTooLongException e)
        {
            return await KeepTextAndShowFailure(
                request.WithError(request.Context.Words.FieldTooLongMessage(e)),
                cancellation
            );
        }
        catch (StorageException e) when (e.IsFull && request.By.Role != Role.None)
        {
            return (await renderer.RenderDeskPage<ServerFullPage>(request.Context, request)) with
            {
                StatusCode = StatusCodes.Status507InsufficientStorage,
            };
        }
        finally
        {
            _underWay.TryRemove(form, out _);
        }
    }

    private async Task<DeskResponse> SubmitForm(DeskPage page, DeskRequest request, CancellationToken cancellation)
    {
        if (page.SkipsKeepingUnsavedText)
        {
            return await page.Handler(request, cancellation);
        }

        // A form has its page at the same path or at the one above.
        var above = page.RoutePattern[..page.RoutePattern.LastIndexOf('/')];
        var shownPage = All.Where(it =>
                it.HttpMethodName == "GET" && (it.RoutePattern == page.RoutePattern || it.RoutePattern == above)
            )
            .MaxBy(it => it.RoutePattern.Length);
        if (page.FindPublicTexts is not null && request.HasField(PersonalDataQuestion.Correct))
        {
            return await unsaved.ReopenSubmittedForm(request, shownPage!.Handler, cancellation) with
            {
                StatusCode = StatusCodes.Status422UnprocessableEntity,
            };
        }

        request = UnsavedForms.PrepareSubmittedForm(
            await pictures.StoreUploads(request, cancellation),
            isPage: shownPage?.RoutePattern == page.RoutePattern
        );
        var texts = page.FindPublicTexts is null ? null : await page.FindPublicTexts(request, cancellation);
        var question = texts is null ? null : await gate.AskAboutFindings(request, texts, cancellation);
        var response = question ?? await page.Handler(request, cancellation);
        await unsaved.KeepOrForgetText(request, response, cancellation);
        return response;
    }

    private async Task<DeskResponse> KeepTextAndShowFailure(DeskRequest request, CancellationToken cancellation)
    {
        await unsaved.StoreUnsavedText(request, cancellation);
        return await renderer.RenderDeskPage<NotSavedPage>(request.Context);
    }
}
