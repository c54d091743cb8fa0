using System.Collections.Concurrent;
using System.Collections.Immutable;
using Microsoft.AspNetCore.Http;
using NetworkBackend.Callers;
using NetworkBackend.Journals;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Pictures;
using NetworkBackend.Web.Desk.SignIn;
using NetworkBackend.Web.Desk.UnsavedTexts;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Desk;

/// <summary>The desk, where organisations' staff work. Stateless for visitors, and thread-safe.</summary>
internal sealed partial class DeskPages(
    IEnumerable<IDeskSection> sections, IGrainFactory grains, PageRenderer renderer, SiteDirectory directory, SignInPages signIn, UnsavedForms unsaved,
    PictureUploads pictures) : ISingleton
{
    /// <summary>The name of the public registration form, which has its own rate limit.</summary>
    public const string SignUpName = "signUp";

    private readonly ConcurrentDictionary<string, Lazy<Task<DeskResponse>>> underWay = new();

    /// <summary>All pages and forms.</summary>
    public ImmutableArray<DeskPage> All { get; } = [.. sections.SelectMany(it => it.Pages)];

    /// <summary>Handles a request after checking the permissions.</summary>
    /// <param name="page">The requested page or form.</param>
    /// <param name="language">The language of the interface: <c>nb</c> or <c>nn</c>.</param>
    /// <param name="host">The public scheme and host.</param>
    /// <param name="now">The current time.</param>
    /// <param name="request">Creates the request from the site's context and the desk's texts.</param>
    /// <param name="cancellation">Cancels the call.</param>
    public async Task<DeskResponse> Answer(
        DeskPage page, string language, string host, DateTimeOffset now, Func<SiteContext, DeskWords, DeskRequest> request, CancellationToken cancellation)
    {
        SiteContext bare = new(SiteWords.In(language), host, "/desk", now);
        try
        {
            return await Admit(page, request(await directory.WithNames(bare, cancellation), DeskWords.In(language)), cancellation);
        }
        catch (Exception e) when (page.InOutage is { } instead && e is StorageException or TimeoutException or OrleansException
            && request(bare, DeskWords.In(language)) is { By.IsOperator: true } it)
        {
            return await instead(it, cancellation);
        }
    }

    private async Task<DeskResponse> Admit(DeskPage page, DeskRequest it, CancellationToken cancellation)
    {
        it = it with { At = it.At with { WorksForSeveral = it.Sessions.Count > 1 } };
        var may = page.Least == Role.None || (it.At.Organisation is { } organisation
            ? it.By.IsOperator || (it.By.Organisation == organisation && it.By.Role >= page.Least) : it.By.Role >= page.Least);
        if (may && (it.At.Organisation is { } named ? it.At.Site.Names.ContainsKey(named) : !page.IsOfAnOrganisation))
        {
            if (!page.NeedsRecentSignIn || await signIn.IsRecent(it, cancellation))
            {
                return await Do(page, it, cancellation);
            }

            await unsaved.Keep(it, null, cancellation);
            return page.Method == "GET" ? await signIn.Confirm(it, cancellation)
                : (await renderer.Desk<SessionExpiredPage>(it.At, it)) with { Status = 401 };
        }

        // An expired session must not take precedence over an operator's valid one.
        ImmutableArray<BrowserSession> ended = it.By.Role == Role.None && it.At.Organisation is { } whose
            ? [.. it.Sessions.Where(session => session.Organisation == whose)] : [];
        return it.By.Role != Role.None && (it.By.Organisation == it.At.Organisation || it.By.IsOperator)
            ? (await renderer.Desk<NoAccessPage>(it.At)) with { Status = 403 }
            : page.Method == "GET" ? DeskResponse.To(ended.Length > 0 && it.Sessions.Any(session => session.Organisation is null) ? it.Path
                : $"{DeskLinks.SignIn}?til={it.Path}") with { Ended = ended }
            : (await renderer.Desk<SessionExpiredPage>(it.At, it)) with { Status = 401, Ended = ended };
    }

    /// <summary>Handles a form. A duplicate that arrives while the first is being processed, e.g. after a double click, gets the same response.</summary>
    private async Task<DeskResponse> Do(DeskPage page, DeskRequest it, CancellationToken cancellation)
    {
        if (page.Method == "GET")
        {
            return await unsaved.Open(it, asked => page.Answer(asked, cancellation), cancellation);
        }

        var form = it.Digest();
        try
        {
            return await underWay.GetOrAdd(form, _ => new(() => AskOrAnswer(page, it, cancellation))).Value;
        }
        catch (FieldTooLongException e)
        {
            await unsaved.Keep(it, null, cancellation);
            return await renderer.Desk<TooLongPage>(it.At.With(it.At.Words.TooLong(e)));
        }
        catch (StorageException e) when (e.IsFull && it.By.Role != Role.None)
        {
            return (await renderer.Desk<ServerFullPage>(it.At, it)) with { Status = StatusCodes.Status507InsufficientStorage };
        }
        finally
        {
            underWay.TryRemove(form, out _);
        }
    }
}
