using System.Reflection;
using System.Runtime.CompilerServices;
using NetworkBackend.Centres;
using NetworkBackend.Imports;
using NetworkBackend.OpeningHours;
using NetworkBackend.Updates;
using Orleans.Concurrency;

namespace NetworkBackend.Tests.Architecture;

/// <summary>
/// A grain that waits for a call which comes back to it waits for itself. This follows the calls in the compiled code.
/// </summary>
/// <remarks>
/// That test does not evaluate <c>if</c> conditions, so it has an allowlist of cycles that appear in the code but
/// cannot happen at run time.
/// </remarks>
public class GrainCalls
{
    /// <summary>Calls that reach a grain of the caller's class, but never one that waits for them.</summary>
    private static readonly string[] harmless =
    [
        // The centre answers without waiting for its outbox.
        "HoursGrain calls ICentreGrain.ChangeContact",
        // The system's commands ask no centre whether it is closed, and the activity does not wait for its outbox.
        "CentreGrain calls IActivityCoOrganising.ApplyCentreClosure",
    ];

    /// <summary>The methods of grain interfaces, and those that implement them.</summary>
    private static readonly ILookup<MethodBase, MethodBase> implementations = (
        from grain in Concepts.GrainClasses
        from contract in grain.GetInterfaces()
        where contract.IsAssignableTo(typeof(IGrain))
        let map = grain.GetInterfaceMap(contract)
        from pair in map.InterfaceMethods.Zip(map.TargetMethods)
        select pair
    ).ToLookup(it => (MethodBase)it.First, it => (MethodBase)it.Second);

    private readonly Dictionary<MethodBase, MethodBase[]> _callees = [];

    [Fact, Trait("Size", "rest")]
    public void grain_calls_form_no_cycle_except_the_listed_harmless_ones()
    {
        var cycles =
            from grain in Concepts.GrainClasses
            where !grain.IsDefined(typeof(StatelessWorkerAttribute))
            from call in CallsOf(grain)
            where ComesTo(grain, call)
            select $"{grain.Name} calls {call.DeclaringType!.Name}.{call.Name}";

        Assert.All(cycles, it => Assert.Contains(it, harmless));
    }

    [Fact]
    public void the_cycle_check_follows_calls_through_other_grains()
    {
        var settle = typeof(IHoursGrain).GetMethod(nameof(IHoursGrain.ResolveContactConflict))!;
        var follow = typeof(IHoursGrain).GetMethod(nameof(IHoursGrain.ApplyContactChange))!;

        Assert.True(ComesTo(typeof(CentreGrain), settle));
        Assert.False(ComesTo(typeof(CentreGrain), follow));
        Assert.Contains(follow, CallsOf(typeof(CentreGrain)));
    }

    /// <summary>The import grain handles one post at a time, so no withdrawal lands in the middle of an import.</summary>
    [Theory]
    [InlineData(nameof(IUpdateMirroring.WithdrawRemovedPost)), InlineData(nameof(IUpdateMirroring.WithdrawPrivatePost))]
    public void a_websites_removal_passes_the_import_grain(string removal)
    {
        MethodBase call = typeof(IUpdateMirroring).GetMethod(removal)!;

        Assert.Contains(call, CallsOf(typeof(NewsImportGrain)));
        Assert.False(ComesTo(typeof(NewsImportGrain), call));
    }

    private static bool IsCallTo(Type grain, MethodBase method) =>
        implementations.Contains(method) && grain.IsAssignableTo(method.DeclaringType);

    private static bool IsExecute(MethodBase method) =>
        method is { Name: "Execute", DeclaringType.Namespace: "NetworkBackend.Shared.Journals" };

    /// <summary>Every command counts as waiting for the outbox, because its options are not evaluated.</summary>
    private static IEnumerable<MethodBase> OutboxDeliveryOf(Type? grain) =>
        grain?.GetTypeInfo().DeclaredMethods.Where(it => it.Name == "Deliver") ?? [];

    private static HashSet<MethodBase> Reachable(
        IEnumerable<MethodBase> first,
        Func<MethodBase, IEnumerable<MethodBase>> next
    )
    {
        HashSet<MethodBase> seen = [.. first];
        Queue<MethodBase> pending = new(seen);
        while (pending.TryDequeue(out var method))
        {
            foreach (var callee in next(method).Where(seen.Add))
            {
                pending.Enqueue(callee);
            }
        }

        return seen;
    }

    /// <summary>The calls that a grain makes to grains of other classes, also through its services.</summary>
    private IEnumerable<MethodBase> CallsOf(Type grain) =>
        Reachable(grain.GetRuntimeMethods(), Callees).Where(it => implementations.Contains(it) && !IsCallTo(grain, it));

    private bool ComesTo(Type grain, MethodBase call) =>
        Reachable([call], it => Callees(it).Concat(implementations[it])).Any(it => IsCallTo(grain, it));

    private MethodBase[] Callees(MethodBase method)
    {
        // Other assemblies call no grains.
        if (method.Module != typeof(GrainServices).Module)
        {
            return [];
        }

        if (!_callees.TryGetValue(method, out var found))
        {
            var stateMachine = method.GetCustomAttribute<StateMachineAttribute>()?.StateMachineType;
            var body = stateMachine?.GetTypeInfo().GetDeclaredMethod(nameof(IAsyncStateMachine.MoveNext)) ?? method;
            var called = Code.Of(body).OfType<MethodBase>().ToList();
            found = called.Any(IsExecute) ? [.. called, .. OutboxDeliveryOf(method.DeclaringType)] : [.. called];
            _callees[method] = found;
        }

        return found;
    }
}
