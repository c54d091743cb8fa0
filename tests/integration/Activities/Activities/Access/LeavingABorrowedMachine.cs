using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Activities.Access;

/// <summary>A participant ends the private link that the history of somebody else's browser has.</summary>
[Collection("site")]
[Trait("Size", "rest")]
public class LeavingABorrowedMachine(RunningGateway gateway)
{
    public const string Leave = "Steng lenken og gå ut";

    [Fact]
    public async Task revoking_the_private_link_keeps_the_seat_and_sends_the_new_link_only_by_email()
    {
        var (_, _, there) = await RegisteringByName.Open(gateway, 1);
        var address = gateway.Mailbox("solveig");
        using var solveig = await gateway.SignUp(there, "Solveig", address);
        var oldLink = await gateway.WaitForMailedLink(address);
        var form = solveig.Page;
        Assert.Matches($"alle enheter.*ny lenke til {address}", Explanation(solveig));

        await solveig.Press(Leave);
        var first = Response(solveig);
        solveig.Page = form;
        await solveig.Press(Leave);

        var newLink = await gateway.WaitForMailedLink(address, 2);
        Assert.Null(await gateway.ReadPageBehind(oldLink));
        Assert.Matches("(?s)Du har plass.*Solveig", await gateway.ReadPageBehind(newLink));
        foreach (var response in new[] { first, Response(solveig) })
        {
            Assert.Contains("Lenken er stengt", response, StringComparison.Ordinal);
            Assert.DoesNotMatch($"(?i)solveig|{newLink.Split('/')[^1]}", response);
        }
    }

    [Theory, InlineData(Leave), InlineData("Lag ny lenke"), InlineData("Lagre det jeg har rettet")]
    public async Task a_page_left_open_after_the_link_is_revoked_gets_no_new_link(string button)
    {
        var (_, _, there) = await RegisteringByName.Open(gateway, 1);
        using var solveig = await gateway.SignUp(there, "Solveig", "912 34 567");
        var form = solveig.Page;
        await solveig.Press(Leave);

        solveig.Page = form;
        await solveig.Press(button);

        Assert.EndsWith("/mistet-lenken", solveig.Path, StringComparison.Ordinal);
    }

    [Fact]
    public async Task a_participant_without_an_email_address_is_shown_the_centres_phone_number()
    {
        var (_, centre, there) = await RegisteringByName.Open(gateway, 1);
        var contact = new { telephone = "62 00 00 00" };
        await gateway.Operator.Patch($"/v1/centres/{centre}", new { contact }, IfMatch.Any).IsStatus(200);

        using var solveig = await gateway.SignUp(there, "Solveig", "912 34 567");

        Assert.Matches("ingen ny lenke på e-post. Ring .*62 00 00 00", Explanation(solveig));
        await solveig.Press(Leave);
        solveig.Shows("62 00 00 00");
    }

    [Fact]
    public async Task revoking_a_seat_link_also_revokes_the_own_link_and_emails_a_new_one()
    {
        var (editor, _, path) = await RegisteringByName.Open(gateway, 1);
        var email = gateway.Mailbox("solveig");
        var entered = await editor.Post(
            $"{path}/registrations",
            new
            {
                mode = "physical",
                name = "Solveig",
                email,
            }
        );
        var ownLink = await gateway.WaitForMailedLink(email);
        using var holder = await gateway.Visit(entered.Text("privateLink"));
        Assert.Contains("til e-postadressen i påmeldingen", Explanation(holder), StringComparison.Ordinal);

        await holder.Press(Leave);

        Assert.Null(await gateway.ReadPageBehind(entered.Text("privateLink")));
        Assert.Null(await gateway.ReadPageBehind(ownLink));
        var newPage = await gateway.ReadPageBehind(await gateway.WaitForMailedLink(email, 2));
        Assert.Contains(email, newPage, StringComparison.Ordinal);
    }

    [Fact]
    public async Task revoking_an_emailed_seat_link_sends_a_new_link_by_email()
    {
        var partner = await gateway.CreateMember();
        var (_, _, path) = await RegisteringByName.Open(gateway, 1, new { id = partner, role = "co-organiser" });
        var municipality = await gateway.IssueKeyFor(partner, "editor");
        var email = gateway.Mailbox("liv");
        var row = new
        {
            mode = "physical",
            name = "Liv",
            phone = "912 34 567",
            externalId = "17",
        };
        var entered = await municipality.Post($"{path}/registrations", row).IsStatus(201);
        await municipality.Patch($"{path}/registrations/{entered.Text("id")}", new { email }).IsStatus(200);
        using var liv = await gateway.Visit(await gateway.WaitForMailedLink(email));
        Assert.Contains("til e-postadressen i påmeldingen", Explanation(liv), StringComparison.Ordinal);

        await liv.Press(Leave);

        Assert.NotNull(await gateway.ReadPageBehind(await gateway.WaitForMailedLink(email, 2)));
    }

    [Fact]
    public async Task the_text_on_revoking_a_link_reveals_no_email_address_from_an_organisers_list()
    {
        var (editor, _, path) = await RegisteringByName.Open(gateway, 5);
        using var stranger = await gateway.SignUp(path, "Kari Hansen", "912 34 567");
        var before = Explanation(stranger);
        var row = new
        {
            mode = "physical",
            name = "Kari Hansen",
            phone = "912 34 567",
            email = gateway.Mailbox("kari"),
            externalId = "17",
        };
        await editor.Post($"{path}/registrations", row).IsStatus(200);

        await stranger.Open(stranger.Path);

        Assert.Equal(before, Explanation(stranger));
    }

    [Fact]
    public async Task forms_with_personal_data_use_post_and_disable_autofill()
    {
        var (_, centre, there) = await RegisteringByName.Open(gateway, 5);
        var id = there.Split('/')[^1];
        using var solveig = await gateway.SignUp(there, "Solveig", "912 34 567");
        using var leader = await Visitor.SignInAt(gateway, centre, "leader");
        string[] publicPages = [solveig.Path, $"/pamelding/{id}", $"/pamelding/{id}/mistet-lenken"];
        string[] deskPages = [$"aktiviteter/{id}/folk", "innsyn", "saker", "svar?sok=lov"];

        foreach (var page in publicPages.Concat(deskPages.Select(it => $"/desk/{centre}/{it}")))
        {
            await leader.Open(page);

            Assert.NotEmpty(leader.Page.Forms);
            Assert.Empty(leader.Page.QuerySelectorAll("form:not([method=post]), form:not([autocomplete])"));
            Assert.Empty(leader.Page.QuerySelectorAll("[autocomplete]:not([autocomplete=off])"));
        }
    }

    private static string Explanation(Visitor visitor) => visitor.Page.QuerySelector("#forlat p")!.TextContent;

    private static string Response(Visitor visitor) =>
        $"{visitor.Address} {visitor.Headers} {visitor.Page.DocumentElement.OuterHtml}";
}
