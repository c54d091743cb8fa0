using NetworkBackend.Keys;
using NetworkBackend.Web.Desk.Colleagues;
using NetworkBackend.Web.Desk.Demo;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.SignInByMail;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.SignIn;

/// <summary>The model of the sign-in page.</summary>
/// <param name="SignInCode">The code of the opened sign-in link; empty if there is none.</param>
/// <param name="ReturnPath">The path to return to after the sign-in.</param>
public sealed record SignInModel(string SignInCode, string ReturnPath)
{
    /// <summary>Where the opened link leads; null if there is none.</summary>
    public SignInLinkTarget? LinkTarget { get; init; }

    /// <summary>Another person's session in this browser, which the link would end; null if there is none.</summary>
    public OtherSession? OtherPersonsSession { get; init; }

    /// <summary>
    /// True if an app shows the page, and not the browser that the person will use tomorrow; null if that is unknown.
    /// </summary>
    public bool? IsInAppBrowser { get; init; } = false;

    /// <summary>The id of a passkey that the device still has, although it was removed here; else null.</summary>
    public string? RemovedPasskeyId { get; init; }
}

/// <summary>A session of somebody other than the person whom a link signs in.</summary>
/// <param name="HomePath">The path of its first page.</param>
public sealed record OtherSession(string PersonName, string HomePath);

/// <summary>The model of the page that asks for a recent sign-in.</summary>
/// <param name="HasPasskey">True if the caller has a passkey for this organisation.</param>
public sealed record ConfirmIdentityModel(string ReturnPath, bool HasPasskey)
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
            new("signInPage", "GET", DeskLinks.SignIn, Role.None, ShowSignInPage),
            new("signIn", "POST", DeskLinks.SignIn, Role.None, SignInWithLinkCode),
            new("askForPasskey", "POST", SignInPaths.PasskeyChallenge, Role.None, BeginPasskeySignIn),
            new("signInWithPasskey", "POST", SignInPaths.Passkey, Role.None, SignInWithPasskey),
            new("choicePage", "GET", DeskLinks.Choice, Role.None, (it, _) => ShowOrganisationChoice(it)),
            new("signOut", "POST", DeskLinks.Routes.SignOut, Role.Reader, SignOut),
        ];

    /// <summary>
    /// Shows the page without using the link. Mail programs open links to scan them, so only the button signs in. A
    /// link that was used before opens the desk for somebody who is still signed in there: people keep it as their way
    /// to the desk.
    /// </summary>
    private async Task<DeskResponse> ShowSignInPage(DeskRequest request, CancellationToken cancellation)
    {
        var code = request.Query["kode"].FirstOrDefault() ?? "";
        var link = await FindLinkTarget(code, cancellation);
        var wanted = link?.Page ?? request.Query["til"].FirstOrDefault() ?? "";
        if (link is not { Works: false })
        {
            SignInModel model = new(code, wanted)
            {
                LinkTarget = link,
                OtherPersonsSession = await FindOtherPersonsSession(request, link, cancellation),
                IsInAppBrowser = DeviceNames.IsInAppBrowser(request.UserAgent),
            };
            return await renderer.RenderDeskPage<SignInPage>(request.Context, model);
        }

        return await CanSkipSignIn(request, link, cancellation)
            ? DeskResponse.Redirect(link.Page ?? HomePathOf(link.Organisation))
            : await renderer.RenderDeskPage<SignInPage>(
                request.Context.WithError(EndedLinkMessage(request, link)),
                new SignInModel("", wanted)
            );
    }

    /// <summary>
    /// Returns the path to return to after the sign-in. Only paths of the desk are allowed, which prevents open
    /// redirects.
    /// </summary>
    public static string? ReadReturnPath(DeskRequest request)
    {
        var path = request.ReadText("til");
        var isDeskPath =
            path.StartsWith($"{DeskLinks.Choice}/", StringComparison.Ordinal)
            || $"{path}/".StartsWith($"{DeskLinks.Operation}/", StringComparison.Ordinal);
        var isAllowed = isDeskPath && !path.Any(char.IsControl) && !path.Contains('\\', StringComparison.Ordinal);
        return isAllowed ? path : null;
    }

    /// <summary>
    /// The path to return to, if a session of the organisation can open it. People who work for two centres may sign in
    /// for the other.
    /// </summary>
    private static string? ReturnPathForOrganisation(DeskRequest request, OrganisationId? organisation) =>
        ReadReturnPath(request) is { } path && (organisation is null || IsAtDeskOf(organisation, path)) ? path : null;

    private static bool IsAtDeskOf(OrganisationId? organisation, string link)
    {
        var path = link.Split('#')[0];
        return $"{path}/".StartsWith($"{HomePathOf(organisation)}/", StringComparison.Ordinal);
    }

    private async Task<DeskResponse> SignInWithLinkCode(DeskRequest request, CancellationToken cancellation)
    {
        var pasted = request.ReadLine("kode", PastedLink.MaxLength);
        var code = PastedLink.ExtractCode(pasted);
        if (KeyId.In(code) is not { } id)
        {
            return await ShowFailedSignIn(request);
        }

        // The demo's code would otherwise sign in to only the first of its centres.
        if (pasted.Contains($"{DemoPaths.SignIn}?", StringComparison.Ordinal))
        {
            var isEnglish = pasted.Contains($"{DeskLanguage.Parameter}=en", StringComparison.Ordinal);
            return DeskResponse.Redirect(DemoSignInPages.SignInPathFor(code, isEnglish ? "en" : "nb"));
        }

        var link = await FindLinkTarget(code, cancellation);
        if (link?.Page is { } page)
        {
            request = request.WithFields(("til", page));
        }

        // A pasted link, or a page from before the other person signed in, has shown no warning yet.
        if (
            !request.HasField(SwitchesPerson) && await FindOtherPersonsSession(request, link, cancellation) is { } other
        )
        {
            SignInModel warning = new(code, request.ReadText("til")) { LinkTarget = link, OtherPersonsSession = other };
            return await renderer.RenderDeskPage<SignInPage>(request.Context, warning);
        }

        var session = await grains
            .ApiKey(id)
            .SignIn(request.CreateCommand(), code, request.DeriveId<KeyId>("key"), DeviceOf(request), cancellation);
        if (session.Succeeded || link is null)
        {
            return await CompleteSignIn(request, session, cancellation);
        }

        return await CanSkipSignIn(request, link, cancellation)
            ? DeskResponse.Redirect(
                ReturnPathForOrganisation(request, link.Organisation) ?? HomePathOf(link.Organisation)
            )
            : await ShowFailedSignIn(request, EndedLinkMessage(request, link));
    }

    /// <summary>Asks somebody who is signed in to confirm who they are.</summary>
    public async Task<DeskResponse> AskToConfirmIdentity(
        DeskPage page,
        DeskRequest request,
        CancellationToken cancellation
    )
    {
        if (page.HttpMethodName != "GET")
        {
            return await renderer.RenderDeskPage<SessionExpiredPage>(request.Context, request);
        }

        var ownPasskeys = await passkeys.ListForCaller(request.By, cancellation);
        var ownAddress = await grains.SignInAddresses.GetOwnAddress(request.By, cancellation);
        ConfirmIdentityModel model = new(request.Path, HasPasskey: !ownPasskeys.IsEmpty)
        {
            SignInAddress = ownAddress.Usable,
        };
        return await renderer.RenderDeskPage<ConfirmPage>(request.Context, model);
    }

    /// <summary>Starts a sign-in with a passkey. Only one for the same organisation can confirm a session.</summary>
    private async Task<DeskResponse> BeginPasskeySignIn(DeskRequest request, CancellationToken cancellation)
    {
        var session = request.HasField(ConfirmedSession)
            ? request.BrowserSessions.FirstOrDefault(one => $"{one.Organisation}" == request.ReadText(ConfirmedSession))
            : null;
        var who =
            session is not null && KeyId.In(session.SessionKey) is { } key
                ? (await grains.ApiKey(key).Authenticate(session.SessionKey, cancellation)).Value
                : null;
        return DeskResponse.FromPasskeyChallenge(
            await passkeys.BeginSignIn(
                request,
                who is null ? [] : await passkeys.ListForCaller(who, cancellation),
                cancellation
            )
        );
    }

    private async Task<DeskResponse> SignInWithPasskey(DeskRequest request, CancellationToken cancellation)
    {
        if (await passkeys.VerifySignIn(request, cancellation) is { } passkey)
        {
            var session = await grains
                .ApiKey(passkey)
                .SignInWithPasskey(
                    request.CreateCommand(),
                    request.DeriveId<KeyId>("key"),
                    DeviceOf(request),
                    cancellation
                );
            return session.Succeeded
                ? await CompleteSignIn(request, session, cancellation)
                : await ShowFailedSignIn(request, request.Context.Words.PasskeyEnded);
        }

        var removed = await passkeys.FindRemovedPasskeyId(request, cancellation);
        return await ShowFailedSignIn(
            request,
            removed is null ? request.Context.Words.PasskeyTookTooLong : request.Context.Words.PasskeyEnded,
            removed
        );
    }

    /// <summary>Shows the choice of organisations, or redirects if there is only one.</summary>
    private async Task<DeskResponse> ShowOrganisationChoice(DeskRequest request)
    {
        return request.BrowserSessions switch
        {
            [] => DeskResponse.Redirect(DeskLinks.SignIn),
            [{ Organisation: { } onlyOrganisation }] => DeskResponse.Redirect(DeskLinks.Of(onlyOrganisation).HomePath),
            [_] => DeskResponse.Redirect(DeskLinks.Operation),
            var several => await renderer.RenderDeskPage<OrganisationChoicePage>(
                request.Context,
                several.Select(session => session.Organisation).ToImmutableArray()
            ),
        };
    }

    /// <summary>Ends all sessions of this browser, so that none remain on a shared device.</summary>
    private async Task<DeskResponse> SignOut(DeskRequest request, CancellationToken cancellation)
    {
        foreach (var session in request.BrowserSessions)
        {
            await EndSession(request, session, cancellation);
        }

        return DeskResponse.Redirect(DeskLinks.SignIn, SignInMessages.SignedOut) with
        {
            EndedSessions = [.. request.BrowserSessions],
        };
    }

    private static SessionDevice DeviceOf(DeskRequest request) =>
        new(DeviceNames.FromUserAgent(request.UserAgent), request.HasField("delt"));

    private async Task<DeskResponse> CompleteSignIn(
        DeskRequest request,
        Outcome<KeyView> session,
        CancellationToken cancellation
    )
    {
        if (!session.Succeeded)
        {
            return await ShowFailedSignIn(request);
        }

        var organisation = session.Value.Request.Organisation;
        foreach (
            var replaced in request.BrowserSessions.Where(before =>
                before.Organisation == organisation && KeyId.In(before.SessionKey) != session.Value.Id
            )
        )
        {
            await EndSession(request, replaced, cancellation);
        }

        return DeskResponse.Redirect(
            ReturnPathForOrganisation(request, organisation) ?? HomePathOf(organisation),
            request.HasField("delt") ? SignInMessages.SignedInOnSharedDevice : SignInMessages.SignedIn
        ) with
        {
            NewSession = session.Value,
            IsSharedDevice = request.HasField("delt"),
        };
    }

    private async Task EndSession(DeskRequest request, BrowserSession session, CancellationToken cancellation)
    {
        if (
            KeyId.In(session.SessionKey) is { } key
            && (await grains.ApiKey(key).Authenticate(session.SessionKey, cancellation)).Value is { } who
        )
        {
            await grains.ApiKey(key).Revoke(request.CreateCommand($":end:{key}") with { By = who }, cancellation);
        }
    }

    private async Task<SignInLinkTarget?> FindLinkTarget(string code, CancellationToken cancellation) =>
        KeyId.In(code) is { } id ? (await grains.ApiKey(id).GetSignInLinkTarget(code, cancellation)).Value : null;

    /// <summary>
    /// True if this browser has what the link would give. People ask for a mailed link because their session is old.
    /// </summary>
    private async Task<bool> CanSkipSignIn(DeskRequest request, SignInLinkTarget link, CancellationToken cancellation)
    {
        var caller = await FindSignedInCaller(request, link.Organisation, cancellation);
        return caller is not null && caller.Person == link.Person && !(link.IsMailed && caller.IsOldSession);
    }

    private async Task<OtherSession?> FindOtherPersonsSession(
        DeskRequest request,
        SignInLinkTarget? link,
        CancellationToken cancellation
    )
    {
        if (link is not { Works: true })
        {
            return null;
        }

        var caller = await FindSignedInCaller(request, link.Organisation, cancellation);
        if (caller is null || caller.Person == link.Person)
        {
            return null;
        }

        var name = await grains.PersonQueries.GetOwnName(caller, cancellation);
        return new(name ?? request.Context.Words.RoleLabel(caller.Role), HomePathOf(link.Organisation));
    }

    /// <summary>The caller of this browser's session for an organisation; null if it has no valid one.</summary>
    private async Task<Caller?> FindSignedInCaller(
        DeskRequest request,
        OrganisationId? organisation,
        CancellationToken cancellation
    )
    {
        var session = request.BrowserSessions.FirstOrDefault(it => it.Organisation == organisation);
        if (session is null || KeyId.In(session.SessionKey) is not { } key)
        {
            return null;
        }

        var caller = await grains.ApiKey(key).Authenticate(session.SessionKey, cancellation);
        return caller.Value;
    }

    private static string HomePathOf(OrganisationId? organisation) =>
        organisation is null ? DeskLinks.Operation : DeskLinks.Of(organisation.Value).HomePath;

    private static string EndedLinkMessage(DeskRequest request, SignInLinkTarget link) =>
        link switch
        {
            { IsMailed: true } => request.Context.Words.MailedLinkEnded,
            { Organisation: { } organisation } => request.Context.Words.ExpiredLinkMessage(
                request.Context.Site.NameOf(organisation)
            ),
            _ => request.Context.Words.LinkEnded,
        };

    private async Task<DeskResponse> ShowFailedSignIn(
        DeskRequest request,
        string? reason = null,
        string? removedPasskey = null
    )
    {
        var page = await renderer.RenderDeskPage<SignInPage>(
            request.Context.WithError(reason ?? request.Context.Words.LinkEnded),
            new SignInModel("", request.ReadText("til")) { RemovedPasskeyId = removedPasskey }
        );
        return page with { StatusCode = 401, CountsTowardsGuessLimit = true };
    }
}
