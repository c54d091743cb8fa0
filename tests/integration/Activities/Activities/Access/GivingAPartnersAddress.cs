using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Activities;
using NetworkBackend.Activities.Access;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Silo.Storage.Schema;

namespace NetworkBackend.Tests.Activities.Access;

/// <summary>A partner registers somebody with its own e-mail address, and organisers add a note.</summary>
[Collection("site")]
public class GivingAPartnersAddress(RunningGateway gateway)
{
    private const string Note = "Går på metadon";

    [Fact]
    public async Task every_email_has_the_seat_link_until_organisers_enter_another_address()
    {
        var partner = await gateway.CreateMember();
        var (editor, _, path) = await RegisteringByName.Open(gateway, 5, new { id = partner, role = "co-organiser" });
        var municipality = await gateway.IssueKeyFor(partner, "editor");
        var office = gateway.Mailbox("kommunen");
        var made = await municipality.Post($"{path}/registrations", Row("Liv", office)).IsStatus(201);
        var itemPath = $"{path}/registrations/{made.Text("id")}";
        Assert.Equal(made.Text("privateLink"), await gateway.WaitForMailedLink(office));

        var corrected = await editor.Patch(itemPath, new { note = Note, phone = "912 34 567" }).IsStatus(200);
        Assert.Equal(corrected.Text("privateLink"), await gateway.WaitForMailedLink(office, 2));

        var replaced = await municipality.Post($"{itemPath}/private-link", null).IsStatus(200);
        Assert.Equal(replaced.Text("privateLink"), await gateway.WaitForMailedLink(office, 3));
        Assert.False(await ShowsNote(gateway, replaced.Text("privateLink")));

        var home = gateway.Mailbox("liv");
        await editor.Patch(itemPath, new { email = home }).IsStatus(200);
        Assert.True(await ShowsNote(gateway, await gateway.WaitForMailedLink(home)));
    }

    [Theory, OnDatabases]
    [Trait("Size", "rest")]
    public Task after_the_upgrade_only_an_own_link_that_a_partner_got_hides_the_details(DatabaseKind kind) =>
        GatewayOnDatabase.Run(kind, gateway, async host =>
        {
            var partner = await host.CreateMember();
            var (editor, _, path) = await RegisteringByName.Open(host, 5, new { id = partner, role = "co-organiser" });
            var other = await host.CreateCentre();
            await editor.Patch(path, new { organisers = new[] { other } }, IfMatch.Any).IsStatus(200);
            await host.Operator.Post($"{path}/organisers/{other}/accept", null, IfMatch.Any).IsStatus(200);
            var ofPartner = await Register(await host.IssueKeyFor(partner, "editor"), "Liv");
            var ofOwner = await Register(editor, "Eva");
            var ofCoOrganiser = await Register(await host.IssueKeyFor(other, "editor"), "Ola");
            var ofOperator = await Register(host.Operator, "Per");
            var database = host.Services.GetRequiredService<IDatabase>();
            var activity = path.Split('/')[^1];
            await Run(database, $"UPDATE registrant SET mails_seat_link = FALSE WHERE activity = '{activity}'");
            Assert.True(await ShowsNote(host, ofPartner));

            var scripts = MigrationScript.LoadEmbedded(database.Dialect);
            await Run(
                database,
                database.TranslateScript(scripts.Single(it => it.Name == "partners-get-seat-links").Sql)
            );

            Assert.False(await ShowsNote(host, ofPartner));
            Assert.True(await ShowsNote(host, ofOwner));
            Assert.True(await ShowsNote(host, ofCoOrganiser));
            Assert.True(await ShowsNote(host, ofOperator));

            async Task<string> Register(Client caller, string name)
            {
                var row = Row(name, host.Mailbox(name));
                var made = await caller.Post($"{path}/registrations", row).IsStatus(201);
                await editor.Patch($"{path}/registrations/{made.Text("id")}", new { note = Note }).IsStatus(200);
                var codes = host.Services.GetRequiredService<RegistrantPseudonyms>().LinkCodes;
                var ownCode = codes.InitialCode(new(made.Text("id")), PrivateLinkKind.Own);
                var seatLink = made.Text("privateLink");
                return seatLink.Replace(seatLink.Split('/')[^1], ownCode, StringComparison.Ordinal);
            }
        });

    private static object Row(string name, string email) =>
        new
        {
            name,
            email,
            phone = "900 00 000",
            externalId = "17",
        };

    private static async Task<bool> ShowsNote(RunningGateway host, string link)
    {
        var page = await host.ReadPageBehind(link);
        Assert.NotNull(page);
        return page.Contains(Note, StringComparison.Ordinal);
    }

    private static Task<bool> Run(IDatabase database, string script) =>
        database.RunInTransaction(async session =>
        {
            await session.RunScript(script);
            await session.Commit();
            return true;
        });
}
