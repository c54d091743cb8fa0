using System.IO.Compression;
using System.Net.Http.Headers;
using System.Text;
using System.Text.RegularExpressions;
using NetworkBackend.Tests.Activities;
using NetworkBackend.Tests.Consultations;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Files;
using NetworkBackend.Tests.Pictures;
using NetworkBackend.Tests.Webhooks;

namespace NetworkBackend.Tests.Access;

/// <summary>Somebody who asks: at the API with a key, at the desk with a browser.</summary>
/// <param name="Name">The column of the table.</param>
/// <param name="Key">The API key; null for none.</param>
/// <param name="Cookies">The cookies of the browser; empty for none.</param>
/// <param name="Self">The organisation at whose desk they ask.</param>
/// <param name="Code">The code of their private link; null for none.</param>
internal sealed record Asking(string Name, string? Key, string Cookies, string Self, string? Code);

/// <summary>
/// A centre with a colleague, drafts, participants and corrected texts, and everybody who may ask about them. Each
/// secret has words of its own.
/// </summary>
public sealed partial class AccessStory(RunningGateway gateway) : IAsyncLifetime
{
    private static readonly (string, string) isNew = ("If-None-Match", "*");
    private static readonly DateTimeOffset later = new(2099, 3, 1, 12, 0, 0, TimeSpan.Zero);

    /// <summary>The secrets, with the words that the table has for them.</summary>
    private static readonly (string Word, string Secret)[] secrets =
    [
        ("name", "Karianne Fjell"),
        ("address", "karianne.fjell@"),
        ("draft", "Utkastet"),
        ("participant", "Perolav Strand"),
        ("note", "Penicillinallergi"),
        ("uncorrected", "Uredigert"),
        ("meeting", "hemmelig-rom"),
    ];

    private readonly Dictionary<string, string> _names = [];
    private readonly List<IDisposable> _visitors = [];
    private Receiver? _receiver;
    private string? _replacedCode;

    internal ImmutableArray<Asking> Callers { get; private set; } = [];

    public async Task InitializeAsync()
    {
        foreach (var centre in new[] { "home", "elsewhere", "declined", "left" })
        {
            _names[centre] = await gateway.CreateCentre();
        }

        (_names["partner"], _names["network"]) = (await gateway.CreateMember(), await gateway.CreateNetwork());
        var members = new[] { new { member = _names["home"], role = "member" } };
        await gateway.Operator.Put($"/v1/networks/{_names["network"]}/members:sync", new { members }).IsStatus(200);
        await CreatePerson();
        await CreateDrafts();
        await CreateResponse("drafted", "Utkastet til svar.");
        await CreateSubmitted();
        var (participant, left, key) = await CreateActivity();
        await CreateCorrected();
        await CreateOthers();
        Callers =
        [
            .. await CreateAllCallers(participant, left, key),
            .. await CreateLinkHolders(),
            .. await CreateFormerStaff(),
            .. await CreateMembers(),
        ];
        await gateway.Begin($"/v1/activities/{_names["activity"]}");
        await gateway
            .Operator.Post($"/v1/activities/{_names["activity"]}/registrations/{_names["registration"]}/attend", null)
            .IsStatus(200);
    }

    public async Task DisposeAsync()
    {
        _visitors.ForEach(it => it.Dispose());
        await (_receiver?.DisposeAsync() ?? ValueTask.CompletedTask);
    }

    /// <summary>A key of the centre's leader with one permission.</summary>
    internal async Task<Asking> IssueKeyWith(string permission) =>
        new(
            permission,
            (await gateway.IssueKeyFor(_names["home"], "leader", permission)).Key,
            "",
            _names["home"],
            null
        );

    /// <summary>The words for the secrets in a response.</summary>
    internal async Task<string> FindVisibleSecrets(Asking who, string request)
    {
        if (who.Code is null && request.Contains("{code}", StringComparison.Ordinal))
        {
            return AccessTable.Nothing; // without a private link there is nothing to open
        }

        var (method, path) = request.Split(' ') is [var first, var second]
            ? (first, second)
            : throw new ArgumentException($"no request: {request}");
        path = PathOf(who, path);
        using HttpRequestMessage message = new(new(method), path);
        if (who.Key is not null)
        {
            message.Headers.Authorization = new AuthenticationHeaderValue("Bearer", who.Key);
        }

        if (who.Cookies.Length > 0 && !path.StartsWith("/v1", StringComparison.Ordinal))
        {
            message.Headers.Authorization = null;
            message.Headers.Add("Cookie", who.Cookies);
        }

        if (method != "GET")
        {
            message.Headers.Add("If-Match", "*");
            message.Content = Client.Raw("{}"); // changes nothing, and returns what would be changed
        }

        using var response = await gateway.Public.Http.SendAsync(message, HttpCompletionOption.ResponseHeadersRead);
        Assert.True(
            (int)response.StatusCode is < 500 and not 429 and not 400,
            $"{who.Name}, {request}: {response.StatusCode}"
        );
        if (response.Content.Headers.ContentType?.MediaType == "text/event-stream")
        {
            return AccessTable.Nothing; // endless, and begins with what happens next
        }

        var text = TextOf(await response.Content.ReadAsByteArrayAsync());
        return Together(
            secrets.Where(it => text.Contains(it.Secret, StringComparison.Ordinal)).Select(it => it.Word).ToHashSet()
        );
    }

    /// <summary>A path of the table with the ids of this story.</summary>
    internal string PathOf(Asking who, string path) =>
        Placeholder()
            .Replace(path, match => match.Groups[1].Value switch
                {
                    "self" => who.Self,
                    "code" => who.Code!,
                    var name => _names[name],
                });

    /// <summary>The words as a cell of the table has them.</summary>
    internal static string Together(IReadOnlySet<string> words) =>
        string.Join(", ", secrets.Select(it => it.Word).Where(words.Contains)) is { Length: > 0 } cell
            ? cell
            : AccessTable.Nothing;

    /// <summary>The text of a response; of Word's files that of all their parts.</summary>
    private static string TextOf(byte[] body)
    {
        if (body is not [(byte)'P', (byte)'K', ..])
        {
            return Encoding.UTF8.GetString(body);
        }

        using ZipArchive file = new(new MemoryStream(body));
        StringBuilder text = new();
        foreach (var part in file.Entries)
        {
            using StreamReader reader = new(part.Open());
            text.Append(reader.ReadToEnd());
        }

        return text.ToString();
    }

    private async Task<string> Create(string path, object body) =>
        (await gateway.Operator.Post(path, body)).IsStatus(201).Text("id");

    private async Task CreatePerson()
    {
        _names["person"] = await Create(
            "/v1/persons",
            new { name = "Karianne Fjell", email = "karianne.fjell@senteret.example" }
        );
        await gateway
            .Operator.Put($"/v1/centres/{_names["home"]}/staff/{_names["person"]}", new { role = "editor" })
            .IsStatus(200);
    }

    private async Task CreateDrafts()
    {
        var (home, declined) = (_names["home"], _names["declined"]);
        var picture = await gateway.Operator.Send(
            "POST",
            $"/v1/pictures?owner={home}&alt=Utkastet",
            new ByteArrayContent(Drawings.Png(8, 6)) { Headers = { ContentType = new("image/png") } }
        );
        _names["picture"] = picture.IsStatus(201).Text("id");
        var file = await gateway.Operator.Send(
            "POST",
            $"/v1/files?owner={home}&name=Utkastet.pdf",
            new ByteArrayContent(Papers.Pdf("Utkastet")) { Headers = { ContentType = new("application/pdf") } }
        );
        _names["file"] = file.IsStatus(201).Text("id");
        _names["draft"] = await Create(
            "/v1/updates",
            new
            {
                owner = home,
                inviteCentres = new[] { declined },
                picture = _names["picture"],
                files = new[] { _names["file"] },
                material = new { kind = "report" },
                texts = ExampleItems.InBokmal("Utkastet til en sak", "Tekst."),
            }
        );
        var recommended = new { items = new[] { new { text = "Utkastet", name = "Klinikken" } } };
        await gateway.Operator.Put($"/v1/updates/{_names["draft"]}/recommendations", recommended, isNew).IsStatus(201);
        await gateway
            .Operator.Post($"/v1/updates/{_names["draft"]}/consents/{declined}", new { answer = "decline" })
            .IsStatus(200);
        var post = new { publish = false, texts = ExampleItems.InBokmal("Utkastet fra nettstedet", "") };
        await gateway.Operator.Put($"/v1/external-updates/{home}/Utkastet", post).IsStatus(201);
        await gateway.Operator.Put($"/v1/external-updates/{home}/post-17", post).IsStatus(201);
        var group = new { texts = ExampleItems.InBokmal("Kor", ""), publish = false };
        await gateway.Operator.Put($"/v1/external-offerings/{home}/Utkastet", group).IsStatus(201);
        var evening = new
        {
            title = "Quiz",
            starts = later,
            ends = later.AddHours(1),
            publish = false,
        };
        await gateway.Operator.Put($"/v1/external-activities/{home}/Utkastet", evening).IsStatus(201);
        _names["deleted"] = (await RunningGateway.Draft(gateway.Operator, home, "Utkastet som ble slettet")).Text("id");
        using var editor = await Visitor.SignInAt(gateway, home);
        await editor.Open($"/desk/{home}/saker/{_names["deleted"]}/fjern");
        await editor.Press("Slett utkastet");
        _names["proposed"] = await Create(
            "/v1/activities",
            new
            {
                owner = home,
                kind = "course",
                title = "Utkastet til et kurs",
                format = "digital",
                starts = later,
                ends = later.AddHours(1),
                organisers = new[] { declined },
                partners = new[] { new { id = _names["partner"], role = "speaker" } },
                pools = new { digital = new { } },
            }
        );
        var edit = new { summary = "Endret etter invitasjonen." };
        await gateway.Operator.Patch($"/v1/activities/{_names["proposed"]}", edit, IfMatch.Any).IsStatus(200);
        await gateway
            .Operator.Post($"/v1/activities/{_names["proposed"]}/organisers/{declined}/leave", null)
            .IsStatus(200);
        _names["offering"] = await Create(
            "/v1/offerings",
            new
            {
                owner = home,
                kind = "drop-in",
                access = "walk-in",
                texts = ExampleItems.InBokmal("Utkastet til et tilbud", ""),
            }
        );
    }

    /// <summary>A joint response that is being written.</summary>
    private async Task<string> CreateResponse(string name, string text)
    {
        _names[name] = await Create("/v1/consultations", ExampleItems.Consultation(_names["home"]));
        var path = $"/v1/consultations/{_names[name]}";
        await gateway.Operator.Post($"{path}/open", null).IsStatus(200);
        await gateway
            .Operator.Post(
                $"{path}/response",
                new
                {
                    lead = _names["home"],
                    centres = Array.Empty<string>(),
                    quorum = new { atLeast = 1, ifMissed = "do-not-submit" },
                    sections = new[] { new { title = "En", text } },
                }
            )
            .IsStatus(201);
        await gateway.Operator.Post($"{path}/response/sections/1/comments", new { text }).IsStatus(201);
        await gateway
            .Operator.Post(
                $"{path}/response/sections/1/amendments",
                new
                {
                    basedOn = 1,
                    from = 0,
                    to = 2,
                    replacement = text,
                }
            )
            .IsStatus(201);
        return path;
    }

    /// <summary>A joint response whose text was corrected before it was submitted.</summary>
    private async Task CreateSubmitted()
    {
        var path = $"{await CreateResponse("submitted", "Uredigert mening.")}/response";
        await gateway.Operator.Post($"{path}/amendments/1/reject", new { reason = "Nei" }).IsStatus(200);
        await gateway.Operator.Post($"{path}/comments/1/resolve", null).IsStatus(200);
        var version = (await gateway.Operator.Get($"{path}/sections/1")).Tag!;
        await gateway
            .Operator.Put($"{path}/sections/1", new { title = "En", text = "Rettet mening." }, ("If-Match", version))
            .IsStatus(200);
        var leader = await gateway.CreatePersonFor(_names["home"], "leader");
        await leader.Post($"{path}/signing", null).IsStatus(200);
        var hash = (await leader.Get($"{path}/sections/1")).Text("hash");
        await leader
            .Put(
                $"{path}/verdicts/{_names["home"]}",
                new { verdict = "sign", read = new[] { new { section = 1, hash } } }
            )
            .IsStatus(200);
        _names["hash"] = (await leader.SubmitAndSend(path, new { channel = "regjeringen.no" })).Text("sha256");
    }

    /// <summary>
    /// An activity with somebody who signed up and somebody who signed off again, both with a private link.
    /// </summary>
    private async Task<(string Participant, string Left, string? Key)> CreateActivity()
    {
        var seat = await gateway.CreatePersonFor(_names["elsewhere"], "reader");
        var starts = TestClock.Now.AddDays(1);
        _names["activity"] = await Create(
            "/v1/activities",
            new
            {
                owner = _names["home"],
                kind = "course",
                title = "Kurs",
                format = "physical",
                starts,
                ends = starts.AddHours(1),
                organisers = new[] { _names["declined"], _names["left"] },
                partners = new[] { new { id = _names["partner"], role = "commissioner" } },
                pools = new { physical = new { capacity = 10 } },
            }
        );
        var path = $"/v1/activities/{_names["activity"]}";
        await gateway.Operator.Post($"{path}/organisers/{_names["declined"]}/leave", null).IsStatus(200);
        await gateway.Operator.Post($"{path}/organisers/{_names["left"]}/accept", null).IsStatus(200);
        await gateway.Operator.Post($"{path}/confirm", null, IfMatch.Any).IsStatus(200);
        await gateway.Operator.Post($"{path}/open", null, IfMatch.Any).IsStatus(200);
        await seat.Post($"{path}/registrations", new { mode = "physical" }).IsStatus(201);
        using var participant = await SignUp("Perolav Strand", "perolav@senteret.example");
        _replacedCode = CodeOf(participant);
        await participant.Press("Lag ny lenke");
        using var left = await SignUp("Olaug Vik", "olaug@senteret.example");
        await left.Press("Meld meg av");
        _names["registration"] = (await gateway.Operator.Get($"{path}/registrations"))
            .Items.First(it => it.ToString().Contains("Perolav Strand", StringComparison.Ordinal))
            .GetProperty("id")
            .GetString()!;
        await CreateMinutes(path);
        return (CodeOf(participant), CodeOf(left), seat.Key);
    }

    private async Task<Visitor> SignUp(string name, string contact)
    {
        Visitor visitor = new(gateway.Public.Http.BaseAddress!);
        await visitor.Open($"/pamelding/{_names["activity"]}");
        await visitor.Press("Meld meg på", ("navn", name), ("kontakt", contact), ("merknad", "Penicillinallergi"));
        return visitor;
    }

    private static string CodeOf(Visitor visitor) => visitor.Path.Split('/')[3];

    /// <summary>Minutes and notes, corrected after the first version.</summary>
    private async Task CreateMinutes(string path)
    {
        await gateway
            .Operator.Put($"{path}/minutes", new { title = "Referat", text = "Uredigert referat." }, isNew)
            .IsStatus(201);
        await gateway
            .Operator.Put($"{path}/minutes", new { title = "Referat", text = "Rettet referat." }, ("If-Match", "\"1\""))
            .IsStatus(200);
        await gateway
            .Operator.Put($"{path}/groupwork/1", new { question = "Uredigert spørsmål?" }, isNew)
            .IsStatus(201);
        await gateway
            .Operator.Put($"{path}/groupwork/1", new { question = "Hva er mulig?" }, ("If-Match", "\"1\""))
            .IsStatus(200);
        await gateway
            .Operator.Put($"{path}/groupwork/1/tables/1", new { notes = "Uredigert notat." }, isNew)
            .IsStatus(201);
        await gateway
            .Operator.Put($"{path}/groupwork/1/tables/1", new { notes = "Rettet notat." }, ("If-Match", "\"1\""))
            .IsStatus(200);
    }

    /// <summary>
    /// An activity whose texts were corrected before its report, and an update that was corrected before its
    /// publication.
    /// </summary>
    private async Task CreateCorrected()
    {
        _names["reported"] = await Create(
            "/v1/activities",
            ExampleItems.Activity(_names["home"], title: "Fjorårets kurs", format: "digital", period: "2020-01")
        );
        var path = $"/v1/activities/{_names["reported"]}";
        await gateway.Operator.Post($"{path}/confirm", null, IfMatch.Any).IsStatus(200);
        await CreateMinutes(path);
        await gateway.Operator.Post($"{path}/hold", null, IfMatch.Any).IsStatus(200);
        await gateway.Operator.Post($"{path}/report", null, IfMatch.Any).IsStatus(200);

        _names["corrected"] = (await RunningGateway.Draft(gateway.Operator, _names["home"], "Uredigert sak")).Text(
            "id"
        );
        var updatePath = $"/v1/updates/{_names["corrected"]}";
        await gateway
            .Operator.Patch(updatePath, new { texts = ExampleItems.InBokmal("Rettet sak", "") }, IfMatch.Any)
            .IsStatus(200);
        await gateway.Operator.Post($"{updatePath}/publish", null, IfMatch.Any).IsStatus(200);
    }

    /// <summary>What operations need that show none of this.</summary>
    private async Task CreateOthers()
    {
        _receiver = await Receiver.Start();
        _names["webhook"] = await Create(
            "/v1/webhooks",
            new { url = _receiver.Address(), organisation = _names["home"] }
        );
        _names["source"] = await Create(
            $"/v1/centres/{_names["home"]}/sources",
            new { address = _receiver.Address(), label = "Nettsiden" }
        );
        _names["export"] = (await gateway.Public.Get("/v1/export?limit=100"))
            .Items.Last()
            .GetProperty("address")
            .GetString()!;
        _names["page"] = gateway.UniqueName("side");
        await gateway
            .Operator.Put(
                $"/v1/pages/{_names["page"]}",
                new { texts = ExampleItems.InBokmal("Om oss", "Tekst.") },
                isNew
            )
            .IsStatus(201);
    }

    private async Task<ImmutableArray<Asking>> CreateAllCallers(string participant, string left, string? key)
    {
        var home = _names["home"];
        return
        [
            await SignInLeader("own leader", home),
            await SignInLeader("leader elsewhere", _names["elsewhere"]),
            await SignInLeader("declined centre", _names["declined"]),
            await SignInLeader("partner", _names["partner"]),
            await CreateRemoved(),
            (await IssueKeyWith("webhooks.read")) with
            {
                Name = "key for webhooks",
            },
            new("participant", key, "", home, participant),
            new("old link", null, "", home, left),
            new("public", null, "", home, null),
        ];
    }

    private async Task<Asking> SignInLeader(string name, string organisation)
    {
        var visitor = await Visitor.SignInAt(gateway, organisation, "leader");
        _visitors.Add(visitor);
        return new(
            name,
            (await gateway.CreatePersonFor(organisation, "leader")).Key,
            visitor.Cookies,
            organisation,
            null
        );
    }

    /// <summary>Somebody who was a leader, with the key and the session of that time.</summary>
    private async Task<Asking> CreateRemoved()
    {
        var staying = await CreateStaff();
        var leader = await SignInLeader("removed colleague", _names["home"]);
        foreach (var person in (await CreateStaff()).Except(staying))
        {
            await gateway.Operator.Delete($"/v1/centres/{_names["home"]}/staff/{person}").IsStatus(204);
        }

        return leader;
    }

    private async Task<string[]> CreateStaff() =>
        [
            .. (await gateway.Operator.Get($"/v1/centres/{_names["home"]}/staff?limit=100")).Items.Select(it =>
                it.GetProperty("person").GetString()!
            ),
        ];

    [GeneratedRegex(@"\{([a-z]+)\}")]
    private static partial Regex Placeholder();
}
