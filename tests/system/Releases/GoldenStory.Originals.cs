using System.Net.Http.Json;
using System.Text.Json;

namespace NetworkBackend.Tests.Releases;

/// <summary>Mirrored posts that staff edit, translate and erase from, while their website changes them.</summary>
internal sealed partial class GoldenStory
{
    private async Task RecordFollowedOriginal()
    {
        const string address = "/v1/external-updates/kbt/post-19";
        using var created = await Send(HttpMethod.Put, address, new { texts = Texts("Dugnad") });
        var update = created.Headers.Location!.ToString();
        await Send(HttpMethod.Put, $"{update}/texts/en", new { title = "Garden day", body = "Welcome." });
        await Send(HttpMethod.Put, address, new { texts = Texts("Vårdugnad") });
        await Send(HttpMethod.Patch, update, new { discardTranslations = true, byline = "Styret" });
        await Send(HttpMethod.Post, $"{update}/follow");
    }

    private async Task RecordChangedOriginal()
    {
        const string address = "/v1/external-updates/kbt/post-18";
        const string originalUrl = "https://senteret.example/tur-med-gjest";
        using var created = await Send(
            HttpMethod.Put,
            address,
            new { texts = TripTexts("Tur med gjest"), originalUrl }
        );
        var update = created.Headers.Location!.ToString();
        await Send(HttpMethod.Patch, update, new { texts = TripTexts("Fin tur med gjest") });
        await Send(HttpMethod.Put, address, new { texts = TripTexts("Tur"), originalUrl });
        await Send("/v1/updates", new { owner = "kbt", texts = TripTexts("Kopi av turen") });

        var correction = new
        {
            texts = TripTexts("Fin tur"),
            comparedOriginal = 1,
            eraseEarlier = true,
        };
        using var corrected = await Send(HttpMethod.Patch, update, correction);
        var similar = (await corrected.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("similarUpdates");
        await Send(HttpMethod.Post, $"{update}/similar", new { keep = similar });

        static object[] TripTexts(string title) =>
            [
                new
                {
                    language = "nb",
                    title,
                    body = "Vi gikk til toppen.",
                },
            ];
    }
}
