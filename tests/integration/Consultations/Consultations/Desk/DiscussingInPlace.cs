using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Consultations.Desk;

[Collection("desk")]
[Trait("Size", "rest")]
public sealed class DiscussingInPlace(RunningGateway gateway)
{
    private const string Opening = "Vi takker for invitasjonen.";
    private const string Figure = "Egenandelen bør være høyst 10 prosent.";
    private const string Ending = "Senteret stiller gjerne i et møte.";
    private const string Draft = $"{Opening}\n\n{Figure}\n\n{Ending}";
    private const string Question = "Kan dere leve med dette?";

    [Fact]
    public async Task a_question_under_a_paragraph_reaches_its_suggesters_until_they_reply_or_dismiss_it()
    {
        using var draft = await SharedDraft.Begin(gateway, Draft);
        await draft.Suggest(draft.West, WithFigure(15));
        await draft.Suggest(draft.South, WithFigure(5));
        await OpenCommentForm(draft, draft.Lead, paragraph: 2);
        Assert.Matches(
            $"{draft.West.CurrentOrganisation} og .*{draft.South.CurrentOrganisation} får ikke e-post",
            TextOf(draft.Lead, "#ny-kommentar")
        );

        await Send(draft.Lead, "#ny-kommentar", Question);

        Assert.Equal(["response.discussion"], await draft.ReadTaskTypesOf(draft.South));
        await Task.WhenAll(draft.OpenAs(draft.West), draft.OpenAs(draft.South));
        Assert.Equal(Question, TextOf(draft.West, "#avsnitt-1-2 + .thread > #innspill + .text"));
        await draft.West.Press("Svar", ("kommentar", "Ja."));
        Assert.Empty(await draft.ReadTaskTypesOf(draft.West));
        await draft.South.Press("Ferdig snakket");
        Assert.Equal("Ja.", TextOf(draft.South, "#innspill + .text"));
        await draft.South.Press("Ferdig snakket");
        Assert.Empty(await draft.ReadTaskTypesOf(draft.South));
    }

    [Fact]
    public async Task a_comment_on_an_outdated_page_finds_its_paragraph_and_quotes_it_only_until_the_erasure()
    {
        using var draft = await SharedDraft.Begin(gateway, Draft);
        await OpenCommentForm(draft, draft.West, paragraph: 2);
        await draft.Rewrite($"{Opening}\n\n{Ending}\n\n{Figure} Det haster.");

        await Send(draft.West, "#ny-kommentar", Question);

        await draft.OpenAs(draft.Lead);
        Assert.Equal(Question, TextOf(draft.Lead, "#avsnitt-1-3 + .thread > .text"));
        await draft.Rewrite(Opening);
        Assert.Equal(Figure, TextOf(draft.Lead, "#kommentarer + .thread > blockquote"));
        await draft.Rewrite(Draft);
        Assert.Equal(Question, TextOf(draft.Lead, "#avsnitt-1-2 + .thread > .text"));
        await draft.Rewrite(Opening);
        await EraseEarlierVersions(draft);
        draft.Lead.ShowsNo("Egenandelen");
        Assert.Equal(Question, TextOf(draft.Lead, "#innspill + .text"));
        foreach (var party in new[] { draft.West, draft.South })
        {
            await draft.OpenAs(party);
            Assert.DoesNotContain("Egenandelen", party.Page.DocumentElement.OuterHtml, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task a_comment_that_would_miss_a_named_centre_comes_back_unsent()
    {
        using var draft = await SharedDraft.Begin(gateway, Draft);
        await draft.Suggest(draft.West, WithFigure(15));
        await OpenCommentForm(draft, draft.South, paragraph: 2);
        await draft.West.Press("Trekk forslaget");

        await Send(draft.South, "#ny-kommentar", Question);

        draft.South.Shows("Kommentaren er ikke sendt");
        Assert.Equal(Question, TextOf(draft.South, "#ny-kommentar textarea"));
    }

    [Fact]
    public async Task a_decision_answers_only_the_author_and_leaves_the_thread_under_its_paragraph()
    {
        using var draft = await SharedDraft.Begin(gateway, Draft);
        await draft.Suggest(draft.West, WithFigure(15));
        await Send(draft.West, "#forslag-1", "Vi har råd.");
        await draft.OpenAs(draft.South);
        Assert.StartsWith(
            "1 forslag og 1 kommentar fra",
            TextOf(draft.South, ".others:not([open])"),
            StringComparison.Ordinal
        );
        await Send(draft.South, "#forslag-1", Question);
        await draft.OpenAs(draft.Lead);
        draft.Lead.Shows("Se på 1 forslag og 2 kommentarer");

        await draft.Lead.Press("Godta");

        Assert.Equal(Question, TextOf(draft.Lead, "#avsnitt-1-2 + #videre + .thread > #innspill + .text"));
    }

    [Fact]
    public async Task a_message_precedes_the_letter_and_leaves_the_task_to_read_until_the_next_request()
    {
        using var draft = await SharedDraft.Begin(gateway, Draft);

        await draft.Lead.Press("Send til alle", ("kommentar", "Se på tallet."));

        await Task.WhenAll(draft.OpenAs(draft.West), draft.OpenAs(draft.South));
        Assert.Matches($"(?s)Se på tallet.*{Opening}.*Ingenting å legge til", draft.West.Text);
        await draft.West.Press("Send svar", ("kommentar", Question));
        Assert.Empty(await draft.ReadTaskTypesOf(draft.West));
        Assert.Equal(["response.reading", "response.message"], await draft.ReadTaskTypesOf(draft.South));
        await draft.South.Press("Merk som lest");
        Assert.Equal(["response.reading"], await draft.ReadTaskTypesOf(draft.South));
        await draft.Lead.Press("Be om signaturer", ("melding", "Nå er den klar."));
        Assert.Equal("Nå er den klar.", TextOf(draft.Lead, "#melding > .text"));
        Assert.Equal(Question, TextOf(draft.Lead, "#kommentarer + .thread > .text"));
        Assert.Equal(["response.signature"], await draft.ReadTaskTypesOf(draft.South));
    }

    [Theory, InlineData("Ingenting å legge til"), InlineData("Send kommentar")]
    public async Task a_signer_sees_the_changes_since_the_page_that_she_replied_to(string reply)
    {
        using var draft = await SharedDraft.Begin(gateway, Draft);
        await draft.OpenAs(draft.West);
        await draft.Rewrite($"{WithFigure(25)}\n\nEn.\n\nTo.\n\nTre.\n\nFire.");
        await draft.West.Press(reply, reply == "Send kommentar" ? [("kommentar", "Bra.")] : []);
        await draft.Lead.Press("Be om signaturer");

        await draft.West.Press("Send kommentar", ("kommentar", Question));

        Assert.Equal("10", TextOf(draft.West, "#svar del"));
        draft.West.Shows("Dette er endret siden dere svarte (5)");
        await EraseEarlierVersions(draft);
        await Task.WhenAll(draft.OpenAs(draft.West), draft.OpenAs(draft.South));
        draft.West.Shows("versjonen dere leste, er slettet");
        Assert.Null(draft.West.Page.QuerySelector("#svar del"));
        draft.West.ShowsNo("Vi vet ikke hvilken versjon");
        draft.South.Shows("Vi vet ikke hvilken versjon");
        await draft.South.Press("Send kommentar", ("kommentar", "Hva er endret?"));
        draft.South.Shows("Vi vet ikke hvilken versjon");
    }

    [Fact]
    public async Task personal_data_is_confirmed_once_before_the_parties_are_asked_for_feedback()
    {
        using var draft = await SharedDraft.Begin(gateway, $"{Draft} Skriv til kari.prove@gmail.com.");
        Assert.Empty(await draft.ReadTaskTypesOf(draft.West));

        await draft.Lead.Press("Dette kan stå, gå videre");

        draft.Lead.Shows("De andre er bedt om innspill");
        Assert.Equal(["response.reading"], await draft.ReadTaskTypesOf(draft.West));
        await draft.Lead.Press("Be om signaturer");
        Assert.Equal(["response.signature"], await draft.ReadTaskTypesOf(draft.West));
    }

    [Fact]
    public async Task a_question_to_a_centre_is_due_on_the_reply_date()
    {
        using var draft = await SharedDraft.Begin(gateway, Draft, replyBy: "2099-02-10");
        await draft.Suggest(draft.West, WithFigure(15));
        await draft.OpenAs(draft.Lead);

        await Send(draft.Lead, "#forslag-1", Question);

        await draft.West.Open($"/desk/{draft.West.CurrentOrganisation}");
        Assert.Matches("(?s)Svar på forslag og kommentarer.*10. februar", draft.West.Text);
    }

    [Fact]
    public async Task the_author_of_a_suggestion_returns_to_its_card()
    {
        using var draft = await SharedDraft.Begin(gateway, Draft);
        await draft.Suggest(draft.West, WithFigure(15));

        await draft.Suggest(draft.West, $"{Draft} Det haster.");

        Assert.NotNull(draft.West.Page.QuerySelector($"#avsnitt-1-3 + {draft.West.Fragment} + #forslag-2"));
    }

    [Theory]
    [InlineData(
        "Vi ber om:\n\n1. Bolig\n2. Ti år\n3. Buss\n4. Ro",
        "Vi ber om:\n\n1. Bolig\n2. Tolv år\n3. Buss\n4. Lønn\n5. Ro"
    )]
    [InlineData(Draft, $"{Opening}\n\nTolv sentre er med.\n\n{Figure}\n\n{Ending}")]
    [InlineData(Draft, $"{Draft}\n\nTolv sentre er med.")]
    public async Task the_lead_takes_part_of_a_suggestion_that_does_not_conflict(string text, string suggested)
    {
        using var draft = await SharedDraft.Begin(gateway, text);
        await draft.Suggest(draft.West, suggested);
        await draft.OpenAs(draft.Lead);
        var field = draft.Lead.Page.QuerySelector<IHtmlTextAreaElement>(".reword textarea")!;

        await draft.Lead.Press("Godta", (field.Name!, field.Value.Replace("Tolv", "Ti", StringComparison.Ordinal)));

        Assert.Equal(suggested.Replace("Tolv", "Ti", StringComparison.Ordinal), await draft.ReadText());
        await draft.OpenAs(draft.West);
        draft.West.Shows("Godtatt med annen ordlyd");
    }

    [Fact]
    public async Task a_busy_letter_counts_what_waits_in_each_chapter_and_loads_a_cards_forms_on_request()
    {
        var paragraphs = Enumerable
            .Range(0, 36)
            .Select(it => it % 12 == 0 ? $"## Kapittel {it}" : $"Sak {it} er gammel for oss.");
        var text = string.Join("\n\n", paragraphs);
        using var draft = await SharedDraft.Begin(gateway, text);
        await draft.Suggest(draft.West, text.Replace("gammel", "ny", StringComparison.Ordinal));
        await draft.OpenAs(draft.Lead);
        Assert.Equal("11 venter: Kapittel 12", TextOf(draft.Lead, ".contents [href='#forslag-12']"));

        await draft.Lead.Open(draft.Lead.Page.QuerySelector("#forslag-12 [href*=kommenter]")!.GetAttribute("href")!);
        await Send(draft.Lead, "#forslag-12", Question);

        Assert.NotNull(Assert.Single(draft.Lead.Page.QuerySelectorAll(".reword")).Closest("#videre + #forslag-13"));
        Assert.Equal(["response.discussion"], await draft.ReadTaskTypesOf(draft.West));
    }

    private static string WithFigure(int figure) => Draft.Replace("10", $"{figure}", StringComparison.Ordinal);

    private static string? TextOf(Visitor visitor, string selector) =>
        visitor.Page.QuerySelector(selector)?.TextContent.Trim();

    private static async Task OpenCommentForm(SharedDraft draft, Visitor visitor, int paragraph)
    {
        await draft.OpenAs(visitor);
        await visitor.Open(visitor.Page.QuerySelector($"#avsnitt-1-{paragraph} .tools a")!.GetAttribute("href")!);
    }

    private static Task Send(Visitor visitor, string place, string comment) =>
        visitor.Press(
            visitor.Page.QuerySelector<IHtmlButtonElement>($"{place} form[action$=kommentar] button")!,
            [("kommentar", comment)]
        );

    private static async Task EraseEarlierVersions(SharedDraft draft)
    {
        await draft.OpenAs(draft.Lead, "/del/1");
        await draft.Lead.Press(draft.Lead.Page.QuerySelector<IHtmlButtonElement>("button[value=slett]")!, []);
        await draft.OpenAs(draft.Lead);
    }
}
