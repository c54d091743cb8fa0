namespace NetworkBackend.Tests.Gateway.Walking;

/// <summary>A centre's website sends an old post, and deletes it.</summary>
internal sealed partial class Story
{
    private async Task WalkMirroring()
    {
        var postPath = $"/v1/external-updates/{_owner}/post-17";
        await Put(
            postPath,
            new
            {
                texts = ExampleItems.InBokmal("Tur til fjells", "Vi gikk til toppen."),
                originalUrl = "https://senteret.example/tur-til-fjells",
                originalDate = "2021-05-17T12:00:00+02:00",
            }
        );
        await Get(postPath);
        await Get($"/v1/external-updates/{_owner}");
        await Delete(postPath);
    }
}
