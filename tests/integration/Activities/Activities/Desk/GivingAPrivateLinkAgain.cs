using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Activities.Desk;

/// <summary>
/// People who signed up with a telephone number get no e-mail, and lose their link with the browser's tab.
/// </summary>
[Collection("desk")]
public class GivingAPrivateLinkAgain(RunningGateway gateway)
{
    [Fact]
    public async Task only_organisers_with_access_to_the_details_can_show_a_seat_link_again()
    {
        var (centre, later) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        using var organiser = await Visitor.SignInAt(gateway, centre);
        await organiser.Open($"/desk/{centre}/aktiviteter/ny");
        await organiser.Press(
            "Lagre",
            ("tittel", "Kaffe"),
            ("fra", "2099-01-19T18:00"),
            ("til", "2099-01-19T20:00"),
            ("spor", new[] { later })
        );
        await organiser.PublishActivity();
        var id = organiser.CurrentId;
        using Visitor visitor = new(gateway.Public.Http.BaseAddress!);
        await visitor.Open($"/pamelding/{id}");
        await visitor.Press("Meld meg på", ("navn", "Ola"), ("kontakt", "912 34 567"));

        await organiser.Open($"/desk/{centre}/aktiviteter/{id}/folk");
        await organiser.Follow("Egen lenke");
        Assert.DoesNotContain($"/pamelding/{id}/", organiser.Page.DocumentElement.OuterHtml, StringComparison.Ordinal);
        await organiser.Press("Vis personens egen lenke");
        var link = organiser.Page.QuerySelector("li input[readonly]")!.GetAttribute("value")!;
        var message = Uri.UnescapeDataString(organiser.Page.QuerySelector("li a[href^='sms:']")!.GetAttribute("href")!);
        Assert.EndsWith($"91234567?&body=Hei! Her er lenken din: {link}", message, StringComparison.Ordinal);
        await visitor.Open(link);
        visitor.Shows("Du har plass");
        Assert.DoesNotContain("912 34 567", visitor.Page.DocumentElement.OuterHtml, StringComparison.Ordinal);
        var registration = organiser.Page.QuerySelector("[name=hvem]")!.GetAttribute("value");
        var history = await (await gateway.IssueKeyFor(centre, "leader")).Get("/v1/audit");
        Assert.Contains(
            $"saw the private link of {registration}",
            history.IsStatus(200).Json.ToString(),
            StringComparison.Ordinal
        );

        using var joined = await Visitor.SignInAt(gateway, later);
        await joined.Open($"/desk/{later}");
        await joined.Press("Ja, vi er med og arrangerer");
        await joined.Open($"/desk/{later}/aktiviteter/{id}/folk");
        await joined.Follow("Meld av");
        await joined.Press("Meld av", ("knapp", "privat"));
        joined.Shows("Hvem kommer?");
        Assert.DoesNotContain($"/pamelding/{id}/", joined.Page.DocumentElement.OuterHtml, StringComparison.Ordinal);
    }
}
