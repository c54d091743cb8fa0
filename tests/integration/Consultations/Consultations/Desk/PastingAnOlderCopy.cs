using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Consultations.Desk;

[Collection("desk")]
[Trait("Size", "rest")]
public sealed class PastingAnOlderCopy(RunningGateway gateway)
{
    private const string First = "Egenandelen bør være 20 prosent.\n\nSentrene lever av loddsalg.\n\nVi takker.";
    private const string Agreed = "Egenandelen bør være 7 prosent.\n\nSentrene lever av loddsalg.\n\nVi takker.";
    private const string OldCopy = "Egenandelen bør være 20 prosent.\n\nSentrene lever av basarer.\n\nVi takker.";
    private const string Wanted = "Egenandelen bør være 7 prosent.\n\nSentrene lever av basarer.\n\nVi takker.";
    private const string Save = "Lagre endringene";

    [Fact]
    public async Task a_centre_suggests_only_the_ticked_change_and_nothing_before_it_has_seen_the_list()
    {
        using var draft = await BeginWithAgreedFigure();
        await draft.OpenAs(draft.South, "/del/1");

        await draft.South.Press("Send forslagene", ("tekst-del", OldCopy));

        Assert.Equal([true, false], draft.South.Ticks().Select(it => it.IsChecked));
        draft.South.Shows("Henter tilbake eldre ordlyd");
        Assert.Empty(await ReadOpenReplacements(draft));
        await draft.South.Press("Send forslagene");
        Assert.Equal(["basarer"], await ReadOpenReplacements(draft));
    }

    [Fact]
    public async Task the_lead_saves_only_the_ticked_change_also_with_a_second_tap()
    {
        using var draft = await PasteAsLead();
        var list = draft.Lead.Page;

        await draft.Lead.Press(Save);
        draft.Lead.Page = list;
        await draft.Lead.Press(Save);

        draft.Lead.Shows("Teksten er lagret");
        Assert.Equal(Wanted, await draft.ReadText());
    }

    [Fact]
    public async Task a_deliberate_reversal_costs_one_tick()
    {
        using var draft = await PasteAsLead();

        await draft.Lead.Press(Save, ("endring", draft.Lead.Ticks().Select(it => it.Value).ToArray()));

        Assert.Equal(OldCopy, await draft.ReadText());
    }

    [Fact]
    public async Task nothing_is_saved_without_a_tick_and_going_back_keeps_her_text()
    {
        using var draft = await PasteAsLead();

        await draft.Lead.Press(Save, ("endring", null));
        draft.Lead.Shows("du har ikke krysset av");
        Assert.DoesNotContain(draft.Lead.Ticks(), it => it.IsChecked);
        await draft.Lead.Press("Tilbake");

        Assert.Equal(OldCopy, draft.Lead.Page.QuerySelector<IHtmlTextAreaElement>("[name=tekst-del]")!.Value);
        Assert.Equal(Agreed, await draft.ReadText());
    }

    [Fact]
    public async Task a_change_while_the_list_is_open_shows_it_again_with_her_ticks()
    {
        using var draft = await PasteAsLead();
        var list = draft.Lead.Page;
        await draft.Rewrite($"{Agreed} Det haster.");
        draft.Lead.Page = list;

        await draft.Lead.Press(Save, ("endring", draft.Lead.Ticks().Select(it => it.Value).ToArray()));

        draft.Lead.Shows("Teksten ble endret mens du leste");
        Assert.Equal($"{Agreed} Det haster.", await draft.ReadText());
        await draft.Lead.Press(Save);
        Assert.Equal($"{OldCopy} Det haster.", await draft.ReadText());
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task after_an_erasure_nothing_is_ticked_and_one_button_ticks_all(bool wasEditorOpen)
    {
        using var draft = await SharedDraft.Begin(gateway, First);
        await draft.OpenAs(draft.South, "/del/1");
        await draft.Rewrite(Agreed);
        await draft.OpenAs(draft.Lead, "/del/1");
        await draft.Lead.Press(draft.Lead.Page.QuerySelector<IHtmlButtonElement>("button[value=slett]")!, []);
        await (wasEditorOpen ? Task.CompletedTask : draft.OpenAs(draft.South, "/del/1"));

        await draft.South.Press("Send forslagene", ("tekst-del", OldCopy));

        Assert.Equal([false, false], draft.South.Ticks().Select(it => it.IsChecked));
        await draft.South.Press("Kryss av for alle");
        Assert.Equal([true, true], draft.South.Ticks().Select(it => it.IsChecked));
        Assert.Empty(await ReadOpenReplacements(draft));
    }

    [Theory, InlineData(Save, Wanted), InlineData("Lagre alt slik jeg skrev det", OldCopy)]
    public async Task a_sole_writer_keeps_her_newer_figure_unless_she_takes_all_changes(string button, string expected)
    {
        using var draft = await SharedDraft.Begin(gateway, First);
        await draft.Rewrite(Agreed);
        await draft.OpenAs(draft.Lead, "/del/1");
        await draft.Lead.Press("Lagre", ("tekst-del", OldCopy));

        await draft.Lead.Press(button);

        Assert.Equal(expected, await draft.ReadText());
    }

    [Theory]
    [InlineData("erstatt", "- Buss\n- Egne tilbud til unge")]
    [InlineData("begge", "- Buss\n- Egne tilbud til pårørende\n- Egne tilbud til unge")]
    [InlineData("utelat", "- Buss\n- Egne tilbud til pårørende")]
    public async Task the_lead_is_asked_about_a_point_that_resembles_an_accepted_one(string answer, string expected)
    {
        using var draft = await SharedDraft.Begin(gateway, "- Buss");
        await draft.Suggest(draft.West, "- Buss\n- Egne tilbud til pårørende");
        await draft.OpenAs(draft.Lead);
        await draft.Lead.Press("Godta");
        await draft.OpenAs(draft.Lead, "/del/1");
        await draft.Lead.Press("Lagre", ("tekst-del", "- Buss\n- Egne tilbud til unge"));
        var options = draft.Lead.Page.QuerySelectorAll<IHtmlInputElement>(".review [type=radio]").ToList();
        Assert.DoesNotContain(options, it => it.IsChecked);

        await draft.Lead.Press(Save, (options[0].Name!, answer));

        Assert.Equal(expected, await draft.ReadText());
    }

    [Fact]
    public async Task an_unsaved_joint_text_is_listed_with_its_consultation_and_without_marks()
    {
        using var draft = await BeginWithAgreedFigure();
        await draft.OpenAs(draft.Lead, "/del/1");
        await draft.Lead.Press("Lagre", ("tekst-del", "## Innledning\n\nVi **takker** for alt."));

        await draft.Lead.Open($"/desk/{draft.Lead.CurrentOrganisation}/saker");

        Assert.Equal("Innledning Vi takker for alt.", draft.Lead.Page.QuerySelector(".tasks .title")!.TextContent);
        Assert.EndsWith(": Ny lov", draft.Lead.Page.QuerySelector(".tasks .by")!.TextContent, StringComparison.Ordinal);
    }

    private async Task<SharedDraft> BeginWithAgreedFigure()
    {
        var draft = await SharedDraft.Begin(gateway, First);
        await draft.Suggest(draft.West, Agreed);
        await draft.OpenAs(draft.Lead);
        await draft.Lead.Press("Godta");
        return draft;
    }

    private async Task<SharedDraft> PasteAsLead()
    {
        var draft = await BeginWithAgreedFigure();
        await draft.OpenAs(draft.Lead, "/del/1");
        await draft.Lead.Press("Lagre", ("tekst-del", OldCopy));
        return draft;
    }

    private async Task<string[]> ReadOpenReplacements(SharedDraft draft)
    {
        var open = await gateway.Operator.Get($"{draft.ResponsePath}/amendments?state=open");
        return [.. open.Items.Select(it => it.GetProperty("replacement").GetString()!)];
    }
}
