using NetworkBackend.Tests.Site;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Tests.Desk;

/// <summary>The main journeys in the engine of iPhones.</summary>
[Trait("Size", "packages")]
public class WorkingInWebKit(RunningGateway gateway) : IClassFixture<RunningGateway>
{
    private const string Editor = "//*[@contenteditable]";
    private const string PictureChooser = "//input[@accept='image/*' and @multiple]";

    [WebKitFact]
    public async Task staff_publish_a_joint_update_with_bold_text_and_photographs_in_webkit()
    {
        var centre = await gateway.CreateCentre();
        var members = await Task.WhenAll(Enumerable.Range(0, 10).Select(_ => gateway.CreateMember()));
        await using WebKit browser = new();
        await SignIn(browser, centre);
        var photograph = Path.Combine(browser.Folder, "tur.jpg");
        await File.WriteAllBytesAsync(photograph, SiteFiles.Find("/site/share.jpg")!.Value.Content);

        await Open(browser, $"/desk/{centre}/saker/ny");
        await browser.Type("//*[@name='tittel-nb']", "Tur til fjells");
        await browser.Click(Editor);
        await browser.Press("Fet");
        await browser.Type(Editor, "Niste");
        await browser.Press("Liste");
        await browser.Type(PictureChooser, photograph);
        await browser.Type("//li[1]//input[starts-with(@name, 'alt-')]", "Utsikt 1");
        await browser.Type(PictureChooser, photograph);
        await browser.Click("//li[@data-picture][2]//summary");
        await browser.Type("//li[2]//input[starts-with(@name, 'alt-')]", "Utsikt 2");

        await browser.Type("//input[@type='search']", members[^1]);
        await browser.Press($"{members[^1]} *");
        await browser.Press("Publiser");

        await browser.Find($"//*[@class='done'][contains(., '{members[^1]} er spurt')]");
        var feed = await gateway.Public.Http.GetStringAsync($"/feeds/centres/{centre}.atom");
        Assert.Matches("(?s)li&gt;&lt;strong&gt;Niste.*Utsikt 1.*Utsikt 2", feed);
    }

    [WebKitFact]
    public async Task a_joint_response_can_be_answered_corrected_and_submitted_in_webkit()
    {
        var centre = await gateway.CreateCentre();
        using var lead = await Visitor.SignInAt(gateway, centre, "leader");
        await lead.Open($"/desk/{centre}/svar/ny");
        await lead.Press(
            "Lagre",
            ("tittel", "Ny lov"),
            ("fra", "Staten"),
            ("frist", "2099-03-01"),
            ("sporsmal", "Hva?")
        );
        await using WebKit browser = new();
        await SignIn(browser, centre);

        await browser.Click("//h2/a[. = 'Ny lov']");
        await browser.Type(Editor, "Vi vil ha mindre tvang.");
        await browser.Press("Be om signaturer");
        await browser.Click("//*[@value='SignExcept']");
        await browser.Type("//*[@name='ord']", "Ikke om natten.");
        await browser.Press("Gi svar");
        await browser.Find("//main[contains(., '1 av 1 har signert')]");
        await browser.Click("//a[. = 'Endre hele teksten']");
        await browser.Type(Editor, " Takk. ");
        await browser.Click("//*[@class='bar']//button");
        await browser.Find("//ins[contains(., 'Takk')]");
        await browser.Press("Gi svar");
        await browser.Press("Lag det ferdige svaret");
        await browser.Press("Vi har sendt svaret");

        await browser.Find("//main[contains(., 'ferdig og offentlig')][contains(., 'Ikke om natten.')]");
    }

    [WebKitFact]
    public async Task a_guest_can_sign_up_for_an_activity_in_webkit()
    {
        var created = await gateway.Operator.Post(
            "/v1/activities",
            ExampleItems.Activity(
                await gateway.CreateCentre(),
                "2099-01-19T12:00",
                "2099-01-19T14:00",
                "Kaffe",
                kind: "gathering",
                place: "Hamar"
            )
        );
        var id = created.IsStatus(201).Text("id");
        await gateway.Operator.Post($"/v1/activities/{id}/confirm", null, IfMatch.Any).IsStatus(200);
        await gateway.Operator.Post($"/v1/activities/{id}/open", null, IfMatch.Any).IsStatus(200);
        await using WebKit browser = new();
        await browser.Start();

        await Open(browser, $"/pamelding/{id}");
        await browser.Type("//*[@name='navn']", "Kari");
        await browser.Type("//*[@name='kontakt']", "40000000");
        await browser.Press("Meld meg på");

        await browser.Find("//main[contains(., 'Du har plass')]");
    }

    private async Task SignIn(WebKit browser, string centre)
    {
        await browser.Start();
        var code = await Visitor.IssueLink(gateway, centre, "leader");
        await browser.Open($"{gateway.Public.Http.BaseAddress}logg-inn?kode={code}&sprak=nb");
        await browser.Click("//button[starts-with(., 'Logg inn som')]");
        await browser.Find("//h1[starts-with(., 'I dag')]");
    }

    private Task Open(WebKit browser, string path) =>
        browser.Open($"{new Uri(gateway.Public.Http.BaseAddress!, path)}?sprak=nb");
}
