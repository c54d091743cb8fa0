using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Keys.Desk;

[Collection("desk")]
public class OpeningAColleaguesLink(RunningGateway gateway)
{
    private const string Name = "Eva <Ås> & Li";

    [Theory, InlineData(true), InlineData(false)]
    public async Task a_signed_in_leader_is_warned_and_can_stay_without_using_up_the_link(bool isPasted)
    {
        using var leader = await Visitor.SignInAt(gateway, await gateway.CreateCentre(), "leader");
        var link = await AddEva(leader);

        await leader.Open(isPasted ? "/logg-inn" : link);
        if (isPasted)
        {
            await leader.Press("Logg inn", ("kode", link), ("delt", "on"));
            Assert.NotNull(leader.Page.QuerySelector("[name=delt][checked]"));
        }

        leader.Shows("Fortsett som Kari");
        await leader.Open(leader.Page.QuerySelector("main a.button")!.GetAttribute("href")!);
        leader.Shows("Innlogget som Kari");
        await leader.Open(link);
        await leader.Press($"Logg inn som {Name}");
        leader.Shows($"Innlogget som {Name}");
        leader.Shows($"Hvordan vil du logge inn neste gang, {Name}?");
    }

    [Theory, InlineData("nn", "Logg inn som"), InlineData("en", "Sign in as")]
    public async Task a_session_at_another_centre_causes_no_warning(string language, string label)
    {
        using var leader = await Visitor.SignInAt(gateway, await gateway.CreateCentre(), "leader");
        using var other = await Visitor.SignInAt(gateway, await gateway.CreateCentre());

        await other.Open($"{await AddEva(leader)}&sprak={language}");

        other.Shows($"{label} {Name}");
        other.ShowsNo("Kari");
    }

    [Fact]
    public async Task a_mistyped_or_used_link_names_nobody_and_opens_no_other_account()
    {
        using var leader = await Visitor.SignInAt(gateway, await gateway.CreateCentre(), "leader");
        using Visitor eva = new(gateway.Public.Http.BaseAddress!);
        var link = await AddEva(leader);
        await eva.Open($"{link}x");
        eva.ShowsNo(Name);
        await eva.Open(link);
        await eva.Press("Logg inn");

        await leader.Open(link);

        leader.Shows("Lenken virker ikke lenger");
        leader.ShowsNo(Name);
    }

    private static async Task<string> AddEva(Visitor leader)
    {
        await leader.Follow("Kolleger");
        await leader.Press("Lag lenke", ("navn", Name));
        return new Uri(leader.Page.QuerySelector("input[readonly]")!.GetAttribute("value")!).PathAndQuery;
    }
}
