using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Attention;
using NetworkBackend.Tests.Attention.SignInByMail;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Gateway.Running;

namespace NetworkBackend.Tests.Consultations.Desk;

[CollectionDefinition("ageing sessions")]
public sealed class WithAgeingSessions : ICollectionFixture<AgeingSessions>;

[Collection("ageing sessions"), Trait("Size", "rest")]
public class SigningWithAMailedLink(AgeingSessions gateway)
{
    private const string Objection = "Tilskuddet er for lavt.";

    [Fact]
    public async Task a_sole_leader_sends_the_typed_answer_and_gains_nothing_else()
    {
        var centre = await gateway.Centre();
        using var leader = await LeaderOfYesterday(centre);
        var cookies = leader.Cookies;
        var text = await Answer(leader, centre);
        await leader.Press("Send meg en lenke");
        var link = await LastLink(centre);

        await leader.Open(link);
        await leader.Press("Ja, det er meg");
        await leader.Press("Gi svar");

        var response = await gateway.Operator.Get($"{text}/response");
        Assert.Contains("\"dissent\"", response.Json.GetRawText(), StringComparison.Ordinal);
        leader.Shows(Objection);
        Assert.Equal(cookies, leader.Cookies);
        await leader.Open($"/desk/{centre}/innsyn");
        Assert.Equal(401, leader.Status);
        leader.ShowsNo("Send meg en lenke");
        await leader.Open(link);
        leader.Shows("Lenken er brukt");
    }

    [Fact]
    public async Task opening_the_link_or_sending_a_wrong_code_permits_nothing()
    {
        var centre = await gateway.Centre();
        using var leader = await LeaderOfYesterday(centre);
        await Answer(leader, centre);
        await leader.Press("Send meg en lenke");
        using Visitor mailProgram = new(gateway.Public.Http.BaseAddress!);

        await mailProgram.Open(await LastLink(centre));
        await leader.Open(await LastLink(centre));
        await leader.Press("Ja, det er meg", ("kode", "feil"));
        await Answer(leader, centre);

        mailProgram.Shows("bare i nettleseren der du ba om den");
        Assert.Equal(401, leader.Status);
    }

    [Theory, InlineData("", true), InlineData("ny-", false)]
    public async Task only_a_changed_address_ends_the_confirmation_and_the_link(string prefix, bool holds)
    {
        var centre = await gateway.Centre();
        using var leader = await LeaderOfYesterday(centre);
        await Answer(leader, centre);
        await leader.Press("Send meg en lenke");
        var link = await LastLink(centre);

        await leader.Open($"/desk/{centre}/meg");
        await leader.Press("Lagre", ("epost", prefix + AddressOf(centre)));

        await leader.Open(link);
        Assert.Equal(holds, leader.Text.Contains("Ja, det er meg", StringComparison.Ordinal));
        await Answer(leader, centre);
        Assert.Equal(holds, leader.Text.Contains("Send meg en lenke", StringComparison.Ordinal));
    }

    [Fact]
    public async Task a_sign_in_address_lets_her_send_the_typed_answer_from_another_device()
    {
        using var kari = await StaffMember.WithAddress(gateway);
        gateway.Clock.Now += TimeSpan.FromHours(13);
        var text = await Answer(kari.Phone, kari.Centre);

        await kari.Phone.Press("Send meg en lenke");
        await StaffMember.Use(kari.Computer, await kari.Inbox.NextLink());
        await kari.Computer.Press("Gi svar");

        var response = await gateway.Operator.Get($"{text}/response");
        Assert.Contains("\"dissent\"", response.Json.GetRawText(), StringComparison.Ordinal);
        kari.Computer.Shows(Objection);
    }

    [Fact]
    public async Task failing_mail_gives_a_warning_and_the_link_comes_later()
    {
        var centre = await gateway.Centre();
        using var leader = await LeaderOfYesterday(centre);
        var mailer = gateway.Services.GetRequiredService<IGrainFactory>().Mailer;
        gateway.Post.Refused[AddressOf(centre)] = MailFault.Server;
        await Answer(leader, centre);
        await leader.Press("Send meg en lenke");
        await Waiting.Until(async () => await mailer.Trouble(default) is not null);

        await Answer(leader, centre);
        await leader.Press("Send meg en lenke");
        var page = leader.Text;
        gateway.Post.Refused.Clear();
        gateway.Clock.Now += TimeSpan.FromMinutes(2);
        await leader.Open(await LastLink(centre));

        Assert.Matches("(?s)Vi får ikke sendt e-post.*bare den som drifter", page);
        leader.Shows("Ja, det er meg");
    }

    private static string AddressOf(string centre) => $"{centre}@senteret.example";

    /// <summary>She confirmed her address just after the sign-in.</summary>
    private async Task<Visitor> LeaderOfYesterday(string centre)
    {
        var leader = await Visitor.For(gateway, centre, "leader");
        await leader.Follow("Meg");
        await leader.Press("Bekreft adressen", ("epost", AddressOf(centre)), ("epostvalg", "Never"));
        await leader.Open(await LastLink(centre));
        await leader.Press("Ja, det er meg");
        gateway.Clock.Now += TimeSpan.FromHours(13);
        return leader;
    }

    /// <summary>Answers a new text, and returns its path in the API.</summary>
    private async Task<string> Answer(Visitor leader, string centre)
    {
        var api = gateway.Operator;
        var hearing = ExampleItems.Consultation(centre, "Tilskudd", issuer: "HOD");
        var id = (await api.Post("/v1/consultations", hearing)).Text("id");
        var text = $"/v1/consultations/{id}";
        var response = new
        {
            lead = centre,
            centres = new[] { await gateway.Centre() },
            quorum = new { atLeast = 1, ifMissed = "do-not-submit" },
            sections = new[] { new { title = "Tilskudd", text = "Behold det." } },
        };
        (await api.Post($"{text}/open", null)).IsStatus(200);
        (await api.Post($"{text}/response", response)).IsStatus(201);
        (await api.Post($"{text}/response/freeze", null)).IsStatus(200);
        (await api.Post($"{text}/response/signing", null)).IsStatus(200);

        await leader.Open($"/desk/{centre}/svar/{id}/signer");
        await leader.Press("Gi svar", ("svar", "Dissent"), ("ord", Objection));
        return text;
    }

    private async Task<string> LastLink(string centre)
    {
        // Twice, because the first may only wait for a round that had begun before.
        var mailer = gateway.Services.GetRequiredService<IGrainFactory>().Mailer;
        await mailer.Start(CancellationToken.None);
        await mailer.Start(CancellationToken.None);
        var mail = gateway.Post.Sent.Last(it => it.Address == AddressOf(centre));
        return new Uri(mail.Text.Split('\n')[1]).PathAndQuery;
    }
}
