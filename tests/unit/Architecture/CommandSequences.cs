using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;

namespace NetworkBackend.Tests.Architecture;

/// <summary>Finds the methods in compiled code that can send one command after another.</summary>
/// <remarks>
/// A command is a grain's method that takes a <see cref="Command"/>. A step is a call or a delegate that leads to one.
/// Two steps count only if one can follow the other, so the arms of a <c>switch</c> do not, and a loop does. Conditions
/// are not evaluated, and a delegate counts where it is made: once, or as a loop if the next call is to LINQ.
/// </remarks>
internal sealed partial class CommandSequences
{
    private const BindingFlags Declared =
        BindingFlags.Public
        | BindingFlags.NonPublic
        | BindingFlags.Instance
        | BindingFlags.Static
        | BindingFlags.DeclaredOnly;

    private readonly MethodBase[] _methods;
    private readonly HashSet<MethodId> _senders;

    /// <param name="types">The code to read, with its nested types.</param>
    /// <param name="listsHandlers">True for a method that names handlers without running them.</param>
    public CommandSequences(IReadOnlyCollection<Type> types, Func<MethodBase, bool> listsHandlers)
    {
        var classes = types.Where(it => !IsStateMachine(it)).ToArray();
        _methods =
        [
            .. classes.SelectMany(it => it.GetMembers(Declared)).OfType<MethodBase>().Where(it => !listsHandlers(it)),
        ];
        var calls = (
            from caller in _methods
            from callee in Code.Of(BodyOf(caller)).OfType<MethodBase>()
            select (Caller: caller, Callee: callee)
        ).ToArray();
        var callers = calls
            .Concat(classes.SelectMany(ListImplementations))
            .ToLookup(it => MethodId.Of(it.Callee), it => MethodId.Of(it.Caller));
        _senders = [.. calls.Select(it => it.Callee).Where(IsCommand).Select(MethodId.Of)];
        Queue<MethodId> pending = new(_senders);
        while (pending.TryDequeue(out var callee))
        {
            foreach (var caller in callers[callee].Where(_senders.Add))
            {
                pending.Enqueue(caller);
            }
        }
    }

    /// <summary>The names of the methods that have two steps in a row, each with these steps.</summary>
    public ILookup<string, string> Find()
    {
        var sequences =
            from method in _methods
            where Sends(method)
            from sequence in FindSequencesIn(method)
            select (Method: NameOf(method), Steps: sequence);
        return sequences.Distinct().ToLookup(it => it.Method, it => it.Steps);
    }

    private IEnumerable<string> FindSequencesIn(MethodBase method)
    {
        var body = Code.ReadInstructions(BodyOf(method)).ToDictionary(it => it.Offset);
        var steps = body.Values.Where(it => it.Operand is MethodBase callee && Sends(callee)).ToArray();
        return from first in steps
            let following = FindFollowingOffsets(first, body)
            from second in steps
            where following.Contains(second.Offset) || (first == second && IsPassedToLinq(first, body))
            select $"{NameOf((MethodBase)first.Operand!)}, then {NameOf((MethodBase)second.Operand!)}";
    }

    private bool Sends(MethodBase method) => _senders.Contains(MethodId.Of(method));

    private static HashSet<int> FindFollowingOffsets(Instruction first, Dictionary<int, Instruction> body)
    {
        HashSet<int> found = [.. first.Next];
        Queue<int> pending = new(found);
        while (pending.TryDequeue(out var offset))
        {
            foreach (var next in body[offset].Next.Where(found.Add))
            {
                pending.Enqueue(next);
            }
        }

        return found;
    }

    private static bool IsPassedToLinq(Instruction step, Dictionary<int, Instruction> body)
    {
        var later = body.Values.Where(it => it.Offset > step.Offset).Select(it => it.Operand).OfType<MethodBase>();
        return later.Take(2).ToArray() is [ConstructorInfo made, var next]
            && made.DeclaringType!.IsAssignableTo(typeof(Delegate))
            && next.DeclaringType == typeof(Enumerable);
    }

    /// <summary>A method of an interface or a base class counts as the caller of its implementations.</summary>
    private static IEnumerable<(MethodBase Caller, MethodBase Callee)> ListImplementations(Type type)
    {
        var ofInterfaces =
            from contract in type.IsInterface ? [] : type.GetInterfaces()
            where contract.Assembly == type.Assembly
            let map = type.GetInterfaceMap(contract)
            from pair in map.InterfaceMethods.Zip(map.TargetMethods)
            select ((MethodBase)pair.First, (MethodBase)pair.Second);
        var overrides =
            from method in type.GetMethods(Declared)
            where method.GetBaseDefinition().Module == method.Module
            select ((MethodBase)method.GetBaseDefinition(), (MethodBase)method);
        return ofInterfaces.Concat(overrides);
    }

    /// <summary>A method named <c>…ByCommand</c> only reads what an earlier command did.</summary>
    private static bool IsCommand(MethodBase method) =>
        method.DeclaringType is { IsInterface: true } contract
        && contract.IsAssignableTo(typeof(IGrain))
        && !method.Name.EndsWith("ByCommand", StringComparison.Ordinal)
        && method.GetParameters().Any(it => it.ParameterType == typeof(Command));

    private static bool IsStateMachine(Type type) => type.Name.Contains(">d", StringComparison.Ordinal);

    private static MethodBase BodyOf(MethodBase method) =>
        method.GetCustomAttribute<StateMachineAttribute>()?.StateMachineType.GetMethod("MoveNext", Declared) ?? method;

    /// <summary>A lambda or a local function has the name of the method that it is written in.</summary>
    private static string NameOf(MethodBase method)
    {
        var type = method.DeclaringType!;
        while (type.Name.StartsWith('<') && type.DeclaringType is { } outer)
        {
            type = outer;
        }

        return $"{NamePattern().Match(type.Name)}.{NamePattern().Match(method.Name)}";
    }

    [GeneratedRegex(@"\w+")]
    private static partial Regex NamePattern();

    /// <summary>Equal for all type arguments of a generic method.</summary>
    private readonly record struct MethodId(Module Module, int Token)
    {
        public static MethodId Of(MethodBase method) => new(method.Module, method.MetadataToken);
    }
}
