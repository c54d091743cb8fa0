using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Attention;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Gateway.Running;

namespace NetworkBackend.Tests.Attention.Desk;

[Collection("desk")]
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
        var (centre, other) = (await gateway.Centre(), await gateway.Centre());
        var address = $"{centre}@senteret.example";
        using var person = await Visitor.For(gateway, centre);
        await person.Follow("Meg");
        await person.Press("Lagre", ("epost", address), ("epostvalg", choice));
        person.Shows("Lagret");
        return (centre, other, address);
    }

    [Fact]
    public async Task tells_of_each_thing_once_with_a_link_to_the_answer()
    {
        var (centre, other, address) = await Somebody("AtOnce");
        var asked = await RunningGateway.Draft(gateway.Operator, other, "Bålkveld", [centre]);

        await Round();
        await Round();

        var mail = Assert.Single(gateway.Post.Sent, it => it.Address == address);
        Assert.Equal($"{centre}: 1 ny oppgave", mail.Subject);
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
            .Write(async session =>
            {
                await session.Execute($"UPDATE mail SET next = at WHERE next IS NOT NULL");
                await session.Commit();
                return true;
            });

    [Fact]
    public async Task tries_again_what_the_server_refused()
    {
        var (centre, other, address) = await Somebody("AtOnce");
        await RunningGateway.Draft(gateway.Operator, other, "Bålkveld", [centre]);
        gateway.Post.Refused[address] = MailFault.Message;
        await Round();
        await Round();
        Assert.Single(gateway.Post.Tried, address);

        gateway.Post.Refused.Clear();
        await Wait();
        await Round();
        await Round();

        Assert.Single(gateway.Post.Sent, it => it.Address == address);
    }

    [Fact]
    public async Task asks_staff_whose_address_does_not_exist_to_correct_it()
    {
        var (centre, address) = (await gateway.Centre(), $"{gateway.Name("typo")}@senteret.example");
        using var person = await Visitor.For(gateway, centre);
        await person.Follow("Meg");
        await person.Press("Lagre", ("epost", address), ("epostvalg", "AtOnce"));
        gateway.Post.Refused[address] = MailFault.Refused;
        await RunningGateway.Draft(gateway.Operator, await gateway.Centre(), "Bålkveld", [centre]);
        await Round();

        await person.Open($"/desk/{centre}");
        person.Shows($"E-posten til {address} kom ikke fram");

        await person.Open($"/desk/{centre}/meg");
        await person.Press("Lagre", ("epost", $"right-{address}"), ("epostvalg", "AtOnce"));
        await person.Open($"/desk/{centre}");
        person.ShowsNo("kom ikke fram");
        await Round();
        Assert.Single(gateway.Post.Tried, address);
    }

    [Fact]
    public async Task tells_nobody_who_did_not_choose_it()
    {
        var (centre, other, address) = await Somebody("Never");
        await RunningGateway.Draft(gateway.Operator, other, "Bålkveld", [centre]);
        await Round();
        Assert.DoesNotContain(gateway.Post.Sent, it => it.Address == address);
    }
}
