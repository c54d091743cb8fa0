using System.Globalization;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Silo.Hosting;

namespace NetworkBackend.Bench.Sweeping;

/// <summary>Makes the centres of an invented network and their items, through the API.</summary>
internal sealed class SweptNetwork(Client api, Examples examples, Prose prose)
{
    public const string Id = "landsnettverket";

    /// <summary>The centre whose desk is timed. It has the most items.</summary>
    public const string MainCentre = "senter-0";

    public const string Coordinator = "senter-1";

    public static readonly string[] CentreIds = [.. Enumerable.Range(0, Scale.Of(65, 8)).Select(it => $"senter-{it}")];
    public static readonly string[] Weekdays = ["mon", "tue", "wed", "thu", "fri"];

    private static readonly string[] towns = (
        "Hamar Oslo Bergen Trondheim Stavanger Drammen Tromsø Kristiansand Bodø Ålesund Skien Fredrikstad Elverum "
        + "Gjøvik Molde Alta Narvik Harstad Førde Arendal Larvik Moss Halden Steinkjer Namsos"
    ).Split(' ');

    private static readonly string[] regions = ["Innlandet", "Vestland", "Nordland", "Agder", "Troms", "Rogaland"];
    private static readonly string[] topics = ["hope", "belonging", "identity", "meaning", "empowerment"];
    private static readonly string[] tags = ["tur", "kurs", "musikk", "arbeid", "bolig", "ungdom", Prose.CommonWord];
    private static readonly DateOnly today = Oslo.DayOf(ProcessClock.Current.GetUtcNow());

    public static string Day(int fromToday) => today.AddDays(fromToday).ToString("O", CultureInfo.InvariantCulture);

    /// <summary>A day on which the offering with this index meets.</summary>
    public static string MeetingDay(int offering, int weeksFromNow)
    {
        var sinceMonday = ((int)today.DayOfWeek + 6) % 7;
        return Day((offering % Weekdays.Length) - sinceMonday + (7 * weeksFromNow));
    }

    public static string TownOf(string centre) => towns[Array.IndexOf(CentreIds, centre) % towns.Length];

    /// <summary>A few centres do much, and most do little.</summary>
    public string PickOwner() => CentreIds[prose.Below(1 + prose.Below(CentreIds.Length))];

    public async Task CreateCentre(string centre)
    {
        var profile = new
        {
            kind = "local",
            name = $"Prøvesenter {centre}",
            summary = prose.Paragraphs(1),
            place = TownOf(centre),
            region = prose.OneOf(regions),
            contact = new { address = $"Prøvegata 1, {TownOf(centre)}", telephone = "00 00 00 00" },
        };
        await api.PutNew($"/v1/centres/{centre}", profile);
        var hours = new
        {
            visits = "walk-in",
            @checked = Day(0),
            times = Times(Weekdays, "09:00", "21:00"),
        };
        await api.PutNew($"/v1/centres/{centre}/hours", hours);

        var person = await api.Post("/v1/persons", new { name = Prose.PersonName(900_000 + prose.Below(99_999)) });
        await api.Put($"/v1/centres/{centre}/staff/{person.Id}", new { role = "leader" });
        var keyRequest = new
        {
            label = "Leder",
            organisation = centre,
            role = "leader",
            person = person.Id,
        };
        var key = await api.Post("/v1/keys", keyRequest);
        examples.Leaders[centre] = person.Id;
        examples.Keys[centre] = key.Field("key");
    }

    public async Task CreateNetwork()
    {
        var since = Day(-1900);
        var profile = new
        {
            kind = "national",
            name = "Landsnettverket",
            membersPublish = true,
            from = since,
        };
        await api.PutNew($"/v1/networks/{Id}", profile);
        var members = CentreIds.Select(member => new
        {
            member,
            role = member == Coordinator ? "coordinator" : "member",
            since,
        });
        await api.Put($"/v1/networks/{Id}/members:sync", new { members });
    }

    public async Task<string> CreateOffering(string owner, int index, string? until = null)
    {
        var offering = new
        {
            owner,
            kind = prose.OneOf(["drop-in", "open-group", "self-help-group"]),
            access = "walk-in",
            publish = true,
            town = TownOf(owner),
            location = new { kind = "house", centre = owner },
            networks = new[] { Id },
            from = Day(-1800),
            until,
            holidays = "open",
            topics = new[] { prose.OneOf(topics) },
            texts = prose.Texts(1),
            times = Times([Weekdays[index % Weekdays.Length]], "17:00", "19:00"),
        };
        var created = await api.Post("/v1/offerings", offering);
        return created.Id;
    }

    /// <summary>One in four has a second organiser.</summary>
    public async Task<string> CreateActivity(string owner, int fromToday, int participants)
    {
        var organisers = prose.Below(4) == 0 ? PickOthers(owner, 1) : [];
        var activity = new
        {
            owner,
            organisers,
            kind = participants > 100 ? "conference" : prose.OneOf(["seminar", "gathering"]),
            title = prose.Title(),
            summary = prose.Paragraphs(2),
            format = "physical",
            starts = $"{Day(fromToday)}T10:00",
            ends = $"{Day(fromToday)}T15:00",
            place = TownOf(owner),
            network = Id,
            topics = new[] { prose.OneOf(topics) },
            pools = new { physical = new { capacity = participants + 120 } },
            publish = true,
        };
        var created = await api.Post("/v1/activities", activity);
        foreach (var organiser in organisers)
        {
            await api.Post($"/v1/activities/{created.Id}/organisers/{organiser}/accept");
        }

        foreach (var people in Enumerable.Range(prose.Below(6000), participants).Chunk(100))
        {
            await Register(created.Id, people);
        }

        return created.Id;
    }

    public async Task<string> CreateHeldActivity(string owner, int daysAgo, int participants)
    {
        var id = await CreateActivity(owner, -daysAgo, participants);
        await api.Post($"/v1/activities/{id}/hold", new { attended = new { physical = 18 } });
        return id;
    }

    public Task<Reply> Register(string activity, IEnumerable<int> people)
    {
        var registrations = people.Select(it => new
        {
            name = Prose.PersonName(it),
            email = Prose.PersonAddress(it),
            externalId = $"e{it}",
        });
        return api.Post($"/v1/activities/{activity}/registrations/list", new { registrations });
    }

    /// <summary>One in twenty is published together with two other centres.</summary>
    public async Task<string> PublishUpdate(string owner, int daysAgo = 0)
    {
        var inviteCentres = prose.Below(20) == 0 ? PickOthers(owner, 2) : [];
        var update = new
        {
            owner,
            inviteCentres,
            publish = true,
            texts = prose.Texts(3),
            topics = new[] { prose.OneOf(topics) },
            tags = new[] { prose.OneOf(tags) },
            networks = prose.Below(4) == 0 ? new[] { Id } : [],
            originalDate = daysAgo > 0 ? $"{Day(-daysAgo)}T12:00:00Z" : null,
        };
        var created = await api.Post("/v1/updates", update);
        foreach (var centre in inviteCentres)
        {
            await api.Post($"/v1/updates/{created.Id}/consents/{centre}", new { answer = "accept" });
        }

        return created.Id;
    }

    public async Task<string> UploadPhoto(int width, int height)
    {
        var photo = Upload(prose.Photo(width, height), "image/jpeg");
        var created = await api.Post($"/v1/pictures?owner={MainCentre}&alt=Fjell", photo);
        return created.Id;
    }

    public async Task<string> UploadReport()
    {
        var report = System.Text.Encoding.UTF8.GetBytes($"%PDF-1.4\n{prose.Paragraphs(Scale.Of(6000, 6))}\n%%EOF\n");
        var created = await api.Post(
            $"/v1/files?owner={MainCentre}&name=rapport.pdf",
            Upload(report, "application/pdf")
        );
        return created.Id;
    }

    private static object[] Times(string[] days, string starts, string ends) =>
        [
            new
            {
                days,
                starts,
                ends,
            },
        ];

    private static ByteArrayContent Upload(byte[] bytes, string type) =>
        new(bytes) { Headers = { ContentType = new(type) } };

    private string[] PickOthers(string owner, int count) =>
        [.. CentreIds.Where(it => it != owner).OrderBy(_ => prose.Below(int.MaxValue)).Take(count)];
}
