using System.Reflection;
using System.Runtime.CompilerServices;
using NetworkBackend.Networks;

namespace NetworkBackend.Tests.Architecture;

/// <summary>
/// What a comparison forgets is lost without a message: to change only that would count as no change.
/// </summary>
public class ComparingRecords
{
    private const BindingFlags Fields = BindingFlags.Instance | BindingFlags.NonPublic | BindingFlags.Public;

    /// <summary>They follow from the text, whose hash is compared.</summary>
    private static readonly string[] known =
    [
        "Section.Stored",
        "Section.Findings",
        "Section.AllowsFootnotes",
        "Section.Shifts",
    ];

    [Fact]
    public void hand_written_equals_methods_compare_every_field_except_the_known_ones()
    {
        var compared = new[] { typeof(GrainAccess).Assembly, typeof(IAggregateDefinition<,>).Assembly }
            .SelectMany(it => it.GetTypes())
            .Where(type =>
                type.IsClass
                && !type.IsGenericTypeDefinition
                && type.GetMethod(nameof(Equals), [type]) is { } equals
                && equals.DeclaringType == type
                && !equals.IsDefined(typeof(CompilerGeneratedAttribute))
            )
            .ToArray();

        Assert.Contains(typeof(NetworkProfile), compared);
        Assert.Equal(
            known,
            from type in compared
            from field in type.GetFields(Fields)
            where Made(type).Equals(Made(type, field))
            select $"{type.Name}.{field.Name.Split('<', '>')[1]}"
        );
    }

    [Fact]
    public void records_with_equal_lists_are_equal_and_have_the_same_hash_code()
    {
        static NetworkProfile Profile(string goal) => new(NetworkKind.Learning, "Nettverk", [goal], null, null);
        Assert.Equal(Profile("Lære"), Profile("Lære"));
        Assert.Equal(Profile("Lære").GetHashCode(), Profile("Lære").GetHashCode());
        Assert.NotEqual(Profile("Lære"), Profile("Dele"));
    }

    /// <summary>A record without anything, except in one field.</summary>
    private static object Made(Type type, FieldInfo? with = null)
    {
        var made = RuntimeHelpers.GetUninitializedObject(type);
        foreach (var field in type.GetFields(Fields).Where(it => it.FieldType.Name == "ImmutableArray`1"))
        {
            field.SetValue(made, field.FieldType.GetField("Empty")!.GetValue(null));
        }

        with?.SetValue(made, Something(with.FieldType));
        return made;
    }

    /// <summary>A value that is not the default one.</summary>
    private static object Something(Type type)
    {
        if (type == typeof(string))
        {
            return "something";
        }

        if (type.IsPrimitive || type.IsEnum)
        {
            return type.IsEnum ? Enum.ToObject(type, 1) : Convert.ChangeType(1, type, null);
        }

        if (type.IsArray)
        {
            return Array.CreateInstance(type.GetElementType()!, 1);
        }

        var made = RuntimeHelpers.GetUninitializedObject(Nullable.GetUnderlyingType(type) ?? type);
        if (type.IsValueType && Nullable.GetUnderlyingType(type) is null)
        {
            var first = type.GetFields(Fields)[0];
            first.SetValue(made, Something(first.FieldType));
        }

        return made;
    }
}
