using System.Net.Http.Json;
using System.Text;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Tests.DeclaredTexts;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Networks;
using NetworkBackend.Tests.Pictures;

namespace NetworkBackend.Tests.Access.TakenOut;

/// <summary>A centre's leader at the desk and its program, who write marked texts, photos and files.</summary>
internal sealed class Authors(RunningGateway gateway, SmallNetwork network, Visitor staff) : IDisposable
{
    /// <summary>The search finds the texts by this word. Its page would repeat a marker in the query.</summary>
    public const string Clean = "kveldsprat";

    private int _photoCount;

    public RunningGateway Gateway => gateway;

    public SmallNetwork Network => network;

    public Visitor Staff => staff;

    public Client Program => network.Coordinator;

    public string Centre => network.Centre;

    public Markers Markers { get; } = new();

    public RouteReader Routes { get; } = new(gateway);

    /// <summary>The addresses of the marked photos' pixels, which cannot hold a word.</summary>
    public List<(string Place, string Address)> MarkedPhotos { get; } = [];

    /// <summary>Where the API describes the uploads.</summary>
    public List<string> MediaAddresses { get; } = [];

    public static async Task<Authors> Start(RunningGateway gateway)
    {
        var network = await SmallNetwork.Start(gateway);
        Authors authors = new(gateway, network, await Visitor.SignInAt(gateway, network.Centre, "leader"));
        authors.Routes.Ids.AddRange([network.Centre, network.Id, network.Member]);
        return authors;
    }

    private static byte[] Pdf(string words) => Encoding.ASCII.GetBytes($"%PDF-1.4\n% {words}\n");

    public void Dispose() => staff.Dispose();

    public string Mark(string place) => $"{Clean} {Markers.For(place)}";

    /// <summary>Pixels that no other photo has.</summary>
    public byte[] NewPhoto() => Drawings.Png(64 + (2 * _photoCount++), 64);

    public async Task<string> UploadPhoto(string alt = Clean, string? owner = null)
    {
        var path = $"/v1/pictures?owner={owner ?? Centre}&alt={Uri.EscapeDataString(alt)}";
        var editor = owner is null ? Program : network.Municipality;
        ByteArrayContent pixels = new(NewPhoto());
        var stored = await editor.Send("POST", path, pixels, ("Content-Type", "image/png")).IsStatus(201);
        return stored.Text("id");
    }

    public async Task<string> UploadMarkedPhoto(string place, string? owner = null)
    {
        var id = await UploadPhoto(Mark(place), owner);
        MediaAddresses.Add($"/v1/pictures/{id}");
        MarkedPhotos.Add((place, $"/pictures/{id}-480.jpg"));
        return id;
    }

    public async Task<string> UploadFile(string words, string? replaces = null)
    {
        var query = replaces is null ? "" : $"&replaces={replaces}";
        var path = $"/v1/files?owner={Centre}&name={Uri.EscapeDataString(words)}.pdf{query}";
        ByteArrayContent file = new(Pdf(words));
        var stored = await Program.Send("POST", path, file, ("Content-Type", "application/pdf")).IsStatus(201);
        MediaAddresses.Add($"/v1/files/{stored.Text("id")}");
        return stored.Text("id");
    }

    public async Task<string> Create(string collection, object item)
    {
        var created = await Program.Post($"/v1/{collection}", item).IsStatus(201);
        Routes.Ids.Add(created.Text("id"));
        return created.Text("id");
    }

    /// <summary>Sends a request of the centre's program, which must succeed.</summary>
    public async Task Send(string method, string path, object? body = null)
    {
        using var json = body is null ? null : JsonContent.Create(body);
        var reply = await Program.Send(method, $"/v1/{path}", json, IfMatch.Any);
        if (reply.Status >= 300)
        {
            Assert.Fail($"{method} {path}: {reply.Said()}");
        }
    }

    /// <summary>Replaces the version that is there now.</summary>
    public async Task Put(string path, object body)
    {
        var current = await Program.Get($"/v1/{path}").IsStatus(200);
        await Program.Put($"/v1/{path}", body, ("If-Match", current.Tag!)).IsStatus(200);
    }

    public Task Patch(string path, object change) => Send("PATCH", path, change);

    public Task Revise(string update, string body) =>
        Patch($"updates/{update}", new { texts = ExampleItems.InBokmal("Nytt", body) });

    public async Task Save(string page, string button, params (string Name, object? Value)[] typed)
    {
        await staff.Open($"/desk/{Centre}/{page}");
        await staff.Press(button, typed);
        Assert.True(staff.Status == 200, $"{page} was not saved: {staff.Text}");
    }

    /// <summary>Presses the first button of a page that asks one question.</summary>
    public async Task Confirm(string page)
    {
        await staff.Open($"/desk/{Centre}/{page}");
        await Save(page, staff.Page.QuerySelector("main form button")!.TextContent.Trim());
    }

    public Task WaitForAnnouncement(string activity) =>
        Waiting.Until(() =>
            gateway.Services.GetRequiredService<IGrainFactory>().Activity(new(activity)).DispatchOutbox(default)
        );
}
