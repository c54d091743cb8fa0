namespace NetworkBackend.Tests.Releases;

/// <summary>A draft with a reply date, a withdrawn suggestion, and a party that has nothing to add.</summary>
internal sealed partial class GoldenStory
{
    private async Task RecordFeedbackOnADraft()
    {
        using var leader = await SignInAtDesk("Turid Nordmann", "leader");
        await leader.Open("/desk/kbt/svar/ny");
        await leader.Press("Lagre", ("tittel", "Arbeid"), ("fra", "Departementet"), ("frist", "2099-03-01"));
        await leader.Press("Be om innspill", ("tekst-del", "Gi oss to år."), ("med", "varres"));
        var path = $"/v1/consultations/{leader.CurrentId}/response";

        await Send(HttpMethod.Put, $"{path}/reply-by", new { replyBy = "2099-02-10" });
        await Send(HttpMethod.Post, $"{path}/centres/varres/nothing-to-add");
        var amendment = new
        {
            basedOn = 1,
            from = 7,
            to = 9,
            replacement = "tre",
        };
        await Send(HttpMethod.Post, $"{path}/sections/1/amendments", amendment);
        await Send(HttpMethod.Put, $"{path}/amendments/1/explanation", new { explanation = "Det tar tid." });
        await Send(HttpMethod.Post, $"{path}/amendments/1/withdraw");
        var paragraph = new { version = 1, offset = 0 };
        await Send(HttpMethod.Post, $"{path}/sections/1/comments", new { text = "Holder det?", paragraph });
        await Send(HttpMethod.Post, $"{path}/sections/1/comments", new { text = "Se på tallet.", toAll = true });
        await Send(HttpMethod.Post, $"{path}/centres/varres/comments/2/dismiss");
        await Send(HttpMethod.Post, $"{path}/sections/1/comments", new { text = "Har dere tall?", to = "varres" });
    }
}
