namespace NetworkBackend.Tests.Releases;

/// <summary>How participants hear of a change.</summary>
internal sealed partial class GoldenStory
{
    private async Task RecordChangedPlace()
    {
        var walk = await Send(
            "/v1/activities",
            new
            {
                owner = "kbt",
                kind = "gathering",
                title = "Kveldstur",
                format = "physical",
                place = "Bymarka",
                location = new { kind = "elsewhere" },
                access = "sign-up",
                price = "50 kroner",
                signUpUntil = "2099-06-01",
                starts = "2099-06-03T18:00",
                ends = "2099-06-03T20:00",
                pools = new { physical = new { } },
            }
        );
        await Send(HttpMethod.Post, $"{walk}/confirm");
        await Send(HttpMethod.Post, $"{walk}/open");
        await Send(
            $"{walk}/registrations",
            new
            {
                mode = "physical",
                name = "Odd Nordmann",
                phone = "22 33 44 66",
            }
        );
        await Send(
            HttpMethod.Patch,
            walk,
            new
            {
                profile = new
                {
                    kind = "gathering",
                    title = "Kveldstur",
                    place = "Ladestien",
                },
            }
        );

        using var organiser = await SignInAtDesk("Unni Nordmann", "editor");
        await organiser.Open($"/desk/kbt/aktiviteter/{walk.Split('/')[^1]}/folk");
        await organiser.Press("Har fått beskjed");
        await organiser.Press("Angre");
        await organiser.Press("Har fått beskjed");

        await Send(HttpMethod.Post, $"{walk}/shape", ExampleItems.Shape("cancelled", "Uvær"));
        await Send(HttpMethod.Post, $"{walk}/shape", ExampleItems.Shape("physical", "Været ble fint"));
    }

    /// <summary>It took place yesterday, because nobody can be added after the retention period.</summary>
    private async Task RecordLateParticipantAndNewsFromMinutes()
    {
        var starts = TestClock.Now.AddDays(-1);
        var activity = await SendAndReadId(
            HttpMethod.Post,
            "/v1/activities",
            new
            {
                owner = "kbt",
                kind = "gathering",
                title = "Frokostmøte",
                format = "physical",
                starts = In(starts),
                ends = In(starts.AddHours(2)),
                pools = new { physical = new { } },
            }
        );
        var path = $"/v1/activities/{activity}";
        await Send(HttpMethod.Post, $"{path}/confirm");
        await Send(HttpMethod.Post, $"{path}/hold");
        await Send($"{path}/registrations", new { mode = "physical", name = "Leif Nordmann" });
        await Send(HttpMethod.Put, $"{path}/minutes", new { title = "Referat", text = "Vi kom." }, "If-None-Match");
        await Send("/v1/updates", new { owner = "kbt", source = new { activity, part = "minutes" } });
    }
}
