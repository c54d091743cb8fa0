using NetworkBackend.Callers;
using NetworkBackend.Journals;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Silo.Hosting;

namespace NetworkBackend.Silo.Demo;

/// <summary>
/// Gives each step of the demo network its own command id, so that repeated loads have no further effect.
/// </summary>
internal static class DemoSteps
{
    public const string CommandPrefix = "demo:";

    private const int Attempts = 10;
    private static readonly TimeSpan between = TimeSpan.FromSeconds(1);

    public static Command CommandFor(string step, string id) => new(Caller.System, $"{CommandPrefix}{step}:{id}", "");

    public static ImmutableArray<OrganisationId> ToOrganisationIds(IEnumerable<string>? ids) =>
        [.. (ids ?? []).Select(it => new OrganisationId(it))];

    public static void ThrowIfRefused<T>(Outcome<T> outcome)
    {
        StartRetry.ThrowIfCommandInProgress(outcome.Refusal);
        if (!outcome.Succeeded)
        {
            throw new SiloRefusedException($"The demo network could not be loaded: {outcome.Refusal.Detail}");
        }
    }

    /// <summary>
    /// Delivers the outbox messages of a demo item, with ten attempts in ten seconds at most. The outbox sweeper
    /// delivers the rest.
    /// </summary>
    public static async Task DeliverOutbox(IOutboxOwner grain, TimeProvider clock, CancellationToken cancellation)
    {
        for (var i = 0; i < Attempts && !await grain.DispatchOutbox(cancellation); i++)
        {
            await Task.Delay(between, clock, cancellation); // nothing signals when an unreachable grain is back; ends after ten attempts
        }
    }
}
