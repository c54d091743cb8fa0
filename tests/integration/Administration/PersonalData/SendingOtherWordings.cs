using System.Text.Json;
using NetworkBackend.Tests.Faults;

namespace NetworkBackend.Tests.PersonalData;

/// <summary>A program sends a harmless and a sensitive text through each field. The wording never decides.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public sealed class SendingOtherWordings(RunningGateway gateway)
{
    private const string General = "Ta kontakt hvis du lurer på noe.";

    private static readonly string[] names = ["Tone", "Per Holm", "Kari Lund", "Pål Håland", "Jon"];

    /// <summary>Most have a word about health inside another word, or a name beside one.</summary>
    private static readonly string[] harmlessTexts =
    [
        "Flyttet til neste uke, bekreftet av NAME",
        "Ingen sangstund i dag, NAME er bortreist",
        "Inngangstrappa males, ring NAME",
        "Avlyst pga sykdom, kontakt NAME",
        "NAME holder foredrag om angst et annet sted",
        "Lokalet er opptatt, sier NAME",
    ];

    private static readonly string[] sensitiveTexts =
    [
        "NAME er innlagt",
        "NAME ligger på sykehus",
        "NAME har sprukket",
        "NAME er syk",
        "NAME har fått kreft",
        "NAME er på avrusning",
        "Ring NAME hjemme på 29 99 88 77",
    ];

    private static readonly bool?[] flags = [null, true];

    /// <summary>The public fields that <see cref="PublicFields"/> leaves out.</summary>
    private static readonly string[] leftOut =
    [
        // A reason has a flag, and a test of its own here.
        "ScheduleChange.reason",
        "WeeklyException.reason",
        // The findings in minutes and joint responses wait for a person.
        "PartText.title",
        "PartText.text",
        "SectionText.title",
        "SectionText.text",
        "AmendmentAcceptance.text",
        "GivenVerdict.text",
        // It takes only the name of a town, and has a test of its own here.
        "OfferingPlace.town",
        // Only the centre's staff see it.
        "SourceDraft.label",
    ];

    private static int Rounds => Trials.Size(usual: 1, atLong: 5, atSoak: 30);

    [Fact]
    public async Task a_reason_is_public_only_with_its_flag_whatever_it_says()
    {
        Trials.Note($"wordings of reasons: seed {Trials.Seed}, {Rounds} rounds");
        Random chance = new(Trials.Seed);
        for (var round = 0; round < Rounds; round++)
        {
            foreach (var isPublic in flags)
            {
                var routes = await PublicTextRoutes.Create(gateway);
                foreach (var (field, send) in PublicTextRoutes.Reasons)
                {
                    var outcome = await SendBoth(field, it => send(routes, it), isPublic, chance);

                    var shown = (outcome.PublicHasText, outcome.PublicHasGeneral, outcome.ResponseHasGeneral);
                    var expected = isPublic == true ? (true, false, false) : (false, true, true);
                    Assert.True(shown == expected, $"seed {Trials.Seed}, {field}, flag {isPublic}: {outcome}");
                }
            }
        }
    }

    [Fact]
    public async Task every_public_field_is_accepted_and_shown_whatever_it_says()
    {
        Trials.Note($"wordings of public fields: seed {Trials.Seed}, {Rounds} rounds");
        Random chance = new(Trials.Seed);
        for (var round = 0; round < Rounds; round++)
        {
            foreach (var texts in new[] { harmlessTexts, sensitiveTexts })
            {
                var centre = await gateway.CreateCentre();
                var program = await gateway.IssueKeyFor(centre, "leader");
                PublicFields fields = new(gateway, program, centre, () => Draw(texts, chance));

                await fields.SendAll();

                Assert.True(!fields.Hidden.Any(), $"seed {Trials.Seed}, not shown: {string.Join(", ", fields.Hidden)}");
                Assert.Equal(leftOut.Order(), PublicFields.Declarations.Keys.Except(fields.SentPlaces).Order());
            }
        }
    }

    [Fact]
    public async Task a_text_that_is_no_town_gets_the_same_refusal_whatever_it_says()
    {
        Random chance = new(Trials.Seed);
        var routes = await PublicTextRoutes.Create(gateway);
        var path = PublicTextRoutes.PathOfOffering(await routes.SendOffering(1, exceptions: []).IsStatus(201));
        foreach (var texts in new[] { harmlessTexts, sensitiveTexts })
        {
            var change = new { town = Draw(texts, chance) };

            await routes.Program.Patch(path, change, IfMatch.Any).IsProblem(422, "offering.no_such_place");
        }
    }

    private static string Draw(string[] texts, Random chance)
    {
        var name = names[chance.Next(names.Length)];
        return texts[chance.Next(texts.Length)].Replace("NAME", name, StringComparison.Ordinal);
    }

    private static bool Has(JsonElement json, string text) =>
        PublicTextRoutes.StringsIn(json).Any(it => it.Contains(text, StringComparison.Ordinal));

    /// <summary>Asserts that a harmless and a sensitive text have the same outcome, and returns it.</summary>
    private async Task<WordingOutcome> SendBoth(
        string field,
        Func<Wording, Task<SentWording>> send,
        bool? isPublic,
        Random chance
    )
    {
        Wording harmless = new(Draw(harmlessTexts, chance), isPublic);
        Wording sensitive = new(Draw(sensitiveTexts, chance), isPublic);

        var ofHarmless = await ReadOutcome(await send(harmless), harmless.Text);
        var ofSensitive = await ReadOutcome(await send(sensitive), sensitive.Text);

        Assert.True(
            ofHarmless == ofSensitive,
            $"seed {Trials.Seed}, {field}: {harmless} gave {ofHarmless}, and {sensitive} gave {ofSensitive}"
        );
        return ofHarmless;
    }

    private async Task<WordingOutcome> ReadOutcome(SentWording sent, string text)
    {
        var shown = await gateway.Public.Get(sent.PublicPath).IsStatus(200);
        return new(
            sent.Response.Status,
            ResponseHasText: Has(sent.Response.Json, text),
            ResponseHasGeneral: Has(sent.Response.Json, General),
            PublicHasText: Has(shown.Json, text),
            PublicHasGeneral: Has(shown.Json, General)
        );
    }

    private sealed record WordingOutcome(
        int Status,
        bool ResponseHasText,
        bool ResponseHasGeneral,
        bool PublicHasText,
        bool PublicHasGeneral
    );
}
