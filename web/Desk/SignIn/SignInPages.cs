using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Keys;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.SignInByMail;
using NetworkBackend.Web.Desk.UnsavedTexts;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.SignIn;

/// <summary>The model of the sign-in page.</summary>
/// <param name="Code">The code of the opened sign-in link; empty if there is none.</param>
/// <param name="Wanted">The path to return to after the sign-in.</param>
public sealed record SignInModel(string Code, string Wanted)
{
    /// <summary>Where the opened link leads; null if there is none.</summary>
    public SignInLinkTarget? Link { get; init; }

    /// <summary>True if an app shows the page, and not the browser that the person will use tomorrow; null if that is unknown.</summary>
    public bool? IsWithinApp { get; init; } = false;

    /// <summary>The id of a passkey that the device still has, although it was removed here; else null.</summary>
    public string? RemovedPasskey { get; init; }
}

/// <summary>The model of the page that asks for a recent sign-in.</summary>
/// <param name="Wanted">The path to return to.</param>
/// <param name="HasPasskey">True if the caller has a passkey for this organisation.</param>
public sealed record ConfirmModel(string Wanted, bool HasPasskey)
{
    /// <summary>True if the caller has typed an answer to a joint text, which is kept.</summary>
    public bool HasAnswer { get; init; }

    /// <summary>The confirmed address for a link that only answers; null if no such link would help.</summary>
    public string? Address { get; init; }

    /// <summary>The address that can get a sign-in link; null if there is none.</summary>
    public string? SignInAddress { get; init; }
}

/// <summary>Sign-in, choice of organisation, and sign-out.</summary>
internal sealed class SignInPages(IGrainFactory grains, PageRenderer renderer, Passkeys passkeys) : IDeskSection
{
    /// <summary>The field with the organisation of the session to confirm; empty for the installation.</summary>
    public const string ConfirmedSession = "okt";

    private const string CodeParameter = "kode=";

    public ImmutableArray<DeskPage> Pages =>
        [
            new("signInPage", "GET", "/logg-inn", Role.None, Show),
            new("signIn", "POST", "/logg-inn", Role.None, SignIn),
            new("askForPasskey", "POST", "/logg-inn/passnokkel/start", Role.None, AskForPasskey),
            new("signInWithPasskey", "POST", "/logg-inn/passnokkel", Role.None, SignInWithPasskey),
            new("choicePage", "GET", "/desk", Role.None, (it, _) => Choose(it)),
            new("signOut", "POST", "/desk/{organisation}/logg-ut", Role.Reader, SignOut),
        ];

    /// <summary>
    /// Shows the page without using the link. Mail programs open links to scan them, so only the button signs in. A link that was used before opens the desk
    /// for somebody who is still signed in there: people keep it as their way to the desk.
    /// </summary>
    private async Task<DeskResponse> Show(DeskRequest it, CancellationToken cancellation)
    {
        var code = it.Query["kode"].FirstOrDefault() ?? "";
        var link = await LinkOf(code, cancellation);
        var wanted = link?.Page ?? it.Query["til"].FirstOrDefault() ?? "";
        if (link is not { Works: false })
        {
            SignInModel model = new(code, wanted) { Link = link, IsWithinApp = DeviceNames.IsWithinApp(it.Device) };
            return await renderer.Desk<SignInPage>(it.At, model);
        }

        return await CanSkip(it, link, cancellation)
            ? DeskResponse.To(link.Page ?? HomeOf(link.Organisation))
            : await renderer.Desk<SignInPage>(it.At.With(Ended(it, link)), new SignInModel("", wanted));
    }

    /// <summary>Returns the path to return to after the sign-in. Only paths of the desk are allowed, which prevents open redirects.</summary>
    public static string? Wanted(DeskRequest it) =>
        it.Text("til") is var there
        && (there.StartsWith("/desk/", StringComparison.Ordinal) || there == DeskLinks.Operation)
        && !there.Any(char.IsControl)
        && !there.Contains('\\', StringComparison.Ordinal)
            ? there
            : null;

    /// <summary>The path to return to, if a session of the organisation can open it. People who work for two centres may sign in for the other.</summary>
    private static string? WantedOf(DeskRequest it, OrganisationId? organisation) =>
        Wanted(it) is { } there
        && (organisation is null || $"{there}/".StartsWith($"{HomeOf(organisation)}/", StringComparison.Ordinal))
            ? there
            : null;

    private async Task<DeskResponse> SignIn(DeskRequest it, CancellationToken cancellation)
    {
        // People can also paste the complete link, or only its code.
        var typed = it.Line("kode", 500);
        var code = typed.LastIndexOf(CodeParameter, StringComparison.Ordinal) is >= 0 and var at
            ? typed[(at + CodeParameter.Length)..]
            : typed;
        if (KeyId.In(code) is not { } id)
        {
            return await Refused(it);
        }

        var link = await LinkOf(code, cancellation);
        if (link?.Page is { } page)
        {
            it = it.WithFields(("til", page));
        }

        var session = await grains
            .ApiKey(id)
            .SignIn(it.Command(), code, it.Made<KeyId>("key"), DeviceOf(it), cancellation);
        if (session.Succeeded || link is null)
        {
            return await SignedIn(it, session, cancellation);
        }

        return await CanSkip(it, link, cancellation)
            ? DeskResponse.To(WantedOf(it, link.Organisation) ?? HomeOf(link.Organisation))
            : await Refused(it, Ended(it, link));
    }

    /// <summary>Asks somebody who is signed in to confirm who they are.</summary>
    public async Task<DeskResponse> Confirm(DeskPage page, DeskRequest request, CancellationToken cancellation)
    {
        var ownPasskeys = await passkeys.Of(request.By, cancellation);
        var ownAddress = await grains.SignInAddresses.Own(request.By, cancellation);
        ConfirmModel model = new(request.Path, HasPasskey: !ownPasskeys.IsEmpty) { SignInAddress = ownAddress.Usable };
        if (page.Method == "GET")
        {
            return await renderer.Desk<ConfirmPage>(request.At, model);
        }

        if (!page.AcceptsMailedLink || FormOrigin.In(request) is not { } origin)
        {
            return await renderer.Desk<SessionExpiredPage>(request.At, request);
        }

        var mail = await grains.Attention.Mail(request.By, request.Organisation, cancellation);
        return await renderer.Desk<ConfirmPage>(
            request.At,
            model with
            {
                Wanted = origin.Page,
                HasAnswer = true,
                Address = mail is { IsAvailable: true, IsConfirmed: true } ? mail.Address : null,
            }
        );
    }

    /// <summary>Starts a sign-in with a passkey. Only one for the same organisation can confirm a session.</summary>
    private async Task<DeskResponse> AskForPasskey(DeskRequest it, CancellationToken cancellation)
    {
        var session = it.Has(ConfirmedSession)
            ? it.Sessions.FirstOrDefault(one => $"{one.Organisation}" == it.Text(ConfirmedSession))
            : null;
        var who =
            session is not null && KeyId.In(session.Key) is { } key
                ? (await grains.ApiKey(key).Authenticate(session.Key, cancellation)).Value
                : null;
        return DeskResponse.Of(
            await passkeys.Ask(it, who is null ? [] : await passkeys.Of(who, cancellation), cancellation)
        );
    }

    private async Task<DeskResponse> SignInWithPasskey(DeskRequest it, CancellationToken cancellation)
    {
        if (await passkeys.Verify(it, cancellation) is { } passkey)
        {
            var session = await grains
                .ApiKey(passkey)
                .SignInWithPasskey(it.Command(), it.Made<KeyId>("key"), DeviceOf(it), cancellation);
            return session.Succeeded
                ? await SignedIn(it, session, cancellation)
                : await Refused(it, it.At.Words.PasskeyEnded);
        }

        var removed = await passkeys.Removed(it, cancellation);
        return await Refused(it, removed is null ? it.At.Words.PasskeyTookTooLong : it.At.Words.PasskeyEnded, removed);
    }

    /// <summary>Shows the choice of organisations, or redirects if there is only one.</summary>
    private async Task<DeskResponse> Choose(DeskRequest it)
    {
        return it.Sessions switch
        {
            [] => DeskResponse.To(DeskLinks.SignIn),
            [{ Organisation: { } only }] => DeskResponse.To($"/desk/{only}"),
            [_] => DeskResponse.To(DeskLinks.Operation),
            var several => await renderer.Desk<OrganisationChoicePage>(
                it.At,
                several.Select(session => session.Organisation).ToImmutableArray()
            ),
        };
    }

    /// <summary>Ends all sessions of this browser, so that none remain on a shared device.</summary>
    private async Task<DeskResponse> SignOut(DeskRequest it, CancellationToken cancellation)
    {
        foreach (var session in it.Sessions)
        {
            await End(it, session, cancellation);
        }

        return DeskResponse.To(DeskLinks.SignIn, "ute") with
        {
            Ended = [.. it.Sessions],
        };
    }

    private static SessionDevice DeviceOf(DeskRequest it) => new(DeviceNames.Of(it.Device), it.Has("delt"));

    private async Task<DeskResponse> SignedIn(DeskRequest it, Outcome<KeyView> session, CancellationToken cancellation)
    {
        if (!session.Succeeded)
        {
            return await Refused(it);
        }

        var organisation = session.Value.Request.Organisation;
        foreach (
            var replaced in it.Sessions.Where(before =>
                before.Organisation == organisation && KeyId.In(before.Key) != session.Value.Id
            )
        )
        {
            await End(it, replaced, cancellation);
        }

        return DeskResponse.To(
            WantedOf(it, organisation) ?? HomeOf(organisation),
            it.Has("delt") ? "innlogget-delt" : "innlogget"
        ) with
        {
            SignedIn = session.Value,
            IsShared = it.Has("delt"),
        };
    }

    private async Task End(DeskRequest it, BrowserSession session, CancellationToken cancellation)
    {
        if (
            KeyId.In(session.Key) is { } key
            && (await grains.ApiKey(key).Authenticate(session.Key, cancellation)).Value is { } who
        )
        {
            await grains.ApiKey(key).Revoke(it.Command($":end:{key}") with { By = who }, cancellation);
        }
    }

    private async Task<SignInLinkTarget?> LinkOf(string code, CancellationToken cancellation) =>
        KeyId.In(code) is { } id ? (await grains.ApiKey(id).LinkTarget(code, cancellation)).Value : null;

    /// <summary>True if this browser has what the link would give. People ask for a mailed link because their session is old.</summary>
    private async Task<bool> CanSkip(DeskRequest request, SignInLinkTarget link, CancellationToken cancellation)
    {
        var session = request.Sessions.FirstOrDefault(it => it.Organisation == link.Organisation);
        if (session is null || KeyId.In(session.Key) is not { } key)
        {
            return false;
        }

        var caller = await grains.ApiKey(key).Authenticate(session.Key, cancellation);
        return caller.Succeeded && !(link.IsMailed && caller.Value.IsOldSession);
    }

    private static string HomeOf(OrganisationId? organisation) =>
        organisation is null ? DeskLinks.Operation : $"/desk/{organisation}";

    private static string Ended(DeskRequest it, SignInLinkTarget link) =>
        link switch
        {
            { IsMailed: true } => it.At.Words.MailedLinkEnded,
            { Organisation: { } organisation } => it.At.Words.EndedLinkTo(it.At.Site.NameOf(organisation)),
            _ => it.At.Words.LinkEnded,
        };

    private async Task<DeskResponse> Refused(DeskRequest it, string? reason = null, string? removedPasskey = null) =>
        (
            await renderer.Desk<SignInPage>(
                it.At.With(reason ?? it.At.Words.LinkEnded),
                new SignInModel("", it.Text("til")) { RemovedPasskey = removedPasskey }
            )
        ) with
        {
            Status = 401,
            CountsAsGuess = true,
        };
}
