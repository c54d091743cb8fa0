using System.Diagnostics;
using System.Text;
using NetworkBackend.Tests.Running;

namespace NetworkBackend.Tests.ExternalCalendars;

/// <summary>Debian's Radicale on a loopback port, with one calendar that needs no password.</summary>
internal sealed class RealRadicale : IAsyncDisposable
{
    private const string Program = "/usr/bin/radicale";

    private readonly string _folder = Directory.CreateTempSubdirectory("radicale-").FullName;

    /// <summary>Radicale closes each connection after its response, so none may be used twice.</summary>
    private readonly HttpClient _client = new(
        new SocketsHttpHandler { UseProxy = false, PooledConnectionLifetime = TimeSpan.Zero }
    );

    private Process? _server;

    public Uri CalendarAddress { get; } = new($"http://127.0.0.1:{Ports.Take()}/senteret/program/");

    /// <summary>Starts the server and creates the calendar, or skips the test if Radicale is missing.</summary>
    public async Task Start()
    {
        Skipping.Unless(File.Exists(Program), "Radicale is not installed");
        var settings = $"""
            [server]
            hosts = {CalendarAddress.Authority}
            [auth]
            type = none
            [rights]
            type = authenticated
            [storage]
            filesystem_folder = {_folder}/collections
            [logging]
            level = critical
            """;
        await File.WriteAllTextAsync($"{_folder}/config", settings);
        _server = Process.Start(Program, ["--config", $"{_folder}/config"]);
        await Waiting.Until(Responds);
        await Send(new("MKCOL"), "..");
        await Send(new("MKCALENDAR"), ".");
    }

    /// <summary>Stores the events of one UID, as a calendar program does.</summary>
    public Task Put(string name, params string[] events) =>
        Send(
            HttpMethod.Put,
            $"{name}.ics",
            new StringContent(PublishedCalendars.Google(events), Encoding.UTF8, "text/calendar")
        );

    public Task Delete(string name) => Send(HttpMethod.Delete, $"{name}.ics");

    public async ValueTask DisposeAsync()
    {
        if (_server is not null)
        {
            _server.Kill();
            await _server.WaitForExitAsync();
            _server.Dispose();
        }

        _client.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    private async Task<bool> Responds()
    {
        try
        {
            using var response = await _client.GetAsync(CalendarAddress);
            return true;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }

    private async Task Send(HttpMethod method, string path, HttpContent? content = null)
    {
        using HttpRequestMessage request = new(method, new Uri(CalendarAddress, path)) { Content = content };
        using var response = await _client.SendAsync(request);
        Assert.True(response.IsSuccessStatusCode, $"{method} {path}: {response.StatusCode}");
    }
}
