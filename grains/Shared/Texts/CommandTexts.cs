using System.Collections.Concurrent;
using System.Reflection;
using NetworkBackend.DeclaredTexts;

namespace NetworkBackend.Shared.Texts;

/// <summary>Finds and replaces the strings in a command's argument, however deep they lie in its records.</summary>
/// <remarks>By reflection, so that it also covers a new field or command that nobody has declared a text.</remarks>
internal static class CommandTexts
{
    private static readonly ConcurrentDictionary<Type, FieldInfo[]> fieldsByType = new();

    private static readonly Func<object, object> shallowCopy = typeof(object)
        .GetMethod(nameof(MemberwiseClone), BindingFlags.Instance | BindingFlags.NonPublic)!
        .CreateDelegate<Func<object, object>>();

    /// <summary>A copy of the value with its strings replaced; the value itself if none of them changes.</summary>
    public static object? Map(object? value, Func<string, string> replace) =>
        value switch
        {
            null or byte[] => value,
            string text => MapText(text, replace),
            Array items => MapItems(items, replace),
            _ => MapFields(value, replace),
        };

    /// <summary>True for the types that <see cref="Map"/> looks into.</summary>
    public static bool IsContainer(Type type) =>
        type.Assembly == typeof(Command).Assembly
        || (type.IsGenericType && type.GetGenericTypeDefinition() == typeof(ImmutableArray<>));

    private static string MapText(string text, Func<string, string> replace)
    {
        var replaced = replace(text);
        return replaced == text ? text : replaced;
    }

    private static Array MapItems(Array items, Func<string, string> replace)
    {
        Array? copy = null;
        for (var index = 0; index < items.Length; index++)
        {
            var item = items.GetValue(index);
            var mapped = Map(item, replace);
            if (!ReferenceEquals(mapped, item))
            {
                copy ??= (Array)items.Clone();
                copy.SetValue(mapped, index);
            }
        }

        return copy ?? items;
    }

    private static object MapFields(object value, Func<string, string> replace)
    {
        object? copy = null;
        foreach (var field in fieldsByType.GetOrAdd(value.GetType(), ListFields))
        {
            var part = field.GetValue(value);
            var mapped = Map(part, replace);
            if (!ReferenceEquals(mapped, part))
            {
                copy ??= shallowCopy(value);
                field.SetValue(copy, mapped);
            }
        }

        return copy ?? value;
    }

    private static FieldInfo[] ListFields(Type type)
    {
        const BindingFlags Stored = BindingFlags.Instance | BindingFlags.NonPublic;
        return IsContainer(type)
            ? [.. type.GetFields(Stored).Where(it => !it.IsDefined(typeof(VerbatimAttribute)))]
            : [];
    }
}
