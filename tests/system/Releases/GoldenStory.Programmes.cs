using NetworkBackend.Deadlines;
using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.Tests.Releases;

/// <summary>A centre whose program sends its offerings, activities and visits.</summary>
internal sealed partial class GoldenStory
{
    public const string SendingCentre = "programhuset";

    private async Task RecordSentProgramme()
    {
        await CreateCentreInHamar(SendingCentre);
        await RecordKeyFromALeader();
        var walk = new
        {
            texts = ExampleItems.InBokmal("Mandagstur", "Vi går langs elva."),
            town = "Hamar",
            times = new[]
            {
                new
                {
                    days = new[] { "mon" },
                    starts = "11:00",
                    ends = "13:00",
                },
            },
        };
        var offering = await SendAndReadId(HttpMethod.Put, $"/v1/external-offerings/{SendingCentre}/G-4", walk);
        await RecordDatesThatDiffer(offering);
        await RecordVisits(offering);
        await RecordSentActivities();
    }

    private async Task RecordKeyFromALeader()
    {
        var leader = await CreatePersonWithKey("Randi Nordmann", SendingCentre, "leader");
        var key = new
        {
            label = "Bookingsystemet",
            organisation = SendingCentre,
            role = "editor",
        };
        await SendAs(leader.Key, HttpMethod.Post, "/v1/keys", key);
    }

    /// <summary>One date has a note. Another has seats, which are cancelled with it.</summary>
    private async Task RecordDatesThatDiffer(string offering)
    {
        var monday = FindPlainMonday();
        var dates = $"/v1/offerings/{offering}/dates";
        await Send(HttpMethod.Put, $"{dates}/{monday.AddDays(7):O}", new { note = "Vi møtes ved stasjonen" });

        var seats = await Send(
            "/v1/activities",
            ExampleItems.Activity(
                SendingCentre,
                $"{monday:O}T11:00",
                $"{monday:O}T13:00",
                "Tur med båt",
                offering: offering
            )
        );
        await Send(HttpMethod.Post, $"{seats}/confirm");
        await Send(HttpMethod.Post, $"{seats}/open");
        await RecordCorrectedParticipant(seats);
        await Send(HttpMethod.Put, $"{dates}/{monday:O}", new { reason = "Glatt", reasonIsPublic = true });
        await WaitUntil(seats, it => it.GetProperty("state").GetString() == "cancelled");
    }

    /// <summary>Her new private link also gives her calendar a new address.</summary>
    private async Task RecordCorrectedParticipant(string activity)
    {
        var participant = new
        {
            mode = "physical",
            name = "Liv Normann",
            externalId = "18",
        };
        var registration = await Send($"{activity}/registrations", participant);
        await Send(HttpMethod.Patch, registration, new { name = "Liv Nordmann" });
        await Send(HttpMethod.Post, $"{registration}/private-link");
    }

    private async Task RecordVisits(string offering)
    {
        var today = Oslo.DayOf(TestClock.Now);
        var lastMonth = FormattableString.Invariant($"{today.AddMonths(-1):yyyy-MM}");
        object[] counts =
        [
            new { period = $"{today:O}", visits = 23 },
            new { period = lastMonth, visits = 400 },
            new
            {
                period = lastMonth,
                offering,
                visits = 31,
            },
        ];
        await Send(HttpMethod.Post, $"/v1/centres/{SendingCentre}/visits", new { counts });
    }

    /// <summary>One is full, one is cancelled by the program, and one loses its id in an erasure.</summary>
    private async Task RecordSentActivities()
    {
        const string activities = $"/v1/external-activities/{SendingCentre}";
        var evening = new
        {
            title = "Sangkveld",
            place = "Hamar",
            starts = "2099-09-15T18:00",
            ends = "2099-09-15T20:00",
            signUpUrl = "https://senteret.example/pamelding",
            full = true,
        };
        await Send(HttpMethod.Put, $"{activities}/B-17", evening);

        await Send(HttpMethod.Put, $"{activities}/B-18", evening with { title = "Filmkveld" });
        await Send(HttpMethod.Delete, $"{activities}/B-18");

        const string named = $"{activities}/kveld-med-kari";
        var id = await SendAndReadId(HttpMethod.Put, named, evening with { title = "Kveld med Kari" });
        await Send(HttpMethod.Put, named, evening with { title = "Temakveld" });
        await Send(HttpMethod.Post, $"/v1/activities/{id}/redactions", new { reason = "Et navn" });
    }

    private async Task CreateCentreInHamar(string id)
    {
        var profile = new
        {
            kind = "local",
            name = id,
            place = "Hamar",
        };
        await Send(HttpMethod.Put, $"/v1/centres/{id}", profile, "If-None-Match");
    }

    /// <summary>A coming Monday that begins two weeks without holidays.</summary>
    private static DateOnly FindPlainMonday() =>
        Enumerable
            .Range(3, 150)
            .Select(Oslo.DayOf(TestClock.Now).AddDays)
            .Where(day => day.DayOfWeek == DayOfWeek.Monday)
            .First(day => Enumerable.Range(0, 14).All(it => PublicHolidays.On(day.AddDays(it)) is null));
}
