namespace NetworkBackend.Tests.Gateway.Walking;

/// <summary>A self-help group from its first evening to its last one.</summary>
internal sealed partial class Story
{
    private async Task WalkOfferings()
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
                owner = _owner,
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
        var path = $"/v1/offerings/{offering.Text("id")}";
        await Get(path);
        await Get("/v1/offerings");
        await Get("/v1/offerings/dates?from=2027-03-01&to=2027-03-31&place=hamar");
        await Get($"/calendars/agenda.ics?centre={_owner}");
        await Get($"/feeds/activities.atom?centre={_owner}");
        await Get($"/v1/agenda?from=2027-03-01&to=2027-03-07&place=hamar&centre={_owner}");
        await Get($"/calendars/offerings/{offering.Text("id")}.ics");
        await Get($"/calendars/centres/{_owner}/offerings.ics");
        await Put(
            path,
            new
            {
                kind = "open-group",
                texts,
                times,
                access = "walk-in",
                town = "Hamar",
            },
            path
        );
        await Patch(path, new { price = "20 kroner", tags = new[] { "angst" } }, path);
        await Get("/v1/tags");
        await Put($"{path}/dates/2027-03-08", new { reason = "Vinterferie", reasonIsPublic = true });
        await Put($"{path}/dates/2025-12-08", new { came = 12 });
        await Delete($"{path}/dates/2027-03-08");
        await Delete($"{path}/dates/2025-12-15/came");
        await Post($"{path}/check");
        await Patch(path, new { location = new { kind = "house", centre = _invited } }, path);
        await Post($"{path}/hosts/{_invited}", new { agrees = true }, own: _invited);
        await Post($"{path}/pause");
        await Post($"{path}/publish");
        await Post($"{path}/end");
        await Post($"{path}/redactions", new { reason = NameThere });
    }
}
