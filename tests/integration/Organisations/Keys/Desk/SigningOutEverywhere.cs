using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Notifications.SignInByMail;
using NetworkBackend.Tests.Restores;

namespace NetworkBackend.Tests.Keys.Desk;

[Collection("ageing sessions")]
[Trait("Size", "rest")]
public class SigningOutEverywhere(AgeingSessions gateway)
{
    private const string OperatorsIdentity = "identity of operator";

    private IGrainFactory Grains => gateway.Services.GetRequiredService<IGrainFactory>();

    [Theory, InlineData("link"), InlineData("mail"), InlineData("passkey")]
    public async Task only_the_current_browser_stays_signed_in_and_is_prompted_to_set_up_the_next_sign_in(
        string session
    )
    {
        using var kari = await CredentialTable.Make(() => gateway);
        var browser = kari.OpenBrowser(session);

        await kari.SignOutEverywhere(browser);

        browser.Shows("Hvordan vil du logge inn neste gang");
        Assert.NotNull(browser.Page.QuerySelector("main a[href$=programmer]"));
        browser.Shows("Sjekk at den er din");
        Assert.Equal([$"session of {session}", OperatorsIdentity], await kari.TryEachCredential());
        await kari.Staff.SetAddress(kari.Staff.Inbox, browser);
        Assert.True(await kari.Staff.TryOpen(await kari.Staff.RequestLink()));
    }

    [Fact]
    public async Task a_leader_revokes_a_colleagues_credentials_and_the_new_link_survives_a_repeated_request()
    {
        using var kari = await CredentialTable.Make(() => gateway);
        using var secondJob = await StaffMember.CreateSignedIn(gateway, person: kari.Staff.Person);
        using var leader = await Visitor.SignInAt(gateway, kari.Staff.Centre, "leader");
        await leader.Open($"{kari.Staff.Home}/kolleger/{kari.Staff.Person}/logg-ut-overalt");
        var question = leader.Page;

        await leader.Press("Logg ut overalt");
        leader.Shows("Adressen for varsler blir stående");
        await leader.Press("Ny lenke");
        var link = leader.Page.QuerySelector("input[readonly]")!.GetAttribute("value")!;
        leader.Page = question;
        await leader.Press("Logg ut overalt");

        Assert.Equal([OperatorsIdentity], await kari.TryEachCredential());
        Assert.True(await kari.Staff.TryOpen(link));
        Assert.True(await secondJob.IsSignedIn(secondJob.Phone));
        var keys = await Grains.KeyQueries.List(
            TestCaller.Leader(new(kari.Staff.Centre)),
            after: null,
            limit: 100,
            default
        );
        Assert.DoesNotContain(keys.Value, it => it is { Request: { Person: not null, Purpose: null }, Revoked: null });
    }

    [Fact]
    public async Task the_first_transaction_revokes_all_credentials_and_in_flight_requests_cannot_add_any()
    {
        using var kari = await CredentialTable.Make(() => gateway);
        var owner = await kari.CallerOf("link");
        var late = await kari.CallerOf("mail");
        var person = Grains.Person(new(kari.Staff.Person));
        var passkey = Grains.ApiKey(new($"key-{kari.Staff.Person[4..]}"));

        Assert.Null(await person.RevokeCredentials(By(owner), new(kari.Staff.Centre), default));

        Assert.NotNull(await person.RevokeCredentials(By(late), new(kari.Staff.Centre), default));
        await passkey.AddPasskey(By(late), "Telefon", "public key", default);
        Assert.False((await passkey.GetPasskey(default)).Succeeded);
        Assert.Equal(["session of link", OperatorsIdentity], await kari.TryEachCredential());

        Command By(Caller caller) => new(caller, gateway.UniqueName("command"), Fingerprint: "");
    }

    [Fact]
    public async Task an_editor_another_centres_leader_or_an_old_session_cannot_sign_a_person_out()
    {
        using var kari = await StaffMember.CreateWithAddress(gateway, role: "reader");
        using var editor = await Visitor.SignInAt(gateway, kari.Centre);
        using var outsider = await Visitor.SignInAt(gateway, await gateway.CreateCentre(), "leader");
        await kari.Phone.Follow("Meg");
        await kari.Phone.Follow("Logg ut overalt");

        foreach (var other in new[] { editor, outsider })
        {
            other.Page = kari.Phone.Page;
            await other.Press("Logg ut overalt");
        }

        gateway.Clock.Now += TimeSpan.FromHours(13);
        await kari.Phone.Press("Logg ut overalt");

        Assert.True(await kari.TryOpen(await kari.RequestLink()));
    }

    [Fact]
    public async Task credentials_created_after_signing_out_everywhere_all_work()
    {
        using var earlier = await StaffMember.CreateSignedIn(gateway);
        await earlier.Phone.Follow("Meg");
        await earlier.Phone.Follow("Logg ut overalt");
        await earlier.Phone.Press("Logg ut overalt");

        using var kari = await CredentialTable.Make(() => gateway, earlier);

        Assert.Equal(kari.Names, await kari.TryEachCredential());
    }

    [Fact]
    public async Task regaining_a_role_reactivates_no_session_passkey_or_link()
    {
        using var kari = await CredentialTable.Make(() => gateway);

        await kari.EndAndReturnRole();

        Assert.Equal(kari.Names.Where(ReturnsWithRole), await kari.TryEachCredential());
        using var returned = await StaffMember.CreateSignedIn(gateway, kari.Staff.Centre, person: kari.Staff.Person);
        Assert.True(await returned.IsSignedIn(returned.Phone));
    }

    [Fact]
    public async Task a_time_as_a_reader_ends_only_the_door_links_made_before_it()
    {
        using var kari = await CredentialTable.Make(() => gateway);

        await kari.LowerAndReturnRole();

        Assert.Equal(kari.Names.Where(OutlastsDemotion), await kari.TryEachCredential());
    }

    [Theory, OnDatabases]
    public async Task a_restore_reactivates_no_revoked_credential(DatabaseKind kind)
    {
        await using var server = await RestartedServer.Start(kind);
        using var byHerself = await CredentialTable.Make(() => server.Gateway);
        using var byLeader = await CredentialTable.Make(() => server.Gateway);
        using var returned = await CredentialTable.Make(() => server.Gateway);
        using var demoted = await CredentialTable.Make(() => server.Gateway);
        await server.BackUp();
        await byHerself.SignOutEverywhere(byHerself.OpenBrowser("mail"));
        using var leader = await Visitor.SignInAt(server.Gateway, byLeader.Staff.Centre, "leader");
        await byLeader.SignOutEverywhere(leader);
        await returned.EndAndReturnRole();
        await demoted.LowerAndReturnRole();

        await server.Restore();

        Assert.Equal(["session of mail", OperatorsIdentity], await byHerself.TryEachCredential());
        Assert.Equal([OperatorsIdentity], await byLeader.TryEachCredential());
        Assert.Equal(returned.Names.Where(ReturnsWithRole), await returned.TryEachCredential());
        Assert.Equal(demoted.Names.Where(OutlastsDemotion), await demoted.TryEachCredential());
    }

    private static bool OutlastsDemotion(string credential) => credential.Split(' ')[0] != "door";

    private static bool ReturnsWithRole(string credential) =>
        credential.Split(' ')[0] is "key" or "key's" or "identity";
}
