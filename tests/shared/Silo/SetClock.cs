using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace NetworkBackend.Tests.Silo;

/// <summary>
/// Stands still at what a test sets. Timers are real, so a grain looks again after the time that is left until its
/// deadline.
/// </summary>
internal sealed class SetClock(DateTimeOffset now) : TimeProvider
{
    public DateTimeOffset Now { get; set; } = now;

    public override DateTimeOffset GetUtcNow() => Now;

    /// <summary>Makes a silo go by it.</summary>
    public void Set(IServiceCollection services) => services.Replace(ServiceDescriptor.Singleton<TimeProvider>(this));
}
