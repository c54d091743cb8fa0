using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Tests.Activities;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.UnsavedTexts.Desk;

namespace NetworkBackend.Tests.PersonalData.Desk;

/// <summary>A name leaves a text, and the rest stays.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public class TakingOutAName(RunningGateway gateway)
{
    private const string Named = "Du møter Navngitt i døra.",
        Unnamed = "Du møter oss i døra.";

    [Fact]
    public async Task an_erased_name_is_removed_from_unsaved_text_sent_by_an_older_page()
    {
        var (centre, resource, page) = await Offering();
        using var kari = await Visitor.SignInAt(gateway, centre);
        await kari.Open(page);
        var openPage = kari.Page;
        await gateway.Operator.Patch(resource, new { firstTime = $"{Named} Velkommen!" }, IfMatch.Any).IsStatus(200);
        await gateway.Operator.Patch(resource, new { firstTime = Unnamed }, IfMatch.Any).IsStatus(200);

        await Typist.Type(
            kari,
            "forste-gang",
            ("forste-gang", $"{Named} Vi går til Mjøsa."),
            ("om-nb", "Spør Navngitt")
        );
        await kari.Open(page);
        Assert.Equal("Du møter […] i døra. Vi går til Mjøsa.", Typist.ValueOf(kari, "forste-gang"));
        Assert.Equal("Spør […]", Typist.ValueOf(kari, "om-nb"));

        // The page with the conflict is newer than the erasure, but has what the old one sent.
        kari.Page = openPage;
        await kari.Press("Lagre endringen");
        Assert.NotNull(kari.Page.QuerySelector(".theirs"));
        await Typist.Type(kari, "forste-gang", ("forste-gang", $"{Named} Ta med sko."));
        await kari.Open(page);
        Assert.Equal("Du møter […] i døra. Ta med sko.", Typist.ValueOf(kari, "forste-gang"));

        using var ola = await Visitor.SignInAt(gateway, centre);
        await ola.Open(page);
        await Typist.Type(ola, "forste-gang", ("forste-gang", Named));
        await ola.Open(page);
        Assert.Equal(Named, Typist.ValueOf(ola, "forste-gang"));
    }

    [Fact]
    public async Task an_erased_name_is_removed_from_an_unsaved_programme_sent_by_an_older_page()
    {
        var (centre, id) = await Activity();
        var pagePath = $"/desk/{centre}/aktiviteter/{id}";
        using var kari = await Visitor.SignInAt(gateway, centre);
        using var ola = await Visitor.SignInAt(gateway, centre);
        await ola.Open(pagePath);
        await ola.Press("Lagre", ("program", "10:00 Innlegg ved Navngitt"));
        await kari.Open(pagePath);
        await ola.Press("Lagre", ("program", "10:00 Innlegg"), ("slett-gammelt", "on"));

        await Typist.Type(kari, "program", ("program", $"{Typist.ValueOf(kari, "program")!.Trim()}\n11:00 Lunsj"));
        await kari.Open(pagePath);

        Assert.EndsWith("Innlegg […] […]\n11:00 Lunsj", Typist.ValueOf(kari, "program"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task an_ended_offering_can_be_corrected_and_stays_ended()
    {
        var (centre, resource, page) = await Offering();
        await gateway
            .Operator.Put($"{resource}/dates/2098-03-03", new { reason = "Navngitt er syk", reasonIsPublic = true })
            .IsStatus(200);
        await gateway.Operator.Post($"{resource}/end", null).IsStatus(200);
        using var kari = await Visitor.SignInAt(gateway, centre);
        await kari.Open(page);

        await gateway.Operator.Patch(resource, new { price = "20 kroner" }, IfMatch.Any).IsStatus(200);
        await gateway.Operator.Patch(resource, new { access = "referral" }, IfMatch.Any).IsStatus(409);
        await kari.Press("Lagre endringen", ("forste-gang", Unnamed), ("grunn-2098-03-03-0", "Sykdom"));

        var stored = await gateway.Operator.Get(resource);
        Assert.Equal(
            ("ended", Unnamed, "20 kroner"),
            (stored.Text("state"), stored.Text("firstTime"), stored.Text("price"))
        );
        Assert.Equal("Sykdom", stored.Json.GetProperty("exceptions")[0].GetProperty("reason").GetString());
        await gateway.Public.Get(resource).IsStatus(404);
    }

    [Fact]
    public async Task words_erased_from_an_evaluation_answer_are_replaced_by_an_ellipsis()
    {
        const string Answer = "Per Navngitt og Åse\r\nlyttet til Ola.";
        var (centre, id) = await Activity();
        var evaluationPath = $"/v1/activities/{id}/evaluation";
        await gateway.Begin($"/v1/activities/{id}");
        using var kari = await Visitor.SignInAt(gateway, centre);
        await kari.Open($"/desk/{centre}/aktiviteter/{id}/lapper");
        await kari.Press("Lag lapper", ("antall", "3"));
        foreach (var code in kari.Page.QuerySelectorAll(".slips span + span").Select(it => it.TextContent))
        {
            var answers = new[] { new { key = "best", text = Answer } };
            await gateway.Public.Post($"{evaluationPath}/answers", new { code, answers }).IsStatus(200);
        }

        await kari.Open(kari.Address);
        await kari.Press("Avslutt, og se svarene");
        await kari.Press("Fjern ordene for godt", ("ord", " , "));
        kari.Shows("Ingenting er fjernet");
        await kari.Press("Fjern ordene for godt", ("ord", "per navngitt, Åse"));

        const string Left = "[…] og […]\nlyttet til Ola.";
        string[] words = ["Ola"];
        await gateway.Operator.Post($"{evaluationPath}/redactions", new { words, reason = "Et navn" }).IsStatus(422);
        await gateway
            .Operator.Post(
                $"{evaluationPath}/redactions",
                new
                {
                    text = "Ola var flink",
                    words,
                    reason = "Et navn",
                }
            )
            .IsStatus(422);
        await gateway
            .Operator.Post(
                $"{evaluationPath}/redactions",
                new
                {
                    text = Left,
                    words,
                    reason = "Et navn",
                }
            )
            .IsStatus(200);
        await kari.Open(kari.Address);
        Assert.Equal(
            Enumerable.Repeat("[…] og […]\nlyttet til […].", 3),
            kari.Page.QuerySelectorAll(".as-written").Select(it => it.TextContent)
        );
        await kari.Press("Slett for godt");
        kari.ShowsNo("lyttet");

        // Whoever reads the log must not be able to confirm a guess of the name.
        var events = await gateway
            .Services.GetRequiredService<IReadModel>()
            .Query(
                $"SELECT payload FROM journal WHERE type = {"evaluation.answered"}",
                row => row.Text("payload"),
                default
            );
        Assert.NotEmpty(events);
        Assert.DoesNotContain(StoredTextFactory.Hash("", Answer), string.Concat(events), StringComparison.Ordinal);
    }

    private async Task<(string Centre, string Id)> Activity()
    {
        var centre = await gateway.CreateCentre();
        var id = (
            await gateway.Operator.Post(
                "/v1/activities",
                ExampleItems.Activity(
                    centre,
                    "2098-03-03T10:00",
                    "2098-03-03T14:00",
                    "Samling",
                    kind: "gathering",
                    place: "Hamar"
                )
            )
        )
            .IsStatus(201)
            .Text("id");
        await gateway.Operator.Post($"/v1/activities/{id}/confirm", null, IfMatch.Any).IsStatus(200);
        return (centre, id);
    }

    private async Task<(string Centre, string Resource, string Page)> Offering()
    {
        var centre = await gateway.CreateCentre();
        string[] days = ["mon"],
            forWhom = ["relatives"],
            tags = ["kaffe"];
        var id = (
            await gateway.Operator.Post(
                "/v1/offerings",
                new
                {
                    owner = centre,
                    publish = true,
                    kind = "drop-in",
                    access = "walk-in",
                    town = "Hamar",
                    firstTime = Named,
                    forWhom,
                    tags,
                    texts = ExampleItems.InBokmal("Kafé", "Vafler."),
                    times = new[]
                    {
                        new
                        {
                            days,
                            starts = "18:00",
                            ends = "20:00",
                        },
                    },
                }
            )
        ).IsStatus(201).Text("id");
        return (centre, $"/v1/offerings/{id}", $"/desk/{centre}/tilbud/{id}");
    }
}
