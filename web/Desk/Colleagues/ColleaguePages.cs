using System.Collections.Immutable;
using NetworkBackend.Attention;
using NetworkBackend.Callers;
using NetworkBackend.Keys;
using NetworkBackend.Outcomes;
using NetworkBackend.Persons;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.SignIn;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Colleagues;

/// <summary>A sign-in link to hand over.</summary>
/// <param name="Name">The person's name.</param>
/// <param name="Address">The complete URL.</param>
public sealed record SignInLinkModel(string Name, string Address);

/// <summary>An organisation's staff.</summary>
/// <param name="Staff">The staff, by name.</param>
/// <param name="Addresses">Their sign-in addresses.</param>
public sealed record ColleaguesModel(ImmutableArray<StaffView> Staff, ImmutableArray<SignInAddressView> Addresses);

/// <summary>The model of the page that asks before a colleague is removed.</summary>
/// <param name="All">All staff, whose sign-in addresses a leader may have set.</param>
public sealed record RemoveColleagueModel(StaffView Colleague, ColleaguesModel All);

/// <summary>Manages an organisation's staff.</summary>
internal sealed class ColleaguePages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    private const int Most = 200;

    public static DeskMenuEntry Menu { get; } =
        new(5, links => links.Colleagues, at => at.Words.Colleagues)
        {
            Help = words => words.HelpWithColleagues,
            IsMore = true,
            IsFor = _ => true,
        };

    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("colleaguesPage", "GET", DeskLinks.Routes.Colleagues, Role.Reader, List),
        new("addColleague", "POST", DeskLinks.Routes.Colleagues, Role.Leader, Add) { NeedsRecentSignIn = true, HasPersonalData = true },
        new("changeColleague", "POST", ColleagueLinks.Route, Role.Leader, With<PersonId>(Change))
        {
            NeedsRecentSignIn = true,
            ButtonName = "rolle",
            Buttons = [ColleagueButtons.NewLink, ColleagueButtons.Remove, ColleagueButtons.RevokeAddress, .. Enum.GetNames<Role>()],
        },
        new("removeColleaguePage", "GET", ColleagueLinks.Route.Remove, Role.Leader, ShowRemoving) { NeedsRecentSignIn = true },
    ];

    private async Task<DeskResponse> List(DeskRequest request, CancellationToken cancellation)
    {
        var colleagues = await Load(request, cancellation);
        if (colleagues.Succeeded)
        {
            return await renderer.Desk<ColleaguesPage>(request.At, colleagues.Value);
        }

        var page = await renderer.Desk<ColleaguesPage>(
            request.At.With(colleagues.Refusal),
            new ColleaguesModel(Staff: [], Addresses: [])
        );
        return page with { Status = 403 };
    }

    private async Task<Outcome<ColleaguesModel>> Load(DeskRequest request, CancellationToken cancellation)
    {
        var staff = await grains.PersonQueries.Staff(request.By, request.Organisation, null, Most, cancellation);
        var addresses = await grains.SignInAddresses.List(request.By, request.Organisation, cancellation);
        return staff.Select(all => new ColleaguesModel(
            [.. all.OrderBy(it => it.Details?.Name, StringComparer.CurrentCulture)],
            addresses
        ));
    }

    /// <summary>Registers a person, grants them a role, and returns a sign-in link.</summary>
    private async Task<DeskResponse> Add(DeskRequest request, CancellationToken cancellation)
    {
        PersonDetails details = new(request.Line("navn", PersonDetailsLimits.Name), Email: null);
        NewColleague colleague = new(
            request.Made<PersonId>("per"),
            details,
            new(request.Organisation, request.Choice("rolle", Role.Editor)),
            request.Made<KeyId>("key"),
            request.At.Words.LinkLabel
        );
        return await HandOver(
            request,
            details,
            await grains.Colleagues.Add(request.Command(), colleague, cancellation),
            cancellation
        );
    }

    /// <summary>Asks before a colleague is removed.</summary>
    private async Task<DeskResponse> ShowRemoving(DeskRequest request, CancellationToken cancellation)
    {
        var all = (await Load(request, cancellation)).Value;
        return all?.Staff.FirstOrDefault(person => person.Person == request.Id<PersonId>()) is { } colleague
            ? await renderer.Desk<RemoveColleaguePage>(request.At, new RemoveColleagueModel(colleague, all))
            : DeskResponse.To(request.At.Links.Colleagues);
    }

    /// <summary>Creates a new sign-in link, revokes the sign-in address, or changes or revokes the role.</summary>
    private async Task<DeskResponse> Change(DeskRequest request, PersonId id, CancellationToken cancellation)
    {
        var person = grains.Person(id);
        if (request.Button == ColleagueButtons.NewLink)
        {
            var colleague = await person.Get(request.By, cancellation);
            return colleague.Succeeded
                ? await Link(request, colleague.Value, cancellation)
                : await List(request.With(colleague.Refusal), cancellation);
        }

        if (request.Button == ColleagueButtons.RevokeAddress)
        {
            var revoked = await person.RevokeSignInAddress(request.Command(), request.Organisation, cancellation);
            return revoked.Succeeded
                ? DeskResponse.To(request.At.Links.Colleagues, SignInMessages.SignInAddressRemoved)
                : await List(request.With(revoked.Refusal), cancellation);
        }

        var role = request.Button == ColleagueButtons.Remove ? Role.None : request.Choice("rolle", Role.None);
        var changed =
            role == Role.None && request.Button != ColleagueButtons.Remove
                ? request.At.Words.UnknownButton
                : await person.ChangeRole(
                    request.Command(),
                    new(request.Organisation, role),
                    keepsLeader: !request.By.IsOperator,
                    cancellation
                );
        if (changed.Succeeded)
        {
            return DeskResponse.To(request.At.Links.Colleagues, SharedMessages.Saved);
        }

        var refused = request.At.Words.RefusalOfRole(changed.Refusal) is { } text
            ? request.With(text)
            : request.With(changed.Refusal);
        return await List(refused, cancellation);
    }

    private async Task<DeskResponse> Link(DeskRequest request, PersonView person, CancellationToken cancellation)
    {
        var role = person.Authorities.FirstOrDefault(authority => authority.Organisation == request.Organisation)?.Role
            ?? Role.None;
        KeyRequest key = new(
            request.At.Words.LinkLabel,
            request.Organisation,
            role,
            person.Id,
            Scopes: [],
            Expires: null
        )
        {
            Purpose = KeyPurpose.SignInLink,
        };
        var link = await grains.ApiKey(request.Made<KeyId>("key")).Issue(request.Command(":link"), key, cancellation);
        return await HandOver(request, person.Details, link, cancellation);
    }

    private async Task<DeskResponse> HandOver(
        DeskRequest request,
        PersonDetails? to,
        Outcome<KeyView> link,
        CancellationToken cancellation
    )
    {
        SignInLinkModel shown = new(
            to?.Name ?? request.At.Words.Unnamed,
            $"{request.At.Site.Host}{DeskLinks.SignIn}?kode={link.Value?.Secret}"
        );
        return link.Succeeded
            ? await renderer.Desk<LinkPage>(request.At, shown) with
            {
                HasSaved = true,
            }
            : await List(request.With(link.Refusal), cancellation);
    }
}
