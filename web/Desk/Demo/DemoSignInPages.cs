using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Keys;
using NetworkBackend.Members;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.SignIn;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Demo;

/// <summary>The model of the page behind the demo's link.</summary>
/// <param name="Codes">The codes of the link.</param>
/// <param name="Centres">The centres for which they still work.</param>
public sealed record DemoSignInModel(string Codes, ImmutableArray<OrganisationId> Centres);

/// <summary>
/// Signs in for all example centres with one button. The link leads to an ordinary sign-in code for each of them,
/// so this page gives nothing that the codes would not give one by one.
/// </summary>
internal sealed class DemoSignInPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    public const string CodesField = "lenke";

    private const int MostCodes = 20;

    public ImmutableArray<DeskPage> Pages =>
        [
            new("demoSignInPage", "GET", DemoPaths.SignIn, Role.None, Show),
            new("signInToDemo", "POST", DemoPaths.SignIn, Role.None, SignIn),
        ];

    /// <summary>The path and query of the link.</summary>
    public static string LinkFor(string codes, string language) =>
        $"{DemoPaths.SignIn}?sprak={language}&{CodesField}={codes}";

    /// <summary>Uses nothing up. A used link leads on to the desk in the browser that used it, also in another language.</summary>
    private async Task<DeskResponse> Show(DeskRequest request, CancellationToken cancellation)
    {
        var codes = request.Query[CodesField].FirstOrDefault() ?? "";
        var links = await Links(request, codes, cancellation);
        ImmutableArray<OrganisationId> centres = [.. links.Where(it => it.Works).Select(it => it.Centre)];
        return centres.IsEmpty
            ? Resume(request, links) ?? await Ended(request)
            : await renderer.Desk<DemoSignInPage>(request.At, new DemoSignInModel(codes, centres));
    }

    private async Task<DeskResponse> SignIn(DeskRequest request, CancellationToken cancellation)
    {
        var links = await Links(request, request.Line(CodesField, 2000), cancellation);
        SessionDevice device = new(DeviceNames.Of(request.Device), IsShared: false);
        var outcomes = await Task.WhenAll(
            links.Select(link =>
                grains
                    .ApiKey(link.Id)
                    .SignIn(
                        request.Command($":{link.Id}"),
                        link.Code,
                        request.Made<KeyId>("key", link.Id.Value),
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
            return Resume(request, links) ?? (await Ended(request)) with { Status = 401, CountsAsGuess = true };
        }

        return ToDesk(request, sessions[0].Request.Organisation!.Value) with
        {
            SignedIn = sessions[0],
            AlsoSignedIn = sessions[1..],
        };
    }

    /// <summary>The links up to the first wrong code, so that a request is one guess. The page calls them examples, so others are left out.</summary>
    private async Task<List<CentreLink>> Links(DeskRequest request, string codes, CancellationToken cancellation)
    {
        // A link of 0.6.0 lists all its codes.
        var candidates = codes.Contains('.') ? codes.Split('.').Distinct() : SignInChain.From(codes);
        List<CentreLink> links = [];
        foreach (var code in candidates.Take(MostCodes))
        {
            if (
                KeyId.In(code) is not { } id
                || (await grains.ApiKey(id).LinkTarget(code, cancellation)).Value is not { } target
            )
            {
                break;
            }

            if (target.Organisation is { } centre && request.At.Site.IsExample(centre))
            {
                links.Add(new(id, code, centre, target.Works));
            }
        }

        return links;
    }

    private static DeskResponse? Resume(DeskRequest request, List<CentreLink> links) =>
        links.Find(link => request.Sessions.Any(it => it.Organisation == link.Centre)) is { } used
            ? ToDesk(request, used.Centre)
            : null;

    /// <summary>The desk remembers the language of the first request that has a session.</summary>
    private static DeskResponse ToDesk(DeskRequest request, OrganisationId centre) =>
        DeskResponse.To(request.At.Public(DeskLinks.Of(centre).Home));

    private async Task<DeskResponse> Ended(DeskRequest request) =>
        await renderer.Desk<DemoSignInPage>(request.At, new DemoSignInModel("", []));

    private sealed record CentreLink(KeyId Id, string Code, OrganisationId Centre, bool Works);
}
