using System.IO.Compression;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Notifications;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Persons.Desk;

[Collection("desk")]
public class ChoosingALanguage(RunningGateway gateway)
{
    [Fact]
    public async Task a_chosen_language_applies_to_the_person_in_any_browser_and_in_email()
    {
        var centre = await gateway.CreateCentre();
        using var person = await Visitor.SignInAt(gateway, centre);
        using Visitor elsewhere = new(gateway.Public.Http.BaseAddress!);
        elsewhere.Take($"{person.Cookies}; sprak=nn");
        await person.Follow("Meg");
        await person.Press("Lagre", ("epost", $"{centre}@senteret.example"), ("epostvalg", "AtOnce"));

        await person.Follow("English");
        await person.Open("/logg-inn?sprak=nb"); // a public page changes no choice
        await elsewhere.Open($"/desk/{centre}?sprak=klingon");
        using var colleague = await Visitor.SignInAt(gateway, centre);
        await RunningGateway.Draft(gateway.Operator, await gateway.CreateCentre(), "Bålkveld", [centre]);

        Assert.Equal(("en", "nb"), (LanguageOf(elsewhere), LanguageOf(colleague)));
        Assert.Matches("^Co-publish this", (await WaitForMailTo($"{centre}@senteret.example")).Subject);
    }

    [Fact]
    public async Task a_language_chosen_on_the_site_is_kept_after_signing_in()
    {
        using Visitor person = new(gateway.Public.Http.BaseAddress!);
        await person.Open("/sentre");
        await person.Follow("English");
        await person.Follow("Staff sign-in");
        Assert.Equal("", person.Cookies);

        await person.Press(
            "Sign in",
            ("kode", await Visitor.IssueLink(gateway, await gateway.CreateCentre(), "editor"))
        );
        await person.Follow("My account");

        Assert.Equal("en", LanguageOf(person));
    }

    [Fact]
    public async Task the_sign_up_language_is_used_for_email_calendar_and_certificate()
    {
        var centre = await gateway.CreateCentre();
        using var organiser = await Visitor.SignInAt(gateway, centre);
        await organiser.Open($"/desk/{centre}/aktiviteter/ny");
        var (starts, ends) = (TypedTime.Of(TypedTime.Soon), TypedTime.Of(TypedTime.Soon.AddHours(2)));
        await organiser.PublishActivity(("tittel", "Kaffe"), ("sted", "Hamar"), ("fra", starts), ("til", ends));
        var path = organiser.Path;
        using Visitor guest = new(gateway.Public.Http.BaseAddress!);
        await guest.Open($"/pamelding/{path.Split('/')[^1]}?sprak=en");
        await guest.Press("Sign me up", ("navn", "Amal"), ("kontakt", $"{centre}@home.example"));

        var mail = await WaitForMailTo($"{centre}@home.example");
        Assert.StartsWith("Appointment ", mail.Subject, StringComparison.Ordinal);
        Uri link = new(mail.Text.Split('\n')[1]);
        await guest.Open(link.PathAndQuery);
        await guest.Follow("Download as a file");
        Assert.Contains("SUMMARY;LANGUAGE=en:Appointment", guest.Page.Body!.TextContent, StringComparison.Ordinal);

        await organiser.Open($"{path}/folk");
        await organiser.Press("Kryss av");
        await using ZipArchive certificate = new(
            new MemoryStream(await gateway.Public.Http.GetByteArrayAsync($"{link.AbsolutePath}/kursbevis.docx"))
        );
        using StreamReader document = new(await certificate.GetEntry("word/document.xml")!.OpenAsync());
        Assert.Contains("Certificate of attendance", await document.ReadToEndAsync(), StringComparison.Ordinal);
    }

    private static string? LanguageOf(Visitor visitor) => visitor.Page.DocumentElement.GetAttribute("lang");

    private async Task<MailMessage> WaitForMailTo(string address)
    {
        await Tests.Waiting.Until(async () =>
        {
            await gateway.Services.GetRequiredService<IGrainFactory>().Mailer.Start(CancellationToken.None);
            return gateway.MailRecorder.Sent.Any(it => it.RecipientAddress == address);
        });
        return gateway.MailRecorder.Sent.First(it => it.RecipientAddress == address);
    }
}
