using System.Text;
using NetworkBackend.Activities;
using NetworkBackend.Tests.Activities.Access;

namespace NetworkBackend.Tests.Activities;

/// <summary>
/// A municipality lists its own people. What they or the organisers write is not for the municipality.
/// </summary>
[Collection("site")]
public class CoOrganisingAsAPartner(RunningGateway gateway)
{
    [Fact]
    public async Task a_partner_sees_the_details_that_it_sent_but_no_later_corrections()
    {
        var partner = await gateway.CreateMember();
        var (editor, _, path) = await RegisteringByName.Open(gateway, 9, new { id = partner, role = "co-organiser" });
        var municipality = await gateway.IssueKeyFor(partner, "editor");
        var address = gateway.Mailbox("gro");
        object Gro(string name) =>
            new
            {
                mode = "physical",
                name,
                email = address,
                externalId = "K-1",
            };
        var made = await municipality.Post($"{path}/registrations", Gro("Gro Hansen")).IsStatus(201);
        await editor
            .Post(
                $"{path}/registrations",
                new
                {
                    mode = "physical",
                    name = "Anne Berg",
                    externalId = "K-1",
                }
            )
            .IsStatus(201);
        var itemPath = $"{path}/registrations/{made.Text("id")}";
        Assert.Equal(
            ("Gro Hansen", "K-1"),
            ((await municipality.Get(itemPath)).Text("name"), (await municipality.Get(itemPath)).Text("externalId"))
        );
        Assert.Equal(
            "Gro Hansen",
            Assert.Single((await municipality.Get($"{path}/registrations")).Items).GetProperty("name").GetString()
        );

        // On her private page, whose link she gets when organisers enter her address.
        var ownAddress = gateway.Mailbox("hjemme");
        await editor.Patch(itemPath, new { email = ownAddress }).IsStatus(200);
        var link = PrivateLink.Of((await gateway.WaitForMailedLink(ownAddress)).Split('/')[^1]);
        RegistrantDetails corrected = new("Gro Hemmeligsen", null, "40000000", "Hemmelig adresse", null);
        await SendingPeopleWhoSignedUp
            .Grain(gateway, path)
            .CorrectRegistration(
                new(link, gateway.UniqueName("correct"), ""),
                new RegistrationCorrection(new(made.Text("id")), corrected),
                default
            )
            .Succeeds();

        var refused = await municipality
            .Post($"{path}/registrations/list", new { registrations = new[] { Gro("Noen Andre") } })
            .IsStatus(200);
        Assert.Equal("registration.other_name", Assert.Single(refused.Items).GetProperty("code").GetString());
        var same = await municipality
            .Post($"{path}/registrations/list", new { registrations = new[] { Gro("Gro Hansen") } })
            .IsStatus(200);
        foreach (
            var reply in new[]
            {
                refused,
                same,
                await municipality.Get(itemPath),
                await municipality.Get($"{path}/registrations"),
            }
        )
        {
            var text = Encoding.UTF8.GetString(reply.Body);
            Assert.Contains("K-1", text, StringComparison.Ordinal);
            Assert.DoesNotContain("emmelig", text, StringComparison.Ordinal);
            Assert.DoesNotContain("40000000", text, StringComparison.Ordinal);
        }

        await municipality.Get($"{path}/registrations.csv").IsProblem(403, "registration.not_organiser");
        await (await gateway.IssueKeyFor(partner, "reader"))
            .Get($"{path}/registrations")
            .IsProblem(403, "registration.not_organiser");
    }
}
