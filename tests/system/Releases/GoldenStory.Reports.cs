using System.Net;

namespace NetworkBackend.Tests.Releases;

/// <summary>A report that is refused, and so waits for staff to review a name in its minutes.</summary>
internal sealed partial class GoldenStory
{
    private async Task RecordHeldReport()
    {
        var past = await Send("/v1/activities", ExampleItems.Activity("kbt", format: "digital", period: "2025-12"));
        await Send(HttpMethod.Post, $"{past}/confirm");
        await Send(HttpMethod.Post, $"{past}/hold");
        var minutes = new { title = "Referat", text = "Til stede: Torunn Vikesland." };
        await Send(HttpMethod.Put, $"{past}/minutes", minutes, "If-None-Match");

        using HttpRequestMessage report = new(HttpMethod.Post, $"{past}/report") { Headers = { { "If-Match", "*" } } };
        using var refused = await by.SendAsync(report);
        Assert.Equal(HttpStatusCode.Conflict, refused.StatusCode);
    }
}
