using NetworkBackend.Keys;
using NetworkBackend.Notifications;
using NetworkBackend.Persons;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Programs;
using NetworkBackend.Web.Desk.SignIn;
using NetworkBackend.Web.Layout;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Colleagues;

/// <summary>A sign-in link to hand over.</summary>
/// <param name="SignInUrl">The complete URL.</param>
/// <param name="ReplacesEarlierLink">False for a new colleague, who has had none.</param>
public sealed record SignInLinkModel(string RecipientName, string SignInUrl, bool ReplacesEarlierLink);

/// <summary>An organisation's staff.</summary>
/// <param name="Staff">The staff, by name.</param>
public sealed record ColleaguesModel(
    ImmutableArray<StaffView> Staff,
    ImmutableArray<SignInAddressView> SignInAddresses
);

/// <summary>The model of the page that asks before a colleague is removed.</summary>
/// <param name="AllStaff">All staff, whose sign-in addresses a leader may have set.</param>
public sealed record RemoveColleagueModel(StaffView Colleague, ColleaguesModel AllStaff);

/// <summary>Manages an organisation's staff.</summary>
internal sealed class ColleaguePages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    private const int MaxColleagues = 200;

    public static DeskMenuEntry MenuEntry { get; } =
        new(8, links => links.Colleagues, at => at.Words.Colleagues)
        {
            HelpTopics = words => words.HelpWithColleagues,
            Icon = DeskIcon.People,
            Subpages = [ProgramPages.MenuEntry],
            IsVisibleTo = _ => true,
        };

    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("colleaguesPage", "GET", DeskLinks.Routes.Colleagues, Role.Reader, ShowColleagues),
        new("addColleague", "POST", DeskLinks.Routes.Colleagues, Role.Leader, Add) { NeedsRecentSignIn = true, DropsFormFromHistory = true },
        new("changeColleague", "POST", ColleagueLinks.Route, Role.Leader, WithRouteItemOrRedirect<PersonId>(ChangeRoleOrSignIn))
        {
            NeedsRecentSignIn = true,
            ButtonName = "rolle",
            AllowedButtonValues = [ColleagueButtons.NewLink, ColleagueButtons.Remove, ColleagueButtons.RevokeAddress, .. Enum.GetNames<Role>()],
        },
        new("removeColleaguePage", "GET", ColleagueLinks.Route.RemovalQuestionPath, Role.Leader, ShowRemovalQuestion) { NeedsRecentSignIn = true },
    ];

    private async Task<DeskResponse> ShowColleagues(DeskRequest request, CancellationToken cancellation)
    {
        var colleagues = await LoadColleagues(request, cancellation);
        if (colleagues.Succeeded)
        {
            return await renderer.RenderDeskPage<ColleaguesPage>(request.Context, colleagues.Value);
        }

        var page = await renderer.RenderDeskPage<ColleaguesPage>(
            request.Context.WithError(colleagues.Refusal),
            new ColleaguesModel(Staff: [], SignInAddresses: [])
        );
        return page with { StatusCode = 403 };
    }

    private async Task<Outcome<ColleaguesModel>> LoadColleagues(DeskRequest request, CancellationToken cancellation)
    {
        var staff = await grains.PersonQueries.ListStaff(
            request.By,
            request.Organisation,
            null,
            MaxColleagues,
            cancellation
        );
        var addresses = await grains.SignInAddresses.List(request.By, request.Organisation, cancellation);
        return staff.Select(allStaff => new ColleaguesModel(
            [.. allStaff.OrderBy(it => it.Details?.Name, StringComparer.CurrentCulture)],
            addresses
        ));
    }

    /// <summary>Registers a person, grants them a role, and returns a sign-in link.</summary>
    private async Task<DeskResponse> Add(DeskRequest request, CancellationToken cancellation)
    {
        PersonDetails details = new(request.ReadLine("navn", PersonDetailsLimits.Name), Email: null);
        NewColleague colleague = new(
            request.DeriveId<PersonId>("per"),
            details,
            new Authority(request.Organisation, request.ReadChoice("rolle", Role.Editor)),
            request.DeriveId<KeyId>("key"),
            request.Context.Words.LinkLabel
        );
        return await ShowSignInLink(
            request,
            details,
            await grains.Colleagues.AddColleague(request.CreateCommand(), colleague, cancellation),
            cancellation
        );
    }

    /// <summary>Asks before a colleague is removed.</summary>
    private async Task<DeskResponse> ShowRemovalQuestion(DeskRequest request, CancellationToken cancellation)
    {
        var model = (await LoadColleagues(request, cancellation)).Value;
        return model?.Staff.FirstOrDefault(person => person.Person == request.RouteId<PersonId>()) is { } colleague
            ? await renderer.RenderDeskPage<RemoveColleaguePage>(
                request.Context,
                new RemoveColleagueModel(colleague, model)
            )
            : DeskResponse.Redirect(request.Context.Links.Colleagues);
    }

    /// <summary>Creates a new sign-in link, revokes the sign-in address, or changes or revokes the role.</summary>
    private async Task<DeskResponse> ChangeRoleOrSignIn(
        DeskRequest request,
        PersonId id,
        CancellationToken cancellation
    )
    {
        var person = grains.Person(id);
        if (request.PressedButton == ColleagueButtons.NewLink)
        {
            var colleague = await person.Get(request.By, cancellation);
            return colleague.Succeeded
                ? await CreateSignInLink(request, colleague.Value, cancellation)
                : await ShowColleagues(request.WithError(colleague.Refusal), cancellation);
        }

        if (request.PressedButton == ColleagueButtons.RevokeAddress)
        {
            var revoked = await person.RevokeSignInAddress(request.CreateCommand(), request.Organisation, cancellation);
            return revoked.Succeeded
                ? DeskResponse.Redirect(request.Context.Links.Colleagues, SignInMessages.SignInAddressRemoved)
                : await ShowColleagues(request.WithError(revoked.Refusal), cancellation);
        }

        var role =
            request.PressedButton == ColleagueButtons.Remove ? Role.None : request.ReadChoice("rolle", Role.None);
        var changed =
            role == Role.None && request.PressedButton != ColleagueButtons.Remove
                ? request.Context.Words.UnknownButton
                : await person.ChangeRole(
                    request.CreateCommand(),
                    new Authority(request.Organisation, role),
                    keepsLeader: false,
                    cancellation
                );
        if (changed.Succeeded)
        {
            var message = role == Role.None ? ColleagueMessages.Removed : ColleagueMessages.RoleChanged;
            return DeskResponse.Redirect(request.Context.Links.Colleagues, message);
        }

        var refused = request.Context.Words.RoleRefusalMessage(changed.Refusal) is { } text
            ? request.WithError(text)
            : request.WithError(changed.Refusal);
        return await ShowColleagues(refused, cancellation);
    }

    private async Task<DeskResponse> CreateSignInLink(
        DeskRequest request,
        PersonView person,
        CancellationToken cancellation
    )
    {
        var role = person.Authorities.FirstOrDefault(authority => authority.Organisation == request.Organisation)?.Role
            ?? Role.None;
        KeyRequest key = new(
            request.Context.Words.LinkLabel,
            request.Organisation,
            role,
            person.Id,
            Scopes: [],
            Expires: null
        )
        {
            Purpose = KeyPurpose.SignInLink,
        };
        var link = await grains
            .ApiKey(request.DeriveId<KeyId>("key"))
            .Issue(request.CreateCommand(":link"), key, cancellation);
        return await ShowSignInLink(request, person.Details, link, cancellation);
    }

    private async Task<DeskResponse> ShowSignInLink(
        DeskRequest request,
        PersonDetails? to,
        Outcome<KeyView> link,
        CancellationToken cancellation
    )
    {
        if (!link.Succeeded)
        {
            return await ShowColleagues(request.WithError(link.Refusal), cancellation);
        }

        // The form was sent again after a newer link had ended this one.
        if (link.Value.Secret is not { } code)
        {
            return await ShowColleagues(request.WithError(request.Context.Words.LinkHasEnded), cancellation);
        }

        SignInLinkModel model = new(
            to?.Name ?? request.Context.Words.Unnamed,
            $"{request.Context.Site.PublicOrigin}{DeskLinks.SignIn}?kode={code}",
            ReplacesEarlierLink: request.PressedButton == ColleagueButtons.NewLink
        );
        return await renderer.RenderDeskPage<LinkPage>(request.Context, model) with { ClearsUnsavedText = true };
    }
}
