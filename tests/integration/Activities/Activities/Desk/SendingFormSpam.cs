using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Activities.Desk;

[Collection("desk")]
public sealed class SendingFormSpam(RunningGateway gateway)
{
    [Fact]
    public async Task a_filled_honeypot_field_takes_no_seat_until_the_returned_form_is_submitted()
    {
        var (editor, _, activity) = await RegisteringByName.Open(gateway, 5);
        using Visitor visitor = new(gateway.Public.Http.BaseAddress!);
        await visitor.Open($"/pamelding/{activity.Split('/')[^1]}");
        var hidden = visitor.Page.QuerySelector("form [hidden] input")!.GetAttribute("name")!;

        await visitor.Press(
            "Meld meg på",
            ("navn", "Per"),
            ("kontakt", "00 00 00 00"),
            ("merknad", "Rullestol"),
            (hidden, "Hamar")
        );

        visitor.Shows("Du er ikke påmeldt ennå.");
        Assert.Null(visitor.Page.QuerySelector($"[name={hidden}]"));
        Assert.Empty((await editor.Get($"{activity}/registrations")).Items);

        await visitor.Press("Meld meg på");

        Assert.Single((await editor.Get($"{activity}/registrations")).Items);
        visitor.Shows("Rullestol");
    }
}
