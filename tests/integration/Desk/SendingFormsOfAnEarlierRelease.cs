using NetworkBackend.Tests.Gateway.Running;

namespace NetworkBackend.Tests.Desk;

/// <summary>Pages that were open during the upgrade, and scripts, send the forms of release 0.4.</summary>
[Collection("desk")]
public class SendingFormsOfAnEarlierRelease(RunningGateway gateway)
{
    /// <summary>The request is that of release 0.4: the digests are of empty fields, and news had hidden fields of their own.</summary>
    [Fact]
    public async Task shows_what_a_page_of_the_previous_release_has_sent()
    {
        var centre = await gateway.Centre();
        using var kari = await Visitor.For(gateway, centre);
        await kari.Follow("Skriv en sak");
        var item = kari.Address;
        Dictionary<string, string> fields = new()
        {
            ["nr"] = "0123456789abcdef", ["fra-nb"] = "0011223344556677", ["tittel-nb"] = "Tur", ["tekst-nb"] = "Bli med.", ["tema"] = "hope",
            ["opphav"] = $"{item}|{item}#{item.Split('/')[^1]}||fra-nb!e3b0c442|tittel-nb=e3b0c442|tekst-nb=e3b0c442|tema~e3b0c442",
        };
        await kari.Send(new(HttpMethod.Post, $"/desk/{centre}/ulagret?tur=1") { Content = new FormUrlEncodedContent(fields) });

        await kari.Open(item);
        Assert.DoesNotContain("0011223344556677", kari.Text, StringComparison.Ordinal);
        await kari.Press("Publiser");

        Assert.Contains("Bli med.", kari.Page.QuerySelector("article")!.TextContent, StringComparison.Ordinal);
        Assert.NotNull(kari.Page.QuerySelector("[name=tema][value=hope][checked]"));
    }
}
