using NetworkBackend.Keys;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.SignIn;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Demo;

/// <summary>The model of the page behind the demo's link.</summary>
/// <param name="SignInCodes">The codes of the link.</param>
/// <param name="CentresWithValidCodes">The centres for which they still work.</param>
public sealed record DemoSignInModel(string SignInCodes, ImmutableArray<OrganisationId> CentresWithValidCodes);

/// <summary>
/// Signs in for all example centres with one button. The link leads to an ordinary sign-in code for each of them,
/// so this page gives nothing that the codes would not give one by one.
/// </summary>
internal sealed class DemoSignInPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    public const string CodesField = "lenke";

    private const int MaxCodes = 20;

    public ImmutableArray<DeskPage> Pages =>
        [
            new("demoSignInPage", "GET", DemoPaths.SignIn, Role.None, ShowSignInOrResumeSession),
            new("signInToDemo", "POST", DemoPaths.SignIn, Role.None, SignInToAllExamples),
        ];

    /// <summary>The path and query of the link.</summary>
    public static string SignInPathFor(string codes, string language) =>
        $"{DemoPaths.SignIn}?sprak={language}&{CodesField}={codes}";

    /// <summary>
    /// Redeems no code. A used link leads on to the desk in the browser that used it, also in another language.
    /// </summary>
    private async Task<DeskResponse> ShowSignInOrResumeSession(DeskRequest request, CancellationToken cancellation)
    {
        var codes = request.Query[CodesField].FirstOrDefault() ?? "";
        var links = await ResolveLinks(request, codes, cancellation);
        ImmutableArray<OrganisationId> centres = [.. links.Where(it => it.IsValid).Select(it => it.Centre)];
        return centres.IsEmpty
            ? ResumeExistingSession(request, links) ?? await ShowLinkExpired(request)
            : await renderer.RenderDeskPage<DemoSignInPage>(request.Context, new DemoSignInModel(codes, centres));
    }

    private async Task<DeskResponse> SignInToAllExamples(DeskRequest request, CancellationToken cancellation)
    {
        var links = await ResolveLinks(request, request.ReadLine(CodesField, 2000), cancellation);
        SessionDevice device = new(DeviceNames.FromUserAgent(request.UserAgent), IsShared: false);
        var outcomes = await Task.WhenAll(
            links.Select(link =>
                grains
                    .ApiKey(link.SignInKeyId)
                    .SignIn(
                        request.CreateCommand($":{link.SignInKeyId}"),
                        link.SignInCode,
                        request.DeriveId<KeyId>("key", link.SignInKeyId.Value),
                        device,
                        cancellation
                    )
            )
        );

        // A form that is sent again after signing out gets its sessions back without secrets.
        ImmutableArray<KeyView> sessions =
        [
            .. outcomes.Select(it => it.Value).OfType<KeyView>().Where(it => it.Secret is not null),
        ];
        if (sessions.IsEmpty)
        {
            return ResumeExistingSession(request, links)
                ?? (await ShowLinkExpired(request)) with
                {
                    StatusCode = 401,
                    CountsTowardsGuessLimit = true,
                };
        }

        return RedirectToDesk(request, sessions[0].Request.Organisation!.Value) with
        {
            NewSession = sessions[0],
            AdditionalSessions = sessions[1..],
        };
    }

    /// <summary>
    /// The links up to the first wrong code, so that a request is one guess. The page calls them examples, so others
    /// are left out.
    /// </summary>
    private async Task<List<CentreSignInLink>> ResolveLinks(
        DeskRequest request,
        string codes,
        CancellationToken cancellation
    )
    {
        List<CentreSignInLink> links = [];
        foreach (var code in SignInChain.From(codes).Take(MaxCodes))
        {
            if (
                KeyId.In(code) is not { } id
                || (await grains.ApiKey(id).GetSignInLinkTarget(code, cancellation)).Value is not { } target
            )
            {
                break;
            }

            if (target.Organisation is { } centre && request.Context.Site.IsExampleCentre(centre))
            {
                links.Add(new(id, code, centre, target.Works));
            }
        }

        return links;
    }

    private static DeskResponse? ResumeExistingSession(DeskRequest request, List<CentreSignInLink> links) =>
        links.Find(link => request.BrowserSessions.Any(it => it.Organisation == link.Centre)) is { } used
            ? RedirectToDesk(request, used.Centre)
            : null;

    /// <summary>The desk remembers the language of the first request that has a session.</summary>
    private static DeskResponse RedirectToDesk(DeskRequest request, OrganisationId centre) =>
        DeskResponse.Redirect(request.Context.UrlWithCurrentLanguage(DeskLinks.Of(centre).HomePath));

    private async Task<DeskResponse> ShowLinkExpired(DeskRequest request) =>
        await renderer.RenderDeskPage<DemoSignInPage>(request.Context, new DemoSignInModel("", []));

    private sealed record CentreSignInLink(KeyId SignInKeyId, string SignInCode, OrganisationId Centre, bool IsValid);
}
