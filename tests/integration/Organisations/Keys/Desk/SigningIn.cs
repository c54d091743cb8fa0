using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Keys.Desk;

[Collection("desk")]
public class SigningIn(RunningGateway gateway)
{
    [Fact]
    public async Task a_sign_in_link_works_only_once()
    {
        var centre = await gateway.CreateCentre();
        var code = await Visitor.IssueLink(gateway, centre, "editor");
        using Visitor person = new(gateway.Public.Http.BaseAddress!);
        using Visitor other = new(gateway.Public.Http.BaseAddress!);
        await person.Open($"/logg-inn?kode={code}");
        await other.Open($"/logg-inn?kode={code}"); // a mail program looks at it

        await person.Press("Logg inn");
        await other.Press("Logg inn");

        Assert.Equal((200, $"/desk/{centre}?gjort=innlogget"), (person.Status, person.Address));
        Assert.Equal(401, other.Status);
        other.Shows("Lenken virker ikke");
    }

    /// <summary>The server goes by the tests' clock, and the browser by the system's.</summary>
    [Fact]
    public async Task the_session_cookie_lasts_180_days_in_a_browser_with_a_wrong_clock()
    {
        using var person = await Visitor.SignInAt(gateway, await gateway.CreateCentre());

        var left = person.CookiesExpire.Max().ToUniversalTime() - TestClock.Real.GetUtcNow().UtcDateTime;

        Assert.InRange(left.TotalDays, 179, 180);
    }

    [Fact]
    public async Task pressing_the_sign_in_button_twice_gives_the_same_session()
    {
        var centre = await gateway.CreateCentre();
        using Visitor person = new(gateway.Public.Http.BaseAddress!);
        await person.Open($"/logg-inn?kode={await Visitor.IssueLink(gateway, centre, "editor")}");
        var page = person.Page;
        await person.Press("Logg inn");
        using Visitor again = new(gateway.Public.Http.BaseAddress!) { Page = page };
        await again.Press("Logg inn");
        Assert.Equal(200, again.Status);
        Assert.Equal(person.Cookies, again.Cookies);
    }

    [Fact]
    public async Task a_used_link_opens_the_desk_only_for_somebody_already_signed_in_there()
    {
        var (one, other) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        var (code, elsewhere) = (
            await Visitor.IssueLink(gateway, one, "editor"),
            await Visitor.IssueLink(gateway, other, "editor")
        );
        using Visitor person = new(gateway.Public.Http.BaseAddress!);
        using Visitor colleague = new(gateway.Public.Http.BaseAddress!);
        await person.Open($"/logg-inn?kode={code}");
        await person.Press("Logg inn");
        await colleague.Open($"/logg-inn?kode={elsewhere}");
        colleague.Shows($"Lenken er til {await NameOf(other)}");
        await colleague.Press("Logg inn");

        await person.Open($"/logg-inn?kode={code}");
        Assert.Equal((200, $"/desk/{one}"), (person.Status, person.Address));

        await person.Open("/logg-inn");
        await person.Press("Logg inn", ("kode", $"https://network.example/logg-inn?kode={code}"));
        Assert.Equal((200, $"/desk/{one}"), (person.Status, person.Address));

        await person.Open($"/logg-inn?kode={elsewhere}");
        Assert.StartsWith("/logg-inn", person.Address, StringComparison.Ordinal);
        person.Shows($"virker ikke lenger. Den er til {await NameOf(other)}");
    }

    [Fact]
    public async Task a_guessed_sign_in_code_does_not_reveal_the_centre()
    {
        var centre = await gateway.CreateCentre();
        var code = await Visitor.IssueLink(gateway, centre, "editor");
        using Visitor person = new(gateway.Public.Http.BaseAddress!);

        await person.Open($"/logg-inn?kode={code[..^4]}aaaa");

        person.ShowsNo(await NameOf(centre));
    }

    [Fact]
    public async Task a_sign_in_code_used_as_an_api_key_gets_401()
    {
        var code = await Visitor.IssueLink(gateway, await gateway.CreateCentre(), "leader");
        Assert.Equal(401, (await gateway.Public.With(code).Get("/v1/keys/current")).Status);
    }

    [Fact]
    public async Task a_session_cookie_gets_401_from_the_api()
    {
        using var person = await Visitor.SignInAt(gateway, await gateway.CreateCentre());
        Assert.Equal(401, (await gateway.Public.Get("/v1/keys/current", ("Cookie", person.Cookies))).Status);
    }

    [Fact]
    public async Task removing_a_colleague_ends_their_session_immediately()
    {
        var centre = await gateway.CreateCentre();
        using var leader = await Visitor.SignInAt(gateway, centre, "leader");
        using var person = await Visitor.SignInAt(gateway, centre);
        await leader.Follow("Kolleger");
        var colleague = leader
            .Page.QuerySelectorAll(".tasks > li")
            .Single(it => it.TextContent.Contains("Kan skrive og svare", StringComparison.Ordinal));
        leader.Page.QuerySelectorAll(".tasks > li").Where(it => it != colleague).ToList().ForEach(it => it.Remove());

        await leader.Follow("Fjern fra senteret");
        leader.Shows("logget ut med en gang");
        await person.Open($"/desk/{centre}");
        Assert.Equal($"/desk/{centre}", person.Address); // not yet

        await leader.Press("Fjern fra senteret");
        leader.Shows("Kollegaen er fjernet.");
        await person.Open($"/desk/{centre}");

        Assert.Equal($"/logg-inn?til=/desk/{centre}", person.Address);
    }

    [Fact]
    public async Task the_only_leader_cannot_give_up_the_leader_role()
    {
        var centre = await gateway.CreateCentre();
        using var leader = await Visitor.SignInAt(gateway, centre, "leader");
        await leader.Follow("Kolleger");
        await leader.Press("Kan bare lese");
        Assert.Equal(422, leader.Status);
        leader.Shows("må ha en leder");
    }

    [Fact]
    public async Task signing_out_ends_the_sessions_for_all_organisations()
    {
        var (one, other) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        using var person = await Visitor.SignInAt(gateway, one);
        await person.Open($"/logg-inn?kode={await Visitor.IssueLink(gateway, other, "editor")}");
        await person.Press("Logg inn");
        var before = person.Cookies;
        await person.Follow("Meg");

        await person.Press("Logg ut");

        Assert.Equal("", person.Cookies);
        Assert.All(before.Split("; "), cookie =>
            Assert.Equal(
                401,
                gateway.Public.With(cookie.Split('=')[1]).Get("/v1/keys/current").GetAwaiter().GetResult().Status
            )
        );
    }

    [Fact]
    public async Task a_person_can_end_the_session_of_a_lost_phone_from_another_device()
    {
        var centre = await gateway.CreateCentre();
        using var leader = await Visitor.SignInAt(gateway, centre, "leader");
        await leader.Follow("Kolleger");
        await leader.Press("Lag lenke", ("navn", "Ola"));
        var link = leader.Page.QuerySelector("input[readonly]")!.GetAttribute("value")!;
        using Visitor telephone = new(gateway.Public.Http.BaseAddress!);
        await telephone.Open(new Uri(link).PathAndQuery);
        await telephone.Press("Logg inn");
        await leader.Follow("Tilbake");
        leader
            .Page.QuerySelectorAll(".tasks > li")
            .Where(it => !it.TextContent.Contains("Ola", StringComparison.Ordinal))
            .ToList()
            .ForEach(it => it.Remove());
        await leader.Press("Ny lenke");
        using Visitor machine = new(gateway.Public.Http.BaseAddress!);
        await machine.Open(new Uri(leader.Page.QuerySelector("input[readonly]")!.GetAttribute("value")!).PathAndQuery);
        await machine.Press("Logg inn");

        await machine.Follow("Meg");
        await machine.Press("Logg ut der");
        await telephone.Open($"/desk/{centre}");
        await machine.Open($"/desk/{centre}");

        Assert.Equal(($"/logg-inn?til=/desk/{centre}", $"/desk/{centre}"), (telephone.Address, machine.Address));
    }

    [Fact]
    public async Task a_person_signed_in_at_two_centres_gets_a_choice_of_desks()
    {
        var (one, other) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        using var person = await Visitor.SignInAt(gateway, one);
        await person.Open($"/logg-inn?kode={await Visitor.IssueLink(gateway, other, "editor")}");
        await person.Press("Logg inn");
        await person.Open("/desk");
        Assert.Equal(
            [$"/desk/{one}", $"/desk/{other}"],
            person.Page.QuerySelectorAll(".choice a").Select(it => it.GetAttribute("href")).Order()
        );
    }

    private async Task<string> NameOf(string centre) =>
        (await gateway.Public.Get($"/v1/centres/{centre}")).Text("name");
}
