using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Notifications;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Notifications.Desk;

[Collection("desk")]
[Trait("Size", "rest")]
public class TellingByMail(RunningGateway gateway)
{
    /// <summary>Twice, because the first may only wait for a round that had begun before.</summary>
    private async Task Round()
    {
        var mailer = gateway.Services.GetRequiredService<IGrainFactory>().Mailer;
        await mailer.Start(CancellationToken.None);
        await mailer.Start(CancellationToken.None);
    }

    private async Task<(string Centre, string Other, string Address)> Somebody(string choice)
    {
        var (centre, other) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        var address = $"{centre}@senteret.example";
        using var person = await Visitor.SignInAt(gateway, centre);
        await person.Follow("Meg");
        await person.Press("Lagre", ("epost", address), ("epostvalg", choice));
        person.Shows("Valget for varsler er lagret.");
        return (centre, other, address);
    }

    [Fact]
    public async Task an_invitation_is_emailed_once_with_a_link_to_its_desk_page()
    {
        var (centre, other, address) = await Somebody("AtOnce");
        var asked = await RunningGateway.Draft(gateway.Operator, other, "Bålkveld", [centre]);

        await Round();
        await Round();

        var mail = Assert.Single(gateway.MailRecorder.Sent, it => it.RecipientAddress == address);
        Assert.Equal($"Står dere bak dette? – fra {other}", mail.Subject);
        Assert.Contains(
            $"https://network.example/desk/{centre}/saker/{asked.Text("id")}",
            mail.Text,
            StringComparison.Ordinal
        );
    }

    /// <summary>The waits for the next attempt are over.</summary>
    private async Task Wait() =>
        await gateway
            .Services.GetRequiredService<IDatabase>()
            .RunInTransaction(async session =>
            {
                await session.Execute($"UPDATE mail SET next = at WHERE next IS NOT NULL");
                await session.Commit();
                return true;
            });

    [Fact]
    public async Task a_notification_refused_by_the_mail_server_is_retried_later()
    {
        var (centre, other, address) = await Somebody("AtOnce");
        await RunningGateway.Draft(gateway.Operator, other, "Bålkveld", [centre]);
        gateway.MailRecorder.Refused[address] = MailFault.Message;
        await Round();
        await Round();
        Assert.Single(gateway.MailRecorder.Tried, address);

        gateway.MailRecorder.Refused.Clear();
        await Wait();
        await Round();
        await Round();

        Assert.Single(gateway.MailRecorder.Sent, it => it.RecipientAddress == address);
    }

    [Fact]
    public async Task staff_with_an_undeliverable_address_are_asked_at_the_desk_to_correct_the_address()
    {
        var (centre, address) = (await gateway.CreateCentre(), $"{gateway.UniqueName("typo")}@senteret.example");
        using var person = await Visitor.SignInAt(gateway, centre);
        await person.Follow("Meg");
        await person.Press("Lagre", ("epost", address), ("epostvalg", "AtOnce"));
        gateway.MailRecorder.Refused[address] = MailFault.Refused;
        await RunningGateway.Draft(gateway.Operator, await gateway.CreateCentre(), "Bålkveld", [centre]);
        await Round();

        await person.Open($"/desk/{centre}");
        person.Shows($"E-posten til {address} kom ikke fram");

        await person.Open($"/desk/{centre}/meg");
        await person.Press("Lagre", ("epost", $"right-{address}"), ("epostvalg", "AtOnce"));
        await person.Open($"/desk/{centre}");
        person.ShowsNo("kom ikke fram");
        await Round();
        Assert.Single(gateway.MailRecorder.Tried, address);
    }

    [Fact]
    public async Task staff_with_notifications_turned_off_get_no_email()
    {
        var (centre, other, address) = await Somebody("Never");
        await RunningGateway.Draft(gateway.Operator, other, "Bålkveld", [centre]);
        await Round();
        Assert.DoesNotContain(gateway.MailRecorder.Sent, it => it.RecipientAddress == address);
    }

    [Fact]
    public async Task an_invitation_is_emailed_once_to_the_centres_public_address_also_after_a_retry()
    {
        var (centre, address) = await CentreWithPublicAddress();
        using var staff = await Visitor.SignInAt(gateway, centre);
        gateway.MailRecorder.Refused[address] = MailFault.Message;
        using var lead = await Ask(centre);
        Assert.Single(gateway.MailRecorder.Tried, address);

        gateway.MailRecorder.Refused.Clear();
        await Wait();
        await Round();
        await Round();

        var mail = Assert.Single(gateway.MailRecorder.Sent, it => it.RecipientAddress == address);
        Assert.DoesNotContain("Bålkveld", mail.Subject + mail.Text, StringComparison.Ordinal);
        Assert.Contains($"/desk/{centre}/saker/{lead.CurrentId}", mail.Text, StringComparison.Ordinal);
        lead.ShowsNo("Send som SMS");
    }

    [Theory, InlineData(false, 0), InlineData(true, 1)]
    public async Task the_centres_public_address_is_emailed_only_if_the_staff_notifications_fail(
        bool fail,
        int publicMails
    )
    {
        var (centre, address) = await CentreWithPublicAddress();
        using var staff = await Visitor.SignInAt(gateway, centre);
        await staff.Follow("Meg");
        await staff.Press("Lagre", ("epost", $"kari-{address}"), ("epostvalg", "AtOnce"));
        if (fail)
        {
            gateway.MailRecorder.Refused[$"kari-{address}"] = MailFault.Refused;
        }

        using var lead = await Ask(centre);
        await Round();

        Assert.Equal(publicMails, gateway.MailRecorder.Sent.Count(it => it.RecipientAddress == address));
        lead.ShowsNo("Send som SMS");
    }

    [Theory, InlineData(false, 0), InlineData(true, 1)]
    public async Task the_lead_sees_the_phone_number_of_a_centre_without_staff_or_a_working_email(
        bool hasStaff,
        int attempts
    )
    {
        var (centre, address) = await CentreWithPublicAddress();
        using var staff = hasStaff ? await Visitor.SignInAt(gateway, centre) : null;
        gateway.MailRecorder.Refused[address] = MailFault.Refused;

        using var lead = await Ask(centre);

        Assert.Equal(attempts, gateway.MailRecorder.Tried.Count(it => it == address));
        Assert.Matches($"(?s)Sentre å ringe.*{centre}.*40 00 00 00.*Send som SMS", lead.Text);
    }

    private async Task<(string Centre, string Address)> CentreWithPublicAddress()
    {
        var centre = gateway.UniqueName("centre");
        var contact = new { telephone = "40 00 00 00", email = $"post@{centre}.example" };
        var profile = new
        {
            kind = "local",
            name = centre,
            contact,
        };
        await gateway.Operator.Put($"/v1/centres/{centre}", profile, ("If-None-Match", "*")).IsStatus(201);
        return (centre, contact.email);
    }

    /// <summary>Returns the one who asks, on the page of her update, after the mail has been sent.</summary>
    private async Task<Visitor> Ask(string centre)
    {
        var owner = await gateway.CreateCentre();
        var update = await RunningGateway.Draft(gateway.Operator, owner, "Bålkveld", [centre]);
        await Round();
        var lead = await Visitor.SignInAt(gateway, owner);
        await lead.Open($"/desk/{owner}/saker/{update.Text("id")}");
        return lead;
    }
}
