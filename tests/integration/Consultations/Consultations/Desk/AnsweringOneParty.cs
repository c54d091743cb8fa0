namespace NetworkBackend.Tests.Consultations.Desk;

[Collection("desk")]
[Trait("Size", "rest")]
public sealed class AnsweringOneParty(RunningGateway gateway)
{
    private const string Question = "Holder det med et høyere tak?";
    private const string Discussion = "response.discussion";

    [Fact]
    public async Task the_leads_answer_to_a_no_waits_only_for_that_centre_and_all_can_read_it()
    {
        using var draft = await AnswerTheNo();

        Assert.Equal([Discussion], await draft.ReadTaskTypesOf(draft.West));
        Assert.DoesNotContain(Discussion, await draft.ReadTaskTypesOf(draft.South));
        await Task.WhenAll(draft.OpenAs(draft.West), draft.OpenAs(draft.South));
        draft.West.Shows("Dere har sagt nei. Det gjelder");
        draft.South.Shows(Question);
        Assert.NotNull(draft.Lead.Page.QuerySelector(".who [href$='#samtale-1']"));
    }

    [Fact]
    public async Task a_centre_without_notifications_is_listed_to_call_until_it_replies()
    {
        using var draft = await AnswerTheNo();
        draft.Lead.Shows("får ikke e-post, og har ikke svart ennå");
        draft.Lead.Shows("Sentre å ringe (2)");

        await draft.OpenAs(draft.West);
        await draft.West.Press("Svar", ("kommentar", "Ja."));

        await draft.OpenAs(draft.Lead);
        draft.Lead.ShowsNo("har ikke svart ennå.");
        draft.Lead.Shows("Sentre å ringe (1)");
    }

    [Fact]
    public async Task the_addressee_ends_the_thread_only_for_itself()
    {
        using var draft = await AnswerTheNo();
        await draft.OpenAs(draft.West);

        await draft.West.Press("Ferdig snakket");

        draft.West.Shows("fortsatt åpen for de andre");
        Assert.Empty(await draft.ReadTaskTypesOf(draft.West));
    }

    [Fact]
    public async Task an_outdated_page_does_not_resolve_a_thread_with_a_new_reply()
    {
        using var draft = await AnswerTheNo();
        await draft.OpenAs(draft.West);
        await draft.West.Press("Svar", ("kommentar", "Da trekker vi oss."));

        await draft.Lead.Press("Ferdig snakket");

        draft.Lead.Shows("det har kommet et nytt svar");
        Assert.Contains(Discussion, await draft.ReadTaskTypesOf(draft.Lead));
    }

    [Fact]
    public async Task a_reply_reopens_a_thread_that_was_ended_by_mistake()
    {
        using var draft = await SharedDraft.Begin(gateway, "Tjue sentre må stenge.");
        await draft.OpenAs(draft.West);
        await draft.West.Follow("Kommenter");
        await draft.West.Press("Send kommentar", ("kommentar", "Har tallet en kilde?"));
        await draft.OpenAs(draft.Lead);

        await draft.Lead.Press("Ferdig snakket");

        draft.Lead.Shows("avsluttet for alle");
        Assert.NotNull(draft.Lead.Page.QuerySelector("#avsnitt-1-1 + details[open] > #samtale-1"));
        await draft.West.Open($"/desk/{draft.West.CurrentOrganisation}");
        draft.West.Shows("En samtale om den felles teksten er avsluttet");
        await draft.Lead.Press("Svar", ("kommentar", "Årsrapporten."));
        Assert.Contains(Discussion, await draft.ReadTaskTypesOf(draft.West));
        Assert.NotNull(draft.Lead.Page.QuerySelector(".paragraph > #samtale-1"));
    }

    [Fact]
    public async Task a_program_names_a_party_and_must_ask_to_reopen_a_thread()
    {
        using var draft = await SharedDraft.Begin(gateway, "Vi er enige.");
        var west = draft.West.CurrentOrganisation;
        var lead = await gateway.IssueKeyFor(draft.Lead.CurrentOrganisation, "editor");
        var other = await gateway.IssueKeyFor(draft.South.CurrentOrganisation, "editor");
        var comments = $"{draft.ResponsePath}/sections/1/comments";

        var asked = await lead.Post(comments, new { text = Question, to = west }).IsStatus(201);
        await other.Post($"{draft.ResponsePath}/comments/1/resolve", null).IsStatus(200);
        await lead.Post(
                comments,
                new
                {
                    text = "Hallo?",
                    thread = 1,
                    reopen = false,
                }
            )
            .IsStatus(201);

        Assert.Equal(west, asked.Text("to"));
        var listed = await lead.Get(comments);
        Assert.Equal(["", west], listed.Items.Select(it => string.Concat(it.GetProperty("waitsFor").EnumerateArray())));
    }

    private async Task<SharedDraft> AnswerTheNo()
    {
        var draft = await SharedDraft.Begin(gateway, "Taket på husleie bør fjernes.", "Be om signaturer");
        await draft.OpenAs(draft.West);
        await draft.West.Press("Gi svar", ("svar", "Dissent"), ("ord", "Stryk det om husleie."));
        await draft.OpenAs(draft.Lead);
        var name = draft.Lead.Page.QuerySelector(".who .no a")!;
        await draft.Lead.Open(name.GetAttribute("href")!);
        draft.Lead.Shows($"{name.TextContent} får ikke e-post, og må ringes.");
        await draft.Lead.Press("Send kommentar", ("kommentar", Question), ("til", draft.West.CurrentOrganisation));
        return draft;
    }
}
