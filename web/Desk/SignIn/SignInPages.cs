using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Keys;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Web.Desk.Colleagues;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.SignInByMail;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.SignIn;

/// <summary>The model of the sign-in page.</summary>
/// <param name="Code">The code of the opened sign-in link; empty if there is none.</param>
/// <param name="Wanted">The path to return to after the sign-in.</param>
public sealed record SignInModel(string Code, string Wanted)
{
    /// <summary>Where the opened link leads; null if there is none.</summary>
    public SignInLinkTarget? Link { get; init; }

    /// <summary>Another person's session in this browser, which the link would end; null if there is none.</summary>
    public OtherSession? Other { get; init; }

    /// <summary>True if an app shows the page, and not the browser that the person will use tomorrow; null if that is unknown.</summary>
    public bool? IsWithinApp { get; init; } = false;

    /// <summary>The id of a passkey that the device still has, although it was removed here; else null.</summary>
    public string? RemovedPasskey { get; init; }
}

/// <summary>A session of somebody other than the person whom a link signs in.</summary>
/// <param name="Name">The name of its person.</param>
/// <param name="Home">The path of its first page.</param>
public sealed record OtherSession(string Name, string Home);

/// <summary>The model of the page that asks for a recent sign-in.</summary>
/// <param name="Wanted">The path to return to.</param>
/// <param name="HasPasskey">True if the caller has a passkey for this organisation.</param>
public sealed record ConfirmModel(string Wanted, bool HasPasskey)
{
    /// <summary>The address that can get a sign-in link; null if there is none.</summary>
    public string? SignInAddress { get; init; }
}

/// <summary>Sign-in, choice of organisation, and sign-out.</summary>
internal sealed class SignInPages(IGrainFactory grains, PageRenderer renderer, Passkeys passkeys) : IDeskSection
{
    /// <summary>The field with the organisation of the session to confirm; empty for the installation.</summary>
    public const string ConfirmedSession = "okt";

    /// <summary>The field of a form that has warned that it ends another person's session.</summary>
    public const string SwitchesPerson = "bytt";

    public ImmutableArray<DeskPage> Pages =>
        [
            new("signInPage", "GET", DeskLinks.SignIn, Role.None, Show),
            new("signIn", "POST", DeskLinks.SignIn, Role.None, SignIn),
            new("askForPasskey", "POST", SignInPaths.PasskeyChallenge, Role.None, AskForPasskey),
            new("signInWithPasskey", "POST", SignInPaths.Passkey, Role.None, SignInWithPasskey),
            new("choicePage", "GET", DeskLinks.Choice, Role.None, (it, _) => Choose(it)),
            new("signOut", "POST", DeskLinks.Routes.SignOut, Role.Reader, SignOut),
        ];

    /// <summary>
    /// Shows the page without using the link. Mail programs open links to scan them, so only the button signs in. A link that was used before opens the desk
    /// for somebody who is still signed in there: people keep it as their way to the desk.
    /// </summary>
    private async Task<DeskResponse> Show(DeskRequest request, CancellationToken cancellation)
    {
        var code = request.Query["kode"].FirstOrDefault() ?? "";
        var link = await LinkOf(code, cancellation);
        var wanted = link?.Page ?? request.Query["til"].FirstOrDefault() ?? "";
        if (link is not { Works: false })
        {
            SignInModel model = new(code, wanted)
            {
                Link = link,
                Other = await OtherSessionFor(request, link, cancellation),
                IsWithinApp = DeviceNames.IsWithinApp(request.Device),
            };
            return await renderer.Desk<SignInPage>(request.At, model);
        }

        return await CanSkip(request, link, cancellation)
            ? DeskResponse.To(link.Page ?? HomeOf(link.Organisation))
            : await renderer.Desk<SignInPage>(request.At.With(Ended(request, link)), new SignInModel("", wanted));
    }

    /// <summary>Returns the path to return to after the sign-in. Only paths of the desk are allowed, which prevents open redirects.</summary>
    public static string? Wanted(DeskRequest request)
    {
        var path = request.Text("til");
        var isDeskPath =
            path.StartsWith($"{DeskLinks.Choice}/", StringComparison.Ordinal) || path == DeskLinks.Operation;
        var isAllowed = isDeskPath && !path.Any(char.IsControl) && !path.Contains('\\', StringComparison.Ordinal);
        return isAllowed ? path : null;
    }

    /// <summary>The path to return to, if a session of the organisation can open it. People who work for two centres may sign in for the other.</summary>
    private static string? WantedOf(DeskRequest request, OrganisationId? organisation) =>
        Wanted(request) is { } path
        && (organisation is null || $"{path}/".StartsWith($"{HomeOf(organisation)}/", StringComparison.Ordinal))
            ? path
            : null;

    private async Task<DeskResponse> SignIn(DeskRequest request, CancellationToken cancellation)
    {
        var code = PastedLink.CodeIn(request.Line("kode", PastedLink.MaxLength));
        if (KeyId.In(code) is not { } id)
        {
            return await Refused(request);
        }

        var link = await LinkOf(code, cancellation);
        if (link?.Page is { } page)
        {
            request = request.WithFields(("til", page));
        }

        // A pasted link, or a page from before the other person signed in, has shown no warning yet.
        if (!request.Has(SwitchesPerson) && await OtherSessionFor(request, link, cancellation) is { } other)
        {
            SignInModel warning = new(code, request.Text("til")) { Link = link, Other = other };
            return await renderer.Desk<SignInPage>(request.At, warning);
        }

        var session = await grains
            .ApiKey(id)
            .SignIn(request.Command(), code, request.Made<KeyId>("key"), DeviceOf(request), cancellation);
        if (session.Succeeded || link is null)
        {
            return await SignedIn(request, session, cancellation);
        }

        return await CanSkip(request, link, cancellation)
            ? DeskResponse.To(WantedOf(request, link.Organisation) ?? HomeOf(link.Organisation))
            : await Refused(request, Ended(request, link));
    }

    /// <summary>Asks somebody who is signed in to confirm who they are.</summary>
    public async Task<DeskResponse> Confirm(DeskPage page, DeskRequest request, CancellationToken cancellation)
    {
        if (page.Method != "GET")
        {
            return await renderer.Desk<SessionExpiredPage>(request.At, request);
        }

        var ownPasskeys = await passkeys.Of(request.By, cancellation);
        var ownAddress = await grains.SignInAddresses.Own(request.By, cancellation);
        ConfirmModel model = new(request.Path, HasPasskey: !ownPasskeys.IsEmpty) { SignInAddress = ownAddress.Usable };
        return await renderer.Desk<ConfirmPage>(request.At, model);
    }

    /// <summary>Starts a sign-in with a passkey. Only one for the same organisation can confirm a session.</summary>
    private async Task<DeskResponse> AskForPasskey(DeskRequest request, CancellationToken cancellation)
    {
        var session = request.Has(ConfirmedSession)
            ? request.Sessions.FirstOrDefault(one => $"{one.Organisation}" == request.Text(ConfirmedSession))
            : null;
        var who =
            session is not null && KeyId.In(session.Key) is { } key
                ? (await grains.ApiKey(key).Authenticate(session.Key, cancellation)).Value
                : null;
        return DeskResponse.Of(
            await passkeys.Ask(request, who is null ? [] : await passkeys.Of(who, cancellation), cancellation)
        );
    }

    private async Task<DeskResponse> SignInWithPasskey(DeskRequest request, CancellationToken cancellation)
    {
        if (await passkeys.Verify(request, cancellation) is { } passkey)
        {
            var session = await grains
                .ApiKey(passkey)
                .SignInWithPasskey(request.Command(), request.Made<KeyId>("key"), DeviceOf(request), cancellation);
            return session.Succeeded
                ? await SignedIn(request, session, cancellation)
                : await Refused(request, request.At.Words.PasskeyEnded);
        }

        var removed = await passkeys.Removed(request, cancellation);
        return await Refused(
            request,
            removed is null ? request.At.Words.PasskeyTookTooLong : request.At.Words.PasskeyEnded,
            removed
        );
    }

    /// <summary>Shows the choice of organisations, or redirects if there is only one.</summary>
    private async Task<DeskResponse> Choose(DeskRequest request)
    {
        return request.Sessions switch
        {
            [] => DeskResponse.To(DeskLinks.SignIn),
            [{ Organisation: { } only }] => DeskResponse.To(DeskLinks.Of(only).Home),
            [_] => DeskResponse.To(DeskLinks.Operation),
            var several => await renderer.Desk<OrganisationChoicePage>(
                request.At,
                several.Select(session => session.Organisation).ToImmutableArray()
            ),
        };
    }

    /// <summary>Ends all sessions of this browser, so that none remain on a shared device.</summary>
    private async Task<DeskResponse> SignOut(DeskRequest request, CancellationToken cancellation)
    {
        foreach (var session in request.Sessions)
        {
            await End(request, session, cancellation);
        }

        return DeskResponse.To(DeskLinks.SignIn, SignInMessages.SignedOut) with
        {
            Ended = [.. request.Sessions],
        };
    }

    private static SessionDevice DeviceOf(DeskRequest request) =>
        new(DeviceNames.Of(request.Device), request.Has("delt"));

    private async Task<DeskResponse> SignedIn(
        DeskRequest request,
        Outcome<KeyView> session,
        CancellationToken cancellation
    )
    {
        if (!session.Succeeded)
        {
            return await Refused(request);
        }

        var organisation = session.Value.Request.Organisation;
        foreach (
            var replaced in request.Sessions.Where(before =>
                before.Organisation == organisation && KeyId.In(before.Key) != session.Value.Id
            )
        )
        {
            await End(request, replaced, cancellation);
        }

        return DeskResponse.To(
            WantedOf(request, organisation) ?? HomeOf(organisation),
            request.Has("delt") ? SignInMessages.SignedInOnSharedDevice : SignInMessages.SignedIn
        ) with
        {
            SignedIn = session.Value,
            IsShared = request.Has("delt"),
        };
    }

    private async Task End(DeskRequest request, BrowserSession session, CancellationToken cancellation)
    {
        if (
            KeyId.In(session.Key) is { } key
            && (await grains.ApiKey(key).Authenticate(session.Key, cancellation)).Value is { } who
        )
        {
            await grains.ApiKey(key).Revoke(request.Command($":end:{key}") with { By = who }, cancellation);
        }
    }

    private async Task<SignInLinkTarget?> LinkOf(string code, CancellationToken cancellation) =>
        KeyId.In(code) is { } id ? (await grains.ApiKey(id).LinkTarget(code, cancellation)).Value : null;

    /// <summary>True if this browser has what the link would give. People ask for a mailed link because their session is old.</summary>
    private async Task<bool> CanSkip(DeskRequest request, SignInLinkTarget link, CancellationToken cancellation)
    {
        var caller = await SignedInAt(request, link.Organisation, cancellation);
        return caller is not null && caller.Person == link.Person && !(link.IsMailed && caller.IsOldSession);
    }

    private async Task<OtherSession?> OtherSessionFor(
        DeskRequest request,
        SignInLinkTarget? link,
        CancellationToken cancellation
    )
    {
        if (link is not { Works: true })
        {
            return null;
        }

        var caller = await SignedInAt(request, link.Organisation, cancellation);
        if (caller is null || caller.Person == link.Person)
        {
            return null;
        }

        var name = await grains.PersonQueries.OwnName(caller, cancellation);
        return new(name ?? request.At.Words.MayDo(caller.Role), HomeOf(link.Organisation));
    }

    /// <summary>The caller of this browser's session for an organisation; null if it has no valid one.</summary>
    private async Task<Caller?> SignedInAt(
        DeskRequest request,
        OrganisationId? organisation,
        CancellationToken cancellation
    )
    {
        var session = request.Sessions.FirstOrDefault(it => it.Organisation == organisation);
        if (session is null || KeyId.In(session.Key) is not { } key)
        {
            return null;
        }

        var caller = await grains.ApiKey(key).Authenticate(session.Key, cancellation);
        return caller.Value;
    }

    private static string HomeOf(OrganisationId? organisation) =>
        organisation is null ? DeskLinks.Operation : DeskLinks.Of(organisation.Value).Home;

    private static string Ended(DeskRequest request, SignInLinkTarget link) =>
        link switch
        {
            { IsMailed: true } => request.At.Words.MailedLinkEnded,
            { Organisation: { } organisation } => request.At.Words.EndedLinkTo(request.At.Site.NameOf(organisation)),
            _ => request.At.Words.LinkEnded,
        };

    private async Task<DeskResponse> Refused(DeskRequest request, string? reason = null, string? removedPasskey = null)
    {
        var page = await renderer.Desk<SignInPage>(
            request.At.With(reason ?? request.At.Words.LinkEnded),
            new SignInModel("", request.Text("til")) { RemovedPasskey = removedPasskey }
        );
        return page with { Status = 401, CountsAsGuess = true };
    }
}
