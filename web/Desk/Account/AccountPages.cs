using System.Collections.Immutable;
using NetworkBackend.Attention;
using NetworkBackend.Callers;
using NetworkBackend.Keys;
using NetworkBackend.Persons;
using NetworkBackend.Web.Desk.Colleagues;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.SignIn;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Account;

/// <summary>The model of a person's account page.</summary>
/// <param name="Name">The person's name; null for an operator without a person.</param>
/// <param name="Sessions">Their sessions and passkeys, newest first.</param>
/// <param name="Mail">Their e-mail preferences.</param>
/// <param name="SignIn">Their sign-in address.</param>
public sealed record AccountModel(
    string? Name,
    ImmutableArray<KeyView> Sessions,
    MailChoice Mail,
    OwnSignInAddress SignIn
);

/// <summary>The account page of a signed-in person.</summary>
internal sealed class AccountPages(IGrainFactory grains, PageRenderer renderer, Passkeys passkeys) : IDeskSection
{
    private const int MostColleagues = 200;

    public static DeskMenuEntry Menu { get; } =
        new(11, links => links.Account, at => at.Words.Me)
        {
            Help = words => words.HelpWithAccount,
            IsMore = true,
            IsFor = _ => true,
        };

    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("accountPage", "GET", DeskLinks.Routes.Account, Role.Reader, Show),
        new("askToMakePasskey", "POST", DeskLinks.Routes.Account.PasskeyChallenge, Role.Reader, AskForPasskey) { NeedsRecentSignIn = true },
        new("addPasskey", "POST", DeskLinks.Routes.Account.Passkey, Role.Reader, AddPasskey) { NeedsRecentSignIn = true },
        new("chooseMail", "POST", DeskLinks.Routes.Account.Mail, Role.Reader, ChooseMail),
        new("signOutElsewhere", "POST", DeskLinks.Routes.Account, Role.Reader, SignOutElsewhere),
    ];

    /// <summary>Suggests the e-mail address from the person's registration until they choose one.</summary>
    private async Task<DeskResponse> Show(DeskRequest request, CancellationToken cancellation)
    {
        var details = await Details(request, cancellation);
        var mail = await grains.Attention.Mail(request.By, request.Organisation, cancellation);
        var sessions = await grains.KeyQueries.Sessions(request.By, cancellation);
        var signIn = await grains.SignInAddresses.Own(request.By, cancellation);
        AccountModel model = new(
            details?.Name,
            sessions,
            mail with
            {
                Address = mail.Address ?? details?.Email,
            },
            signIn
        );
        return await renderer.Desk<AccountPage>(request.At, model);
    }

    private async Task<DeskResponse> ChooseMail(DeskRequest request, CancellationToken cancellation)
    {
        MailChoice choice = new(
            request.Choice("epostvalg", MailPace.Never),
            request.Email("epost"),
            request.At.Words.Language
        );
        var chosen = await grains.Attention.ChooseMail(request.By, request.Organisation, choice, cancellation);
        return chosen.Succeeded
            ? DeskResponse.To(request.At.Links.Account, SharedMessages.Saved)
            : await Show(request.With(chosen.Refusal), cancellation);
    }

    /// <summary>Starts the registration of a passkey.</summary>
    private async Task<DeskResponse> AskForPasskey(DeskRequest request, CancellationToken cancellation) =>
        DeskResponse.Of(
            await passkeys.AskToMake(
                request,
                (await Details(request, cancellation))?.Name ?? request.At.Words.MayDo(request.By.Role),
                cancellation
            )
        );

    /// <summary>Completes the registration of a passkey.</summary>
    private async Task<DeskResponse> AddPasskey(DeskRequest request, CancellationToken cancellation) =>
        await passkeys.Keep(request, cancellation) is null
            ? await Show(request.With(request.At.Words.NoPasskey), cancellation)
            : DeskResponse.To(SignInPages.Wanted(request) ?? request.At.Links.Account, AccountMessages.PasskeySaved);

    /// <summary>Revokes another session or a passkey, e.g. of a lost telephone.</summary>
    private async Task<DeskResponse> SignOutElsewhere(DeskRequest request, CancellationToken cancellation)
    {
        var ended = KeyId.TryFrom(request.Text("enhet"), out var session)
            ? await grains.ApiKey(session).Revoke(request.Command(), cancellation)
            : null;
        return ended is { Succeeded: false, Refusal: var refusal }
            ? await Show(request.With(refusal), cancellation)
            : DeskResponse.To(request.At.Links.Account, SharedMessages.Saved);
    }

    /// <summary>
    /// The caller's name and e-mail address. A session cannot read a person who also acts for another organisation, but it sees the colleagues, as they all do.
    /// </summary>
    private async Task<PersonDetails?> Details(DeskRequest request, CancellationToken cancellation)
    {
        if (request.By.Person is not { } person)
        {
            return null;
        }

        if (await grains.Person(person).Get(request.By, cancellation) is { Succeeded: true } found)
        {
            return found.Value.Details;
        }

        var staff = await grains.PersonQueries.Staff(
            request.By,
            request.Organisation,
            null,
            MostColleagues,
            cancellation
        );
        return staff.Succeeded ? staff.Value.FirstOrDefault(colleague => colleague.Person == person)?.Details : null;
    }
}
