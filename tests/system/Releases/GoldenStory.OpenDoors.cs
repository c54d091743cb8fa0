namespace NetworkBackend.Tests.Releases;

/// <summary>When people can visit a centre, and the words that lead to help.</summary>
internal sealed partial class GoldenStory
{
    private async Task RecordOpenDoors()
    {
        await Send(
            HttpMethod.Put,
            "/v1/centres/havang/hours",
            new
            {
                times = new object[]
                {
                    new
                    {
                        days = new[] { "mon", "thu" },
                        starts = "10:00",
                        ends = "15:00",
                        every = 2,
                    },
                    new
                    {
                        days = new[] { "sun" },
                        starts = "12:00",
                        ends = "14:00",
                        ofMonth = "last",
                    },
                },
                from = "2026-01-05",
                exceptions = new[]
                {
                    new
                    {
                        date = "2099-12-24",
                        until = "2099-12-31",
                        reason = "Stengt i jula",
                        reasonIsPublic = true,
                    },
                },
                visits = "walk-in",
                address = "Storgata 1, 2609 Lillehammer",
                telephone = "61 00 00 00",
                firstVisit = "Kari tar imot deg.",
                @checked = "2026-01-05",
            },
            "If-None-Match"
        );
        await Send(HttpMethod.Post, "/v1/centres/havang/hours/check");
        var moved = new
        {
            kind = "local",
            name = "Flyttet",
            contact = new { address = "Storgata 2, 2609 Lillehammer" },
        };
        await Send(
            HttpMethod.Put,
            "/v1/centres/flyttet",
            moved with
            {
                contact = new { address = "Storgata 1, 2609 Lillehammer" },
            },
            "If-None-Match"
        );
        await Send(
            HttpMethod.Put,
            "/v1/centres/flyttet/hours",
            new { visits = "ring-first", stepFree = "yes" },
            "If-None-Match"
        );
        await Send(HttpMethod.Put, "/v1/centres/flyttet", moved, "If-Match");
        var talk = new[]
        {
            new
            {
                kind = "telephone",
                target = "116 123",
                title = "Noen å snakke med",
            },
        };
        await Send(
            HttpMethod.Put,
            "/v1/help-words",
            new { entries = new[] { new { words = new[] { "rus" }, leadsTo = talk } } },
            "If-None-Match"
        );
    }

    private async Task RecordClosedDay()
    {
        var closing = ExampleItems.ClosedDay("2099-10-05", "Personalmøte");
        await Send(HttpMethod.Post, "/v1/centres/havang/hours/close", closing);
    }
}
