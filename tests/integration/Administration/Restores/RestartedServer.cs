using System.Net.Http.Json;
using System.Text;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Api.Site.Outages;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Notifications;
using NetworkBackend.Shared.Deadlines;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Tests.Files;
using NetworkBackend.Tests.Pictures;
using NetworkBackend.Tests.Requests;

namespace NetworkBackend.Tests.Restores;

/// <summary>
/// One installation that is stopped, copied, restored and started at other times. It doubts its clock as a real one
/// does.
/// </summary>
internal sealed class RestartedServer(FreshDatabase database) : IAsyncDisposable
{
    private Run? _run;
    private Func<Task>? _putBack;

    public JumpingClock Clock { get; } = new();

    /// <summary>Applies from the next start.</summary>
    public bool NoMailSignIn { get; set; }

    /// <summary>While this file exists, the server holds back e-mail, webhooks and polls.</summary>
    public string HoldFile => Path.Combine(database.Folder, "hold");

    public RunningGateway Gateway => _run!;

    public string Log => File.ReadAllText(LogFile);

    private string LogFile => Path.Combine(database.Folder, DataFiles.Erased);

    public static async Task<RestartedServer> Start(DatabaseKind kind)
    {
        RestartedServer server = new(await Databases.CreateWithSchema(kind));
        await server.Begin(isRestored: false);
        return server;
    }

    public T Service<T>()
        where T : notnull => Gateway.Services.GetRequiredService<T>();

    /// <summary>So many days after the day on which it first started.</summary>
    public static string Day(int days) => $"{Oslo.DayOf(TestClock.OrdinaryDay).AddDays(days):O}";

    public async Task BackUp()
    {
        await Stop();
        _putBack = await ErasedStory.Copy(database);
        await Begin(isRestored: false);
    }

    public async Task Restore(TimeSpan later = default)
    {
        await Service<ErasureLog>().WriteMissingEntries(default);
        await Stop();
        await _putBack!();
        Clock.Jump(later);
        await Begin(isRestored: true);
    }

    /// <summary>Goes back as a snapshot does, and returns the <c>erased.log</c> that is lost.</summary>
    public async Task<string> RestoreWithoutErasures()
    {
        await Service<ErasureLog>().WriteMissingEntries(default);
        await Stop();
        var erasures = Log;
        File.Delete(LogFile);
        await _putBack!();
        await Begin(isRestored: true);
        return erasures;
    }

    /// <summary>Returns the step that puts the database and the logs back, and starts as usual.</summary>
    /// <param name="outage">How long that step takes.</param>
    public async Task<Func<Task>> TakeSnapshot(TimeSpan outage = default)
    {
        await Stop();
        var putBack = await ErasedStory.Copy(database);
        var logs = Directory.GetFiles(database.Folder, "*.log").ToDictionary(it => it, File.ReadAllBytes);
        await Begin(isRestored: false);
        return async () =>
        {
            await Stop();
            await putBack();
            foreach (var (file, content) in logs)
            {
                await File.WriteAllBytesAsync(file, content);
            }

            Clock.Jump(outage);
            await Begin(isRestored: false);
        };
    }

    public async Task RestartWithErasures(string erasures)
    {
        await Stop();
        await File.WriteAllTextAsync(LogFile, erasures);
        await Begin(isRestored: true);
    }

    /// <summary>Starts as a release that the database has not met, with this <c>erased.log</c>.</summary>
    public async Task Upgrade(string erasures)
    {
        var forget = Statement.Of($"DELETE FROM installation WHERE name = {SkippedRemovals.CheckedBy}");
        await Service<IEventStore>().Write([forget], Clock.GetUtcNow(), default);
        await Stop();
        await File.WriteAllTextAsync(LogFile, erasures);
        await Begin(isRestored: false);
    }

    public async Task Restart(TimeSpan later)
    {
        await Stop();
        Clock.Jump(later);
        await Begin(isRestored: false);
    }

    /// <summary>A write by the operator that has to succeed, to whichever version there is.</summary>
    public async Task<Reply> Do(string method, string path, object? body = null)
    {
        var reply = await Send();
        if (reply.Status == 428)
        {
            reply = await Send(IfMatch.Any);
        }

        if (reply.Status is 412 or 428)
        {
            var current = await Gateway.Operator.Get(path);
            reply = await Send(current is { Status: 200, Tag: { } tag } ? ("If-Match", tag) : ("If-None-Match", "*"));
        }

        Assert.True(reply.Status < 300, $"{method} {path}: {Encoding.UTF8.GetString(reply.Body)}");
        return reply;

        Task<Reply> Send(params (string, string)[] headers) =>
            Gateway.Operator.Send(method, path, body is null ? null : JsonContent.Create(body), headers);
    }

    /// <summary>Creates something, and returns its address.</summary>
    public async Task<string> Make(string list, object body) => $"{list}/{(await Do("POST", list, body)).Text("id")}";

    public async Task<string> ReadText(string path) => Encoding.UTF8.GetString((await Gateway.Operator.Get(path)).Body);

    public async Task<string> ReadState(string path) => (await Gateway.Operator.Get(path)).IsStatus(200).Text("state");

    public async Task<string> CreateActivity(string owner, int days, int seats = 10, params string[] organisers)
    {
        var activity = await Make(
            "/v1/activities",
            ExampleItems.Activity(
                owner,
                $"{Day(days)}T14:00",
                $"{Day(days)}T16:00",
                "Fagdag",
                kind: "seminar",
                seats: seats,
                place: "Hamar",
                organisers: organisers
            )
        );
        foreach (var step in organisers.Select(it => $"organisers/{it}/accept").Append("confirm").Append("open"))
        {
            await Do("POST", $"{activity}/{step}");
        }

        return activity;
    }

    public Task<string> Enter(string activity, string name) =>
        Make(
            $"{activity}/registrations",
            new
            {
                mode = "physical",
                name,
                email = $"{name}@example.org",
            }
        );

    public Task<string> CreateOffering(string owner) =>
        Make(
            "/v1/offerings",
            new
            {
                owner,
                publish = true,
                kind = "drop-in",
                access = "walk-in",
                town = "Hamar",
                times = Daily,
                price = "20 kroner",
                texts = ExampleItems.InBokmal("Vaffeltreff", "Vi har kaffe."),
            }
        );

    public async Task<string> UploadPicture(string owner) =>
        (await Upload("pictures", $"owner={owner}&alt=")).IsStatus(201).Text("id");

    public async Task<Reply> Upload(string list, string query)
    {
        using ByteArrayContent file = new(list == "files" ? Papers.Pdf("Rapport") : Drawings.UniquePng());
        file.Headers.ContentType = new(list == "files" ? "application/pdf" : "image/png");
        return await Gateway.Operator.Send("POST", $"/v1/{list}?{query}", file);
    }

    public static object[] Daily { get; } =
    [
        new
        {
            days = "mon tue wed thu fri sat sun".Split(),
            starts = "12:00",
            ends = "14:00",
        },
    ];

    /// <summary>Does what the clock has made due for an activity.</summary>
    public Task Wake(string activity) =>
        Service<IGrainFactory>().Activity(new(activity.Split('/')[^1])).RunDueWork(default);

    /// <summary>Sends what is due, and returns the subjects that somebody has got since the last start.</summary>
    public async Task<string[]> SendMailAndReadSubjects(string name)
    {
        await Service<MailWriters>().QueuePersonalMails(default);
        await Waiting.Until(async () =>
        {
            await Service<IGrainFactory>().Mailer.SendQueuedMail(default);
            return (
                await Service<IReadModel>().Query($"SELECT type FROM mail", row => row.Text("type"), default)
            ).IsEmpty;
        });
        return
        [
            .. Gateway
                .MailRecorder.Sent.Where(it => it.RecipientAddress == $"{name}@example.org")
                .Select(it => it.Subject),
        ];
    }

    public async ValueTask DisposeAsync()
    {
        await Stop();
        await database.DisposeAsync();
    }

    private Task Begin(bool isRestored)
    {
        _run = new(database, Clock, isRestored, NoMailSignIn);
        return _run.InitializeAsync();
    }

    private async Task Stop()
    {
        if (_run is not null)
        {
            await _run.DisposeAsync();
            _run = null;
        }
    }

    private sealed class Run(FreshDatabase database, TimeProvider clock, bool isRestored, bool noMailSignIn)
        : RunningGateway
    {
        protected override SiloSettings Settings(SiloSettings usual) =>
            usual with
            {
                DataFolder = database.Folder,
                PostgresConnectionString = database.Options.PostgresConnectionString,
                JournalKey = database.Options.JournalKey,
                WasRestored = isRestored,
                HoldPath = Path.Combine(database.Folder, "hold"),
                IsMailSignInDisabled = noMailSignIn,
            };

        protected override void Add(IServiceCollection services) =>
            services
                .AddSingleton(clock)
                .AddSingleton(ClockLimits.Default)
                .AddSingleton(it => new DataHold(() => it.GetRequiredService<SiloSettings>().IsHeldBack));
    }
}
