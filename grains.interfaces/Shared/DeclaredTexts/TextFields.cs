namespace NetworkBackend.DeclaredTexts;

/// <summary>A new value of one declared text.</summary>
/// <param name="Path">As <see cref="TextField.Path"/>.</param>
/// <param name="Values">The text, or the items of a list. An empty text or list removes it.</param>
[GenerateSerializer, Immutable, Alias("changed-text")]
public sealed partial record ChangedText(string Path, ImmutableArray<string> Values);

/// <summary>What follows from the declared texts of a record, such as <c>ActivityProfileFields.All</c>.</summary>
public static class TextFields
{
    /// <summary>Refuses the first text beyond its limit. What is stored already is never refused.</summary>
    public static Refusal? Check<T>(this ImmutableArray<TextField<T>> fields, T sent, T? stored = null)
        where T : class => fields.CheckEach([sent], stored is null ? [] : [stored]);

    /// <summary>The same for a list of records.</summary>
    public static Refusal? CheckEach<T>(
        this ImmutableArray<TextField<T>> fields,
        ImmutableArray<T> sent,
        ImmutableArray<T> stored
    )
        where T : class
    {
        foreach (var field in fields)
        {
            foreach (var values in sent.Select(field.Values))
            {
                if (
                    values.Any(text =>
                        text.Length > field.MaxLength && !stored.Any(it => field.Values(it).Contains(text))
                    )
                )
                {
                    return field.TooLongRefusal;
                }

                if (
                    field.IsList
                    && values.Length > field.MaxItems
                    && stored.All(it => field.Values(it).Length < values.Length)
                )
                {
                    return field.TooManyItemsRefusal;
                }
            }
        }

        return null;
    }

    /// <summary>The record to store in place of another; see <see cref="TextAttribute.KeptIfOmitted"/>.</summary>
    public static T KeepOmitted<T>(this ImmutableArray<TextField<T>> fields, T sent, T? stored)
        where T : class =>
        fields
            .Where(it => it.DeclaringAttribute.KeptIfOmitted)
            .Aggregate(sent, (record, field) =>
                field.WithValues(record, field.Values(field.IsOmitted(sent) ? stored ?? sent : sent))
            );

    /// <summary>The record after changes to single texts.</summary>
    public static T Apply<T>(this ImmutableArray<TextField<T>> fields, T stored, ImmutableArray<ChangedText> changes)
        where T : class =>
        changes.Aggregate(stored, (record, change) =>
            fields.Single(it => it.Path == change.Path).WithValues(record, change.Values)
        );

    /// <summary>The fields that are kept out of the event log.</summary>
    public static ImmutableArray<TextField<T>> Erasable<T>(this ImmutableArray<TextField<T>> fields)
        where T : class => fields.RemoveAll(it => it.ErasedBy == ErasedBy.Nothing);

    /// <summary>The places of the erasable texts in an event that has the record at <paramref name="place"/>.</summary>
    public static IEnumerable<string> ErasablePaths<T>(this ImmutableArray<TextField<T>> fields, string place)
        where T : class => fields.Erasable().Select(it => $"{place}.{it.Path}");

    /// <summary>The record without its erasable texts. Required ones are empty.</summary>
    public static T Erase<T>(this ImmutableArray<TextField<T>> fields, T record)
        where T : class => fields.Erasable().Map(record, _ => null);

    /// <summary>The record with each text replaced. Null removes one.</summary>
    public static T Map<T>(this ImmutableArray<TextField<T>> fields, T record, Func<string, string?> replace)
        where T : class => fields.Aggregate(record, (changed, field) => field.Map(changed, replace));

    /// <summary>All texts in the record.</summary>
    public static IEnumerable<string> Values<T>(this IEnumerable<TextField<T>> fields, T record)
        where T : class => fields.SelectMany(it => it.Values(record));

    /// <summary>
    /// The texts for the search beside the title. Keys come last, because results show the beginning.
    /// </summary>
    public static IEnumerable<string> Searched<T>(
        this ImmutableArray<TextField<T>> fields,
        T record,
        TextField<T>? title = null
    )
        where T : class =>
        fields.Where(it => it.IsSearched && it != title).OrderBy(it => it.Kind == TextKind.Key).Values(record);
}
