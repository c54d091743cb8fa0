using System.Text;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Tests.Files;
using NetworkBackend.Tests.Pictures;
using NetworkBackend.Tests.Sources;
using NetworkBackend.Tests.Sources.Fetching;
using NetworkBackend.Tests.Webhooks;

namespace NetworkBackend.Tests.Gateway.Walking;

/// <summary>A little of everything that a network does, once, so that every operation is in it.</summary>
internal sealed partial class Story(RunningGateway gateway, Walker walker, Common common)
{
    private const string Name = "Sagatun brukerstyrt senter";
    private const string NameThere = "Et navn som ikke skulle stå der";

    private string _owner = "";
    private string _invited = "";

    public async Task Walk()
    {
        (_owner, _invited) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        await WalkDirectory();
        await WalkPeople();
        await WalkNews();
        await WalkFeeds();
        await WalkMirroring();
        await WalkSources();
        await WalkWebhooks();
        await WalkOfferings();
        await WalkConsultations();
        await WalkSubmission();
        await WalkActivities();
    }

    private Task<Reply> Get(string path, string? own = null, Client? self = null) =>
        walker.Step(own ?? _owner, "GET", path, self: self);

    private Task<Reply> Post(
        string path,
        object? body = null,
        string? own = null,
        string? tagOf = null,
        Client? self = null
    ) => walker.Step(own ?? _owner, "POST", path, body, tagOf, self);

    private Task<Reply> Put(string path, object body, string? tagOf = null, string? own = null, Client? self = null) =>
        walker.Step(own ?? _owner, "PUT", path, body, tagOf, self);

    private Task<Reply> Patch(string path, object body, string tagOf) =>
        walker.Step(_owner, "PATCH", path, body, tagOf);

    private Task<Reply> Delete(string path, string? own = null, string? tagOf = null) =>
        walker.Step(own ?? _owner, "DELETE", path, tagOf: tagOf);

    private async Task WalkDirectory()
    {
        var (network, member) = (await gateway.CreateNetwork(), await gateway.CreateMember());
        await Put(
            $"/v1/centres/{_owner}",
            new
            {
                kind = "local",
                name = Name,
                region = "Innlandet",
                site = "https://senteret.example",
                values = new[] { "egenmakt" },
                board = new
                {
                    mandate = "Styrer senteret",
                    seats = 5,
                    termEnds = "2099-05-31",
                },
                contact = new
                {
                    telephone = "00 00 00 00",
                    email = "post@senteret.example",
                    address = "Eksempelveien 1, 2317 Hamar",
                },
            },
            $"/v1/centres/{_owner}"
        );
        await Patch($"/v1/centres/{_owner}", new { place = "Hamar" }, $"/v1/centres/{_owner}");
        await Post($"/v1/centres/{_owner}/redactions", new { reason = NameThere });
        var ended = await gateway.CreateCentre();
        await Post($"/v1/centres/{ended}/close", new { successor = _owner }, ended, $"/v1/centres/{ended}");
        await Post($"/v1/centres/{ended}/reopen", null, ended, $"/v1/centres/{ended}");
        await WalkOpenDoors();
        var coordinating = new { members = new[] { new { member = _owner, role = "coordinator" } } };
        await gateway
            .Operator.Patch(
                $"/v1/networks/{network}",
                new
                {
                    kind = "learning",
                    name = "Erfaring i bruk",
                    to = "2099-01-01",
                },
                IfMatch.Any
            )
            .IsStatus(200);
        await gateway.Operator.Put($"/v1/networks/{network}/members:sync", coordinating).IsStatus(200);
        await Put(
            $"/v1/networks/{network}",
            new
            {
                kind = "learning",
                name = "Erfaring i bruk",
                goals = new[] { "Dele det som virker" },
                from = "2026-01-01",
                to = "2099-06-30",
            },
            $"/v1/networks/{network}"
        );

        // Several stories share a server, and only the operator may repeat a name.
        await gateway.Operator.Patch($"/v1/members/{member}", new { name = "Oslo kommune" }, IfMatch.Any).IsStatus(200);
        await Put(
            $"/v1/members/{member}",
            new
            {
                kind = "municipality",
                name = "Oslo kommune",
                municipality = "0301",
                municipalityFrom = "2020-01-01",
            },
            $"/v1/members/{member}",
            member
        );
        await Patch($"/v1/networks/{network}", new { to = "2099-12-31" }, $"/v1/networks/{network}");
        await walker.Step(
            member,
            "PATCH",
            $"/v1/members/{member}",
            new { telephone = "22 33 44 55" },
            $"/v1/members/{member}"
        );
        var (page, national) = (gateway.UniqueName("side"), gateway.UniqueName("nasjonalt"));
        await gateway
            .Operator.Put(
                $"/v1/networks/{national}",
                new { kind = "national", name = national },
                ("If-None-Match", "*")
            )
            .IsStatus(201);
        await gateway
            .Operator.Put(
                $"/v1/networks/{national}/members:sync",
                new { members = new[] { new { member = _owner, role = "coordinator" } } }
            )
            .IsStatus(200);
        var about = new
        {
            language = "nb",
            title = "Om oss",
            body = "Vi er sentre som drives av folk med egen erfaring.",
        };
        await Put($"/v1/pages/{page}", new { texts = new[] { about } }, "new");
        await Patch(
            $"/v1/pages/{page}",
            new { texts = new[] { about with { title = "Om sentrene" } } },
            $"/v1/pages/{page}"
        );
        await Get("/v1/pages");
        await Get($"/v1/pages/{page}");
        await Delete($"/v1/pages/{page}");
        var picture = (await Post($"/v1/pictures?owner={_owner}&alt=Et+b%C3%A5l", Drawings.Png(8, 6))).Text("id");
        await gateway
            .Operator.Put(
                $"/v1/centres/{_owner}",
                new
                {
                    kind = "local",
                    name = Name,
                    picture,
                },
                IfMatch.Any
            )
            .IsStatus(200);
        await Get($"/v1/pictures/{picture}");
        await Get($"/pictures/{picture}-480.jpg");
        await Patch($"/v1/pictures/{picture}", new { alt = "Fem mennesker rundt et bål" }, "*");
        await Delete($"/v1/pictures/{picture}");
        var file = (await Post($"/v1/files?owner={_owner}&name=Veien+videre.pdf", Papers.Pdf("Veien videre"))).Text(
            "id"
        );
        var report = await gateway.Operator.Post(
            "/v1/updates",
            new
            {
                owner = _owner,
                texts = ExampleItems.InBokmal("Veien videre", ""),
                files = new[] { file },
                publish = true,
            }
        );
        await Get($"/v1/files/{file}");
        await Get($"/filer/{file}/veien-videre.pdf");
        await WalkRecommendations();
        await gateway.Operator.Post($"/v1/updates/{report.IsStatus(201).Text("id")}/withdraw", new { reason = "Feil" });
        ByteArrayContent alone = new(Papers.Pdf("A")) { Headers = { ContentType = new("application/pdf") } };
        var unused = (await gateway.Operator.Send("POST", $"/v1/files?owner={_owner}&name=a.pdf", alone)).Text("id");
        await Delete($"/v1/files/{unused}");
        await Put(
            $"/v1/networks/{network}/members:sync",
            new { members = new[] { new { member = _owner, role = "coordinator" } } }
        );
        await Post($"/v1/networks/{network}/invitations", new { member = _invited, role = "member" });
        await Post($"/v1/networks/{network}/applications", new { member }, member);
        await Post($"/v1/networks/{network}/members/{member}/accept");
        foreach (
            var path in new[]
            {
                "centres",
                $"centres/{_owner}",
                "networks",
                $"networks/{network}",
                $"networks/{network}/report",
                $"networks/{network}/members",
                $"networks/{network}/members?state=active&role=coordinator",
                "members",
                $"members/{member}",
                "topics",
            }
        )
        {
            await Get($"/v1/{path}");
        }

        var misplaced = await gateway.Operator.Post(
            "/v1/updates",
            new
            {
                owner = member,
                texts = ExampleItems.InBokmal("Ledig stilling", ""),
                networks = new[] { network },
                publish = true,
            }
        );
        await Post(
            $"/v1/networks/{network}/updates/{misplaced.IsStatus(201).Text("id")}/remove",
            new { reason = "Dette handler ikke om recovery." }
        );
        var fair = await gateway.Operator.Post(
            "/v1/activities",
            new
            {
                owner = member,
                network,
                kind = "seminar",
                title = "Jobbmesse",
                format = "digital",
                period = "2020-01",
                pools = new { digital = new { } },
            }
        );
        await gateway
            .Operator.Post($"/v1/activities/{fair.IsStatus(201).Text("id")}/confirm", null, IfMatch.Any)
            .IsStatus(200);
        await Post(
            $"/v1/networks/{network}/activities/{fair.Text("id")}/remove",
            new { reason = "Dette handler ikke om recovery." }
        );
        await RecordYes(network);
        await RemoveFromNetwork(network);
        await Post($"/v1/networks/{network}/members/{member}/leave", null, member);
    }

    private async Task WalkRecommendations()
    {
        var report = await gateway.Operator.Post(
            "/v1/updates",
            new
            {
                owner = _owner,
                texts = ExampleItems.InBokmal("Brukere om klinikken", ""),
                material = new { kind = "report" },
                publish = true,
            }
        );
        var path = $"/v1/updates/{report.IsStatus(201).Text("id")}/recommendations";
        await Put(
            path,
            new { items = new[] { new { text = "Spør hva som er viktig for meg.", name = "Klinikken" } } },
            "new"
        );
        await Put(
            $"{path}/1/answer",
            new
            {
                answer = "will-do",
                text = "Alle blir spurt fra høsten.",
                again = "2099-11-01",
            }
        );
        await Post($"{path}/1/seen", new { text = "Ni av ti blir spurt.", again = "2099-12-01" });
        await Get(path);
    }

    private async Task WalkOpenDoors()
    {
        await Put(
            $"/v1/centres/{_owner}/hours",
            new
            {
                times = new[]
                {
                    new
                    {
                        days = new[] { "mon", "tue", "wed", "thu", "fri" },
                        starts = "08:00",
                        ends = "15:30",
                    },
                },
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
                address = "Eksempelveien 1, 2317 Hamar",
                telephone = "00 00 00 00",
                firstVisit = "Bare kom.\nNoen tar imot deg.",
            },
            "new"
        );
        await Patch($"/v1/centres/{_owner}/hours", new { holidays = "open" }, $"/v1/centres/{_owner}/hours");
        await Post($"/v1/centres/{_owner}/hours/check");
        var month = gateway.Services.GetRequiredService<TimeProvider>().GetUtcNow().AddMonths(-1);
        var visits = new[] { new { period = FormattableString.Invariant($"{month:yyyy-MM}"), visits = 412 } };
        await Post($"/v1/centres/{_owner}/visits", new { counts = visits });
        await Get($"/v1/centres/{_owner}/visits?year={month.Year}");
        await Post($"/v1/centres/{_owner}/hours/close", ExampleItems.ClosedDay("2099-11-02", "Vi maler"));
        await Post($"/v1/centres/{_owner}/hours/reopen", new { date = "2099-11-02" });
        foreach (
            var path in new[]
            {
                $"/v1/centres/{_owner}/hours",
                "/v1/doors",
                "/v1/doors?place=Elverum",
                "/v1/help-words",
            }
        )
        {
            await Get(path);
        }

        await Put(
            "/v1/help-words",
            new { entries = (await gateway.Public.Get("/v1/help-words")).Json.GetProperty("entries") },
            "*"
        );
    }

    private async Task WalkPeople()
    {
        await Post("/v1/persons", new { name = "Kari Nordmann", email = "kari@senteret.example" });
        var leader = await gateway.IssueKeyFor(_owner, "leader");
        var person = (await leader.Post("/v1/persons", new { name = "Kari Hansen", email = "kari@senteret.example" }))
            .IsStatus(201)
            .Text("id");
        await Put($"/v1/centres/{_owner}/staff/{person}", new { role = "editor" });
        var key = await Post(
            "/v1/keys",
            new
            {
                label = "Redaksjonen",
                organisation = _owner,
                role = "editor",
                person,
            }
        );
        var kari = gateway.Public.With(key.Text("key"));
        await Post(
            "/v1/keys",
            new
            {
                label = "Nettsiden",
                organisation = _owner,
                role = "editor",
                scopes = new[] { "updates.write", "updates.publish" },
            }
        );
        await Get("/v1/keys");
        await Get("/v1/keys/current");
        await Get($"/v1/persons/{person}");
        await Patch($"/v1/persons/{person}", new { name = "Kari Nordmann" }, "*");
        await Get($"/v1/persons/{person}/export", self: kari);
        await Post(
            $"/v1/persons/{person}/identities",
            new { token = gateway.Staff.IssueToken(new { sub = person, aud = "https://network.example" }) },
            self: kari
        );
        await Delete($"/v1/persons/{person}/identities/staff");
        await Post($"/v1/keys/{key.Text("id")}/rotate", new { overlapHours = 1 });
        await Delete($"/v1/keys/{key.Text("id")}");
        await Delete($"/v1/centres/{_owner}/staff/{person}");
        await Get($"/v1/centres/{_owner}/staff");
        await Post($"/v1/persons/{person}/erase");
        await Get($"/v1/audit?stream=centre/{_owner}&limit=1");
        await Get($"/v1/audit/verify?stream=centre/{_owner}");
        await Get("/v1/status");
    }

    private async Task WalkNews()
    {
        var draft = await Post(
            "/v1/updates",
            new
            {
                owner = _owner,
                texts = ExampleItems.InBokmal("Felles høringssvar", "Sentrene svarer **sammen**."),
                topics = new[] { "empowerment" },
                inviteCentres = new[] { _invited },
            }
        );
        var itemPath = $"/v1/updates/{draft.Text("id")}";
        await Patch(itemPath, new { tags = new[] { "høring" } }, itemPath);
        await Put(
            $"{itemPath}/texts/nn",
            new { title = "Felles høyringssvar", body = "Sentra svarer **saman**." },
            itemPath
        );
        await Put($"{itemPath}/schedule", new { publishAt = "2099-12-01T09:00" }, itemPath);
        await Delete($"{itemPath}/schedule", tagOf: itemPath);
        await Post($"{itemPath}/publish", tagOf: itemPath);
        await Post(
            $"{itemPath}/consents/{_invited}",
            new { answer = "accept", comment = "Fint at dere tar dette opp." },
            _invited
        );
        await Post($"{itemPath}/consents/{_owner}/read");
        await Delete($"{itemPath}/consents/{_invited}/comment");
        var uninvited = await Post("/v1/updates", RunningGateway.DraftBody(_owner, "Sommerfest", [_invited]));
        var consentPath = $"/v1/updates/{uninvited.Text("id")}/consents/{_invited}";
        await Post(consentPath, new { answer = "accept" }, _invited);
        await Post($"{consentPath}/remove");
        await Post($"{consentPath}/reinvite");
        await Delete(consentPath);
        await Patch(
            itemPath,
            new
            {
                texts = new[]
                {
                    new
                    {
                        language = "nb",
                        title = "Felles høringssvar sendt",
                        body = "Det er **sendt**.",
                    },
                    new
                    {
                        language = "nn",
                        title = "Felles høyringssvar sendt",
                        body = "Det er **sendt**.",
                    },
                },
            },
            itemPath
        );
        await Post($"{itemPath}/redactions", new { revision = 1, reason = NameThere });
        await Post($"{itemPath}/similar", new { keep = new[] { "upd-k3v9x2m7q4w8" } });
        foreach (
            var path in new[]
            {
                itemPath,
                $"{itemPath}/revisions",
                $"{itemPath}/revisions/2",
                "/v1/updates",
                "/v1/search?q=høringssvar",
                $"/updates/{draft.Text("id")}.html",
            }
        )
        {
            await Get(path);
        }

        await Post($"{itemPath}/withdraw", new { reason = "Sendt for tidlig" }, tagOf: itemPath);
        var other =
            $"/v1/updates/{(await gateway.Operator.Post("/v1/updates", RunningGateway.DraftBody(_owner))).Text("id")}";
        await Delete(other, tagOf: other);
    }

    private async Task WalkFeeds()
    {
        foreach (
            var path in new[]
            {
                "/v1/feeds",
                "/v1/feeds/all",
                $"/v1/feeds/networks/{common.Network}",
                "/v1/wall",
                "/v1/wall?lang=nn",
                "/v1/changes?limit=1",
                "/v1/changes/stream",
                "/v1/feeds/joint/stream",
                "/v1/feeds/all/stream",
                $"/v1/feeds/networks/{common.Network}/stream",
                "/feeds/all.rss",
                "/feeds/activities.rss?limit=5",
                $"/feeds/all.json?topic=hope&lang=nn&limit=1&network={common.Network}",
                $"/feeds/networks/{common.Network}.html",
                $"/feeds/networks/{common.Network}.rss",
                "/feeds.opml",
                "/feeds.opml?lang=nn",
                "/feeds.html",
                common.Archive,
                common.ArchiveOf,
                "/calendars/all.ics",
                $"/calendars/centres/{_owner}.ics",
                $"/calendars/networks/{common.Network}.ics",
                $"/v1/networks/{common.Network}/members/{common.Centre}",
                "/v1/export?limit=1",
                common.Exported,
            }
        )
        {
            await Get(path);
        }

        foreach (
            var path in new[]
            {
                $"/v1/feeds/networks/{common.Network}/members",
                $"/feeds/networks/{common.Network}/members.rss",
                $"/v1/feeds/networks/{common.Network}/members/stream",
                common.ArchiveOfMembers,
                $"/v1/changes/networks/{common.Network}/members",
            }
        )
        {
            await Get(path, common.Centre);
        }

        foreach (
            var (feed, update) in new[]
            {
                ("all", common.Update),
                ($"networks/{common.Network}", common.Update),
                ($"networks/{common.Network}/members", common.ForMembers),
            }
        )
        {
            await Put($"/v1/feeds/{feed}/pins/{update}", new { until = "2099-12-01T09:00" }, own: common.Centre);
            await Delete($"/v1/feeds/{feed}/pins/{update}", common.Centre);
        }

        var form = new Dictionary<string, string>
        {
            ["hub.mode"] = "subscribe",
            ["hub.topic"] = $"{gateway.Public.Http.BaseAddress}feeds/all.atom",
            ["hub.callback"] = $"{gateway.Public.Http.BaseAddress}nobody/{_owner}",
            ["hub.secret"] = "bare-vi-to-vet-det",
        };
        await Post("/websub", form);
    }

    private async Task WalkSources()
    {
        await using ScriptedServer server = new();
        const string story = "Vi inviterer til torsdagskafé i de nye lokalene våre ved elva.";
        server.SetAnswer(
            "/feed",
            "200 OK",
            Encoding.UTF8.GetBytes(
                GivenFeeds.Rss(
                    GivenFeeds.Item("Kafé", $"{story} Kom innom, alle sammen!", "<link>https://example.org/1</link>")
                )
            )
        );
        var own = await RunningGateway.PublishUpdate(gateway.Operator, _owner, story);
        await gateway
            .Operator.Patch(
                $"/v1/updates/{own.Text("id")}",
                new { texts = ExampleItems.InBokmal("Torsdagskafé", story) },
                ("If-Match", own.Tag!)
            )
            .IsStatus(200);
        var source = await Post(
            $"/v1/centres/{_owner}/sources",
            new
            {
                address = server.At("/feed").AbsoluteUri,
                label = "Nettsiden vår",
                language = "nb",
            }
        );
        var path = $"/v1/sources/{source.Text("id")}";
        await Post($"{path}/poll");
        await Get(path);
        await Get($"{path}/health");
        await Get($"/v1/centres/{_owner}/sources");
        await Get($"/v1/centres/{_owner}/notices");
        await Get($"/v1/centres/{_owner}/waiting");
        await Get($"/v1/centres/{_owner}/merge-proposals");
        var imported = (await gateway.Operator.Get($"/v1/centres/{_owner}/merge-proposals"))
            .Items.Single()
            .GetProperty("update")
            .GetString();
        await Delete($"/v1/centres/{_owner}/merge-proposals/{imported}/{own.Text("id")}");
        await Post($"/v1/updates/{imported}/merge", new { into = own.Text("id") }, tagOf: $"/v1/updates/{imported}");
        await Patch(path, new { held = true }, path);
        await Delete(path);
    }

    /// <summary>Where nobody answers, a trial is as well made.</summary>
    private async Task WalkWebhooks()
    {
        await using var receiver = await Receiver.Start();
        var webhook = await Post(
            "/v1/webhooks",
            new
            {
                url = receiver.Address(),
                organisation = _owner,
                types = new[] { "update.published", "update.revised", "update.withdrawn" },
            }
        );
        var path = $"/v1/webhooks/{webhook.Text("id")}";
        await Get(path);
        await Get($"/v1/webhooks?organisation={_owner}");
        await Post($"{path}/test");
        await Get($"{path}/deliveries?state=delivered");
        await RunningGateway.PublishUpdate(gateway.Operator, _owner, "Det alle får vite");
        string? delivery = null; // the receiver hears of it before the log does
        await Waiting.Until(async () =>
            (
                delivery = (await gateway.Operator.Get($"{path}/deliveries")).Items.FirstOrDefault(it =>
                    it.GetProperty("seq").GetInt64() > 0 && it.GetProperty("state").GetString() == "delivered"
                )
                    is { ValueKind: JsonValueKind.Object } json
                    ? json.GetProperty("id").GetString()
                    : null
            )
                is not null
        );
        await Post($"{path}/deliveries/{delivery}/replay");
        await Post($"{path}/replay", new { since = 0 });
        await Post($"{path}/rotate", new { overlapHours = 24 });
        await Patch(path, new { disabled = true }, path);
        await Delete(path);
    }
}
