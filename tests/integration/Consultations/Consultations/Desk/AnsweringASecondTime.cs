using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Silo;

namespace NetworkBackend.Tests.Consultations.Desk;

/// <summary>A party changes its verdict, or the lead finishes a text again.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public sealed class AnsweringASecondTime(RunningGateway gateway)
{
    private const string Objection = "Tallet er feil.\r\nRett det.";
    private const string Answer = "Gi svar";
    private const string Finish = "Lag det ferdige svaret";

    [Theory, InlineData("Dissent"), InlineData("SignExcept")]
    public async Task a_yes_carries_no_words_of_the_earlier_answer(string earlier)
    {
        using var draft = await CorrectAfter(earlier);

        await draft.West.Press(Answer, ("svar", "Sign"));

        Assert.Equal(("sign", ""), await ReadVerdict(draft));
    }

    [Fact]
    public async Task the_reason_for_a_no_becomes_no_reservation_and_new_words_are_not_dropped()
    {
        using var draft = await CorrectAfter("Dissent");

        await draft.West.Press(Answer, ("svar", "SignExcept"));
        draft.West.Shows("I feltet står grunnen til at dere sa nei");
        await draft.West.Press(Answer, ("svar", "Sign"), ("ord", "Bare i tre år."));
        draft.West.Shows("Du har skrevet et forbehold");
        await draft.West.Press(Answer, ("svar", "SignExcept"));

        Assert.Equal(("sign-except", "Bare i tre år."), await ReadVerdict(draft));
    }

    [Fact]
    public async Task a_reopened_response_keeps_its_contact_person_at_the_desk_and_for_a_program()
    {
        using var draft = await FinishAndReopen("Torunn Fjellbekk");
        Assert.Equal(["Torunn Fjellbekk", "73 00 00 01"], new[] { ReadField("kontakt"), ReadField("telefon") });

        await gateway.Operator.Post($"{draft.ResponsePath}/submit", new { channel = "E-post" }).IsStatus(201);

        await draft.OpenAs(draft.Lead, "/brev");
        var head = draft.Lead.Page.QuerySelector("header")!.TextContent;
        Assert.Contains("Torunn Fjellbekk", head, StringComparison.Ordinal);

        string ReadField(string name) => draft.Lead.Page.QuerySelector<IHtmlInputElement>($"[name={name}]")!.Value;
    }

    [Theory, InlineData("replace", "Snøtoppen"), InlineData("erase", "Myrsnipa"), InlineData("abandon", "Lyngheia")]
    public async Task a_kept_contact_person_is_deleted_when_it_is_replaced_erased_or_abandoned(string step, string name)
    {
        using var draft = await FinishAndReopen(name);

        await (
            step switch
            {
                "replace" => draft.Lead.Press(Finish, ("kontakt", "Åsmund Li")),
                "erase" => draft.Lead.Press("Slett dette for godt", ("hva", "Contact:")),
                _ => gateway.Operator.Post($"{draft.ResponsePath}/abandon", new { reason = "For sent" }).IsStatus(200),
            }
        );

        Assert.Empty(await EveryTable.FindContaining(gateway.Services.GetRequiredService<IDatabase>(), name));
    }

    private async Task<SharedDraft> CorrectAfter(string verdict)
    {
        var draft = await SharedDraft.Begin(gateway, "Vi har 11 stillinger.", "Be om signaturer");
        await draft.OpenAs(draft.West);
        await draft.West.Press(Answer, ("svar", verdict), ("ord", Objection));
        await draft.Rewrite("Vi har 14 stillinger.");
        await draft.OpenAs(draft.West);
        return draft;
    }

    private async Task<SharedDraft> FinishAndReopen(string contact)
    {
        var draft = await SharedDraft.Begin(gateway, "Vi støtter forslaget.", "Be om signaturer");
        await draft.Lead.Press(Answer, ("svar", "Sign"));
        await draft.Lead.Press(Finish, ("kontakt", contact), ("telefon", "73 00 00 01"));
        await draft.Lead.Press("Åpne teksten igjen");
        return draft;
    }

    private async Task<(string? Verdict, string Text)> ReadVerdict(SharedDraft draft)
    {
        var response = await gateway.Operator.Get(draft.ResponsePath);
        var verdict = response
            .Json.GetProperty("verdicts")
            .EnumerateArray()
            .Single(it => it.GetProperty("centre").GetString() == draft.West.CurrentOrganisation);
        return (verdict.GetProperty("verdict").GetString(), verdict.GetProperty("text").ToString().Trim());
    }
}
