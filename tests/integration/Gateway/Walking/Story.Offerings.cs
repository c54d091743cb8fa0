namespace NetworkBackend.Tests.Gateway.Walking;

/// <summary>A self-help group from its first evening to its last one.</summary>
internal sealed partial class Story
{
    private async Task Offerings()
    {
        var times = new[]
        {
            new
            {
                days = new[] { "mon" },
                starts = "18:00",
                ends = "20:00",
            },
        };
        var texts = ExampleItems.InBokmal("Selvhjelpsgruppe for angst", "Vi møtes hver mandag.");
        var offering = await Post(
            "/v1/offerings",
            new
            {
                owner,
                kind = "self-help-group",
                texts,
                times,
                access = "contact-first",
                town = "Hamar",
                venue = "Biblioteket",
                facilities = new[] { "step-free" },
                firstTime = "Noen møter deg i døra.",
                publish = true,
            }
        );
        var there = $"/v1/offerings/{offering.Text("id")}";
        await Get(there);
        await Get("/v1/offerings");
        await Get("/v1/offerings/dates?from=2027-03-01&to=2027-03-31&place=hamar");
        await Get($"/calendars/agenda.ics?centre={owner}");
        await Get($"/feeds/activities.atom?centre={owner}");
        await Get($"/v1/agenda?from=2027-03-01&to=2027-03-07&place=hamar&centre={owner}");
        await Get($"/calendars/offerings/{offering.Text("id")}.ics");
        await Get($"/calendars/centres/{owner}/offerings.ics");
        await Put(
            there,
            new
            {
                kind = "open-group",
                texts,
                times,
                access = "walk-in",
                town = "Hamar",
            },
            there
        );
        await Patch(there, new { price = "20 kroner", tags = new[] { "angst" } }, there);
        await Get("/v1/tags");
        await Put($"{there}/dates/2027-03-08", new { reason = "Vinterferie" });
        await Put($"{there}/dates/2025-12-08", new { came = 12 });
        await Delete($"{there}/dates/2027-03-08");
        await Post($"{there}/check");
        await Patch(there, new { location = new { kind = "house", centre = invited } }, there);
        await Post($"{there}/hosts/{invited}", new { agrees = true }, own: invited);
        await Post($"{there}/pause");
        await Post($"{there}/publish");
        await Post($"{there}/end");
        await Post($"{there}/redactions", new { reason = NameThere });
    }
}
