using System.Reflection;

namespace NetworkBackend.Tests.Architecture;

/// <summary>Which types a type mentions: in what it declares, and in the bodies of its methods.</summary>
internal static class Mentions
{
    private const BindingFlags Everything =
        BindingFlags.Public
        | BindingFlags.NonPublic
        | BindingFlags.Instance
        | BindingFlags.Static
        | BindingFlags.DeclaredOnly;

    /// <summary>The types that it mentions.</summary>
    public static IReadOnlySet<Type> Of(Type type) => Types(type).Distinct().SelectMany(Parts).ToHashSet();

    /// <summary>The names of the assemblies whose types it mentions.</summary>
    public static IReadOnlySet<string> Assemblies(Type type) =>
        Of(type).Select(it => it.Assembly.GetName().Name!).ToHashSet(StringComparer.Ordinal);

    private static IEnumerable<Type> Types(Type type) =>
        [
            .. type.BaseType is { } parent ? new[] { parent } : [],
            .. type.GetInterfaces(),
            .. type.CustomAttributes.Select(it => it.AttributeType),
            .. type.GetFields(Everything).Select(it => it.FieldType),
            .. type.GetProperties(Everything).Select(it => it.PropertyType),
            .. type.GetMembers(Everything).OfType<MethodBase>().SelectMany(OfMethod),
        ];

    private static IEnumerable<Type> OfMethod(MethodBase method) =>
        [
            .. method.GetParameters().Select(it => it.ParameterType),
            .. method is MethodInfo { ReturnType: var returned } ? new[] { returned } : [],
            .. method.GetMethodBody() is { } body
                ? body
                    .LocalVariables.Select(it => it.LocalType)
                    .Concat(Code.Of(method).OfType<MemberInfo>().SelectMany(OfMember))
                : [],
        ];

    private static IEnumerable<Type> OfMember(MemberInfo member) =>
        member switch
        {
            Type type => [type],
            MethodInfo method =>
            [
                .. Declaring(method),
                method.ReturnType,
                .. method.IsGenericMethod ? method.GetGenericArguments() : [],
            ],
            FieldInfo field => [.. Declaring(field), field.FieldType],
            _ => Declaring(member),
        };

    private static IEnumerable<Type> Declaring(MemberInfo member) => member.DeclaringType is { } type ? [type] : [];

    private static IEnumerable<Type> Parts(Type type) =>
        [
            .. type.HasElementType ? Parts(type.GetElementType()!)
            : type.IsGenericParameter ? []
            : new[] { type },
            .. type.IsConstructedGenericType ? type.GetGenericArguments().SelectMany(Parts) : [],
        ];
}
