namespace NetworkBackend.Tests.Releases;

/// <summary>A post of another website, which is deleted there and returns.</summary>
internal sealed partial class GoldenStory
{
    private async Task RecordMirroredPost()
    {
        const string address = "/v1/external-updates/kbt/post-17";
        var post = new
        {
            texts = Texts("Speilet"),
            originalUrl = "https://senteret.example/speilet",
            originalDate = "2021-05-17",
        };
        await Send(HttpMethod.Put, address, post);
        await Send(HttpMethod.Delete, address);
        await Send(HttpMethod.Put, address, post);
    }
}
