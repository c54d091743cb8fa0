using System.Collections.Concurrent;
using System.Reflection;
using System.Runtime.CompilerServices;
using NetworkBackend.Tests.Architecture;
using NetworkBackend.Tests.Faults;
using NetworkBackend.Tests.Gateway.Running;
using NetworkBackend.Tests.Storage;

namespace NetworkBackend.Tests.Running;

/// <summary>
/// Says which runs can change a test, so that deploy/test.sh repeats no other. The traits follow from the code that
/// the test calls, so nobody can forget one.
/// </summary>
internal static class DerivedTraits
{
    /// <summary>The trait's name. A test can have several values.</summary>
    public const string Name = "VariesBy";

    private const BindingFlags Declared =
        BindingFlags.Public
        | BindingFlags.NonPublic
        | BindingFlags.Instance
        | BindingFlags.Static
        | BindingFlags.DeclaredOnly;

    // What these call in turn says nothing about a test.
    private static readonly Type[] settings = [typeof(Trials), typeof(Databases), typeof(TestClock)];

    // These read the clock only to name some time in the future.
    private static readonly Type[] builders = [typeof(ExampleItems), typeof(TestIssuer)];
    private static readonly ConcurrentDictionary<MethodBase, MethodBase[]> callees = [];

    /// <summary>True if the run selects by these traits. Finding them takes seconds.</summary>
    public static bool AreWanted { get; } = Environment.GetEnvironmentVariable("NETWORK_TEST_TRAITS") == "1";

    /// <summary>
    /// Has <c>trials</c> for a test with a long form or a random seed, <c>database</c> for one that runs on either
    /// database, and <c>date</c> for one that reads the clock.
    /// </summary>
    public static List<string> ValuesFor(Type testClass, MethodInfo test)
    {
        var reached = Reach([test, .. DataSourcesOf(testClass, test), .. SetUpOf(testClass)]);
        var calls = reached.Where(it => !builders.Contains(it.DeclaringType)).SelectMany(CalleesOf);
        return [.. calls.Select(TraitValueOf).OfType<string>().Distinct()];
    }

    private static string? TraitValueOf(MethodBase method) =>
        (method.DeclaringType!.Name, method.Name) switch
        {
            (nameof(Trials), nameof(Trials.Size)) => "trials",
            (nameof(Trials), $"get_{nameof(Trials.Seed)}") => "trials",
            (nameof(Trials), $"get_{nameof(Trials.AreLong)}") => "trials",
            (nameof(Databases), $"get_{nameof(Databases.OfThisRun)}") => "database",
            (nameof(TestClock), $"get_{nameof(TestClock.Now)}") => "date",
            _ => null,
        };

    private static HashSet<MethodBase> Reach(IEnumerable<MethodBase> starts)
    {
        HashSet<MethodBase> reached = [];
        Stack<MethodBase> waiting = new(starts);
        while (waiting.TryPop(out var method))
        {
            if (!reached.Add(method))
            {
                continue;
            }

            foreach (var callee in CalleesOf(method))
            {
                waiting.Push(callee);
            }
        }

        return reached;
    }

    private static MethodBase[] CalleesOf(MethodBase method) => callees.GetOrAdd(method, ReadCallees);

    private static MethodBase[] ReadCallees(MethodBase method)
    {
        if (settings.Contains(method.DeclaringType))
        {
            return [];
        }

        var used = Code.Of(method).OfType<MemberInfo>().Where(it => IsTestCode(it.DeclaringType));
        var stateMachine = method.GetCustomAttribute<StateMachineAttribute>()?.StateMachineType;
        return [.. used.SelectMany(MethodsBehind).Concat(OverridesOf(stateMachine)).Distinct()];
    }

    /// <summary>An object's overrides count as called once it exists, and so does a static field's initialiser.</summary>
    private static IEnumerable<MethodBase> MethodsBehind(MemberInfo member) =>
        member switch
        {
            ConstructorInfo constructor => [constructor, .. OverridesOf(constructor.DeclaringType)],
            MethodBase method => [method],
            FieldInfo { IsStatic: true, DeclaringType.TypeInitializer: { } initialiser } => [initialiser],
            _ => [],
        };

    private static IEnumerable<MethodBase> OverridesOf(Type? type) =>
        type?.GetMethods(Declared).Where(it => it.IsVirtual) ?? [];

    /// <summary>What xunit runs to create a test class and its fixtures.</summary>
    private static IEnumerable<MethodBase> SetUpOf(Type type)
    {
        var constructors = type.GetConstructors();
        var fixtures = constructors.SelectMany(it => it.GetParameters()).Select(it => it.ParameterType);
        return [.. constructors.SelectMany(MethodsBehind), .. fixtures.Where(IsTestCode).SelectMany(SetUpOf)];
    }

    private static IEnumerable<MethodBase> DataSourcesOf(Type testClass, MethodInfo test) =>
        test.GetCustomAttributes()
            .SelectMany(attribute =>
                attribute switch
                {
                    MemberDataAttribute data => MethodsNamed(data.MemberType ?? testClass, data.MemberName),
                    OnDatabasesAttribute => OverridesOf(typeof(OnDatabasesAttribute)),
                    _ => [],
                }
            );

    private static IEnumerable<MethodBase> MethodsNamed(Type type, string name) =>
        type.GetMember(name, Declared)
            .Select(it => it is PropertyInfo property ? property.GetMethod! : it)
            .SelectMany(MethodsBehind);

    private static bool IsTestCode(Type? type) =>
        type?.Assembly.FullName?.StartsWith("NetworkBackend.Tests.", StringComparison.Ordinal) == true;
}
