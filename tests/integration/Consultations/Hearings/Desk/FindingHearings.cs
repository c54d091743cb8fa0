using System.Text;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Networks;
using NetworkBackend.Tests.Sources.Fetching;

namespace NetworkBackend.Tests.Hearings.Desk;

/// <summary>A server that announces hearings, and a gateway that reads them.</summary>
public sealed class AnnouncedHearings : RunningGateway
{
    internal ScriptedServer Government { get; } = ScriptedServer.Start();

    protected override SiloSettings Settings(SiloSettings usual) =>
        usual with
        {
            ConsultationListUrls = [Government.At("/rss"), Government.At("/eksport/horinger")],
        };

    internal void Announce(string deadline)
    {
        var aftercare = Government.At("/ettervern");
        var coercion = Government.At("/tvang");
        Government.SetAnswer(
            "/rss",
            "200 OK\nContent-Type: application/rss+xml",
            Encoding.UTF8.GetBytes(
                $"""
                <rss version="2.0"><channel><title>Høringer</title>
                <item><title>Høring – ettervern etter rusbehandling</title><link>{aftercare}</link></item>
                <item><title>Høring – tvang i barnevernet</title><link>{coercion}?utm_source=regjeringen.no</link></item>
                <item><title>Høring – fiskekvoter</title><link>{Government.At("/fisk")}</link></item></channel></rss>
                """
            )
        );
        Government.SetAnswer(
            "/eksport/horinger",
            "200 OK\nContent-Type: application/json",
            """
            { "horinger_liste": [{ "id": 1, "anmodningsfrist_dato_tid": "/Date(4075000000000+0100)/", "innspillsfrist": "/Date(4076000000000+0100)/",
              "horingstidspunkt_liste": [{ "tidspunkt": "/Date(4076211600000+0100)/" }],
              "komite": { "navn": "Helse- og omsorgskomiteen" }, "horing_sak_info_liste": [{ "sak_korttittel": "Statsbudsjettet 2099" }] }] }
            """u8.ToArray()
        );
        Government.SetAnswer(
            "/tvang",
            "200 OK\nContent-Type: text/html",
            Encoding.UTF8.GetBytes($"<p>Høringsfrist: {deadline}</p>")
        );
        Government.SetAnswer(
            "/ettervern",
            "200 OK\nContent-Type: text/html",
            Encoding.UTF8.GetBytes(
                $"""
                <div class="content-owner-dep"><div><a href="/no/dep/hod/id421/">Helse- og omsorgsdepartementet</a></div></div>
                <p>Helsedirektoratet har skrevet rapporten. Helsedirektoratet foreslår mer ettervern.</p><p>Høringsfrist: {deadline}</p>
                <p>Vår ref.: 26/4711</p>
                """
            )
        );
    }
}

[Trait("Size", "rest")]
public class FindingHearings(AnnouncedHearings gateway) : IClassFixture<AnnouncedHearings>
{
    [Fact]
    public async Task a_discovered_consultation_is_offered_with_its_deadline_to_each_coordinating_centre()
    {
        gateway.Announce("01.03.2099");
        var (centre, other, local) = (
            await gateway.CreateCentre("regional"),
            await gateway.CreateCentre("regional"),
            await gateway.CreateCentre()
        );
        var network = gateway.UniqueName("national");
        Assert.Equal(
            201,
            (
                await gateway.Operator.Put(
                    $"/v1/networks/{network}",
                    new { kind = "national", name = network },
                    ("If-None-Match", "*")
                )
            ).Status
        );
        Assert.Equal(
            200,
            (
                await gateway.Operator.Put(
                    $"/v1/networks/{network}/members:sync",
                    new { members = new[] { centre, other }.Select(it => new { member = it, role = "coordinator" }) }
                )
            ).Status
        );

        // Found by an earlier release, which kept the address as it was in the list.
        var (address, now) = ($"{gateway.Government.At("/tvang")}?utm_source=regjeringen.no", TestClock.Now);
        await gateway
            .Services.GetRequiredService<IEventStore>()
            .Write(
                [Statement.Of($"INSERT INTO hearing_seen (address, looked) VALUES ({address}, {now})")],
                now,
                CancellationToken.None
            );

        await gateway.Services.GetRequiredService<IGrainFactory>().HearingWatch.Start(CancellationToken.None);
        using var person = await Visitor.SignInAt(gateway, centre);

        person.Shows("Vil dere svare på denne høringen?");
        person.Shows("1. mars 2099");
        person.ShowsNo("fiskekvoter");
        person.ShowsNo("tvang i barnevernet");
        await person.Follow("Statsbudsjettet 2099");
        Assert.Matches("be om å delta: .*17. februar 2099.*skriftlig notat: .*28. februar 2099", person.Text);
        await person.Press("Be om innspill");
        Assert.Matches(
            $"(?s)Muntlig høring.* 3. mars 2099 kl. 10.*Har ordet: .*{centre}.*Dette vil vi si",
            person.Text
        );
        await person.Open($"/desk/{centre}");
        await person.Follow("Høring – ettervern etter rusbehandling");
        Assert.Matches(@"Helse- og omsorgsdepartementet · 26/4711\s*Frist", person.Text);

        // "We do not answer" is one centre's answer, and can be taken back.
        await person.Press("Vi svarer ikke på denne");
        person.Shows("Dere har sagt at dere ikke svarer");
        Assert.Empty(person.Page.QuerySelectorAll("[name=minst]"));
        await person.Press("Vi vil svare likevel");
        await person.Press("Vi svarer ikke på denne");
        await person.Open($"/desk/{centre}");
        person.ShowsNo("ettervern");

        // A local centre that enters it again is led to it, and sees who can begin.
        using var neighbour = await Visitor.SignInAt(gateway, local);
        await neighbour.Open($"/desk/{local}/svar/ny");
        await neighbour.Press(
            "Lagre",
            ("tittel", "Ettervern"),
            ("fra", "HOD"),
            ("frist", "2099-03-01"),
            ("saksnummer", "26/4711-3")
        );
        neighbour.Shows("Er det denne?");
        await neighbour.Follow("Høring – ettervern etter rusbehandling");
        neighbour.Shows("Ingen har begynt på et svar ennå");
        Assert.NotNull(neighbour.Page.QuerySelector($"main a[href$='{other}']"));

        using var colleague = await Visitor.SignInAt(gateway, other);
        colleague.Shows("Vil dere svare på denne høringen?");
        await colleague.Follow("Høring – ettervern etter rusbehandling");
        colleague.Shows($"{centre} svarer ikke på denne");
        await colleague.Press("Be om innspill");
        colleague.Shows("Teksten skrives");

        // Programs look for it before they register one.
        Assert.Equal(
            other,
            Assert
                .Single((await gateway.Public.Get("/v1/consultations?reference=26%2F4711")).Items)
                .GetProperty("owner")
                .GetString()
        );
        Assert.Empty(
            (
                await gateway.Public.Get(
                    $"/v1/consultations?url={Uri.EscapeDataString(gateway.Government.At("/annet").AbsoluteUri)}"
                )
            ).Items
        );

        await FollowsACancellation(person, centre);
    }

    private async Task FollowsACancellation(Visitor lead, string centre)
    {
        gateway.Government.SetAnswer(
            "/eksport/horinger",
            "200 OK\nContent-Type: application/json",
            """
            { "horinger_liste": [{ "id": 1, "horing_status": "Avlyst", "komite": { "navn": "Helse- og omsorgskomiteen" },
              "horing_sak_info_liste": [{ "sak_korttittel": "Statsbudsjettet 2099" }] }] }
            """u8.ToArray()
        );

        // A new activation reads the lists at once.
        var watch = gateway.Services.GetRequiredService<IGrainFactory>().HearingWatch;
        await watch.AsReference<Orleans.Core.Internal.IGrainManagementExtension>().DeactivateOnIdle();
        await watch.Start(CancellationToken.None);

        await lead.Open($"/desk/{centre}");
        var task = Assert.Single(lead.Page.QuerySelectorAll("main li"), it =>
            it.TextContent.Contains("Statsbudsjettet", StringComparison.Ordinal)
        );
        Assert.Contains("Høringen er avlyst", task.TextContent, StringComparison.Ordinal);
        await SmallNetwork.Expect(gateway, "STATUS:CANCELLED", isListed: true, "/calendars/consultations.ics");
        await SmallNetwork.Expect(gateway, "er avlyst", isListed: true, "/feeds/consultations.rss", "/horingssvar");
    }
}
