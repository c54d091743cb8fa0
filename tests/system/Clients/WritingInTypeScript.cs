using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Clients;

[Trait("Size", "long")]
public sealed class WritingInTypeScript(WritingInTypeScript.Compiled compiled)
    : IClassFixture<WritingInTypeScript.Compiled>
{
    [ClientFact(Generators.TypeScript)]
    public async Task a_generated_typescript_client_completes_the_readme_tour() =>
        Integrator.AssertTour(Generators.TypeScript, await compiled.By.Try("node", "tour.js"));

    /// <summary>By npm's standardwebhooks, which knows nothing of how a delivery was signed.</summary>
    [ClientFact(Generators.TypeScript)]
    public async Task the_standard_webhooks_library_verifies_deliveries_and_rejects_altered_ones() =>
        Assert.Equal(
            [
                "as it came: no.recoveryknutepunkt.update.published.v1",
                "changed: No matching signature found",
                "with another id: No matching signature found",
                "another secret: true",
                "by the old secret: no.recoveryknutepunkt.update.published.v1",
                "by the new secret: no.recoveryknutepunkt.update.published.v1",
                "what came before, by the new secret: No matching signature found",
            ],
            await compiled.By.Try("node", "webhook.js")
        );

    /// <summary>
    /// With a client by @hey-api/openapi-ts, which sends a file as it is only if the first type of the body says that
    /// it is one.
    /// </summary>
    [ClientFact(Generators.TypeScript)]
    public async Task a_client_generated_by_hey_api_uploads_a_picture()
    {
        await compiled.By.Run("node", "node_modules/@hey-api/openapi-ts/bin/run.js", "--silent");
        await compiled.By.Run("node", "node_modules/typescript/bin/tsc", "--exactOptionalPropertyTypes", "false");
        Assert.Equal(["uploaded: En prikk"], await compiled.By.Try("node", "picture.js"));
    }

    /// <summary>It has its own server, because the tour counts what the feeds have.</summary>
    [ClientFact(Generators.TypeScript)]
    public async Task a_generated_client_leads_a_response_while_one_party_answers_at_the_desk()
    {
        await using var program = await Integrator.Start(Generators.TypeScript);
        var script = Path.Combine(compiled.By.Folder, "response.js");
        using var leader = await SignInAsLeader(program.Server, "bikuben");

        var id = Assert.Single(await program.Try("node", script, "ask"));
        await SayYesTo("Vi støtter forslaget.");
        Assert.Equal(
            ["asked again: sagatun, bikuben", "can submit: false"],
            await program.Try("node", script, "correct", id)
        );
        await SayYesTo("Vi støtter forslagene.");

        Assert.Equal(
            ["kbt: sign", "bikuben: sign", "sagatun: sign-except Fristen er for kort."],
            await program.Try("node", script, "submit", id)
        );

        async Task SayYesTo(string text)
        {
            await leader.Open($"/desk/bikuben/svar/{id}");
            leader.Shows(text);
            await leader.Press("Gi svar", ("svar", "Sign"));
        }
    }

    private static async Task<Visitor> SignInAsLeader(Server server, string organisation)
    {
        const string role = "leader";
        using HttpClient http = new(new SocketsHttpHandler { UseProxy = false }) { BaseAddress = server.Address };
        Client operators = new(http, server.OperatorKey);
        var person = (await operators.Post("/v1/persons", new { name = "Kari Nordmann" })).Text("id");
        await operators.Put($"/v1/centres/{organisation}/staff/{person}", new { role }).IsStatus(200);
        var link = await operators.Post(
            "/v1/keys",
            new
            {
                label = "Kari",
                organisation,
                role,
                person,
                purpose = "sign-in-link",
            }
        );

        Visitor leader = new(server.Address);
        await leader.Open($"/logg-inn?kode={link.Text("key")}");
        await leader.Press("Logg inn");
        return leader;
    }

    /// <summary>
    /// The types that openapi-typescript makes, and all that uses them, compiled as strictly as can be.
    /// </summary>
    public sealed class Compiled : IAsyncLifetime
    {
        internal Integrator By { get; private set; } = null!;

        public async Task InitializeAsync()
        {
            // This comes first also where the tests are left out.
            if (Generators.AreHere(Generators.TypeScript))
            {
                By = await Integrator.Start(Generators.TypeScript);
                Directory.CreateSymbolicLink(
                    Path.Combine(By.Folder, "node_modules"),
                    Path.Combine(Generators.Installed(Generators.TypeScript), "node_modules")
                );
                await By.Follow("npx openapi-typescript");
                await By.Run("node", "node_modules/typescript/bin/tsc");
            }
        }

        public async Task DisposeAsync()
        {
            if (By is not null)
            {
                await By.DisposeAsync();
            }
        }
    }
}
