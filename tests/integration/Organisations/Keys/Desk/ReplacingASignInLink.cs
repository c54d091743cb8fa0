using NetworkBackend.Keys;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Keys.Desk;

/// <summary>A colleague's link has gone to a wrong number, so she gets a new one.</summary>
[Collection("desk")]
public class ReplacingASignInLink(RunningGateway gateway)
{
    [Fact]
    public async Task a_new_link_at_the_desk_ends_the_earlier_one_and_no_session()
    {
        var centre = await gateway.CreateCentre();
        using var leader = await Visitor.SignInAt(gateway, centre, "leader");
        await leader.Follow("Kolleger");
        await leader.Press("Ny lenke");
        var first = CodeShownTo(leader);
        await leader.Follow("Kolleger");

        await leader.Press("Ny lenke");

        leader.Shows("Lenker som dere har gitt kollegaen før, virker ikke lenger");
        Assert.False(await Works(first));
        Assert.True(await Works(CodeShownTo(leader)));
        await leader.Follow("Kolleger");
        leader.Shows("Ny kollega");
    }

    [Fact]
    public async Task sending_the_form_of_a_replaced_link_again_shows_no_link_and_ends_none()
    {
        using var leader = await Visitor.SignInAt(gateway, await gateway.CreateCentre(), "leader");
        await leader.Follow("Kolleger");
        var firstForm = leader.Page;
        await leader.Press("Ny lenke");
        await leader.Follow("Kolleger");
        await leader.Press("Ny lenke");
        var second = CodeShownTo(leader);

        leader.Page = firstForm;
        await leader.Press("Ny lenke");

        leader.Shows("Denne lenken virker ikke lenger");
        Assert.True(await Works(second));
    }

    [Fact]
    public async Task a_link_from_the_api_ends_only_the_same_persons_link_at_the_same_centre()
    {
        var centre = await gateway.CreateCentre();
        var secondJob = await gateway.CreateCentre();
        var eva = await AddPerson(centre, secondJob);
        var first = await IssueLink(eva, centre);
        var elsewhere = await IssueLink(eva, secondJob);
        var colleagues = await IssueLink(await AddPerson(centre), centre);

        var second = await IssueLink(eva, centre);

        var works = await Task.WhenAll(new[] { first, second, elsewhere, colleagues }.Select(Works));
        Assert.Equal([false, true, true, true], works);
    }

    [Fact]
    public async Task of_concurrent_links_exactly_one_works()
    {
        var centre = await gateway.CreateCentre();
        var eva = await AddPerson(centre);

        var replies = await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => RequestLink(eva, centre)));

        var codes = replies.Where(it => it.Json.TryGetProperty("key", out _)).Select(it => it.Text("key"));
        Assert.Single(await Task.WhenAll(codes.Select(Works)), true);
    }

    [Fact]
    public async Task a_link_cannot_be_rotated_which_would_leave_two()
    {
        var centre = await gateway.CreateCentre();
        var link = await IssueLink(await AddPerson(centre), centre);

        await gateway.Operator.Post($"/v1/keys/{KeyId.In(link)}/rotate", new { }).IsProblem(404, "key.not_found");
    }

    private static string CodeShownTo(Visitor leader) =>
        leader.Page.QuerySelector("input[readonly]")!.GetAttribute("value")!.Split("kode=")[1];

    private async Task<bool> Works(string code)
    {
        using Visitor visitor = new(gateway.Public.Http.BaseAddress!);
        await visitor.Open($"/logg-inn?kode={code}");
        return !visitor.Text.Contains("Lenken virker ikke lenger", StringComparison.Ordinal);
    }

    private async Task<string> AddPerson(params string[] centres)
    {
        var person = (await gateway.Operator.Post("/v1/persons", new { name = gateway.UniqueName("Eva") })).Text("id");
        foreach (var centre in centres)
        {
            await gateway.Operator.Put($"/v1/centres/{centre}/staff/{person}", new { role = "editor" }).IsStatus(200);
        }

        return person;
    }

    private async Task<string> IssueLink(string person, string centre) =>
        (await RequestLink(person, centre)).Text("key");

    private Task<Reply> RequestLink(string person, string organisation) =>
        gateway
            .Operator.Post(
                "/v1/keys",
                new
                {
                    label = "link",
                    organisation,
                    role = "editor",
                    person,
                    purpose = "sign-in-link",
                }
            )
            .IsStatus(201);
}
