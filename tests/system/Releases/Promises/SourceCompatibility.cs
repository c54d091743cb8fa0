using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;

namespace NetworkBackend.Tests.Releases.Promises;

/// <summary>
/// ApiCompat compares binaries. This says which of its findings a caller only has to compile again for.
/// </summary>
internal static class SourceCompatibility
{
    private const string MissingMember = "CP0002";
    private const string AddedToInterface = "CP0006";

    /// <param name="assembly">Today's assembly.</param>
    /// <param name="diagnostic">ApiCompat's id of the finding.</param>
    /// <param name="target">The documentation id of the member, such as <c>M:Type.Method(System.Int32)</c>.</param>
    public static bool Allows(Assembly assembly, string diagnostic, string target)
    {
        if (target.Contains(":OrleansCodeGen.", StringComparison.Ordinal))
        {
            return true;
        }

        var parts = Regex.Match(target, @"^M:([^(]+)\.([^.(]+)(?:\((.*)\))?$");
        if (!parts.Success || assembly.GetType(parts.Groups[1].Value) is not { } type)
        {
            return false;
        }

        var name = parts.Groups[2].Value.Replace('#', '.');
        var parameters = parts.Groups[3].Value;
        return diagnostic switch
        {
            AddedToInterface => type.IsAssignableTo(typeof(IGrain)),
            MissingMember when HasExtension(type, name, parameters) => true,

            // A record's Deconstruct grows with each optional parameter.
            MissingMember when name == "Deconstruct" => Takes(
                type,
                ".ctor",
                parameters.Replace("@", "", StringComparison.Ordinal)
            ),
            MissingMember => Takes(type, name, parameters),
            _ => false,
        };
    }

    private static bool Takes(Type type, string name, string parameters) =>
        DeclaringTypesOf(type)
            .SelectMany(it => it.GetMember(name))
            .OfType<MethodBase>()
            .Any(it => Accept(it.GetParameters(), parameters));

    /// <summary>Reflection lists the inherited members of a class, but not those of an interface.</summary>
    private static Type[] DeclaringTypesOf(Type type) => type.IsInterface ? [type, .. type.GetInterfaces()] : [type];

    private static bool HasExtension(Type type, string name, string parameters) =>
        type
            .Assembly.GetExportedTypes()
            .Where(it => it.Namespace is null || it.Namespace == type.Namespace)
            .SelectMany(it => it.GetMember(name).OfType<MethodInfo>())
            .Where(it => it.IsDefined(typeof(ExtensionAttribute)))
            .Select(it => it.GetParameters())
            .Any(it => it[0].ParameterType == type && Accept(it[1..], parameters));

    private static bool Accept(ParameterInfo[] current, string earlier) =>
        Enumerable
            .Range(0, current.Length + 1)
            .Where(count => current[count..].All(it => it.IsOptional))
            .Any(count => string.Join(',', current[..count].Select(it => IdOf(it.ParameterType))) == earlier);

    private static string IdOf(Type type) =>
        type switch
        {
            { IsByRef: true } => $"{IdOf(type.GetElementType()!)}@",
            { IsGenericType: true } =>
                $"{type.Namespace}.{type.Name.Split('`')[0]}{{{string.Join(',', type.GenericTypeArguments.Select(IdOf))}}}",
            _ => $"{type.FullName}".Replace('+', '.'),
        };
}
