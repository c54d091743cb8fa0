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
    ];

    private static readonly bool?[] flags = [null, true];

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

    private static string Draw(string[] texts, Random chance)
    {
        var name = names[chance.Next(names.Length)];
        return texts[chance.Next(texts.Length)].Replace("NAME", name, StringComparison.Ordinal);
    }

    private static bool Has(JsonElement json, string text) =>
        json.ValueKind switch
        {
            JsonValueKind.Object => json.EnumerateObject().Any(it => Has(it.Value, text)),
            JsonValueKind.Array => json.EnumerateArray().Any(it => Has(it, text)),
            JsonValueKind.String => json.GetString()!.Contains(text, StringComparison.Ordinal),
            _ => false,
        };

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
