namespace NetworkBackend.DeclaredTexts;

/// <summary>A declared text, whatever record it is in.</summary>
/// <param name="path">Its place in the record's JSON, e.g. <c>contact.telephone</c>.</param>
/// <param name="isRequired">True if it cannot be null.</param>
public abstract class TextField(string path, TextAttribute declaration, bool isRequired)
{
    /// <summary>Its place in the record's JSON, e.g. <c>contact.telephone</c>.</summary>
    public string Path => path;

    /// <summary>True for a single text that cannot be null. It may still be empty.</summary>
    public bool IsRequired => isRequired;

    /// <inheritdoc cref="TextAttribute.Kind"/>
    public TextKind Kind => declaration.Kind;

    /// <inheritdoc cref="TextAttribute.MaxLength"/>
    public int MaxLength => declaration.MaxLength;

    /// <summary>The maximum number of items; 0 for a single text.</summary>
    public int MaxItems => declaration.MaxItems;

    /// <summary>True for a list of texts.</summary>
    public bool IsList => MaxItems > 0;

    /// <inheritdoc cref="TextAttribute.Public"/>
    public bool IsPublic => declaration.Public;

    /// <inheritdoc cref="TextAttribute.Searched"/>
    public bool IsSearched => declaration.Searched;

    /// <inheritdoc cref="TextAttribute.ErasedBy"/>
    public ErasedBy ErasedBy => declaration.ErasedBy;

    internal TextAttribute DeclaringAttribute => declaration;

    /// <summary>Shortens a text from elsewhere, which nobody can be asked to shorten.</summary>
    public string Truncate(string text) =>
        text.Length <= MaxLength
            ? text
            : text[..(char.IsHighSurrogate(text[MaxLength - 1]) ? MaxLength - 1 : MaxLength)];

    /// <summary>Refuses a text that is too long, unless it is the stored one.</summary>
    public Refusal? Check(string? sent, string? stored = null) =>
        sent?.Length > MaxLength && sent != stored ? TooLongRefusal : null;

    internal Refusal TooLongRefusal =>
        new(RefusalKind.Invalid, "text.too_long", $"`{Path}` can have at most {MaxLength} characters. Shorten it.");

    internal Refusal TooManyItemsRefusal =>
        new(RefusalKind.Invalid, "text.too_many", $"`{Path}` can have at most {MaxItems} items. Remove some.");
}

/// <summary>A declared text of a record, which reads and replaces its value.</summary>
/// <typeparam name="T">The record.</typeparam>
public sealed class TextField<T> : TextField
    where T : class
{
    // A single text is a list of one here, so that every operation is written once.
    private readonly Func<T, ImmutableArray<string>?> _read;
    private readonly Func<T, Func<ImmutableArray<string>?, ImmutableArray<string>?>, T> _change;

    internal TextField(
        string path,
        TextAttribute declaration,
        bool isRequired,
        Func<T, ImmutableArray<string>?> read,
        Func<T, Func<ImmutableArray<string>?, ImmutableArray<string>?>, T> change
    )
        : base(path, declaration, isRequired)
    {
        _read = read;
        _change = change;
    }

    /// <summary>Its texts: none, one, or those of a list.</summary>
    public ImmutableArray<string> Values(T record) => _read(record) is { IsDefault: false } values ? values : [];

    /// <summary>Its text, or the items of a list on a line each; null if there is none.</summary>
    public string? Get(T record) => Values(record) is { IsEmpty: false } values ? string.Join('\n', values) : null;

    /// <summary>The record to send with another text, as <see cref="Get"/> has it. Null and empty remove it.</summary>
    public T With(T record, string? text)
    {
        const StringSplitOptions Tidy = StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries;
        var typed = text ?? "";
        if (typed == (Get(record) ?? ""))
        {
            return record;
        }

        ImmutableArray<string> values = IsList ? [.. typed.Split('\n', Tidy).Distinct()] : [typed];
        return DeclaringAttribute.KeptIfOmitted ? _change(record, _ => values) : WithValues(record, values);
    }

    /// <summary>The record with each of these texts replaced. Null removes one.</summary>
    public T Map(T record, Func<string, string?> replace) => _change(record, values =>
        {
            ImmutableArray<string> replaced = values is { IsDefault: false } all
                ? [.. all.Select(replace).OfType<string>()]
                : [];
            return replaced.IsEmpty ? null : replaced;
        });

    /// <summary>The record to store with these texts. An empty value becomes null.</summary>
    internal T WithValues(T record, ImmutableArray<string> values) =>
        _change(record, _ => values is [] or [""] ? null : values);

    internal bool IsOmitted(T record) => _read(record) is null;

    /// <summary>
    /// The same field in a record that has this one as a part. A missing part is only created for a text.
    /// </summary>
    internal TextField<TOuter> Within<TOuter>(string name, Func<TOuter, T?> get, Func<TOuter, T, TOuter> with, T empty)
        where TOuter : class =>
        new(
            $"{name}.{Path}",
            DeclaringAttribute,
            IsRequired,
            outer => get(outer) is { } part ? _read(part) : null,
            (outer, change) =>
            {
                var before = get(outer) ?? empty;
                var after = _change(before, change);
                return after.Equals(before) ? outer : with(outer, after);
            }
        );

    /// <summary>The same field in every item of a list.</summary>
    internal TextField<TOuter> InEach<TOuter>(
        string name,
        Func<TOuter, ImmutableArray<T>> get,
        Func<TOuter, ImmutableArray<T>, TOuter> with
    )
        where TOuter : class =>
        new(
            $"{name}.{Path}",
            DeclaringAttribute,
            IsRequired,
            outer => get(outer).IsDefault ? null : [.. get(outer).SelectMany(it => Values(it))],
            (outer, change) =>
                get(outer).IsDefault ? outer : with(outer, [.. get(outer).Select(it => _change(it, change))])
        );
}
