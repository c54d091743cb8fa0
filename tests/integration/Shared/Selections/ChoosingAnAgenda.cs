using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Selections;

[Collection("gateway")]
public sealed class ChoosingAnAgenda(RunningGateway gateway)
{
    [Fact]
    public async Task the_sharing_form_has_one_checkbox_for_relatives_and_shows_the_chosen_county()
    {
        using Visitor webmaster = new(gateway.Public.Http.BaseAddress!);
        await webmaster.Open("/del?list=activities&forWhom=relatives&county=Troms");

        Assert.Single(webmaster.Page.QuerySelectorAll("label"), it => it.TextContent == "Pårørende");
        Assert.NotNull(webmaster.Page.QuerySelector("form > fieldset [name=county][checked]"));
        Assert.Null(webmaster.Page.QuerySelector("form details[open]"));

        await webmaster.Open("/del?list=all");
        Assert.Single(webmaster.Page.QuerySelectorAll("label"), it => it.TextContent == "Pårørende");
    }

    [Fact]
    public async Task the_sharing_form_names_the_recognised_places_when_one_place_is_unknown()
    {
        using Visitor webmaster = new(gateway.Public.Http.BaseAddress!);
        await webmaster.Open("/del?list=activities&place=Hamar,Xyzzyq,Namsos");

        webmaster.Shows("bare utgangspunkt i Hamar, Namsos.");
    }
}
