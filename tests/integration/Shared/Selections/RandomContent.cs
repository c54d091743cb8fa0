using System.Globalization;
using NetworkBackend.Tests.Consultations;
using NetworkBackend.Tests.Silo;

namespace NetworkBackend.Tests.Selections;

/// <summary>A public item as the test wrote it, with its values for each parameter of a selection.</summary>
/// <param name="List"><c>news</c>, <c>activities</c> or <c>responses</c>.</param>
/// <param name="Day">The day of its publication, its only date, or its submission.</param>
internal sealed record WrittenItem(string List, string Id, DateOnly Day)
{
    /// <summary>Each value, with the step of the story since which the item has had it.</summary>
    public Dictionary<(string Parameter, string Value), int> Values { get; } = [];

    /// <summary>An offering without times has the last day, because it is listed after all dates.</summary>
    public bool IsAnyTime => Day == DateOnly.MaxValue;

    /// <summary>The plain filter: the step at which it entered a selection; null if it is not in it.</summary>
    public int? Entered(ILookup<string, string> selection)
    {
        var first = Values.Values.Min();
        var steps = selection
            .Select(part =>
                part.Key switch
                {
                    "lang" or "anyTime" or "placeholder" or "withActivities" => first,
                    "from" or "to" when IsAnyTime => first,
                    "place" => part.Single().Split(',').Min(it => Since("place", it) ?? Since("county", it)),
                    "from" => Day >= DateOnly.Parse(part.Single(), CultureInfo.InvariantCulture) ? first : null,
                    "to" => Day <= DateOnly.Parse(part.Single(), CultureInfo.InvariantCulture) ? first : null,
                    "forWhom" when part.Contains("relatives", StringComparer.OrdinalIgnoreCase) => part.Select(it =>
                            Since(part.Key, it)
                        )
                        .Append(Since("tag", "pårørende"))
                        .Min(),
                    _ => part.Min(it => Since(part.Key, it)),
                }
            )
            .Append(first)
            .ToArray();
        return steps.Contains(null) || (IsAnyTime && !selection.Contains("anyTime")) ? null : steps.Max();
    }

    private int? Since(string parameter, string value) =>
        Values.TryGetValue((parameter, value.ToLowerInvariant()), out var step) ? step : null;
}

/// <summary>
/// Writes random news, offerings, activities and responses through the API, and notes those that are public.
/// </summary>
internal sealed class RandomContent(RunningGateway gateway, SetClock clock, Random random)
{
    public static readonly Dictionary<string, string[]> Choices = new()
    {
        ["centre"] = ["mjosa", "glomma", "nidelva", "vagen"],
        ["member"] = ["foreningen"],
        ["network"] = ["nord", "sor"],
        ["region"] = ["Innlandet", "Trøndelag", "Vestland"],
        ["place"] = ["Hamar", "Trondheim", "Bergen", "Alta", "Trøndelag", "Hamar,Bergen"],
        ["county"] = ["Innlandet", "Trøndelag", "Vestland", "Troms"],
        ["forWhom"] = ["relatives", "young-people", "staff"],
        ["join"] = ["walk-in", "contact-first", "sign-up"],
        ["online"] = ["true", "false"],
        ["withActivities"] = ["false"],
        ["anyTime"] = ["true"],
        ["placeholder"] = ["true"],
        ["topic"] = ["hope", "meaning", "identity"],
        ["tag"] = ["rus", "Pårørende", "psykisk helse", "mat, drikke & prat"],
        ["q"] = ["vaffel", "sykkel", "gitar"],
        ["lang"] = ["nb", "nn", "en"],
    };

    /// <summary>The town of each centre, the place of the choices that is within 60 km of it, and its region.</summary>
    private static readonly Dictionary<string, (string Town, string Near, string Region)> centres = new()
    {
        ["mjosa"] = ("Hamar", "Hamar", "Innlandet"),
        ["glomma"] = ("Elverum", "Hamar", "Innlandet"),
        ["nidelva"] = ("Trondheim", "Trondheim", "Trøndelag"),
        ["vagen"] = ("Bergen", "Bergen", "Vestland"),
    };

    private int _step;

    public List<WrittenItem> Items { get; } = [];

    public DateOnly Today => DateOnly.FromDateTime(clock.Now.UtcDateTime);

    public string One(params string[] values) => values[random.Next(values.Length)];

    public async Task Begin()
    {
        foreach (var (id, (place, _, region)) in centres)
        {
            await gateway
                .Operator.Put(
                    $"/v1/centres/{id}",
                    new
                    {
                        kind = "local",
                        name = id,
                        place,
                        region,
                    },
                    ("If-None-Match", "*")
                )
                .IsStatus(201);
        }

        var member = new { kind = "ngo", name = "Foreningen" };
        await gateway.Operator.Put("/v1/members/foreningen", member, ("If-None-Match", "*")).IsStatus(201);
        foreach (var id in Choices["network"])
        {
            await gateway
                .Operator.Put($"/v1/networks/{id}", new { kind = "regional", name = id }, ("If-None-Match", "*"))
                .IsStatus(201);
        }
    }

    /// <summary>
    /// Writes an update, and returns something that happens to it later. The first ones are never public.
    /// </summary>
    public async Task<Func<Task>> CreateUpdate(int number)
    {
        var (owner, word, topics, tags) = (One(Choices["centre"]), One(Choices["q"]), Some("topic"), Some("tag"));
        var (other, kind) = (One([.. Choices["centre"].Except([owner])]), One("report", "film", ""));
        var networks = number == 0 ? Choices["network"] : Some("network");
        var forWhom = Some("forWhom");
        var id = await Post(
            "/v1/updates",
            new
            {
                owner,
                topics,
                networks,
                tags = Respelt(tags),
                texts = Texts(word),
                inviteCentres = new[] { other },
                inviteMembers = Choices["member"],
                audience = number == 0 ? "members" : "public",
                publish = number != 1,
                material = kind == "" ? null : new { kind, forWhom },
            }
        );
        WrittenItem item = new("news", id, Today);
        Note(
            item,
            owner,
            [
                ("q", [word]),
                ("topic", topics),
                ("tag", tags),
                ("network", networks),
                ("kind", [kind]),
                ("place", [centres[owner].Near]),
            ]
        );
        Note(item, owner, kind == "" ? [] : [("forWhom", forWhom is [] ? Choices["forWhom"] : forWhom)]);
        Items.AddRange(number < 2 ? [] : [item]);
        return (number < 2 ? -1 : number % 5) switch
        {
            0 or 2 => () => Accept(item, other),
            1 => () => Retag(item, owner),
            3 => () => Withdraw(item),
            4 => () => AcceptAsMember(item, owner),
            _ => () => Task.CompletedTask,
        };
    }

    public async Task CreateOffering(DateOnly day, bool isPublic)
    {
        var (owner, word, topics, tags, kind) = (
            One(Choices["centre"]),
            One(Choices["q"]),
            Some("topic"),
            Some("tag"),
            One("drop-in", "course")
        );
        var (town, near) = Venue();
        var weekday = day.DayOfWeek.ToString()[..3].ToLowerInvariant();
        var forWhom = Some("forWhom");
        DateOnly? date = day == DateOnly.MaxValue ? null : day;
        var access = town is null || date is null ? "contact-first" : One("walk-in", "contact-first");
        var id = await Post(
            "/v1/offerings",
            new
            {
                owner,
                kind,
                town,
                topics,
                tags = Respelt(tags),
                texts = Texts(word),
                access,
                forWhom,
                publish = isPublic,
                from = date,
                until = date,
                times = date is null
                    ? []
                    : new[]
                    {
                        new
                        {
                            days = new[] { weekday },
                            starts = "12:00",
                            ends = "13:00",
                        },
                    },
            }
        );
        WrittenItem item = new("activities", id, day);
        Note(item, owner, [("q", [word]), ("topic", topics), ("tag", tags), ("kind", [kind]), ("place", near)]);
        Note(item, owner, [("forWhom", forWhom), ("join", [access]), .. Whereabouts(town)]);
        Items.AddRange(isPublic ? [item] : []);
    }

    public async Task CreateActivity(DateOnly day, bool listed, bool isConfirmed)
    {
        var (owner, title, topics, tags, kind) = (
            One(Choices["centre"]),
            One(Choices["q"]),
            Some("topic"),
            Some("tag"),
            One("seminar", "course")
        );
        var (place, near) = Venue();
        var (network, format) = (One(Choices["network"]), place is null ? "digital" : "physical");
        var id = await Post(
            "/v1/activities",
            new
            {
                owner,
                kind,
                title,
                topics,
                network,
                place,
                listed,
                tags = Respelt(tags),
                format,
                starts = $"{day:O}T12:00",
                ends = $"{day:O}T13:00",
                pools = new Dictionary<string, object> { [format] = new { capacity = 9 } },
            }
        );
        if (isConfirmed)
        {
            await gateway.Operator.Post($"/v1/activities/{id}/confirm", null, IfMatch.Any).IsStatus(200);
        }

        WrittenItem item = new("activities", id, day);
        Note(
            item,
            owner,
            [
                ("q", [title]),
                ("topic", topics),
                ("tag", tags),
                ("kind", [kind]),
                ("network", [network]),
                ("place", near),
            ]
        );
        Note(item, owner, [("join", ["sign-up"]), .. Whereabouts(place)]);
        Items.AddRange(listed && isConfirmed ? [item] : []);
    }

    public async Task CreateResponse(bool isSubmitted)
    {
        var (owner, title) = (One(Choices["centre"]), One(Choices["q"]));
        var leader = await gateway.CreatePersonFor(owner, "leader");
        var (kind, network, topics) = (One(["response", "oral-hearing"]), One(Choices["network"]), Some("topic"));
        var id = await Post(
            "/v1/consultations",
            new
            {
                owner,
                title,
                kind,
                network,
                topics,
                issuer = "Departementet",
                deadline = "2099-06-01T23:59",
            }
        );
        var responsePath = $"/v1/consultations/{id}/response";
        await leader.Post($"/v1/consultations/{id}/open", null).IsStatus(200);
        await leader
            .Post(
                responsePath,
                new
                {
                    lead = owner,
                    centres = Array.Empty<string>(),
                    quorum = new { atLeast = 1, ifMissed = "do-not-submit" },
                    sections = new[] { new { title = "Innledning", text = "Vi støtter forslaget." } },
                }
            )
            .IsStatus(201);
        await leader.Post($"{responsePath}/signing", null).IsStatus(200);
        var hash = (await leader.Get($"{responsePath}/sections/1")).Text("hash");
        await leader
            .Put(
                $"{responsePath}/verdicts/{owner}",
                new { verdict = "sign", read = new[] { new { section = 1, hash } } }
            )
            .IsStatus(200);
        if (isSubmitted)
        {
            await leader.SubmitAndSend(responsePath, new { format = "html", channel = "post" });
            Items.Add(new("responses", id, Today));
            Note(
                Items[^1],
                owner,
                [
                    ("q", [title]),
                    ("place", [centres[owner].Near]),
                    ("kind", [kind]),
                    ("network", [network]),
                    ("topic", topics),
                ]
            );
        }
    }

    private async Task Accept(WrittenItem item, string centre)
    {
        Tick();
        await gateway
            .Operator.Post($"/v1/updates/{item.Id}/consents/{centre}", new { answer = "accept" })
            .IsStatus(200);
        Note(item, centre, [("joint", ["yes"]), ("place", [centres[centre].Near])]);
    }

    private async Task AcceptAsMember(WrittenItem item, string owner)
    {
        Tick();
        await gateway
            .Operator.Post($"/v1/updates/{item.Id}/consents/foreningen", new { answer = "accept" })
            .IsStatus(200);
        Note(item, owner, [("member", Choices["member"])]);
    }

    private async Task Retag(WrittenItem item, string owner)
    {
        Tick();
        var tags = Some("tag");
        await gateway.Operator.Patch($"/v1/updates/{item.Id}", new { tags }, IfMatch.Any).IsStatus(200);
        Choices["tag"].Except(tags).ToList().ForEach(it => item.Values.Remove(("tag", it.ToLowerInvariant())));
        Note(item, owner, [("tag", tags)]);
    }

    private async Task Withdraw(WrittenItem item)
    {
        await gateway
            .Operator.Post($"/v1/updates/{item.Id}/withdraw", new { reason = "Feil" }, IfMatch.Any)
            .IsStatus(200);
        Items.Remove(item);
    }

    private void Note(WrittenItem item, string centre, (string Parameter, string[] Values)[] parts)
    {
        parts = item.List == "activities" ? parts : [.. parts, ("county", [centres[centre].Region])];
        foreach (
            var (parameter, values) in parts.Append(("centre", [centre])).Append(("region", [centres[centre].Region]))
        )
        {
            Array.ForEach(values, it => item.Values.TryAdd((parameter, it.ToLowerInvariant()), _step));
        }
    }

    /// <summary>Any centre's town, or online, which is near everywhere.</summary>
    private (string? Town, string[] Near) Venue() =>
        centres.TryGetValue(One([.. centres.Keys, "online"]), out var there)
            ? (there.Town, [there.Near])
            : (null, Choices["place"][..4]);

    /// <summary>The regions of these centres are their counties.</summary>
    private static (string, string[])[] Whereabouts(string? town) =>
        [
            ("online", [$"{town is null}"]),
            ("county", [.. centres.Values.Where(it => it.Town == town).Select(it => it.Region)]),
        ];

    private async Task<string> Post(string path, object body)
    {
        Tick();
        return (await gateway.Operator.Post(path, body)).IsStatus(201).Text("id");
    }

    private void Tick() => (_step, clock.Now) = (_step + 1, clock.Now.AddSeconds(2));

    private string[] Some(string parameter) => [.. Choices[parameter].Where(_ => random.Next(5) < 2)];

    private string[] Respelt(string[] values) => [.. values.Select(it => One(it, it.ToUpperInvariant(), $"#{it}"))];

    private static object[] Texts(string word) =>
        [
            new
            {
                language = "nb",
                title = "Nytt",
                body = $"Ta med {word}.",
            },
            new
            {
                language = "nn",
                title = "Nyhende",
                body = "Kom.",
            },
        ];
}
