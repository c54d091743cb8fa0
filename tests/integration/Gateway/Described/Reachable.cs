using System.Reflection;
using System.Runtime.CompilerServices;
using Microsoft.AspNetCore.Http;
using NetworkBackend.Activities;
using NetworkBackend.Api.Http.Problems;
using NetworkBackend.Consultations;
using NetworkBackend.Formats.Prose;
using NetworkBackend.StaffTasks;
using NetworkBackend.Tests.Architecture;

namespace NetworkBackend.Tests.Gateway.Described;

/// <summary>
/// Which problems a method can come to: those that it mentions, and those that what it calls mentions, in the gateway
/// and in the grains. What is told to others after an answer is not followed, and neither is the journal, whose own
/// refusals are those of every write.
/// </summary>
internal sealed class Reachable
{
    private const BindingFlags Everything =
        BindingFlags.Public
        | BindingFlags.NonPublic
        | BindingFlags.Instance
        | BindingFlags.Static
        | BindingFlags.DeclaredOnly;

    private static readonly Assembly[] ours =
    [
        typeof(Problem).Assembly,
        typeof(IAggregateDefinition<,>).Assembly,
        typeof(GrainAccess).Assembly,
        typeof(TextRefusals).Assembly,
    ];
    private static readonly Type[] types = [.. ours.SelectMany(it => it.GetTypes())];

    // What a grain does later by itself is answered to nobody, nor is what those say whom it tells; and what becomes of
    // a refusal is no refusal. Only forms send an alternative text with another command, ask for a companion's
    // certificate, cancel with the state that they showed, name the recipients of a comment, and add a message to a
    // request.
    private static readonly string[] left =
    [
        "DeadlineTimer",
        "ActivityOutbox",
        "SubmissionOutbox",
        "CentreGrain.LeaveComingActivities",
        "ClosingRun",
        "ClosingStep",
        "ProgrammeQueries.ToEntries",
        "INewsImportGrain.MergeDuplicates",
        nameof(RefusalProblems),
        "OutagePages.GetLivePageUnlessOutage",
        "AltTextChange",
        "CertificateIssuer.IssueToCompanion",
        "Bookings.CancelIfUnchanged",
        "CommentDecisions.CheckShownRecipients",
        "CommentDecisions.WriteToAllAfter",
        "IMailerGrain.SendQueuedMail",
        "AuditVisibility",
    ];

    /// <summary>
    /// Code in the grains that returns one of these has no way to pass on the refusals that it meets.
    /// </summary>
    private static readonly Type[] resultsWithoutRefusal = [typeof(Task<bool>), typeof(Task<IEnumerable<StaffTask>>)];

    /// <summary>Views that depend on the rules of writes, and their flags.</summary>
    private static readonly Type?[] viewResults =
    [
        typeof(bool),
        typeof(RegistrationView),
        typeof(Task<ResponseView>),
        typeof(Task<AmendmentWithDiff>),
    ];

    private readonly Dictionary<Type, ImmutableArray<InterfaceMapping>> _implementations = [];
    private readonly Dictionary<MethodBase, (ImmutableArray<string> Codes, ImmutableArray<MethodBase> Calls)> _bodies =
    [];

    /// <summary>The codes of all problems that carrying out these methods can come to.</summary>
    public IReadOnlySet<string> From(IEnumerable<MethodBase> roots, bool isRead = false)
    {
        HashSet<MethodBase> seen = [.. roots.Select(Definition)];
        Queue<MethodBase> next = new(seen);
        HashSet<string> codes = new(StringComparer.Ordinal);
        while (next.TryDequeue(out var method))
        {
            if (isRead && OnlyConsultsRules(method))
            {
                continue;
            }

            var (found, calls) = Body(method);
            codes.UnionWith(found);
            foreach (var called in calls.Where(seen.Add))
            {
                next.Enqueue(called);
            }
        }

        return codes;
    }

    /// <summary>The way from a method to a code, for whoever wonders.</summary>
    public IEnumerable<string> Way(MethodBase root, string code)
    {
        Dictionary<MethodBase, MethodBase?> from = new() { [root] = null };
        Queue<MethodBase> next = new([root]);
        while (next.TryDequeue(out var method))
        {
            if (Body(method).Codes.Contains(code))
            {
                for (MethodBase? at = method; at is not null; at = from[at])
                {
                    yield return $"{at.DeclaringType?.Name}.{at.Name}";
                }

                yield break;
            }

            foreach (var called in Body(method).Calls.Where(it => from.TryAdd(it, method)))
            {
                next.Enqueue(called);
            }
        }
    }

    private (ImmutableArray<string> Codes, ImmutableArray<MethodBase> Calls) Body(MethodBase method) =>
        _bodies.TryGetValue(method, out var known) ? known : _bodies[method] = Read(method);

    private (ImmutableArray<string> Codes, ImmutableArray<MethodBase> Calls) Read(MethodBase method)
    {
        // What awaits or yields has its body in a type of its own.
        var body = method
            .GetCustomAttribute<StateMachineAttribute>()
            ?.StateMachineType.GetMethod("MoveNext", Everything)
            ?? method;
        var mentioned = Code.Of(body).ToArray();
        return (
            [.. mentioned.SelectMany(CodesIn).Where(Declared.Errors.ContainsKey).Distinct()],
            [.. mentioned.OfType<MethodBase>().SelectMany(Called).Select(Definition).Distinct()]
        );
    }

    private static IEnumerable<string> CodesIn(object mentioned) =>
        mentioned switch
        {
            string text => [text],
            FieldInfo { IsStatic: true, DeclaringType.ContainsGenericParameters: false } field
                when ours.Contains(field.Module.Assembly) => field.GetValue(null) switch
            {
                Problem problem => [problem.Code],
                Refusal refusal => [refusal.Code],
                _ => [],
            },
            _ => [],
        };

    /// <summary>What a call carries out: the method, or those that it stands for.</summary>
    private IEnumerable<MethodBase> Called(MethodBase method)
    {
        var type = method.DeclaringType;
        if (DiscardsRefusals(method))
        {
            return [];
        }

        return type is null
            || !ours.Contains(type.Assembly)
            || IsOfTheJournal(type, method)
            || left.Contains(type.Name)
            || left.Contains($"{type.Name}.{method.Name}")
                ? []
            : type.IsInterface ? Implementations((MethodInfo)method)
            : method.IsConstructor && type.IsAssignableTo(typeof(IResult))
                ? [method, type.GetMethod(nameof(IResult.ExecuteAsync))!]
            : method.IsAbstract
                ? types
                    .Where(type.IsAssignableFrom)
                    .Select(it => it.GetMethod(method.Name, Everything))
                    .OfType<MethodBase>()
            : [method];
    }

    /// <summary>
    /// True for code that asks the rules of a write in order to fill a view. Writes return such views too, but keep the
    /// lists of errors with which they were released.
    /// </summary>
    private static bool OnlyConsultsRules(MethodBase method)
    {
        var result = (method as MethodInfo)?.ReturnType;
        var isInGrains = method.Module.Assembly == typeof(AllowedActions).Assembly;
        return method.DeclaringType == typeof(AllowedActions) || (isInGrains && viewResults.Contains(result));
    }

    private static bool DiscardsRefusals(MethodBase method)
    {
        var isInGateway = method.Module.Assembly == typeof(Problem).Assembly;
        return !isInGateway && method is MethodInfo function && resultsWithoutRefusal.Contains(function.ReturnType);
    }

    /// <summary>True for the journal itself, but not for a refusal that concepts share.</summary>
    private static bool IsOfTheJournal(Type type, MethodBase method) =>
        type.Namespace?.EndsWith(".Journals", StringComparison.Ordinal) == true
        && !(type == typeof(CommonRefusals) && method.IsSpecialName);

    private IEnumerable<MethodBase> Implementations(MethodInfo method)
    {
        if (!_implementations.TryGetValue(method.DeclaringType!, out var maps))
        {
            _implementations[method.DeclaringType!] = maps = [
                .. types
                    .Where(candidate =>
                        candidate is { IsClass: true, IsAbstract: false, ContainsGenericParameters: false }
                        && method.DeclaringType!.IsAssignableFrom(candidate)
                    )
                    .Select(it => it.GetInterfaceMap(method.DeclaringType!)),
            ];
        }

        return from map in maps
            from at in map.InterfaceMethods.Index()
            where at.Item.MetadataToken == method.MetadataToken
            select (MethodBase)map.TargetMethods[at.Index];
    }

    /// <summary>The same body for all arguments of a generic method.</summary>
    private static MethodBase Definition(MethodBase method)
    {
        var type = method.DeclaringType;
        var open =
            type is { IsConstructedGenericType: true }
            && MethodBase.GetMethodFromHandle(method.MethodHandle, type.GetGenericTypeDefinition().TypeHandle)
                is { } generic
                ? generic
                : method;
        return open is MethodInfo { IsGenericMethod: true, IsGenericMethodDefinition: false } made
            ? made.GetGenericMethodDefinition()
            : open;
    }
}
