using System.Collections.Concurrent;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using NetworkBackend.Tests.Storage;

namespace NetworkBackend.Tests.Silo;

/// <summary>
/// Databases with the demo network. It is loaded once for each kind and instant, and copied for each test.
/// </summary>
internal static class DemoDatabase
{
    private static readonly ConcurrentDictionary<
        (DatabaseKind, DateTimeOffset?),
        Lazy<Task<FreshDatabase>>
    > templates = [];

    /// <param name="kind">The kind of database.</param>
    /// <param name="loadedAt">
    /// When the demo was loaded, for a test that sets its own clock; null for the time of the test run.
    /// </param>
    public static async Task<FreshDatabase> Create(DatabaseKind kind, DateTimeOffset? loadedAt = null) =>
        await Databases.CreateCopyOf(
            await templates.GetOrAdd((kind, loadedAt), _ => new(() => Load(kind, loadedAt))).Value
        );

    private static async Task<FreshDatabase> Load(DatabaseKind kind, DateTimeOffset? loadedAt)
    {
        var template = await Databases.CreateWithSchema(kind);
        Databases.DisposeAtExit(template);
        var clock = loadedAt is { } instant ? new SteppingClock(instant) : TestClock.Provider;
        await using (
            await SiloHost.Start(template, SiloHost.DemoFile, services =>
                services.Replace(ServiceDescriptor.Singleton(clock))
            )
        )
        {
            await template.WaitForEmptyOutbox();
        }

        return template;
    }
}
