using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Tests.Running;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Gateway.Walking;

/// <summary>The examples in the API's description are what the story sends and is answered.</summary>
public class TheExamples
{
    /// <summary>With NETWORK_TEST_WRITE=1 they are written anew.</summary>
    [Fact, Trait("Size", "rest")]
    public async Task the_api_walkthrough_regenerates_the_examples_file()
    {
        Skipping.Unless(
            Environment.GetEnvironmentVariable("NETWORK_TEST_WRITE") == "1",
            "generated files are written only with NETWORK_TEST_WRITE=1"
        );

        AnotherDay gateway = new();
        await gateway.InitializeAsync();
        try
        {
            object telephone = new
            {
                kind = "telephone",
                target = "116 123",
                title = "Noen å snakke med",
                text = "Hele døgnet.",
                textInNynorsk = "Heile døgnet.",
            };
            object[] entries = [new { words = new[] { "rus", "alkohol" }, leadsTo = new[] { telephone } }];
            await gateway.Operator.Put("/v1/help-words", new { entries }, IfMatch.Any).IsStatus(200);
            RecordedExamples examples = new(gateway.Description);
            await new Story(
                gateway,
                new Walker(gateway, new(Role.Leader, true), "", examples),
                await Common.CreateIn(gateway)
            ).Walk();
            await MainJobExamples.Record(gateway, examples);

            // What the story has not: health, the day of a membership, which only operators say, and what another hub
            // sends.
            examples.Keep("getLive", null, await gateway.Public.Get("/health/live"));
            examples.Keep("acceptMembership", new { since = "2026-01-01" });
            examples.Keep("hearHub", "<rss version='2.0'>…</rss>");
            await File.WriteAllTextAsync(Path.Combine(Repository.Root, "api", "examples.json"), examples.ToString());
        }
        finally
        {
            await gateway.DisposeAsync();
        }
    }

    /// <summary>
    /// A gateway on which it is a Monday morning, so that the same doors are open whenever this runs.
    /// </summary>
    private sealed class AnotherDay : RunningGateway
    {
        protected override void Add(IServiceCollection services) =>
            services.Replace(
                ServiceDescriptor.Singleton(ProcessClock.StartingAt(new(2026, 3, 2, 9, 0, 0, TimeSpan.Zero)))
            );
    }
}
