namespace NetworkBackend.Tests.Desk;

/// <summary>Unsaved text is stored data, so the form in which an earlier release kept it still opens.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public class RestoringUnsavedTextOfAnEarlierRelease(RunningGateway gateway)
{
    /// <summary>
    /// The request is that of release 0.4: the digests are of empty fields, and news had hidden fields of their own.
    /// </summary>
    [Fact]
    public async Task unsaved_text_with_the_hidden_fields_of_an_earlier_release_is_restored()
    {
        var centre = await gateway.CreateCentre();
        using var kari = await Visitor.SignInAt(gateway, centre);
        await kari.Follow("Skriv en sak");
        var item = kari.Address;
        Dictionary<string, string> fields = new()
        {
            ["nr"] = "0123456789abcdef",
            ["fra-nb"] = "0011223344556677",
            ["tittel-nb"] = "Tur",
            ["tekst-nb"] = "Bli med.",
            ["tema"] = "hope",
            ["opphav"] =
                $"{item}|{item}#{item.Split('/')[^1]}||fra-nb!e3b0c442|tittel-nb=e3b0c442|tekst-nb=e3b0c442|tema~e3b0c442",
        };
        await kari.Send(
            new(HttpMethod.Post, $"/desk/{centre}/ulagret?tur=1") { Content = new FormUrlEncodedContent(fields) }
        );

        await kari.Open(item);
        kari.ShowsNo("0011223344556677");
        await kari.Press("Publiser");

        Assert.Contains("Bli med.", kari.Page.QuerySelector("article")!.TextContent, StringComparison.Ordinal);
        Assert.NotNull(kari.Page.QuerySelector("[name=tema][value=hope][checked]"));
    }
}
