namespace NetworkBackend.Tests.Releases;

/// <summary>A hearing whose link is replaced, which erases the earlier one.</summary>
internal sealed partial class GoldenStory
{
    private async Task RecordRemovedLink()
    {
        var hearing = await Send(
            "/v1/consultations",
            new
            {
                owner = "kbt",
                title = "Høring med feil lenke",
                issuer = "Departementet",
                deadline = Later,
                documents = new[] { new { title = "Notat", url = "https://example.org/feil" } },
            }
        );
        var documents = new[] { new { title = "Notat", url = "https://example.org/riktig" } };
        await Send(HttpMethod.Patch, hearing, new { documents });
    }
}
