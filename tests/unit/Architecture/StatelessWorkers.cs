using System.Reflection;
using Orleans.Concurrency;

namespace NetworkBackend.Tests.Architecture;

/// <summary>
/// Unless it is reentrant, a stateless worker serves as many calls at a time as the machine has cores. Two calls that
/// wait for a commit would then stop all others.
/// </summary>
public class StatelessWorkers
{
    private static readonly Type[] all =
    [
        .. typeof(IReadModel).Assembly.GetTypes().Where(it => it.IsDefined(typeof(StatelessWorkerAttribute))),
    ];

    [Fact]
    public void the_check_finds_more_than_30_stateless_workers() => Assert.True(all.Length > 30);

    [Fact]
    public void every_stateless_worker_is_reentrant_or_declares_an_activation_limit() =>
        Assert.Empty(all.Where(it => !IsReentrant(it) && !HasLimit(it)).Select(it => it.Name));

    [Fact]
    public void a_non_reentrant_worker_does_not_use_the_event_store() =>
        Assert.Empty(
            from worker in all
            where !IsReentrant(worker) && FieldsOf(worker).Any(it => it.FieldType == typeof(IEventStore))
            select worker.Name
        );

    /// <summary>
    /// Calls would interleave on it, and each worker would have its own. What is worth keeping belongs in a singleton.
    /// </summary>
    [Fact]
    public void a_reentrant_worker_has_no_state() =>
        Assert.Empty(
            from worker in all
            where IsReentrant(worker)
            from field in FieldsOf(worker)
            where IsState(field)
            select $"{worker.Name}.{field.Name}"
        );

    private static bool IsReentrant(Type worker) => worker.IsDefined(typeof(ReentrantAttribute));

    private static bool HasLimit(Type worker) =>
        worker
            .CustomAttributes.Single(it => it.AttributeType == typeof(StatelessWorkerAttribute))
            .ConstructorArguments.Count > 0;

    private static FieldInfo[] FieldsOf(Type worker) =>
        worker.GetFields(
            BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly
        );

    /// <summary>
    /// Everything but the services of the constructor, whose fields the compiler names. A scoped service belongs to one
    /// activation.
    /// </summary>
    private static bool IsState(FieldInfo field) =>
        !field.Name.EndsWith(">P", StringComparison.Ordinal) || field.FieldType.IsAssignableTo(typeof(IScoped));
}
