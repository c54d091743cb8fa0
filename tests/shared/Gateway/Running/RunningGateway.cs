using System.Collections.Immutable;
using System.Text.Json;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Api;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Site.Outages;
using NetworkBackend.Api.Start.Options;
using NetworkBackend.Notifications;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Gateway.Described;
using NetworkBackend.Tests.Silo;
using NetworkBackend.Tests.Storage;
using NetworkBackend.Web.Desk;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Tests.Gateway.Running;

/// <summary>
/// The whole application on a port of its own, with an empty database: SQLite, unless <c>NETWORK_TEST_DATABASE</c>
/// names PostgreSQL. Tests share it and make what they need under ids of their own.
/// </summary>
public partial class RunningGateway : IAsyncLifetime
{
    private static readonly SemaphoreSlim describing = new(1);
    private static JsonElement? described;
    private readonly string _folder = Directory.CreateTempSubdirectory("gateway-").FullName;
    private WebApplication? _app;
    private FreshDatabase? _postgres;
    private int _made;

    internal Client Public { get; private set; } = null!;

    internal Client Operator { get; private set; } = null!;

    internal Description Description { get; private set; } = null!;

    internal IServiceProvider Services => _app!.Services;

    internal IEnumerable<RouteEndpoint> Endpoints =>
        ((IEndpointRouteBuilder)_app!).DataSources.SelectMany(source => source.Endpoints).OfType<RouteEndpoint>();

    /// <summary>The pages and forms of the desk.</summary>
    internal ImmutableArray<DeskPage> DeskPages => Services.GetRequiredService<DeskPages>().All;

    /// <summary>The address of an endpoint, with the names of its parameters.</summary>
    internal static string AddressOf(RouteEndpoint endpoint) =>
        Constraint().Replace(endpoint.RoutePattern.RawText!.TrimEnd('/'), "}");

    /// <summary>Everything that can be asked, e.g. <c>GET /v1/centres/{id}</c>.</summary>
    internal IEnumerable<(string Request, Operation Operation)> Requests =>
        from endpoint in Endpoints
        let operation = endpoint.Metadata.GetMetadata<Operation>()
        where operation is not null
        from method in endpoint.Metadata.GetMetadata<HttpMethodMetadata>()!.HttpMethods
        where method != "HEAD"
        select ($"{method} {AddressOf(endpoint)}", operation);

    [GeneratedRegex(@":[^}]*\}")]
    private static partial Regex Constraint();

    internal virtual GatewayOptions Options => new() { SignUpsPerMinute = 0, RejectionsPerMinute = 0 };

    /// <summary>What it has at its start; null for nothing.</summary>
    internal virtual string? DemoFile => null;

    /// <summary>Who says who somebody is.</summary>
    internal TestIssuer Staff { get; } = new("openid-configuration", "one", "two");

    /// <summary>Who says which organisation a machine is of.</summary>
    internal TestIssuer Machines { get; } = new("oauth-authorization-server", "one");

    /// <summary>What was sent by e-mail.</summary>
    internal RecordingPost MailRecorder { get; } = new();

    /// <summary>What the silo is started with, where that is not the usual.</summary>
    protected virtual SiloSettings Settings(SiloSettings usual) => usual;

    /// <summary>Puts services of the test's own in the place of others.</summary>
    protected virtual void Add(IServiceCollection services) { }

    public async Task InitializeAsync()
    {
        var builder = WebApplication.CreateSlimBuilder();
        Uri address = new($"http://127.0.0.1:{Ports.Take()}");
        builder.WebHost.UseUrls(address.AbsoluteUri);
        SiloSettings usual = new()
        {
            DataFolder = _folder,
            SourcesAllowLoopback = true,
            PublicAddress = address,
            DemoFile = DemoFile,
        };
        builder.AddTestSilo(await OnChosenDatabase(Settings(usual)));
        builder.Services.AddGateway((Options with { Issuers = await WriteIssuers() }).WithIssuers());
        builder.Services.AddSingleton<IMailSender>(MailRecorder);

        // It would make calls at times that no test chooses. Without its copy, every page is the real one, however slow
        // the machine is.
        builder.Services.Remove(
            builder.Services.Single(it =>
                !it.IsKeyedService && it.ImplementationType == typeof(OpeningHoursCopyService)
            )
        );
        Add(builder.Services);
        var built = builder.Build();
        built.MapGateway();
        await built.StartOrDispose(() => Begin(built));
        _app = built;
    }

    public async Task DisposeAsync()
    {
        await Staff.DisposeAsync();
        await Machines.DisposeAsync();
        if (_app is not null)
        {
            Public.Http.Dispose();
            await _app.StopAndDispose();
        }

        if (_postgres is not null)
        {
            await _postgres.DisposeAsync();
        }

        Directory.Delete(_folder, recursive: true);
    }

    private async Task<SiloSettings> OnChosenDatabase(SiloSettings settings)
    {
        var bringsItsOwn = settings.PostgresConnectionString is not null || settings.DataFolder != _folder;
        if (bringsItsOwn || Databases.Kinds.Contains(DatabaseKind.Sqlite))
        {
            return settings;
        }

        _postgres = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        return settings with
        {
            PostgresConnectionString = _postgres.Options.PostgresConnectionString,
            JournalKey = _postgres.Options.JournalKey,
        };
    }

    /// <summary>
    /// The API's description. All gateways have the same one, and each would need a second to make it.
    /// </summary>
    private static async Task<JsonElement> Describe(Client client)
    {
        await describing.WaitAsync();
        try
        {
            return described ??= (await client.Get("/openapi/v1.json")).Json;
        }
        finally
        {
            describing.Release();
        }
    }

    private async Task Begin(WebApplication running)
    {
        var started = await NetworkSilo.RunStartSteps(running.Services, CancellationToken.None);
        var handler = new SocketsHttpHandler { AllowAutoRedirect = false, UseCookies = false };
        var somebody = new Client(
            new(handler, disposeHandler: true) { BaseAddress = new(running.Urls.Single()) },
            null
        );
        Description = new(await Describe(somebody));
        Public = somebody.With(Description);
        Operator = Public.With((await File.ReadAllTextAsync(started.OperatorKeyFile)).Trim());
    }

    private async Task<string> WriteIssuers()
    {
        var file = Path.Combine(_folder, "issuers.json");
        await File.WriteAllTextAsync(
            file,
            $$"""
            [
              { "name": "staff", "issuer": "{{Staff.Address}}", "about": "persons", "audience": "https://network.example" },
              { "name": "machines", "issuer": "{{Machines.Address}}", "about": "organisations", "audience": "https://network.example", "scopePrefix": "network" }
            ]
            """
        );
        return file;
    }

    /// <summary>A name that no other test uses.</summary>
    internal string UniqueName(string stem) => $"{stem}-{Interlocked.Increment(ref _made)}";

    /// <summary>A new centre.</summary>
    internal async Task<string> CreateCentre(string kind = "local")
    {
        var id = UniqueName("centre");
        var reply = await Operator.Put($"/v1/centres/{id}", new { kind, name = id }, ("If-None-Match", "*"));
        Assert.Equal(201, reply.Status);
        return id;
    }

    /// <summary>A new network.</summary>
    internal async Task<string> CreateNetwork()
    {
        var id = UniqueName("network");
        var reply = await Operator.Put(
            $"/v1/networks/{id}",
            new { kind = "regional", name = id },
            ("If-None-Match", "*")
        );
        Assert.Equal(201, reply.Status);
        return id;
    }

    /// <summary>A new member organisation.</summary>
    internal async Task<string> CreateMember()
    {
        var id = UniqueName("member");
        var reply = await Operator.Put($"/v1/members/{id}", new { kind = "ngo", name = id }, ("If-None-Match", "*"));
        Assert.Equal(201, reply.Status);
        return id;
    }

    /// <summary>
    /// Somebody with a key for an organisation: with all permissions of the role, if no scopes are given.
    /// </summary>
    internal async Task<Client> IssueKeyFor(string organisation, string role, params string[] scopes)
    {
        var reply = await Operator.Post(
            "/v1/keys",
            scopes.Length == 0
                ? new
                {
                    label = "test",
                    organisation,
                    role,
                }
                : new
                {
                    label = "test",
                    organisation,
                    role,
                    scopes,
                }
        );
        Assert.Equal(201, reply.Status);
        return Public.With(reply.Text("key"));
    }

    /// <summary>A new person with a key for an organisation.</summary>
    internal async Task<Client> CreatePersonFor(string organisation, string role)
    {
        var person = (await Operator.Post("/v1/persons", new { name = UniqueName("Person") })).Text("id");
        Assert.Equal(200, (await Operator.Put($"/v1/centres/{organisation}/staff/{person}", new { role })).Status);
        var reply = await Operator.Post(
            "/v1/keys",
            new
            {
                label = "test",
                organisation,
                role,
                person,
            }
        );
        Assert.Equal(201, reply.Status);
        return Public.With(reply.Text("key"));
    }

    /// <summary>A draft of a centre, perhaps with other centres invited.</summary>
    internal static async Task<Reply> Draft(
        Client editor,
        string owner,
        string title = "Nytt",
        string[]? invite = null,
        string[]? topics = null
    )
    {
        var reply = await editor.Post("/v1/updates", DraftBody(owner, title, invite, topics));
        Assert.Equal(201, reply.Status);
        return reply;
    }

    internal static object DraftBody(
        string owner,
        string title = "Nytt",
        string[]? invite = null,
        string[]? topics = null
    ) => ExampleItems.Update(owner, title, inviteCentres: invite ?? [], topics: topics ?? []);

    /// <summary>A published update of a centre.</summary>
    internal static async Task<Reply> PublishUpdate(
        Client editor,
        string owner,
        string title = "Nytt",
        string[]? topics = null
    )
    {
        var draft = await Draft(editor, owner, title, topics: topics);
        var reply = await editor.Post($"/v1/updates/{draft.Text("id")}/publish", null, ("If-Match", draft.Tag!));
        Assert.Equal(200, reply.Status);
        return reply;
    }
}
