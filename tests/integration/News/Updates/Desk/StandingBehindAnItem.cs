using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Notifications;

namespace NetworkBackend.Tests.Updates.Desk;

/// <summary>
/// Centres stand behind each other's items: no name stands under new content that the centre did not accept.
/// </summary>
[Collection("desk")]
public class StandingBehindAnItem(RunningGateway gateway)
{
    private const string Same = "Ikke kutt i brukerstyrte tilbud.";
    private const string Opposite = "Kutt i brukerstyrte tilbud.";

    [Fact]
    public async Task new_content_removes_a_co_publishers_name_until_the_centre_accepts_again()
    {
        using var joint = await Accepted();
        await joint.Writer.Press("Lagre endringen", ("tekst-nb", Opposite));
        joint.Writer.Shows("Si om dette bare er en retting");
        Assert.Equal(Opposite, joint.Writer.Page.QuerySelector("textarea")!.TextContent.Trim());

        await joint.Writer.Press("Lagre endringen", ("endring", "nytt"));

        joint.Writer.Shows($"{joint.Other} er spurt");
        Assert.Equal([joint.Owner], await joint.Names());
        await joint.Asked.Open($"/desk/{joint.Other}");
        joint.Asked.Shows("Nytt innhold. Står dere bak det også?");
        await joint.Asked.Follow("Et godt tilbud");
        Assert.Contains(
            "Ikke",
            string.Concat(joint.Asked.Page.QuerySelectorAll(".runs del").Select(run => run.TextContent)),
            StringComparison.Ordinal
        );
        await joint.Asked.Press("Ja, vi står bak");
        Assert.Equal([joint.Owner, joint.Other], await joint.Names());
    }

    [Fact]
    public async Task a_correction_needs_no_new_consent_and_the_co_publisher_sees_all_changes()
    {
        using var joint = await Accepted();
        await joint.Writer.Press(
            "Lagre endringen",
            ("tekst-nb", "Ikke kutt i gode brukerstyrte tilbud."),
            ("endring", "retting")
        );
        await joint.Writer.Press(
            "Lagre endringen",
            ("tekst-nb", "Ikke kutt i gode brukerstyrte tilbud, sier vi."),
            ("endring", "retting")
        );
        Assert.Equal([joint.Owner, joint.Other], await joint.Names());

        await joint.Asked.Open($"/desk/{joint.Other}");
        joint.Asked.Shows("Rettet sak med navnet deres");
        joint.Asked.ShowsNo("Ja, vi står bak");
        await joint.Asked.Follow("Et godt tilbud");

        var added = string.Concat(joint.Asked.Page.QuerySelectorAll(".runs ins").Select(run => run.TextContent));
        Assert.Contains("gode", added, StringComparison.Ordinal);
        Assert.Contains("sier vi", added, StringComparison.Ordinal);
        await joint.Asked.Press("Ta bort navnet vårt");
        joint.Asked.Shows("Navnet deres står ikke lenger på saken");
        Assert.Equal([joint.Owner], await joint.Names());
        await joint.Asked.Open($"/desk/{joint.Other}");
        joint.Asked.Shows("Ingenting venter");
    }

    [Fact]
    public async Task consent_to_an_outdated_text_is_refused_until_the_new_text_is_accepted()
    {
        using var joint = await Written("Publiser");
        await joint.Asked.Open($"/desk/{joint.Other}");
        await joint.Asked.Follow("Les og svar");
        await joint.Writer.Press("Lagre endringen", ("tekst-nb", Opposite));

        await joint.Asked.Press("Ja, vi står bak");

        joint.Asked.Shows("nytt innhold siden du åpnet den");
        Assert.Equal([joint.Owner], await joint.Names());
        await joint.Asked.Press("Ja, vi står bak");
        Assert.Equal([joint.Owner, joint.Other], await joint.Names());
    }

    [Fact]
    public async Task a_co_publisher_sees_the_changes_made_to_a_draft_after_consenting()
    {
        using var joint = await Written("Lagre uten å publisere");
        await joint.Asked.Open($"/desk/{joint.Other}");
        await joint.Asked.Follow("Les og svar");
        await joint.Asked.Press("Ja, vi står bak");
        await joint.Writer.Press("Publiser", ("tekst-nb", Opposite));
        await joint.Writer.Press("Publiser", ("endring", "nytt"));

        await joint.Asked.Open($"/desk/{joint.Other}");
        await joint.Asked.Follow("Et godt tilbud");

        Assert.Contains(
            "Ikke",
            string.Concat(joint.Asked.Page.QuerySelectorAll(".runs del").Select(run => run.TextContent)),
            StringComparison.Ordinal
        );
        Assert.Equal([joint.Owner], await joint.Names());
    }

    [Fact]
    public async Task the_comment_of_a_declining_centre_reaches_the_author_and_can_be_erased()
    {
        const string words = "Ikke før dere nevner de pårørende.";
        using var joint = await Written("Lagre uten å publisere");
        joint.Writer.Shows($"Utkastet er lagret. {joint.Other} er spurt");
        await joint.Asked.Open($"/desk/{joint.Other}");
        await joint.Asked.Follow("Et godt tilbud");
        await joint.Asked.Press("Nei", ("ord", words));

        var mail = await TaskMail.Compose(gateway, joint.Owner, "update.answered");
        Assert.EndsWith($"fra {joint.Other}", mail.Subject, StringComparison.Ordinal);
        await joint.Writer.Open($"/desk/{joint.Owner}");
        Assert.Contains(words, joint.Writer.Page.QuerySelector(".notices")!.TextContent, StringComparison.Ordinal);
        await joint.Writer.Press("Greit");
        joint.Writer.ShowsNo(words);
        await joint.Writer.Open(joint.Item);
        joint.Writer.Shows(words);

        await joint.Asked.Press("Slett det som er skrevet");
        joint.Asked.ShowsNo(words);
        await joint.Writer.Open(joint.Item);
        joint.Writer.ShowsNo(words);
        joint.Writer.Shows("sa nei");
    }

    [Theory, InlineData("Publiser", "allerede publisert"), InlineData("Lagre uten å publisere", "ikke publisert ennå")]
    public async Task an_invitation_shows_the_publication_status_then_the_text_then_the_buttons(
        string button,
        string state
    )
    {
        using var joint = await Written(button);
        await joint.Asked.Open($"/desk/{joint.Other}");
        joint.Asked.ShowsNo("Ja, vi står bak");

        await joint.Asked.Follow("Les og svar");

        Assert.Matches($"(?s){state}.*{Same}.*Ja, vi står bak", joint.Asked.Text);
    }

    [Fact]
    public async Task a_declining_centre_can_be_invited_to_the_same_text_at_the_desk_but_not_by_a_patch()
    {
        using var joint = await Written("Publiser");
        await joint.Asked.Open($"/desk/{joint.Other}");
        await joint.Asked.Follow("Les og svar");
        await joint.Asked.Press("Nei", ("ord", "Nevn de pårørende."));
        await joint.Writer.Open(joint.Item);
        var path = $"/v1/updates/{joint.Item.Split('/')[^1]}";
        var early = await gateway.Operator.Patch(path, new { askAgain = new[] { joint.Other } }, IfMatch.Any);
        early.IsProblem(409, "consent.cannot_ask_again");

        await joint.Writer.Press("Spør igjen");

        Assert.Equal([joint.Owner], await joint.Names());
        await joint.Asked.Open($"/desk/{joint.Other}");
        await joint.Asked.Follow("Les og svar");
        await joint.Asked.Press("Ja, vi står bak");
        Assert.Equal([joint.Owner, joint.Other], await joint.Names());
    }

    [Theory, InlineData("Publiser", "Lagre endringen"), InlineData("Lagre uten å publisere", "Publiser")]
    public async Task a_centre_that_is_asked_again_sees_what_was_corrected_since_its_no(string first, string second)
    {
        using var joint = await Written(first);
        await joint.Asked.Open($"/desk/{joint.Other}");
        await joint.Asked.Follow("Les og svar");
        await joint.Asked.Press("Nei", ("ord", "Stryk det første ordet."));
        await joint.Writer.Open(joint.Item);
        await joint.Writer.Press(second, ("tekst-nb", Opposite), ("spor-igjen", joint.Other));

        await joint.Asked.Open(joint.Asked.Path);

        joint.Asked.Shows("har endret saken siden dere sa nei");
        Assert.Contains("Ikke", joint.Asked.Page.QuerySelector(".runs del")!.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task a_co_publisher_sends_a_comment_without_leaving_or_confirming_a_correction()
    {
        const string words = "Dette ble feil for oss.";
        using var joint = await Accepted();
        await joint.Writer.Press("Lagre endringen", ("tekst-nb", Opposite), ("endring", "retting"));
        await joint.Asked.Open($"/desk/{joint.Other}/saker/{joint.Writer.CurrentId}");

        await joint.Asked.Press("Send meldingen", ("ord", words));

        joint.Asked.Shows("Meldingen er sendt");
        joint.Asked.Shows("Dette er endret siden dere sa ja");
        Assert.Equal(words, joint.Asked.Page.QuerySelector("[name=ord]")!.TextContent.Trim());
        Assert.Equal([joint.Owner, joint.Other], await joint.Names());
        await joint.Writer.Open($"/desk/{joint.Owner}");
        joint.Writer.Shows(words);
    }

    [Fact]
    public async Task a_removed_co_publisher_is_told_and_cannot_return_until_it_is_invited_again()
    {
        using var joint = await Accepted();
        var consentPath = $"/v1/updates/{joint.Writer.CurrentId}/consents/{joint.Other}";

        await joint.Writer.Press($"Ja, fjern {joint.Other}");

        Assert.Equal([joint.Owner], await joint.Names());
        await gateway.Operator.Post(consentPath, new { answer = "accept" }).IsProblem(409, "consent.removed");
        await joint.Asked.Open($"/desk/{joint.Other}");
        joint.Asked.Shows("Navnet deres er fjernet fra en sak");
        await joint.Asked.Follow("Et godt tilbud");
        joint.Asked.Shows($"{joint.Owner} har fjernet navnet deres");
        joint.Asked.ShowsNo("Ja, vi står bak");
        await joint.Asked.Open($"/desk/{joint.Other}");
        joint.Asked.ShowsNo("Navnet deres er fjernet");

        await joint.Writer.Press("Spør igjen");

        await gateway.Operator.Post(consentPath, new { answer = "accept" }).IsStatus(200);
        Assert.Equal([joint.Owner, joint.Other], await joint.Names());
    }

    [Fact]
    public async Task cancelling_an_invitation_removes_the_invited_centres_task()
    {
        using var joint = await Written("Lagre uten å publisere");

        await joint.Writer.Press("Ta tilbake spørsmålet");

        joint.Writer.Shows("Spørsmålet er tatt tilbake");
        await joint.Asked.Open($"/desk/{joint.Other}");
        joint.Asked.Shows("Ingenting venter");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task the_link_of_a_cancelled_invitation_opens_no_empty_form(bool isDraftDeleted)
    {
        using var joint = await Written("Lagre uten å publisere");
        await joint.Asked.Open($"/desk/{joint.Other}");
        await joint.Asked.Follow("Et godt tilbud");
        var link = joint.Asked.Path;
        await joint.Writer.Press("Ta tilbake spørsmålet");
        if (isDraftDeleted)
        {
            await joint.Writer.Follow("Slett utkastet");
            await joint.Writer.Press("Slett utkastet");
        }

        await joint.Asked.Open(link);

        joint.Asked.Shows("Dere har ikke tilgang til saken");
        joint.Asked.ShowsNo("Et godt tilbud");
    }

    [Fact]
    public async Task a_comment_typed_for_a_cancelled_invitation_is_not_lost()
    {
        const string words = "Ja, hvis dere tar bort siste setning.";
        using var joint = await Written("Lagre uten å publisere");
        await joint.Asked.Open($"/desk/{joint.Other}");
        await joint.Asked.Follow("Et godt tilbud");
        await joint.Writer.Press("Ta tilbake spørsmålet");

        await joint.Asked.Press("Nei", ("ord", words));

        await joint.Asked.Open($"/desk/{joint.Other}");
        joint.Asked.Shows(words);
    }

    [Fact]
    public async Task the_invitation_form_marks_centres_without_desk_users()
    {
        var (staffed, empty) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        using var writer = await Visitor.SignInAt(gateway, await gateway.CreateCentre());
        using var colleague = await Visitor.SignInAt(gateway, staffed);
        await writer.Follow("Skriv en sak");

        string Label(string centre) =>
            writer.Page.QuerySelector($"option[value='{centre}'], label:has(> input[value='{centre}'])")!.TextContent;
        Assert.Equal(1, writer.Text.AsSpan().Count("* Ingen der bruker skrivebordet ennå"));
        Assert.EndsWith("*", Label(empty), StringComparison.Ordinal);
        Assert.DoesNotContain("*", Label(staffed), StringComparison.Ordinal);
    }

    /// <summary>A published item that another centre stands behind.</summary>
    private async Task<Joint> Accepted()
    {
        var joint = await Written("Publiser");
        await joint.Asked.Open($"/desk/{joint.Other}");
        await joint.Asked.Follow("Les og svar");
        await joint.Asked.Press("Ja, vi står bak");
        await joint.Writer.Open(joint.Item);
        return joint;
    }

    /// <summary>An item that another centre is asked about.</summary>
    private async Task<Joint> Written(string button)
    {
        var (owner, other) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        var writer = await Visitor.SignInAt(gateway, owner);
        var asked = await Visitor.SignInAt(gateway, other);
        await writer.Follow("Skriv en sak");
        await writer.Press(button, ("tittel-nb", "Et godt tilbud"), ("tekst-nb", Same), ("spor", new[] { other }));
        return new(gateway, writer, asked, owner, other, writer.Path);
    }

    /// <summary>
    /// An item, its writer, and somebody at the centre that was asked. Centres are called by their ids.
    /// </summary>
    private sealed record Joint(
        RunningGateway Gateway,
        Visitor Writer,
        Visitor Asked,
        string Owner,
        string Other,
        string Item
    ) : IDisposable
    {
        /// <summary>The names that the public sees on the item.</summary>
        public async Task<string[]> Names() =>
            [
                .. (await Gateway.Public.Get($"/v1/updates/{Item.Split('/')[^1]}"))
                    .IsStatus(200)
                    .Json.GetProperty("centres")
                    .EnumerateArray()
                    .Select(it => it.GetProperty("id").GetString()!),
            ];

        public void Dispose()
        {
            Writer.Dispose();
            Asked.Dispose();
        }
    }
}
