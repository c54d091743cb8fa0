using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Notifications.SignInByMail;

/// <summary>
/// One test for each wrong way to a desk by e-mail. <see cref="RestartingWithSignInAddresses"/> has those after a
/// restore.
/// </summary>
[Collection("ageing sessions")]
[Trait("Size", "rest")]
public class RefusingWrongWaysIn(AgeingSessions gateway)
{
    [Fact]
    public async Task an_old_session_can_neither_set_nor_confirm_an_address()
    {
        using var kari = await StaffMember.CreateSignedIn(gateway);
        gateway.Clock.Now += TimeSpan.FromHours(12) - TimeSpan.FromMinutes(1);
        await kari.Propose(kari.Inbox.Address);
        var link = await kari.Inbox.WaitForNextLink();
        gateway.Clock.Now += TimeSpan.FromMinutes(2);

        await kari.Phone.Press("Bruk e-post", ("innloggingsadresse", "finner@example.org"));
        Assert.Equal(401, kari.Phone.Status);
        await StaffMember.Confirm(kari.Phone, link);

        kari.Phone.Shows("Logg inn på nytt");
        Assert.Empty(await kari.Inbox.RequestLinks());
    }

    [Fact]
    public async Task the_recipient_of_a_mistyped_sign_in_address_can_neither_confirm_nor_sign_in()
    {
        using var kari = await StaffMember.CreateSignedIn(gateway);
        using var otherSession = await StaffMember.CreateSignedIn(gateway, kari.Centre, person: kari.Person);
        Inbox stranger = new(gateway, $"x{kari.Inbox.Address}");
        await kari.Propose(stranger.Address);
        var link = await stranger.WaitForNextLink();

        await StaffMember.Confirm(kari.Computer, link);
        await StaffMember.Confirm(kari.Phone, $"{link}x");
        await StaffMember.Confirm(otherSession.Phone, link);

        otherSession.Phone.Shows("bare i nettleseren der du ba om den");
        Assert.False(await kari.TryOpen(link));
        Assert.Empty(await stranger.RequestLinks());
    }

    [Fact]
    public async Task an_address_for_notifications_gets_no_sign_in_link()
    {
        using var kari = await StaffMember.CreateSignedIn(gateway);
        await kari.Phone.Follow("Meg");
        await kari.Phone.Press("Lagre", ("epost", kari.Inbox.Address), ("epostvalg", "AtOnce"));

        Assert.Empty(await kari.Inbox.RequestLinks());
    }

    [Fact]
    public async Task a_former_employees_sign_in_address_and_link_stay_revoked_when_the_role_returns()
    {
        using var kari = await StaffMember.CreateWithAddress(gateway, role: "editor");
        var link = await kari.RequestLink();
        var rolePath = $"/v1/centres/{kari.Centre}/staff/{kari.Person}";

        await gateway.Operator.Send("DELETE", rolePath, null).IsStatus(204);
        Assert.False(await kari.TryOpen(link));
        await gateway.Operator.Put(rolePath, new { role = "editor" }).IsStatus(200);

        Assert.False(await kari.TryOpen(link));
        gateway.Clock.Now += TimeSpan.FromMinutes(15);
        Assert.Empty(await kari.Inbox.RequestLinks());
    }

    [Fact]
    public async Task another_centres_leader_with_a_link_for_the_same_person_reaches_only_that_centre()
    {
        using var kari = await StaffMember.CreateWithAddress(gateway);
        using var impostor = await StaffMember.CreateSignedIn(gateway, person: kari.Person);
        await impostor.SetAddress(impostor.Inbox);

        await StaffMember.Use(impostor.Computer, await impostor.RequestLink());

        Assert.True(await impostor.IsSignedIn(impostor.Computer));
        Assert.False(await kari.IsSignedIn(impostor.Computer));
        await impostor.RevokeAddress(impostor.Phone);
        Assert.True(await kari.TryOpen(await kari.RequestLink()));
    }

    [Fact]
    public async Task a_mail_scanner_gets_no_session_and_leaves_the_link_working()
    {
        using var kari = await StaffMember.CreateWithAddress(gateway);
        var link = await kari.RequestLink();

        await kari.Computer.Send(new(HttpMethod.Head, link));
        await kari.Computer.Open(link);

        Assert.False(await kari.IsSignedIn(kari.Computer));
        Assert.True(await kari.TryOpen(link));
    }

    [Fact]
    public async Task a_used_or_15_minute_old_sign_in_link_is_refused()
    {
        using var kari = await StaffMember.CreateWithAddress(gateway);
        var used = await kari.RequestLink();
        gateway.Clock.Now += TimeSpan.FromMinutes(14);
        Assert.True(await kari.TryOpen(used));
        Assert.False(await kari.TryOpen(used));

        var expired = await kari.RequestLink();
        gateway.Clock.Now += TimeSpan.FromMinutes(15);

        Assert.False(await kari.TryOpen(expired));
    }

    [Theory, InlineData("https://other.example/desk/"), InlineData("//other.example")]
    public async Task a_return_url_on_another_site_redirects_to_the_desks_home_page(string page)
    {
        using var kari = await StaffMember.CreateWithAddress(gateway);
        await kari.Computer.Open("/logg-inn");
        await kari.Computer.Press("Send meg en lenke", ("innloggingsadresse", kari.Inbox.Address), ("til", page));
        using FormUrlEncodedContent form = new([new("kode", await kari.Inbox.WaitForNextLink()), new("til", page)]);

        // This client follows no redirect.
        using var response = await gateway.Public.Http.PostAsync("/logg-inn", form);

        Assert.Equal($"{kari.Home}?gjort=innlogget", response.Headers.Location?.OriginalString);
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task a_revoked_address_ends_its_links_and_sessions_but_no_others(bool byLeader)
    {
        using var kari = await StaffMember.CreateWithAddress(gateway, role: "reader");
        using var leader = await StaffMember.CreateSignedIn(gateway, kari.Centre);
        await StaffMember.Use(kari.Computer, await kari.RequestLink());
        var unused = await kari.RequestLink();
        var browser = byLeader ? leader.Phone : kari.Computer;

        await browser.Follow(byLeader ? "Kolleger" : "Meg");
        await browser.Press("Fjern innloggingsadressen");

        browser.Shows("Innloggingsadressen er fjernet");
        Assert.Empty(await kari.Inbox.RequestLinks());
        await kari.SetAddress(kari.Inbox);
        Assert.False(await kari.TryOpen(unused));
        Assert.False(await kari.IsSignedIn(kari.Computer));
        await kari.Phone.Follow("Meg");
        kari.Phone.ShowsNo("Logg ut der");
    }
}
