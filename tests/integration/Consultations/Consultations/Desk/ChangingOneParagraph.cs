using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Consultations.Desk;

[Collection("desk")]
[Trait("Size", "rest")]
public sealed class ChangingOneParagraph(RunningGateway gateway)
{
    private const string Heading = "### Tilskudd";
    private const string Figure = "Egenandelen bør være 10 prosent.^[Se side 4.] Det haster.";
    private const string List = "Vi ber om:\n\n1. Bolig\n2. Arbeid";
    private const string Draft = $"{Heading}\n\n{Figure}\n\n{List}";
    private const string Field = "tekst-avsnitt";

    [Theory]
    [InlineData(1, "Tilskudd", "Penger", $"### Penger\n\n{Figure}\n\n{List}")]
    [InlineData(1, "Tilskudd", "#metoo", $"### #metoo\n\n{Figure}\n\n{List}")]
    [InlineData(2, Figure, "Hilsen\\\nKari\n  PS.", $"{Heading}\n\nHilsen\\\nKari\n\nPS.\n\n{List}")]
    [InlineData(1, "Tilskudd", "", $"{Figure}\n\n{List}")]
    [InlineData(2, Figure, "", $"{Heading}\n\n{List}")]
    [InlineData(2, Figure, $"{Figure}\r\nTakk for oss.", $"{Heading}\n\n{Figure}\n\nTakk for oss.\n\n{List}")]
    [InlineData(
        3,
        List,
        "Vi ber om:\n\n1. Bolig\nBuss\n2. Arbeid",
        $"{Heading}\n\n{Figure}\n\nVi ber om:\n\n1. Bolig\n2. Buss\n3. Arbeid"
    )]
    [InlineData(4, List, "", $"{Heading}\n\n{Figure}")]
    public async Task a_card_has_only_its_paragraph_and_gives_one_suggestion_also_with_a_second_tap(
        int paragraph,
        string shown,
        string typed,
        string expected
    )
    {
        using var draft = await SharedDraft.Begin(gateway, Draft);
        await draft.OpenParagraph(draft.West, paragraph);
        var card = draft.West.Page;
        Assert.Equal(shown, WordingOf(draft.West));

        await draft.West.Press("Send forslaget", (Field, typed), ("begrunnelse", "Styret mener det."));
        draft.West.Page = card;
        await draft.West.Press("Send forslaget", (Field, typed), ("begrunnelse", "Styret mener det."));

        draft.West.Shows("Forslaget er sendt");
        await draft.OpenAs(draft.Lead);
        Assert.Equal(
            "Styret mener det.",
            Assert.Single(draft.Lead.Page.QuerySelectorAll(".change blockquote")).TextContent
        );
        await draft.Lead.Press("Godta");
        Assert.Equal(expected, await draft.ReadText());
    }

    [Fact]
    public async Task the_lead_reads_in_the_card_that_a_correction_ends_a_signature()
    {
        using var draft = await SharedDraft.Begin(gateway, Draft, "Be om signaturer");
        await draft.OpenAs(draft.West);
        await draft.West.Press("Gi svar", ("svar", "Sign"));

        await draft.OpenParagraph(draft.Lead, 1);

        var warning = draft.Lead.Page.QuerySelector("#endre-avsnitt .trouble:has(+ .answers)")!.TextContent;
        Assert.Contains(draft.West.CurrentOrganisation, warning, StringComparison.Ordinal);
        await draft.Lead.Press("Lagre", (Field, "Penger"));
        Assert.Equal("Penger", draft.Lead.Page.QuerySelector($"{draft.Lead.Fragment} + .text h3")?.TextContent);
    }

    [Fact]
    public async Task a_correction_returns_with_the_warning_if_the_first_signature_came_meanwhile()
    {
        using var draft = await SharedDraft.Begin(gateway, Draft, "Be om signaturer");
        await Task.WhenAll(draft.OpenParagraph(draft.Lead, 1), draft.OpenAs(draft.West));
        await draft.West.Press("Gi svar", ("svar", "Sign"));

        await draft.Lead.Press("Lagre", (Field, "Penger"));

        draft.Lead.Shows("Noen har svart mens du skrev");
        Assert.Equal(Draft, await draft.ReadText());
        await draft.Lead.Press("Lagre");
        Assert.Equal(Replace(Draft, "Tilskudd", "Penger"), await draft.ReadText());
    }

    [Fact]
    public async Task a_correction_is_merged_with_a_change_to_another_sentence()
    {
        using var draft = await OpenCardAndChangeText("haster", "brenner");

        await draft.Lead.Press("Lagre", (Field, Replace(Figure, "10", "7")));

        Assert.Equal(Replace(Replace(Draft, "10", "7"), "haster", "brenner"), await draft.ReadText());
    }

    [Theory, InlineData("10", "15"), InlineData($"{Figure}\n\n", "")]
    public async Task a_correction_that_collides_returns_with_both_wordings_and_is_saved_at_the_next_tap(
        string old,
        string others
    )
    {
        using var draft = await OpenCardAndChangeText(old, others);
        var wording = Replace(Figure, "10", "7");

        await draft.Lead.Press("Lagre", (Field, wording));

        Assert.Equal(Replace(Draft, old, others), await draft.ReadText());
        Assert.Equal(wording, WordingOf(draft.Lead));
        draft.Lead.Shows("Endret mens du skrev");
        await draft.Lead.Press("Lagre");
        Assert.Equal(Replace(Draft, "10", "7"), await draft.ReadText());
    }

    [Theory]
    [InlineData($"{Figure}\n\nTakk for oss.", $"{Figure}\n\nTakk for nå.")]
    [InlineData($"Hei.\n\n{Figure}", Figure)]
    [InlineData("Egenandelen bør være 7 prosent.^[Se side 4.] Det haster.", $"{Figure} Svar oss.")]
    public async Task a_card_that_is_sent_again_after_back_replaces_its_first_correction(string first, string second)
    {
        using var draft = await SharedDraft.Begin(gateway, Draft);
        await draft.OpenParagraph(draft.Lead, 2);
        var card = draft.Lead.Page;
        await draft.Lead.Press("Lagre", (Field, first));

        draft.Lead.Page = card;
        await draft.Lead.Press("Lagre", (Field, second));

        draft.Lead.Shows("Du har allerede rettet dette avsnittet");
        await draft.Lead.Press("Lagre");
        Assert.Equal(Replace(Draft, Figure, second), await draft.ReadText());
    }

    [Fact]
    public async Task a_correction_keeps_a_suggestion_that_the_lead_accepted_while_its_card_was_open()
    {
        using var draft = await SharedDraft.Begin(gateway, Draft);
        await Task.WhenAll(draft.OpenParagraph(draft.Lead, 2), draft.OpenParagraph(draft.West, 2));
        var card = draft.Lead.Page;
        await draft.West.Press("Send forslaget", (Field, Replace(Figure, "haster", "brenner")));
        await draft.OpenAs(draft.Lead);
        await draft.Lead.Press("Godta");

        draft.Lead.Page = card;
        await draft.Lead.Press("Lagre", (Field, Replace(Figure, "10", "7")));

        Assert.Equal(Replace(Replace(Draft, "10", "7"), "haster", "brenner"), await draft.ReadText());
    }

    [Fact]
    public async Task a_correction_of_newer_words_is_saved_without_a_question()
    {
        using var draft = await SharedDraft.Begin(gateway, Draft);
        await draft.Rewrite(Replace(Draft, "10", "15"));
        await draft.OpenParagraph(draft.Lead, 2);

        await draft.Lead.Press("Lagre", (Field, Figure));

        Assert.Equal(Draft, await draft.ReadText());
    }

    [Fact]
    public async Task an_old_link_opens_the_current_words_and_an_old_card_still_sends_its_suggestion()
    {
        using var draft = await SharedDraft.Begin(gateway, Draft);
        await Task.WhenAll(draft.OpenParagraph(draft.West, 2), draft.OpenParagraph(draft.South, 2));
        await draft.Rewrite($"Hei.\n\n{Replace(Draft, "10", "15")}");

        await draft.West.Open(draft.West.Address);
        await draft.South.Press("Send forslaget", (Field, Replace(Figure, "10", "7")));

        Assert.Equal(Replace(Figure, "10", "15"), WordingOf(draft.West));
        draft.South.Shows("Forslaget er sendt");
    }

    [Fact]
    public async Task a_card_on_an_erased_version_sends_nothing_and_shows_her_words()
    {
        using var draft = await SharedDraft.Begin(gateway, Draft);
        await draft.OpenParagraph(draft.West, 2);
        await draft.Rewrite(List);
        await draft.OpenAs(draft.Lead, "/del/1");
        await draft.Lead.Press(draft.Lead.Page.QuerySelector<IHtmlButtonElement>("button[value=slett]")!, []);

        await draft.West.Press("Send forslaget", (Field, "Mine ord."));

        draft.West.Shows("versjonen du endret, er slettet");
        draft.West.Shows("Mine ord.");
        Assert.Null(draft.West.Page.QuerySelector("#forslag-1"));
    }

    [Fact]
    public async Task a_refused_card_keeps_its_words_when_the_page_is_opened_again()
    {
        using var draft = await SharedDraft.Begin(gateway, Draft);
        await draft.OpenParagraph(draft.West, 2);

        await draft.West.Press("Send forslaget", ("begrunnelse", "Bare en grunn."));
        draft.West.Shows("Du har ikke endret noe");
        await draft.OpenAs(draft.West);

        Assert.Equal(
            "Bare en grunn.",
            draft.West.Page.QuerySelector<IHtmlTextAreaElement>("[name=begrunnelse]")?.Value
        );
    }

    private static string Replace(string text, string old, string written) =>
        text.Replace(old, written, StringComparison.Ordinal);

    private static string WordingOf(Visitor writer) =>
        writer.Page.QuerySelector<IHtmlTextAreaElement>($"[name={Field}]")!.Value;

    private async Task<SharedDraft> OpenCardAndChangeText(string old, string written)
    {
        var draft = await SharedDraft.Begin(gateway, Draft);
        await draft.OpenParagraph(draft.Lead, 2);
        using var colleague = await Visitor.SignInAt(gateway, draft.Lead.CurrentOrganisation);
        var colleaguesDraft = draft with { Lead = colleague };
        await colleaguesDraft.Rewrite(Replace(Draft, old, written));
        return draft;
    }
}
