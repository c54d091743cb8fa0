// The tour in tests/system/Tour/tour.md, step by step, through a client that knows nothing but the API's description.
// Prints what the page says.
//   dotnet tour.dll http://127.0.0.1:8080 "$(cat data/operator.key)"
using System.Net;
using System.Net.Http.Headers;
using System.Security.Cryptography;
using System.Text.Json;
using System.Text.RegularExpressions;
using Microsoft.Kiota.Abstractions;
using Microsoft.Kiota.Abstractions.Authentication;
using Microsoft.Kiota.Http.HttpClientLibrary;
using Network.Client;
using Network.Client.Models;

var (api, operatorKey) = (new Uri(args[0]), args[1]);
Last last = new();
var everybody = As(null);
var @operator = As(operatorKey);

// The clients of two newsrooms.
var kbt = await Newsroom("kbt", KeyRole.Editor);
var sagatun = await Newsroom("sagatun", KeyRole.Editor);

// Not in the tour: an operation without a response body, for which Kiota accepts only the media type of errors.
var webhook = await kbt.V1.Webhooks.PostAsync(new() { Url = "https://example.org/hooks/news" });
await kbt.V1.Webhooks[webhook!.Id].DeleteAsync();

// KBT writes a story and asks others to stand behind it, twice.
var once = With("Idempotency-Key", "story-1");
var draft = await Done(kbt.V1.Updates.PostAsync(Story("sammen"), once));
var id = draft.Id!;
var tag = last["ETag"];
await Done(kbt.V1.Updates.PostAsync(Story("sammen"), once));
Say(last["Idempotency-Replayed"]);
await Refused(kbt.V1.Updates.PostAsync(Story("hver for seg"), once));

// It publishes.
await Refused(kbt.V1.Updates[id].Publish.PostAsync());
await Done(kbt.V1.Updates[id].Publish.PostAsync(With("If-Match", tag)));
await Refused(kbt.V1.Updates[id].Publish.PostAsync(With("If-Match", tag)));
await InFeed("joint");
await InFeed("all");
await InFeedOf("kbt");
await InFeedOf("sagatun");

// Sagatun says yes for itself, and nobody else does.
ConsentRequest yes = new() { Answer = ConsentAnswer.Accept };
Say((await Refused(kbt.V1.Updates[id].Consents["sagatun"].PostAsync(yes, With("If-Match", await Read(kbt))))).Code);
await Done(sagatun.V1.Updates[id].Consents["sagatun"].PostAsync(yes, With("If-Match", await Read(sagatun))));
await InFeedOf("sagatun");
await InFeed("joint");

// KBT corrects it, at the same place.
var first = await Newest("joint");
Say(first.Revision);
UpdatePatch correction = new()
{
    Texts =
    [
        new()
        {
            Language = TextRecord_language.Nb,
            Title = "Felles høringssvar sendt",
            Body = "Det er **sendt**.",
        },
    ],
};
await Done(kbt.V1.Updates[id].PatchAsync(correction, With("If-Match", await Read(kbt))));
var second = await Newest("joint");
Say(second.Revision);
Say(second.Id == first.Id ? "the same place" : "another place");
await Done(kbt.V1.Feeds["joint"].GetAsync());
tag = last["ETag"];
await kbt.V1.Feeds["joint"].GetAsync(it => it.Headers.Add("If-None-Match", tag));
Say(last.Status);

// It says something else, so Sagatun's name returns when it accepts again.
UpdatePatch news = new()
{
    NewContent = true,
    Texts =
    [
        new()
        {
            Language = TextRecord_language.Nb,
            Title = "Felles høringssvar er lest",
            Body = "Vi får møte departementet.",
        },
    ],
};
await Done(kbt.V1.Updates[id].PatchAsync(news, With("If-Match", "*")));
await InFeedOf("sagatun");
await Done(sagatun.V1.Updates[id].Consents["sagatun"].PostAsync(yes));
await InFeedOf("sagatun");

// The same feeds as files, with their hub, and as a stream of events, for which a client that answers with whole
// documents has no use.
Say(
    Found(
        "<title>Felles saker</title>",
        await Text(
            everybody
                .Feeds.WithFeedWithFormat("joint", "atom")
                .GetAsync(it =>
                    it.QueryParameters.Lang = Network.Client.Feeds.WithFeedWithFormat.GetLangQueryParameterType.Nb
                )
        )
    )
);
var links = last["Link"];
await Text(everybody.Feeds.WithFeedWithFormat("all", "rss").GetAsync(it => it.QueryParameters.Centre = "kbt"));
Say(last["Content-Type"]);
Say(Found("rel=\"hub\"", links));
using (HttpClient http = new())
using (StreamReader events = new(await http.GetStreamAsync(new Uri(api, "/v1/feeds/joint/stream"))))
{
    Say((await events.ReadLineAsync())?.Split(':')[0]);
}

var found = await everybody.V1.Search.GetAsync(it =>
    (it.QueryParameters.Q, it.QueryParameters.Kind) = (
        "høyringssvaret",
        Network.Client.V1.Search.GetKindQueryParameterType.Update
    )
);
Say(found!.Items!.Count(it => it.Id == id));
await Done(
    kbt.V1.Centres["kbt"].Sources.PostAsync(new() { Address = "https://example.org/feed.xml", Label = "Our site" })
);

// Sagatun takes its name away, and KBT the story.
await Done(
    sagatun
        .V1.Updates[id]
        .Consents["sagatun"]
        .PostAsync(new() { Answer = ConsentAnswer.Withdraw }, With("If-Match", await Read(sagatun)))
);
await InFeedOf("sagatun");
await InFeed("all");
await Done(
    kbt.V1.Updates[id].Withdraw.PostAsync(new() { Reason = "Sendt for tidlig" }, With("If-Match", await Read(kbt)))
);
await InFeed("all");
await Refused(everybody.V1.Updates[id].GetAsync());
var changes = await everybody.V1.Changes.GetAsync(it =>
    it.QueryParameters.Types = [Network.Client.V1.Changes.GetTypesQueryParameterType.UpdateWithdrawn]
);
Say(Part(new { deleted = changes!.Items![0].Deleted }));

// Who keeps a copy begins with an export: a part of it is what its hash says.
var part = (await everybody.V1.Export.GetAsync())!.Items!.First(it => it.Type == "centre");
var lines = await everybody
    .V1.Export["centre"]
    .GetAsync(it => it.QueryParameters.Cursor = Uri.UnescapeDataString(part.Address!.Split("cursor=")[1]));
Say(Convert.ToHexStringLower(await SHA256.HashDataAsync(lines!)) == part.Sha256 ? 1 : 0);

// A centre writes its opening hours and confirms them.
HoursRequest hours = new()
{
    Times =
    [
        new()
        {
            Days = [Weekday.Mon, Weekday.Tue, Weekday.Wed, Weekday.Thu, Weekday.Fri],
            Starts = "08:00",
            Ends = "15:30",
        },
    ],
    Visits = Visits.WalkIn,
};
await Done(kbt.V1.Centres["kbt"].Hours.PutAsync(hours, With("If-None-Match", "*")));
await Done(kbt.V1.Centres["kbt"].Hours.Check.PostAsync());
var doors = await everybody.V1.Doors.GetAsync(it => it.QueryParameters.Place = "Trondheim");
Say(Part(new { centre = doors!.Items!.First(it => it.Centre == "kbt").Centre }));

// A network, and what is for its members alone.
var network = @operator.V1.Networks["hverdagsnettet"];
await Done(
    network.PutAsync(new() { Kind = NetworkKind.Regional, Name = "Hverdagsnettet" }, With("If-None-Match", "*"))
);
await Done(network.Invitations.PostAsync(new() { Member = "kbt", Role = MembershipRole.Coordinator }));
await Refused(kbt.V1.Networks["hverdagsnettet"].Members["kbt"].Accept.PostAsync(new()));
var leader = await Newsroom("kbt", KeyRole.Leader);
await Done(leader.V1.Networks["hverdagsnettet"].Members["kbt"].Accept.PostAsync(new()));
var agreed = await Done(
    network.MembersSync.PutAsync(new() { Members = [new() { Member = "sagatun", Role = MembershipRole.Member }] })
);
Say(Part(new { added = agreed.Counts!.Added }));

List<TextRecord> texts =
[
    new()
    {
        Language = TextRecord_language.Nb,
        Title = "Bare for oss",
        Body = "Vi møtes **torsdag**.",
    },
];
var inside = await Done(
    kbt.V1.Updates.PostAsync(
        new()
        {
            Owner = "kbt",
            Networks = ["hverdagsnettet"],
            Audience = Audience.Members,
            Texts = texts,
        }
    )
);
await Done(kbt.V1.Updates[inside.Id!].Publish.PostAsync(With("If-Match", last["ETag"])));
await Done(sagatun.V1.Updates[inside.Id!].GetAsync());
await Done(sagatun.V1.Feeds.Networks["hverdagsnettet"].Members.GetAsync());
await Refused(everybody.V1.Updates[inside.Id!].GetAsync());
await Refused(everybody.V1.Feeds.Networks["hverdagsnettet"].Members.GetAsync());

var planned = await Done(
    kbt.V1.Updates.PostAsync(
        new()
        {
            Owner = "kbt",
            PublishAt = "2099-01-01T09:00",
            Texts = texts,
        }
    )
);
Say(
    Part(
            new
            {
                publishAt = planned.PublishAt?.ToString(
                    "yyyy-MM-ddTHH:mm:sszzz",
                    System.Globalization.CultureInfo.InvariantCulture
                ),
            }
        )
        .Replace("\\u002B", "+", StringComparison.Ordinal)
);

// A consultation, and a section that two change at once.
var hearing = await Done(
    kbt.V1.Consultations.PostAsync(
        new()
        {
            Owner = "kbt",
            Title = "Ny lov",
            Issuer = "Helse- og omsorgsdepartementet",
            Deadline = "2099-03-01T23:59",
        }
    )
);
var consultation = kbt.V1.Consultations[hearing.Id!];
await Done(
    consultation.Response.PostAsync(
        new()
        {
            Lead = "kbt",
            Centres = ["sagatun"],
            Quorum = new() { AtLeast = 2, IfMissed = IfMissed.DoNotSubmit },
        }
    )
);
SectionRequest firstDraft = new() { Title = "Innledning", Text = "Vi støtter forslaget." };
await Done(consultation.Response.Sections[1].PutAsync(firstDraft, With("If-None-Match", "*")));
await Done(consultation.Response.Sections[1].GetAsync());
var old = With("If-Match", last["ETag"]);
SectionRequest theirs = new() { Title = "Innledning", Text = "Vi støtter forslaget. Ring oss på 22 33 44 55." };
await Done(sagatun.V1.Consultations[hearing.Id!].Response.Sections[1].PutAsync(theirs, old));
var overtaken = await Refused(
    consultation
        .Response.Sections[1]
        .PutAsync(new() { Title = "Innledning", Text = "Vi støtter forslaget fullt ut." }, old)
);
Say(Part(new { kind = Word(overtaken.Difference!.First(it => it.Kind == DifferenceBody_kind.Theirs).Kind) }));

// A person looks at the telephone number.
await Refused(consultation.Response.Signing.PostAsync());
var findings = await Done(consultation.Response.Findings.GetAsync(it => it.QueryParameters.Confirmed = false));
var person = (await Done(@operator.V1.Persons.PostAsync(new() { Name = "Kari Nordmann" }))).Id!;
await Done(@operator.V1.Centres["kbt"].Staff[person].PutAsync(new() { Role = StaffRole.Editor }));
var kari = await Newsroom("kbt", KeyRole.Editor, person);
await Done(kari.V1.Consultations[hearing.Id!].Response.Findings[findings.Items![0].Id!].Confirm.PostAsync());

// Each signs what it has read.
await Done(consultation.Response.Signing.PostAsync());
var hash = (await Done(consultation.Response.Sections[1].GetAsync())).Hash!;
await Refused(Sign(leader, "kbt", new('0', 64)));
await Done(Sign(leader, "kbt", hash));
await Done(Sign(await Newsroom("sagatun", KeyRole.Leader), "sagatun", hash));

// What was sent is known by its hash.
await Done(consultation.Response.Submit.PostAsync(new() { Channel = "regjeringen.no", Format = ResponseFormat.Docx }));
await Done(consultation.Submission.PatchAsync(new() { Sent = true }, With("If-Match", "*")));
var file = await Done(everybody.V1.Consultations[hearing.Id!].Submission.File.GetAsync());
var sent = await everybody.V1.Submissions[Convert.ToHexStringLower(await SHA256.HashDataAsync(file))].GetAsync();
Say(sent!.Signatories!.Count);
Say((await Newest("centres", "sagatun")).Title);

// A day that centres arrange together.
var open = await everybody.V1.Activities.GetAsync(it =>
    it.QueryParameters.State = Network.Client.V1.Activities.GetStateQueryParameterType.Open
);
Say(Part(new { capacity = open!.Items![0].Pools!.Physical!.Capacity }));
var day = (
    await Done(
        kbt.V1.Activities.PostAsync(
            new()
            {
                Owner = "kbt",
                Kind = ActivityKind.Seminar,
                Title = "Fagdag",
                Format = ActivityFormat.Physical,
                Organisers = ["sagatun"],
                Starts = "2099-09-15T09:00",
                Ends = "2099-09-15T16:00",
                Place = "Trondheim",
                Pools = new() { Physical = new() { Capacity = 1 } },
            }
        )
    )
).Id!;
var asItIs = With("If-Match", "*");
await Done(sagatun.V1.Activities[day].Organisers["sagatun"].Accept.PostAsync());
await Done(kbt.V1.Activities[day].Confirm.PostAsync(new(), asItIs));
await Done(kbt.V1.Activities[day].Open.PostAsync(asItIs));
Say(Found("LOCATION.*:Trondheim", await Text(everybody.Calendars.Centres.WithIdIcs("sagatun").GetAsync())));
Say(Part(new { title = (await Newest("centres", "sagatun")).Title }));

// One seat, and two who want it.
var hers = (await Done(kari.V1.Activities[day].Registrations.PostAsync(new() { Mode = AttendanceMode.Physical }))).Id!;
var per = await Done(@operator.V1.Persons.PostAsync(new() { Name = "Per Hansen" }));
var his = await Done(
    kbt.V1.Activities[day].Registrations.PostAsync(new() { Mode = AttendanceMode.Physical, Person = per.Id })
);
Say(Part(new { state = Word(his.State) }));
await Done(sagatun.V1.Activities[day].Registrations.GetAsync());
await Refused(everybody.V1.Activities[day].Registrations[hers].GetAsync());
var seats = (await everybody.V1.Activities[day].GetAsync())!.Pools!.Physical!;
Say(
    Part(
        new
        {
            taken = seats.Taken,
            offered = seats.Offered,
            waiting = seats.Waiting,
        }
    )
);

// It becomes digital, and nobody is lost.
ShapeRequest digital = new() { To = ActivityShape.Digital, Reason = "Finansieringen kom ikke på plass" };
var what = await Done(
    kbt.V1.Activities[day]
        .Shape.PostAsync(digital, it =>
        {
            it.QueryParameters.DryRun = true;
            it.Headers.Add("If-Match", "*");
        })
);
Say(Part(new { asked = what.Asked }));
await Done(kbt.V1.Activities[day].Shape.PostAsync(digital, it => it.Headers.Add("If-Match", "*")));
Say(Found("Det er nå digitalt", (await Newest("centres", "sagatun")).Summary!));
await Done(kari.V1.Activities[day].Registrations[hers].Choose.PostAsync(new() { Mode = AttendanceMode.Digital }));
Say(Part(new { taken = (await everybody.V1.Activities[day].GetAsync())!.Pools!.Digital!.Taken }));

// What came of another one.
var past = (
    await Done(
        kbt.V1.Activities.PostAsync(
            new()
            {
                Owner = "kbt",
                Kind = ActivityKind.Gathering,
                Title = "Brukerstyring i praksis",
                Format = ActivityFormat.Physical,
                Period = "2025-09",
                Pools = new() { Physical = new() },
            }
        )
    )
).Id!;
var held = kbt.V1.Activities[past];
var isNew = With("If-None-Match", "*");
await Done(held.Confirm.PostAsync(new(), asItIs));
await Done(held.Hold.PostAsync(new(), asItIs));
await Done(held.Groupwork[1].PutAsync(new() { Question = "Hva er mulig hos oss?" }, isNew));
await Done(
    held.Groupwork[1].Tables[3].PutAsync(new() { Name = "Bord 3", Notes = "Husmøter der alle bestemmer." }, isNew)
);
await Done(
    held.Evaluation.PutAsync(
        new()
        {
            Questions = [new() { Key = "overall" }],
            Until = "2099-12-31T23:59",
            HiddenBelow = 3,
        },
        isNew
    )
);
HashSet<int> statuses = [];
foreach (var code in (await Done(held.Evaluation.Codes.PostAsync(new() { Count = 3 }))).Codes!)
{
    await everybody
        .V1.Activities[past]
        .Evaluation.Answers.PostAsync(new() { Code = code, Answers = [new() { Key = "overall", Value = 4 }] });
    statuses.Add(last.Status);
}

Say(string.Join('\n', statuses));
await Done(held.Evaluation.Close.PostAsync());
await Done(held.Report.PostAsync(new(), asItIs));
var report = await Text(everybody.V1.Activities[past].ReportMd.GetAsync());
Say(report.Split('\n').Count(it => Regex.IsMatch(it, "Husmøter der alle bestemmer|3 svarte")));
var source = (
    await Done(
        kbt.V1.Updates.PostAsync(
            new()
            {
                Owner = "kbt",
                Source = new() { Activity = past, Part = "groupwork/1/tables/3" },
            }
        )
    )
).Source!;
Say(Part(new { part = source.Part, version = source.Version }));
var attendance = await Text(
    everybody.V1.Evidence.AttendanceCsv.GetAsync(it =>
        (it.QueryParameters.Centre, it.QueryParameters.Year) = ("kbt", 2025)
    )
);
Say(Found("2025,\"gathering\",1", attendance));

// What is refused says so with a code.
await Refused(everybody.V1.Updates.PostAsync(Story("sammen")));
Say(Part(new { code = (await Refused(sagatun.V1.Updates.PostAsync(Story("sammen")))).Code }));

// A client with a key, or as the public.
NetworkClient As(string? key)
{
    HttpClient http = new(new Listening(last));
    http.DefaultRequestHeaders.Authorization = key is null ? null : new AuthenticationHeaderValue("Bearer", key);
    return new(
        new HttpClientRequestAdapter(new AnonymousAuthenticationProvider(), httpClient: http)
        {
            BaseUrl = api.ToString().TrimEnd('/'),
        }
    );
}

async Task<NetworkClient> Newsroom(string organisation, KeyRole role, string? person = null) =>
    As(
        (
            await Done(
                @operator.V1.Keys.PostAsync(
                    new()
                    {
                        Label = "Newsroom",
                        Organisation = organisation,
                        Role = role,
                        Person = person,
                    }
                )
            )
        ).Key
    );

async Task<string> Read(NetworkClient by)
{
    await Done(by.V1.Updates[id].GetAsync());
    return last["ETag"];
}

async Task InFeed(string feed) => Say((await everybody.V1.Feeds[feed].GetAsync())!.Items!.Count(it => it.Update == id));

async Task InFeedOf(string centre) =>
    Say((await everybody.V1.Feeds["centres"][centre].GetAsync())!.Items!.Count(it => it.Update == id));

async Task<FeedEntryResponse> Newest(string feed, string? of = null) =>
    (
        of is null
            ? await everybody.V1.Feeds[feed].GetAsync(it => it.QueryParameters.Limit = 1)
            : await everybody.V1.Feeds[feed][of].GetAsync(it => it.QueryParameters.Limit = 1)
    )!.Items![0];

Task<JointResponseResponse?> Sign(NetworkClient by, string centre, string hash) =>
    by
        .V1.Consultations[hearing.Id!]
        .Response.Verdicts[centre]
        .PutAsync(new() { Verdict = Verdict.Sign, Read = [new() { Section = 1, Hash = hash }] });

// What was answered to something that succeeds, with its status printed.
async Task<T> Done<T>(Task<T?> asked)
    where T : class
{
    var it = await asked;
    Say(last.Status);
    return it ?? throw new InvalidOperationException("Nothing was answered.");
}

// The problem that it comes to.
async Task<Problem> Refused(Task asked)
{
    try
    {
        await asked;
    }
    catch (Problem problem)
    {
        Say(last.Status);
        return problem;
    }

    throw new InvalidOperationException("It was not refused.");
}

static async Task<string> Text(Task<Stream?> asked)
{
    using StreamReader reader = new((await asked)!);
    return await reader.ReadToEndAsync();
}

static UpdateRequest Story(string how) =>
    new()
    {
        Owner = "kbt",
        Topics = ["empowerment"],
        InviteCentres = ["sagatun", "varres", "rom-agder", "bikuben"],
        Texts =
        [
            new()
            {
                Language = TextRecord_language.Nb,
                Title = "Felles høringssvar",
                Body = $"Sentrene svarer **{how}**.",
            },
        ],
    };

static Action<RequestConfiguration<DefaultQueryParameters>> With(string name, string value) =>
    it => it.Headers.Add(name, value);

static string Found(string pattern, string text) => Regex.Match(text, pattern).Value;

static string Word<T>(T? word)
    where T : struct, Enum => $"{word}".ToLowerInvariant();

// Members as they stand in JSON.
static string Part(object it) => JsonSerializer.Serialize(it)[1..^1];

static void Say(object? it) => Console.WriteLine(it);

/// <summary>What the last answer said beside its body.</summary>
internal sealed class Last
{
    public HttpResponseMessage Response { get; set; } = new(HttpStatusCode.NoContent);

    public int Status => (int)Response.StatusCode;

    public string this[string field] =>
        string.Join(
            ", ",
            Response
                .Headers.Concat(Response.Content.Headers)
                .Single(it => it.Key.Equals(field, StringComparison.OrdinalIgnoreCase))
                .Value
        );
}

internal sealed class Listening(Last last) : DelegatingHandler(new SocketsHttpHandler())
{
    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    ) => last.Response = await base.SendAsync(request, cancellationToken);
}
