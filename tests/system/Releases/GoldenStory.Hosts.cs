namespace NetworkBackend.Tests.Releases;

/// <summary>What happens in the house of Havang, which is closed at Christmas in 2099.</summary>
internal sealed partial class GoldenStory
{
    private async Task RecordBorrowedHouse()
    {
        var location = new { kind = "house", centre = "havang" };
        string[] days = ["2026-01-05", "2099-12-28"];
        var course = await SendAndReadId(
            HttpMethod.Post,
            "/v1/activities",
            new
            {
                owner = "kbt",
                kind = "course",
                title = "Malekurs",
                format = "physical",
                location,
                starts = $"{days[0]}T12:00",
                ends = $"{days[^1]}T14:00",
                programme = days.Select(day => new
                {
                    starts = $"{day}T12:00",
                    ends = $"{day}T14:00",
                    title = "Samling",
                }),
                partners = new[] { new { id = "ks", role = "co-organiser" } },
                pools = new { physical = new { } },
            }
        );
        await Send(HttpMethod.Post, $"/v1/activities/{course}/confirm");
        await Send(HttpMethod.Post, $"/v1/activities/{course}/organisers/ks/leave");
        await Send(HttpMethod.Post, $"/v1/activities/{course}/hold", new { attended = new { physical = 6 } });
        using var staff = await SignInAtDesk("Tove Nordmann", "editor");
        await staff.Open($"/desk/kbt/aktiviteter/{course}");
        await staff.Press("Det går likevel");
        await staff.Press("Ja, de har sagt ja");

        var cafe = await Send(
            "/v1/offerings",
            new
            {
                owner = "kbt",
                kind = "drop-in",
                access = "walk-in",
                town = "Lillehammer",
                location,
                texts = Texts("Gjestekafé"),
                publish = true,
            }
        );
        await Send(HttpMethod.Post, $"{cafe}/hosts/havang", new { agrees = false });
    }
}
