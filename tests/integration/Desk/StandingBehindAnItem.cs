using NetworkBackend.Tests.Gateway.Running;

namespace NetworkBackend.Tests.Desk;

/// <summary>Centres stand behind each other's items: no name stands under new content that the centre did not accept.</summary>
[Collection("desk")]
public class StandingBehindAnItem(RunningGateway gateway)
{
    private const string Same = "Ikke kutt i brukerstyrte tilbud.";
    private const string Opposite = "Kutt i brukerstyrte tilbud.";

    [Fact]
    public async Task takes_the_name_from_new_content_until_the_centre_accepts_it()
    {
        using var it = await Accepted();
        await it.Writer.Press("Lagre endringen", ("tekst-nb", Opposite));
        Assert.Contains("Si om dette bare er en retting", it.Writer.Text, StringComparison.Ordinal);
        Assert.Equal(Opposite, it.Writer.Page.QuerySelector("textarea")!.TextContent.Trim());

        await it.Writer.Press("Lagre endringen", ("endring", "nytt"));

        Assert.Contains($"{it.Other} er spurt", it.Writer.Text, StringComparison.Ordinal);
        Assert.Equal([it.Owner], await it.Names());
        await it.Asked.Open($"/desk/{it.Other}");
        Assert.Contains("Nytt innhold. Står dere bak det også?", it.Asked.Text, StringComparison.Ordinal);
        await it.Asked.Follow("Et godt tilbud");
        Assert.Contains(
            "Ikke",
            string.Concat(it.Asked.Page.QuerySelectorAll(".runs del").Select(run => run.TextContent)),
            StringComparison.Ordinal
        );
        await it.Asked.Press("Ja, vi står bak");
        Assert.Equal([it.Owner, it.Other], await it.Names());
    }

    [Fact]
    public async Task asks_nobody_after_a_correction_and_shows_all_changes_since_the_answer()
    {
        using var it = await Accepted();
        await it.Writer.Press(
            "Lagre endringen",
            ("tekst-nb", "Ikke kutt i gode brukerstyrte tilbud."),
            ("endring", "retting")
        );
        await it.Writer.Press(
            "Lagre endringen",
            ("tekst-nb", "Ikke kutt i gode brukerstyrte tilbud, sier vi."),
            ("endring", "retting")
        );
        Assert.Equal([it.Owner, it.Other], await it.Names());

        await it.Asked.Open($"/desk/{it.Other}");
        Assert.Contains("Rettet sak med navnet deres", it.Asked.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("Ja, vi står bak", it.Asked.Text, StringComparison.Ordinal);
        await it.Asked.Follow("Et godt tilbud");

        var added = string.Concat(it.Asked.Page.QuerySelectorAll(".runs ins").Select(run => run.TextContent));
        Assert.Contains("gode", added, StringComparison.Ordinal);
        Assert.Contains("sier vi", added, StringComparison.Ordinal);
        await it.Asked.Press("Ta bort navnet vårt");
        Assert.Contains("Navnet deres står ikke lenger på saken", it.Asked.Text, StringComparison.Ordinal);
        Assert.Equal([it.Owner], await it.Names());
        await it.Asked.Open($"/desk/{it.Other}");
        Assert.Contains("Ingenting venter", it.Asked.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task does_not_count_a_yes_to_the_text_before()
    {
        using var it = await Written("Publiser");
        await it.Asked.Open($"/desk/{it.Other}");
        await it.Asked.Follow("Les og svar");
        await it.Writer.Press("Lagre endringen", ("tekst-nb", Opposite));

        await it.Asked.Press("Ja, vi står bak");

        Assert.Contains("nytt innhold siden du åpnet den", it.Asked.Text, StringComparison.Ordinal);
        Assert.Equal([it.Owner], await it.Names());
        await it.Asked.Press("Ja, vi står bak");
        Assert.Equal([it.Owner, it.Other], await it.Names());
    }

    [Fact]
    public async Task shows_what_was_changed_in_a_draft_after_the_answer()
    {
        using var it = await Written("Lagre uten å publisere");
        await it.Asked.Open($"/desk/{it.Other}");
        await it.Asked.Follow("Les og svar");
        await it.Asked.Press("Ja, vi står bak");
        await it.Writer.Press("Publiser", ("tekst-nb", Opposite));
        await it.Writer.Press("Publiser", ("endring", "nytt"));

        await it.Asked.Open($"/desk/{it.Other}");
        await it.Asked.Follow("Et godt tilbud");

        Assert.Contains(
            "Ikke",
            string.Concat(it.Asked.Page.QuerySelectorAll(".runs del").Select(run => run.TextContent)),
            StringComparison.Ordinal
        );
        Assert.Equal([it.Owner], await it.Names());
    }

    [Fact]
    public async Task brings_an_answer_in_words_to_the_author_until_it_is_read()
    {
        const string words = "Ikke før dere nevner de pårørende.";
        using var it = await Written("Lagre uten å publisere");
        Assert.Contains($"Lagret. {it.Other} er spurt", it.Writer.Text, StringComparison.Ordinal);
        await it.Asked.Open($"/desk/{it.Other}");
        await it.Asked.Follow("Et godt tilbud");
        await it.Asked.Press("Nei", ("ord", words));

        await it.Writer.Open($"/desk/{it.Owner}");
        Assert.Contains(words, it.Writer.Page.QuerySelector(".notices")!.TextContent, StringComparison.Ordinal);
        await it.Writer.Press("Greit");
        Assert.DoesNotContain(words, it.Writer.Text, StringComparison.Ordinal);
        await it.Writer.Open(it.Item);
        Assert.Contains(words, it.Writer.Text, StringComparison.Ordinal);

        await it.Asked.Press("Slett det som er skrevet");
        Assert.DoesNotContain(words, it.Asked.Text, StringComparison.Ordinal);
        await it.Writer.Open(it.Item);
        Assert.DoesNotContain(words, it.Writer.Text, StringComparison.Ordinal);
        Assert.Contains("sa nei", it.Writer.Text, StringComparison.Ordinal);
    }

    [Theory, InlineData("Publiser", "allerede publisert"), InlineData("Lagre uten å publisere", "ikke publisert ennå")]
    public async Task an_invitation_has_the_publication_then_the_text_then_the_buttons(string button, string state)
    {
        using var it = await Written(button);
        await it.Asked.Open($"/desk/{it.Other}");
        Assert.DoesNotContain("Ja, vi står bak", it.Asked.Text, StringComparison.Ordinal);

        await it.Asked.Follow("Les og svar");

        Assert.Matches($"(?s){state}.*{Same}.*Ja, vi står bak", it.Asked.Text);
    }

    [Fact]
    public async Task a_centre_that_said_no_can_be_asked_about_a_changed_text()
    {
        using var it = await Written("Publiser");
        await it.Asked.Open($"/desk/{it.Other}");
        await it.Asked.Follow("Les og svar");
        await it.Asked.Press("Nei", ("ord", "Nevn de pårørende."));
        await it.Writer.Open(it.Item);
        Assert.DoesNotContain("Spør igjen", it.Writer.Text, StringComparison.Ordinal);
        var path = $"/v1/updates/{it.Item.Split('/')[^1]}";
        var early = await gateway.Operator.Patch(path, new { askAgain = new[] { it.Other } }, ("If-Match", "*"));
        early.IsProblem(409, "consent.cannot_ask_again");

        await it.Writer.Press("Lagre endringen", ("tekst-nb", $"{Same} Husk de pårørende."));
        await it.Writer.Press("Spør igjen");

        Assert.Equal([it.Owner], await it.Names());
        await it.Asked.Open($"/desk/{it.Other}");
        await it.Asked.Follow("Les og svar");
        await it.Asked.Press("Ja, vi står bak");
        Assert.Equal([it.Owner, it.Other], await it.Names());
    }

    [Fact]
    public async Task takes_back_a_question_to_the_wrong_centre()
    {
        using var it = await Written("Lagre uten å publisere");

        await it.Writer.Press("Ta tilbake spørsmålet");

        Assert.Contains("Spørsmålet er tatt tilbake", it.Writer.Text, StringComparison.Ordinal);
        await it.Asked.Open($"/desk/{it.Other}");
        Assert.Contains("Ingenting venter", it.Asked.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task keeps_the_words_of_an_answer_that_comes_too_late()
    {
        const string words = "Ja, hvis dere tar bort siste setning.";
        using var it = await Written("Lagre uten å publisere");
        await it.Asked.Open($"/desk/{it.Other}");
        await it.Asked.Follow("Et godt tilbud");
        await it.Writer.Press("Ta tilbake spørsmålet");

        await it.Asked.Press("Nei", ("ord", words));

        await it.Asked.Open($"/desk/{it.Other}");
        Assert.Contains(words, it.Asked.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task says_where_nobody_can_answer_at_the_desk()
    {
        var (staffed, empty) = (await gateway.Centre(), await gateway.Centre());
        using var writer = await Visitor.For(gateway, await gateway.Centre());
        using var colleague = await Visitor.For(gateway, staffed);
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
        var it = await Written("Publiser");
        await it.Asked.Open($"/desk/{it.Other}");
        await it.Asked.Follow("Les og svar");
        await it.Asked.Press("Ja, vi står bak");
        await it.Writer.Open(it.Item);
        return it;
    }

    /// <summary>An item that another centre is asked about.</summary>
    private async Task<Joint> Written(string button)
    {
        var (owner, other) = (await gateway.Centre(), await gateway.Centre());
        var writer = await Visitor.For(gateway, owner);
        var asked = await Visitor.For(gateway, other);
        await writer.Follow("Skriv en sak");
        await writer.Press(button, ("tittel-nb", "Et godt tilbud"), ("tekst-nb", Same), ("spor", new[] { other }));
        return new(gateway, writer, asked, owner, other, writer.Address.Split('?')[0]);
    }

    /// <summary>An item, its writer, and somebody at the centre that was asked. Centres are called by their ids.</summary>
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
