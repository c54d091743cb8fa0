using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Texts;

namespace NetworkBackend.Tests.Updates.Desk;

/// <summary>Somebody opens texts at the desk, corrects their titles, and saves them.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public class SavingATextAsItIs(RunningGateway gateway)
{
    private static readonly string[] languages = ["nb", "nn", "se", "en", "nb-x-lettlest"];

    [Fact]
    public async Task saving_a_new_title_leaves_the_body_byte_for_byte_unchanged()
    {
        var centre = await gateway.CreateCentre();
        using var writer = await Visitor.SignInAt(gateway, centre);
        foreach (var texts in WrittenTexts.All(20).Where(it => it.Trim().Length > 0).Chunk(languages.Length))
        {
            var draft = await gateway.Operator.Post(
                "/v1/updates",
                new
                {
                    owner = centre,
                    texts = texts.Select(
                        (body, i) =>
                            new
                            {
                                language = languages[i],
                                title = "Før",
                                body,
                            }
                    ),
                    inviteCentres = Array.Empty<string>(),
                    topics = Array.Empty<string>(),
                }
            );
            var before = Bodies(draft.IsStatus(201));

            await writer.Open($"/desk/{centre}/saker/{draft.Text("id")}");
            await writer.Press(
                "Lagre uten å publisere",
                [.. texts.Select((_, i) => ($"tittel-{languages[i]}", (object?)"Etter"))]
            );

            var after = await gateway.Operator.Get($"/v1/updates/{draft.Text("id")}");
            Assert.All(after.Json.GetProperty("texts").EnumerateArray(), it =>
                Assert.Equal("Etter", it.GetProperty("title").GetString())
            );
            Assert.Equal(before, Bodies(after));
        }
    }

    private static string[] Bodies(Reply of) =>
        [.. of.Json.GetProperty("texts").EnumerateArray().Select(it => it.GetProperty("body").GetString()!)];
}
