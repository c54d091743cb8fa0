namespace NetworkBackend.Tests.Releases;

/// <summary>Changes whose events name the centre that made them, which the operator's do not.</summary>
internal sealed partial class GoldenStory
{
    private async Task RecordChangesByACentre()
    {
        var (_, key) = await CreatePersonWithKey("Gro Nordmann", "kbt");
        var walk = await Send(
            "/v1/activities",
            new
            {
                owner = "kbt",
                kind = "gathering",
                title = "Tur",
                format = "physical",
                place = "Bymarka",
                location = new { kind = "elsewhere" },
                starts = "2099-08-03T18:00",
                ends = "2099-08-03T20:00",
                organisers = new[] { "sagatun" },
                pools = new { physical = new { } },
            }
        );
        await Send(HttpMethod.Post, $"{walk}/organisers/sagatun/accept");
        await Send(HttpMethod.Post, $"{walk}/confirm");
        await SendAs(key, HttpMethod.Patch, walk, new { title = "Sommertur" });
        var profile = new
        {
            kind = "gathering",
            title = "Sommertur",
            place = "Ladestien",
        };
        await SendAs(key, HttpMethod.Patch, walk, new { profile });
        var nextDay = new
        {
            to = "physical",
            starts = "2099-08-04T18:00",
            reason = "Regn",
            reasonIsPublic = true,
        };
        await SendAs(key, HttpMethod.Post, $"{walk}/shape", nextDay);
        await SendAs(key, HttpMethod.Post, $"{walk}/door-link");

        var consultation = await Send(
            "/v1/consultations",
            new
            {
                owner = "kbt",
                title = "Rusreformen",
                issuer = "Direktoratet",
                deadline = Later,
            }
        );
        await SendAs(key, HttpMethod.Patch, consultation, new { reference = "26/2" });
    }
}
