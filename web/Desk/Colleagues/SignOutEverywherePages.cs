using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Persons;
using NetworkBackend.Web.Desk.Account;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Layout;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Colleagues;

/// <summary>The model of the pages before and after signing a person out everywhere.</summary>
/// <param name="IsOwn">True if the person is the caller.</param>
public sealed record SignOutEverywhereModel(PersonId Person, string Name, bool IsOwn)
{
    /// <summary>The caller's ways back in; null for a colleague.</summary>
    public NextSignIn? NextSignIn { get; init; }
}

/// <summary>Lets staff end every way into their own account, and leaders into a colleague's.</summary>
internal sealed class SignOutEverywherePages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("signOutEverywherePage", "GET", ColleagueLinks.Route.SignOutEverywhere, Role.Reader, With<PersonId>(Ask)) { NeedsRecentSignIn = true },
        new("signOutEverywhere", "POST", ColleagueLinks.Route.SignOutEverywhere, Role.Reader, With<PersonId>(SignOut)) { NeedsRecentSignIn = true },
        new("signedOutEverywherePage", "GET", ColleagueLinks.Route.SignedOut, Role.Reader, With<PersonId>(ShowNextSteps)),
    ];

    private async Task<DeskResponse> Ask(DeskRequest request, PersonId person, CancellationToken cancellation) =>
        await Load(request, person, cancellation) is { } model
            ? await renderer.Desk<SignOutEverywherePage>(request.At, model)
            : DeskResponse.To(request.At.Links.Colleagues);

    private async Task<DeskResponse> SignOut(DeskRequest request, PersonId person, CancellationToken cancellation)
    {
        StaffAccount account = new(person, request.Organisation);
        if (await grains.Colleagues.SignOutEverywhere(request.Command(), account, cancellation) is { } refusal)
        {
            return await Ask(request.With(refusal), person, cancellation);
        }

        var done = IsOwn(request, person)
            ? ColleagueMessages.SignedOutElsewhere
            : ColleagueMessages.SignedOutEverywhere;
        return DeskResponse.To(request.At.Links.Colleague(person).SignedOut, done);
    }

    private async Task<DeskResponse> ShowNextSteps(DeskRequest request, PersonId person, CancellationToken cancellation)
    {
        if (await Load(request, person, cancellation) is not { } model)
        {
            return DeskResponse.To(request.At.Links.Colleagues);
        }

        var nextSignIn = model.IsOwn ? await NextSignIn.Of(request, grains, cancellation) : null;
        return await renderer.Desk<SignedOutEverywherePage>(request.At, model with { NextSignIn = nextSignIn });
    }

    /// <summary>Null if the caller may not see the person.</summary>
    private async Task<SignOutEverywhereModel?> Load(
        DeskRequest request,
        PersonId person,
        CancellationToken cancellation
    )
    {
        var isOwn = IsOwn(request, person);
        var name = isOwn
            ? await grains.PersonQueries.OwnName(request.By, cancellation)
            : (await grains.Person(person).Get(request.By, cancellation)).Value?.Details?.Name;
        return name is null ? null : new(person, name, isOwn);
    }

    private static bool IsOwn(DeskRequest request, PersonId person) =>
        request.By.Person == person && !request.By.IsOperator;
}
