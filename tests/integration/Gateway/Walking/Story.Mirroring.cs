namespace NetworkBackend.Tests.Gateway.Walking;

/// <summary>A centre's website sends an old post, and deletes it. Its booking system does so with its programme.</summary>
internal sealed partial class Story
{
    private async Task WalkMirroring()
    {
        var postPath = $"/v1/external-updates/{_owner}/post-17";
        var post = await Put(
            postPath,
            new
            {
                texts = ExampleItems.InBokmal("Tur til fjells", "Vi gikk til toppen."),
                originalUrl = "https://senteret.example/tur-til-fjells",
                originalDate = "2021-05-17T12:00:00+02:00",
            }
        );
        var updatePath = $"/v1/updates/{post.Text("id")}";
        await gateway.Operator.Patch(updatePath, new { byline = "Styret" }, IfMatch.Any).IsStatus(200);
        await Post($"{updatePath}/follow", tagOf: updatePath);
        await Get(postPath);
        await Get($"/v1/external-updates/{_owner}");
        await Delete(postPath);

        var group = new { texts = ExampleItems.InBokmal("Kor", "Vi synger.") };
        await WalkExternalItem($"/v1/external-offerings/{_owner}", group);
        var evening = new
        {
            title = "Quiz",
            starts = "2099-09-15T18:00",
            ends = "2099-09-15T20:00",
        };
        await WalkExternalItem($"/v1/external-activities/{_owner}", evening);
    }

    private async Task WalkExternalItem(string listPath, object item)
    {
        await Put($"{listPath}/item-17", item);
        await Get(listPath);
        await Delete($"{listPath}/item-17");
    }
}
