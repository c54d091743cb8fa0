using System.Collections.Concurrent;
using System.Collections.Immutable;
using Microsoft.AspNetCore.Http;
using NetworkBackend.Callers;
using NetworkBackend.Journals;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Pasting;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.Pictures;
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
    private readonly ConcurrentDictionary<string, Lazy<Task<DeskResponse>>> underWay = new();

    /// <summary>All pages and forms.</summary>
    public ImmutableArray<DeskPage> All { get; } = [.. sections.SelectMany(it => it.Pages)];

    /// <summary>Handles a request after checking the permissions.</summary>
    /// <param name="page">The requested page or form.</param>
    /// <param name="language">What the request says about the language of the interface.</param>
    /// <param name="host">The public scheme and host.</param>
    /// <param name="request">Creates the request from the site's context and the desk's texts.</param>
    public async Task<DeskResponse> Answer(
        DeskPage page,
        DeskLanguage language,
        string host,
        DateTimeOffset now,
        Func<SiteContext, DeskWords, DeskRequest> request,
        CancellationToken cancellation
    )
    {
        SiteContext Bare(string tag) => new(SiteWords.In(tag), host, DeskLinks.Choice, now);
        var bare = request(Bare(language.OfRequest), DeskWords.In(language.OfRequest));
        try
        {
            var isOfStaff = page.Least != Role.None && bare.By is { Person: not null, Organisation: not null };
            var tag = isOfStaff ? await language.Resolve(bare.By, grains, cancellation) : language.OfRequest;
            return await Admit(
                page,
                request(await directory.WithNames(Bare(tag), cancellation), DeskWords.In(tag)),
                cancellation
            );
        }
        catch (Exception e)
            when (page.InOutage is { } instead
                && e is StorageException or TimeoutException or OrleansException
                && bare.By.IsOperator
            )
        {
            return await instead(bare, cancellation);
        }
    }

    /// <summary>Many forms are sent to a path that has no page, so the language links of their responses lead to the start page.</summary>
    private string AddressOf(DeskPage page, DeskContext at) =>
        All.Any(it => it.Method == "GET" && it.Pattern == page.Pattern)
            ? at.Address
            : $"{DeskLinks.Choice}/{at.Organisation}".TrimEnd('/');

    private async Task<DeskResponse> Admit(DeskPage page, DeskRequest request, CancellationToken cancellation)
    {
        var context = request.At with
        {
            WorksForSeveral = request.Sessions.Count > 1,
            Grains = grains,
            Address = AddressOf(page, request.At),
            ForgetsForm = page.HasPersonalData,
        };
        request = request with { At = context };
        if (!HasRequiredRole(page, request) || !HasValidOrganisation(page, request))
        {
            return await Refuse(page, request);
        }

        // Only staff have editors, and converting their texts is much work.
        var form = page.Least == Role.None ? request.Form : EditedTexts.Applied(request.Form);
        if (form is null)
        {
            return await NotSaved(request.With(request.At.Words.TooLong(new(EditedTexts.Limit))), cancellation);
        }

        request = request with { At = request.At with { Form = form } };
        if (!page.NeedsRecentSignIn || !request.By.IsOldSession)
        {
            return await Do(page, request, cancellation);
        }

        await unsaved.Keep(request, cancellation);
        return await signIn.Confirm(page, request, cancellation) with { Status = StatusCodes.Status401Unauthorized };
    }

    private static bool HasRequiredRole(DeskPage page, DeskRequest request)
    {
        if (page.Least == Role.None)
        {
            return true;
        }

        return request.At.Organisation is { } organisation
            ? request.By.IsOperator || (request.By.Organisation == organisation && request.By.Role >= page.Least)
            : request.By.Role >= page.Least;
    }

    private static bool HasValidOrganisation(DeskPage page, DeskRequest request) =>
        request.At.Organisation is { } named ? request.At.Site.Names.ContainsKey(named) : !page.IsOfAnOrganisation;

    private async Task<DeskResponse> Refuse(DeskPage page, DeskRequest request)
    {
        var by = request.By;
        var organisation = request.At.Organisation;
        if (by.Role != Role.None && (by.Organisation == organisation || by.IsOperator))
        {
            return await renderer.Desk<NoAccessPage>(request.At) with { Status = StatusCodes.Status403Forbidden };
        }

        // An expired session must not take precedence over an operator's valid one.
        ImmutableArray<BrowserSession> ended =
            by.Role == Role.None && organisation is not null
                ? [.. request.Sessions.Where(it => it.Organisation == organisation)]
                : [];
        var next =
            !ended.IsEmpty && request.Sessions.Any(it => it.Organisation is null)
                ? request.Path
                : $"{DeskLinks.SignIn}?til={request.Path}";
        if (page.Method == "GET")
        {
            return DeskResponse.To(next) with { Ended = ended };
        }

        return await renderer.Desk<SessionExpiredPage>(request.At, request) with
        {
            Status = StatusCodes.Status401Unauthorized,
            Ended = ended,
        };
    }

    /// <summary>Handles a form. A duplicate that arrives while the first is being processed, e.g. after a double click, gets the same response.</summary>
    private async Task<DeskResponse> Do(DeskPage page, DeskRequest request, CancellationToken cancellation)
    {
        if (page.Method == "GET")
        {
            return await unsaved.Open(request, page.Answer, cancellation);
        }

        var form = request.Digest();
        try
        {
            return !page.KnowsButtonIn(request.Form)
                ? await NotSaved(request.With(request.At.Words.UnknownButton), cancellation)
                : await underWay.GetOrAdd(form, _ => new(() => Submit(page, request, cancellation))).Value;
        }
        catch (FieldTooLongException e)
        {
            return await NotSaved(request.With(request.At.Words.TooLong(e)), cancellation);
        }
        catch (StorageException e) when (e.IsFull && request.By.Role != Role.None)
        {
            return (await renderer.Desk<ServerFullPage>(request.At, request)) with
            {
                Status = StatusCodes.Status507InsufficientStorage,
            };
        }
        finally
        {
            underWay.TryRemove(form, out _);
        }
    }

    private async Task<DeskResponse> Submit(DeskPage page, DeskRequest request, CancellationToken cancellation)
    {
        if (page.KeepsNothing)
        {
            return await page.Answer(request, cancellation);
        }

        // A form has its page at the same path or at the one above.
        var above = page.Pattern[..page.Pattern.LastIndexOf('/')];
        var shown = All.Where(it => it.Method == "GET" && (it.Pattern == page.Pattern || it.Pattern == above))
            .MaxBy(it => it.Pattern.Length);
        if (page.Publishes is not null && request.Has(PersonalDataQuestion.Correct))
        {
            return await unsaved.Reopen(request, shown!.Answer, cancellation) with
            {
                Status = StatusCodes.Status422UnprocessableEntity,
            };
        }

        request = UnsavedForms.Receive(
            await pictures.Store(request, cancellation),
            isPage: shown?.Pattern == page.Pattern
        );
        var texts = page.Publishes is null ? null : await page.Publishes(request, cancellation);
        var question = texts is null ? null : await gate.Ask(request, texts, cancellation);
        var response = question ?? await page.Answer(request, cancellation);
        await unsaved.After(request, response, cancellation);
        return response;
    }

    private async Task<DeskResponse> NotSaved(DeskRequest request, CancellationToken cancellation)
    {
        await unsaved.Keep(request, cancellation);
        return await renderer.Desk<NotSavedPage>(request.At);
    }
}
