using NetworkBackend.Persons;
using NetworkBackend.Web.Desk.Account;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Layout;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Colleagues;

/// <summary>The model of the pages before and after signing a person out everywhere.</summary>
/// <param name="IsOwnAccount">True if the person is the caller.</param>
public sealed record SignOutEverywhereModel(PersonId Person, string Name, bool IsOwnAccount)
{
    /// <summary>The caller's ways back in; null for a colleague.</summary>
    public NextSignInOptions? NextSignIn { get; init; }
}

/// <summary>Lets staff end every way into their own account, and leaders into a colleague's.</summary>
internal sealed class SignOutEverywherePages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("signOutEverywherePage", "GET", ColleagueLinks.Route.SignOutEverywherePath, Role.Reader, WithRouteItemOrRedirect<PersonId>(ShowConfirmation))
            { NeedsRecentSignIn = true },
        new("signOutEverywhere", "POST", ColleagueLinks.Route.SignOutEverywherePath, Role.Reader, WithRouteItemOrRedirect<PersonId>(SignOutEverywhere))
            { NeedsRecentSignIn = true },
        new("signedOutEverywherePage", "GET", ColleagueLinks.Route.AfterSignOutEverywherePath, Role.Reader, WithRouteItemOrRedirect<PersonId>(ShowNextSteps)),
    ];

    private async Task<DeskResponse> ShowConfirmation(
        DeskRequest request,
        PersonId person,
        CancellationToken cancellation
    ) =>
        await LoadModel(request, person, cancellation) is { } model
            ? await renderer.RenderDeskPage<SignOutEverywherePage>(request.Context, model)
            : DeskResponse.Redirect(request.Context.Links.Colleagues);

    private async Task<DeskResponse> SignOutEverywhere(
        DeskRequest request,
        PersonId person,
        CancellationToken cancellation
    )
    {
        StaffAccount account = new(person, request.Organisation);
        if (await grains.Colleagues.SignOutEverywhere(request.CreateCommand(), account, cancellation) is { } refusal)
        {
            return await ShowConfirmation(request.WithError(refusal), person, cancellation);
        }

        var message = IsOwnAccount(request, person)
            ? ColleagueMessages.SignedOutElsewhere
            : ColleagueMessages.SignedOutEverywhere;
        return DeskResponse.Redirect(request.Context.Links.Colleague(person).AfterSignOutEverywherePath, message);
    }

    private async Task<DeskResponse> ShowNextSteps(DeskRequest request, PersonId person, CancellationToken cancellation)
    {
        if (await LoadModel(request, person, cancellation) is not { } model)
        {
            return DeskResponse.Redirect(request.Context.Links.Colleagues);
        }

        var nextSignIn = model.IsOwnAccount ? await NextSignInOptions.Load(request, grains, cancellation) : null;
        return await renderer.RenderDeskPage<SignedOutEverywherePage>(
            request.Context,
            model with
            {
                NextSignIn = nextSignIn,
            }
        );
    }

    /// <summary>Null if the caller may not see the person.</summary>
    private async Task<SignOutEverywhereModel?> LoadModel(
        DeskRequest request,
        PersonId person,
        CancellationToken cancellation
    )
    {
        var isOwn = IsOwnAccount(request, person);
        var name = isOwn
            ? await grains.PersonQueries.GetOwnName(request.By, cancellation)
            : (await grains.Person(person).Get(request.By, cancellation)).Value?.Details?.Name;
        return name is null ? null : new(person, name, isOwn);
    }

    private static bool IsOwnAccount(DeskRequest request, PersonId person) =>
        request.By.Person == person && !request.By.IsOperator;
}
