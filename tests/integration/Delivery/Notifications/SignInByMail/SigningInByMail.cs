using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Notifications;
using NetworkBackend.Notifications.SignInByMail;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Silo;

namespace NetworkBackend.Tests.Notifications.SignInByMail;

[Collection("ageing sessions"), Trait("Size", "rest")]
public class SigningInByMail(AgeingSessions gateway)
{
    private IGrainFactory Grains => gateway.Services.GetRequiredService<IGrainFactory>();

    [Fact]
    public async Task an_old_session_gets_a_link_that_opens_the_wanted_page_on_another_device()
    {
        using var kari = await StaffMember.CreateWithAddress(gateway);
        gateway.Clock.Now += TimeSpan.FromDays(2);

        await kari.Phone.Open($"{kari.Home}/innsyn");
        kari.Phone.Shows("kan du lage en passnøkkel");
        Assert.Null(kari.Phone.Page.QuerySelector("form[data-passkey=create]"));
        await kari.Phone.Press("Send meg en lenke");
        var link = await kari.Inbox.WaitForNextLink();
        await StaffMember.Use(kari.Computer, link);

        Assert.Equal((200, $"{kari.Home}/innsyn?gjort=innlogget"), (kari.Computer.Status, kari.Computer.Address));
        var returnPath = kari.Computer.Page.QuerySelector("form[data-passkey=create] [name=til]");
        Assert.Equal($"{kari.Home}/innsyn", returnPath?.GetAttribute("value"));
        await kari.Phone.Open(link);
        kari.Phone.Shows("Bruk den nyeste e-posten");
    }

    [Fact]
    public async Task a_form_refused_for_an_old_session_keeps_its_text_after_signing_in_again()
    {
        using var kari = await StaffMember.CreateWithAddress(gateway);
        gateway.Clock.Now += TimeSpan.FromDays(2);
        await kari.Phone.Follow("Kolleger");
        await kari.Phone.Press("Lag lenke", ("navn", "Ola Vikar"));

        await kari.Phone.Press("Send meg en lenke");
        await kari.Computer.Open(await kari.Inbox.WaitForNextLink());
        await kari.Computer.Press("Logg inn");

        Assert.Equal("Ola Vikar", kari.Computer.Page.QuerySelector("[name=navn]")?.GetAttribute("value"));
    }

    [Fact]
    public async Task known_and_unknown_addresses_get_the_same_page()
    {
        using var kari = await StaffMember.CreateWithAddress(gateway);

        var known = await Request(kari.Computer, $" Kari <{kari.Inbox.Address.ToUpperInvariant()}>");

        Assert.Equal(known, await Request(kari.Computer, "ukjent@example.org"));
        Assert.True(await kari.TryOpen(await kari.Inbox.WaitForNextLink()));
        Assert.Contains("value=\"kari@\"", await Request(kari.Computer, "kari@"), StringComparison.Ordinal);
        Assert.Equal(422, kari.Computer.Status);
    }

    [Fact]
    public async Task concurrent_and_repeated_requests_send_one_link()
    {
        using var kari = await StaffMember.CreateWithAddress(gateway);
        SignInMailRequest request = new(kari.Inbox.Address, Page: null);

        await Task.WhenAll(
            Enumerable.Range(0, 8).Select(_ => Grains.SignInMail.SendSignInLinks(Caller.Public, request, default))
        );
        var link = await kari.Inbox.WaitForNextLink();

        Assert.Empty(await kari.Inbox.RequestLinks());
        Assert.True(await kari.TryOpen(link));
    }

    [Theory, InlineData(1, true), InlineData(2, false)]
    public async Task asking_again_sends_the_same_link_as_one_new_message(int minutesToOpen, bool works)
    {
        using var kari = await StaffMember.CreateWithAddress(gateway);
        SignInMailRequest request = new(kari.Inbox.Address, Page: null);
        var end = MailDates.FormatTime(gateway.Clock.Now.AddMinutes(15), new("nb"));
        await Grains.SignInMail.SendSignInLinks(Caller.Public, request, default);
        var first = await kari.Inbox.WaitForNext();
        gateway.Clock.Now += TimeSpan.FromMinutes(13.5);

        await Task.WhenAll(
            Enumerable.Range(0, 8).Select(_ => Grains.SignInMail.SendSignInLinks(Caller.Public, request, default))
        );
        var second = await kari.Inbox.WaitForNext();

        Assert.NotEqual(first.Id, second.Id);
        Assert.Equal(first.Text, second.Text);
        Assert.Contains($"Lenken virker til {end}.", second.Text, StringComparison.Ordinal);
        Assert.Empty(await kari.Inbox.RequestLinks());

        gateway.Clock.Now += TimeSpan.FromMinutes(minutesToOpen);
        var link = Uri.EscapeDataString(kari.Inbox.LinksIn(second)[0]);
        Assert.Equal(works, await kari.TryOpen($"https://safelinks.example/?url={link}&data={new string('0', 600)}"));
    }

    [Fact]
    public async Task a_signed_in_person_gets_a_link_after_strangers_have_used_up_the_daily_limit()
    {
        using var kari = await StaffMember.CreateWithAddress(gateway);
        for (var mails = 0; mails < 10; mails++)
        {
            await kari.RequestLink();
            gateway.Clock.Now += TimeSpan.FromHours(2);
        }

        Assert.Empty(await kari.Inbox.RequestLinks());
        await kari.Phone.Open($"{kari.Home}/innsyn");
        await kari.Phone.Press("Send meg en lenke");

        Assert.True(await kari.TryOpen(await kari.Inbox.WaitForNextLink()));
    }

    [Theory, InlineData("en", "Do not forward"), InlineData("nn", "Ikkje send denne e-posten vidare")]
    public async Task one_email_in_the_persons_language_has_a_link_for_each_organisation(
        string language,
        string warning
    )
    {
        using var kari = await StaffMember.CreateWithAddress(gateway);
        gateway.Clock.Now += TimeSpan.FromMinutes(1);
        using var secondJob = await StaffMember.CreateSignedIn(gateway);
        await secondJob.SetAddress(kari.Inbox);
        await kari.Phone.Open($"{kari.Home}?sprak={language}");

        await Request(kari.Computer, kari.Inbox.Address);
        var mail = await kari.Inbox.WaitForNext();
        var links = kari.Inbox.LinksIn(mail);

        Assert.Contains(warning, mail.Text, StringComparison.Ordinal);
        Assert.True(await kari.TryOpen(links[0]));
        Assert.Equal(links[1], (await kari.Inbox.RequestLinks())[1]);
        Assert.True(await secondJob.TryOpen(links[1]));
    }

    [Fact]
    public async Task a_replaced_address_works_until_the_new_one_is_confirmed_and_is_then_notified_and_erased()
    {
        using var kari = await StaffMember.CreateWithAddress(gateway);
        await StaffMember.Use(kari.Phone, await kari.RequestLink());
        Inbox next = new(gateway, $"ny@{kari.Centre}.example");
        await kari.Propose(next.Address);
        await StaffMember.Use(kari.Computer, await kari.RequestLink());
        Assert.True(await kari.IsSignedIn(kari.Computer));
        var unused = await kari.RequestLink();

        await kari.Phone.Open(await next.WaitForNextLink());
        await kari.Phone.Press("Bekreft adressen");

        Assert.Equal("Innloggingsadressen din er byttet", (await kari.Inbox.WaitForNext()).Subject);
        Assert.False(await kari.TryOpen(unused));
        Assert.False(await kari.IsSignedIn(kari.Computer));
        var mails = gateway.MailRecorder.Sent.Where(it => it.RecipientAddress == kari.Inbox.Address).ToArray();
        Assert.Equal(3, mails.DistinctBy(it => it.Subject).Count());
        Assert.All(mails, it => Assert.Contains("kommer ikke fram til senteret", it.Text, StringComparison.Ordinal));
        await Waiting.Until(async () => !await IsStored(kari.Inbox.Address));
        await kari.RevokeAddress(kari.Phone);
        Assert.False(await kari.IsSignedIn(kari.Phone));
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task notifications_move_only_from_the_replaced_address_and_keep_their_frequency(bool isSameMailbox)
    {
        using var kari = await StaffMember.CreateWithAddress(gateway);
        var notified = isSameMailbox ? kari.Inbox.Address.ToUpperInvariant() : $"post@{kari.Centre}.example";
        await kari.Phone.Follow("Meg");
        await kari.Phone.Press("Lagre", ("epost", notified), ("epostvalg", "Daily"));
        Inbox next = new(gateway, $"ny@{kari.Centre}.example");
        await kari.Propose(next.Address);

        await kari.Phone.Open(await next.WaitForNextLink());
        await kari.Phone.Press("Bekreft adressen");

        await kari.Phone.Follow("Meg");
        var page = kari.Phone.Page;
        Assert.Equal(
            isSameMailbox ? next.Address : notified,
            page.QuerySelector("[name=epost]")?.GetAttribute("value")
        );
        Assert.Equal("Daily", page.QuerySelector("[name=epostvalg][checked]")?.GetAttribute("value"));
    }

    [Fact]
    public async Task a_reopened_confirmation_link_says_that_the_address_already_works()
    {
        using var kari = await StaffMember.CreateSignedIn(gateway);
        await kari.Propose(kari.Inbox.Address);
        var link = await kari.Inbox.WaitForNextLink();
        await StaffMember.Confirm(kari.Phone, link);

        await kari.Phone.Open(link);
        await kari.Computer.Open(link);

        kari.Phone.Shows("Du logger allerede inn med denne adressen");
        kari.Computer.Shows("Har du allerede bekreftet adressen?");
        Assert.NotNull(kari.Computer.Page.QuerySelector("main a[href='/logg-inn']"));
    }

    [Fact]
    public async Task the_second_colleague_to_confirm_an_address_is_refused()
    {
        using var kari = await StaffMember.CreateSignedIn(gateway);
        using var ola = await StaffMember.CreateSignedIn(gateway, kari.Centre);
        await ola.Propose(kari.Inbox.Address);
        var link = await kari.Inbox.WaitForNextLink();
        await kari.SetAddress(kari.Inbox);

        await StaffMember.Confirm(ola.Phone, link);

        ola.Phone.Shows("En kollega logger inn med denne adressen");
    }

    [Fact]
    public async Task an_address_that_the_centre_publishes_gets_no_links_and_cannot_be_set()
    {
        using var kari = await StaffMember.CreateWithAddress(gateway);

        await Publish(kari.Centre, kari.Inbox.Address);

        Assert.Empty(await kari.Inbox.RequestLinks());
        await kari.Phone.Open(kari.Home);
        kari.Phone.Shows("vi sender ingen lenker dit");
        await kari.Propose(kari.Inbox.Address);
        kari.Phone.Shows("Denne adressen står på den åpne siden");
        await kari.Phone.Follow("Senteret");
        await kari.Phone.Press("Lagre", ("om", "Vi har kaffe."));
        kari.Phone.Shows("Opplysningene er lagret.");
    }

    [Fact]
    public async Task the_centres_profile_form_refuses_a_colleagues_sign_in_address()
    {
        using var kari = await StaffMember.CreateWithAddress(gateway);
        using var ola = await Visitor.SignInAt(gateway, kari.Centre);
        var address = kari.Inbox.Address;
        string[] spellings =
        [
            address,
            address.ToUpperInvariant(),
            $" {address} ",
            $"Kari <{address}>",
            $"mailto:{address}",
            address.Replace("@", "+post@", StringComparison.Ordinal),
        ];

        foreach (var spelling in spellings)
        {
            await ola.Follow("Senteret");
            await ola.Press("Lagre", ("epost", spelling));
            ola.Shows("En av dere logger inn med denne e-postadressen");
        }

        Assert.True(await kari.TryOpen(await kari.RequestLink()));
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task an_address_used_by_others_cannot_be_set_for_sign_in_but_keeps_working_if_confirmed(
        bool isOfColleague
    )
    {
        using var kari = await StaffMember.CreateWithAddress(gateway);
        using var ola = await Visitor.SignInAt(gateway, isOfColleague ? kari.Centre : await gateway.CreateCentre());
        await ola.Follow(isOfColleague ? "Meg" : "Senteret");
        await ola.Press("Lagre", ("epost", kari.Inbox.Address.ToUpperInvariant()));
        Assert.True(await kari.TryOpen(await kari.RequestLink()));
        await kari.RevokeAddress(kari.Phone);

        await kari.Propose(kari.Inbox.Address);

        kari.Phone.Shows(isOfColleague ? "En kollega får varsler" : "hos et annet senter");
    }

    [Fact]
    public async Task a_members_form_refuses_a_sign_in_address_among_its_contacts()
    {
        using var kari = await StaffMember.CreateWithAddress(gateway, await gateway.CreateMember());
        await kari.Phone.Open($"{kari.Home}/organisasjonen");

        await kari.Phone.Press("Lagre", ("kontakter", $"Skriv til {kari.Inbox.Address}."));
        await kari.Phone.Press("Dette kan stå, publiser");

        kari.Phone.Shows("En av dere logger inn med denne e-postadressen");
    }

    [Fact]
    public async Task a_persons_own_notification_address_is_accepted_for_sign_in_and_exported()
    {
        using var kari = await StaffMember.CreateSignedIn(gateway);
        kari.Phone.Shows("Kollegene dine kan se adressen");
        await kari.Phone.Follow("Meg");
        await kari.Phone.Press("Lagre", ("epost", kari.Inbox.Address));

        await kari.SetAddress(kari.Inbox);

        var export = await gateway.Operator.Get($"/v1/persons/{kari.Person}/export");
        Assert.Equal(
            kari.Inbox.Address,
            export.Json.GetProperty("signInAddresses")[0].GetProperty("email").GetString()
        );
    }

    [Fact]
    public async Task a_members_published_email_addresses_are_extracted_from_its_contact_text()
    {
        var id = gateway.UniqueName("member");
        var profile = new
        {
            kind = "ngo",
            name = id,
            recoveryContacts = "Kontoret (post@lag.example) eller vakt@lag.example",
        };
        await gateway.Operator.Put($"/v1/members/{id}", profile, ("If-None-Match", "*")).IsStatus(201);

        var published = await gateway
            .Services.GetRequiredService<MailSignInPolicy>()
            .AddressesPublishedBy(new(id), default);

        Assert.Equal(["post@lag.example", "vakt@lag.example"], published.ToArray());
    }

    [Fact]
    public async Task an_operator_cannot_set_a_sign_in_address()
    {
        using var kari = await StaffMember.CreateSignedIn(gateway);
        await StaffMember.Use(
            kari.Computer,
            await gateway.Services.GetRequiredService<FirstOperatorKey>().IssueSignInLink(default)
        );
        kari.Computer.Page = kari.Phone.Page;

        await kari.Computer.Press("Bruk e-post", ("innloggingsadresse", kari.Inbox.Address));

        Assert.Equal(422, kari.Computer.Status);
        Assert.False(await IsStored(kari.Inbox.Address));
    }

    [Fact]
    public async Task the_page_for_removing_a_reader_lists_the_colleagues_sign_in_addresses()
    {
        using var kari = await StaffMember.CreateWithAddress(gateway);
        using var leaving = await StaffMember.CreateSignedIn(gateway, kari.Centre, "reader");

        foreach (var page in new[] { "kolleger", $"kolleger/{leaving.Person}/fjern" })
        {
            await kari.Phone.Open($"{kari.Home}/{page}");
            Assert.Matches($@"{kari.Inbox.Address}, bekreftet \D*\d+\. ", kari.Phone.Text);
        }
    }

    [Fact]
    public async Task an_unconfirmed_address_is_erased_after_15_minutes()
    {
        using var kari = await StaffMember.CreateSignedIn(gateway);
        await kari.Propose(kari.Inbox.Address);
        await kari.Inbox.WaitForNext();
        Assert.True(await IsStored(kari.Inbox.Address));

        gateway.Clock.Now += TimeSpan.FromMinutes(16);
        await gateway.Services.GetRequiredService<SignInMailer>().QueueWarningsAndEraseExpired(default);

        Assert.False(await IsStored(kari.Inbox.Address));
    }

    [Fact]
    public async Task a_mail_outage_warns_known_and_unknown_addresses_alike_and_the_link_comes_later()
    {
        const string Warning = "Vi får ikke sendt e-post akkurat nå";
        using var kari = await StaffMember.CreateWithAddress(gateway);
        gateway.MailRecorder.Refused[kari.Inbox.Address] = MailFault.Server;
        Assert.DoesNotContain(Warning, await Request(kari.Computer, kari.Inbox.Address), StringComparison.Ordinal);
        await Waiting.Until(async () => await Grains.Mailer.GetServerTrouble(default) is not null);

        var known = await Request(kari.Computer, kari.Inbox.Address);
        var unknown = await Request(kari.Computer, "ukjent@example.org");
        gateway.MailRecorder.Refused.Clear();
        gateway.Clock.Now += TimeSpan.FromMinutes(2);

        Assert.True(await kari.TryOpen(await kari.Inbox.WaitForNextLink()));
        Assert.Contains(Warning, known, StringComparison.Ordinal);
        Assert.Equal(known, unknown);
    }

    [Fact]
    public async Task skipping_the_sign_in_setup_shows_its_deadline_and_later_a_person_to_ask_for_a_link()
    {
        using var kari = await StaffMember.CreateSignedIn(gateway, role: "editor");

        await kari.Phone.Follow("Ikke nå");
        Assert.Matches(@"Velg innen .*\d.* hvordan du vil logge inn", kari.Phone.Text);
        kari.Phone.ShowsNo("Bruk e-post");
        gateway.Clock.Now += TimeSpan.FromHours(13);
        await kari.Phone.Open(kari.Home);
        kari.Phone.Shows("Den som drifter nettstedet, kan gi deg en lenke");
        await Visitor.IssueLink(gateway, kari.Centre, "leader");
        await kari.Phone.Open(kari.Home);

        Assert.Matches(@"Kari\S* kan gi deg en ny lenke", kari.Phone.Text);
    }

    private static async Task<string> Request(Visitor browser, string address)
    {
        await browser.Open("/logg-inn");
        await browser.Press("Send meg en lenke", ("innloggingsadresse", address));
        return browser.Page.DocumentElement.OuterHtml;
    }

    private async Task Publish(string centre, string email) =>
        await gateway
            .Operator.Patch($"/v1/centres/{centre}", new { contact = new { email } }, IfMatch.Any)
            .IsStatus(200);

    private async Task<bool> IsStored(string address) =>
        await EveryTable.FindContaining(gateway.Services.GetRequiredService<IDatabase>(), address) is not [];
}
