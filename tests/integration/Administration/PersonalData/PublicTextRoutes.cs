using System.Text.Json;
using System.Text.Json.Nodes;

namespace NetworkBackend.Tests.PersonalData;

/// <summary>A text that a program sends.</summary>
/// <param name="IsPublic">The value of <c>reasonIsPublic</c>; null to omit it.</param>
internal sealed record Wording(string Text, bool? IsPublic = null);

/// <summary>The response to the request with the text, and the path at which the public would read the text.</summary>
internal sealed record SentWording(Reply Response, string PublicPath);

/// <summary>The requests by which a centre's program sends a text for the public.</summary>
internal sealed class PublicTextRoutes(Client program, string centre)
{
    public const string Day = "2099-03-04";

    private const string FirstDay = "2099-03-01";

    private static readonly string[] weekdayOfDay = ["wed"];
    private static readonly object[] times =
    [
        new
        {
            days = weekdayOfDay,
            starts = "12:00",
            ends = "14:00",
        },
    ];

    private int _lastId;

    /// <summary>The closings come last, because the items of a closed day show its reason too.</summary>
    public static Dictionary<string, Func<PublicTextRoutes, Wording, Task<SentWording>>> Reasons { get; } =
        new()
        {
            ["cancelled activity"] = (it, wording) => it.Reshape(new { to = "cancelled" }, wording),
            ["moved activity"] = (it, wording) => it.Reshape(new { starts = $"{Day}T17:00" }, wording),
            ["dropped day of a course"] = (it, wording) => it.DropDayOfCourse(wording),
            ["patched activity"] = (it, wording) => it.PatchActivity(wording),
            ["external activity"] = (it, wording) => it.MoveExternalActivity(wording),
            ["new offering"] = (it, wording) => it.PostOffering(wording),
            ["replaced offering"] = (it, wording) => it.PutOffering(wording),
            ["patched offering"] = (it, wording) => it.PatchOffering(wording),
            ["date of an offering"] = (it, wording) => it.CancelDate(wording),
            ["external offering"] = (it, wording) => it.CancelExternalDate(wording),
            ["replaced hours"] = (it, wording) => it.PutHours(wording),
            ["patched hours"] = (it, wording) => it.PatchHours(wording),
            ["closing"] = (it, wording) => it.Close(wording),
            ["closing that cancels an activity"] = (it, wording) => it.CloseAndCancel(wording),
        };

    public Client Program => program;

    public string Centre => centre;

    public string Hours => $"/v1/centres/{centre}/hours";

    /// <summary>A new centre with opening hours.</summary>
    public static async Task<PublicTextRoutes> Create(RunningGateway gateway)
    {
        var id = await gateway.CreateCentre();
        var editor = await gateway.IssueKeyFor(id, "editor");
        PublicTextRoutes routes = new(editor, id);
        await editor.Put(routes.Hours, new { visits = "walk-in", times }, ("If-None-Match", "*")).IsStatus(201);
        return routes;
    }

    /// <summary>The fields with a reason, and with its flag if it has one.</summary>
    public static JsonObject WithReason(object fields, Wording wording)
    {
        var body = JsonSerializer.SerializeToNode(fields)!.AsObject();
        body["reason"] = wording.Text;
        if (wording.IsPublic is { } isPublic)
        {
            body["reasonIsPublic"] = isPublic;
        }

        return body;
    }

    /// <summary>The field <c>exceptions</c>, which cancels <see cref="Day"/>.</summary>
    public static JsonObject[] CancelledDay(Wording wording) => [WithReason(new { date = Day }, wording)];

    public static IEnumerable<string> StringsIn(JsonElement json) =>
        json.ValueKind switch
        {
            JsonValueKind.Object => json.EnumerateObject().SelectMany(it => StringsIn(it.Value)),
            JsonValueKind.Array => json.EnumerateArray().SelectMany(StringsIn),
            JsonValueKind.String => [json.GetString()!],
            _ => [],
        };

    public static string PathOfOffering(Reply reply) => $"/v1/offerings/{reply.Text("id")}";

    public Task<Reply> SendOffering(int externalId, JsonObject[] exceptions) =>
        program.Put(
            $"/v1/external-offerings/{centre}/{externalId}",
            new
            {
                texts = ExampleItems.InBokmal($"Kafé {externalId}", "Kaffe og prat."),
                town = "Hamar",
                from = FirstDay,
                times,
                exceptions,
            }
        );

    /// <summary>Returns its path.</summary>
    public Task<string> CreateActivity(string language = "nb") => SendNewActivity(Evening("18:00", language));

    private static object Evening(string starts, string language = "nb") =>
        new
        {
            title = "Spillkveld",
            language,
            place = "Hamar",
            starts = $"{Day}T{starts}",
            ends = $"{Day}T20:00",
        };

    private async Task<string> SendNewActivity(object body)
    {
        _lastId++;
        var created = await SendLastActivity(body).IsStatus(201);
        return $"/v1/activities/{created.Text("id")}";
    }

    private Task<Reply> SendLastActivity(object body) =>
        program.Put($"/v1/external-activities/{centre}/{_lastId}", body);

    private async Task<string> CreateOffering()
    {
        _lastId++;
        return PathOfOffering(await SendOffering(_lastId, exceptions: []).IsStatus(201));
    }

    private async Task<SentWording> Reshape(object change, Wording wording)
    {
        var path = await CreateActivity();
        return new(await program.Post($"{path}/shape", WithReason(change, wording), IfMatch.Any), path);
    }

    private async Task<SentWording> DropDayOfCourse(Wording wording)
    {
        string[] days = [Day, "2099-03-11", "2099-03-18"];
        var course = new
        {
            title = "Kurs",
            kind = "course",
            place = "Hamar",
            starts = $"{days[0]}T18:00",
            ends = $"{days[^1]}T20:00",
            programme = days.Select(day => new
            {
                title = "Kurskveld",
                starts = $"{day}T18:00",
                ends = $"{day}T20:00",
            }),
        };
        var path = await SendNewActivity(course);
        var change = WithReason(new { days = new[] { new { day = days[1] } } }, wording);
        return new(await program.Post($"{path}/shape", change, IfMatch.Any), path);
    }

    private async Task<SentWording> PatchActivity(Wording wording)
    {
        var path = await CreateActivity();
        return new(await program.Patch(path, WithReason(new { starts = $"{Day}T17:00" }, wording), IfMatch.Any), path);
    }

    private async Task<SentWording> MoveExternalActivity(Wording wording)
    {
        var path = await CreateActivity();
        return new(await SendLastActivity(WithReason(Evening("17:00"), wording)), path);
    }

    private async Task<SentWording> PostOffering(Wording wording)
    {
        _lastId++;
        var offering = new
        {
            owner = centre,
            kind = "drop-in",
            access = "walk-in",
            publish = true,
            texts = ExampleItems.InBokmal($"Tur {_lastId}", "Vi går langs elva."),
            town = "Hamar",
            address = "Eksempelveien 2",
            from = FirstDay,
            times,
            exceptions = CancelledDay(wording),
        };
        var created = await program.Post("/v1/offerings", offering).IsStatus(201);
        return new(created, PathOfOffering(created));
    }

    private async Task<SentWording> PutOffering(Wording wording)
    {
        var path = await CreateOffering();
        var stored = await program.Get(path).IsStatus(200);
        var body = JsonNode.Parse(stored.Body)!;
        body["exceptions"] = JsonSerializer.SerializeToNode(CancelledDay(wording));
        return new(await program.Put(path, body, IfMatch.Any), path);
    }

    private async Task<SentWording> PatchOffering(Wording wording)
    {
        var path = await CreateOffering();
        return new(await program.Patch(path, new { exceptions = CancelledDay(wording) }, IfMatch.Any), path);
    }

    private async Task<SentWording> CancelDate(Wording wording)
    {
        var path = await CreateOffering();
        return new(await program.Put($"{path}/dates/{Day}", WithReason(new { }, wording), IfMatch.Any), path);
    }

    private async Task<SentWording> CancelExternalDate(Wording wording)
    {
        var path = await CreateOffering();
        return new(await SendOffering(_lastId, CancelledDay(wording)), path);
    }

    private async Task<SentWording> PutHours(Wording wording)
    {
        var hours = new
        {
            visits = "walk-in",
            times,
            exceptions = CancelledDay(wording),
        };
        return new(await program.Put(Hours, hours, IfMatch.Any), Hours);
    }

    private async Task<SentWording> PatchHours(Wording wording) =>
        new(await program.Patch(Hours, new { exceptions = CancelledDay(wording) }, IfMatch.Any), Hours);

    private async Task<SentWording> Close(Wording wording) =>
        new(await program.Post($"{Hours}/close", WithReason(new { date = Day }, wording)), Hours);

    private async Task<SentWording> CloseAndCancel(Wording wording)
    {
        var path = await CreateActivity();
        var choices = new[] { new { item = path.Split('/')[^1], goesAhead = false } };
        return new(await program.Post($"{Hours}/close", WithReason(new { date = Day, choices }, wording)), path);
    }
}
