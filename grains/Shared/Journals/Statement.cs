using System.Globalization;
using System.Runtime.CompilerServices;

namespace NetworkBackend.Shared.Journals;

/// <summary>One portable SQL statement with its values, understood alike by SQLite and PostgreSQL.</summary>
/// <param name="Sql">
/// The text, with <c>@p0</c>, <c>@p1</c>, … where values go. The same format gives the same text, so that it is
/// prepared once.
/// </param>
/// <param name="Values">
/// The values in order: null, string, long, int, bool, DateTimeOffset, byte[], or <see cref="EventPosition"/>.
/// </param>
/// <param name="ConstraintName">When set, the statement must affect a row; otherwise the whole append is refused as
/// <see cref="AppendResult.ConstraintViolated"/> with this rule.</param>
internal sealed record Statement(string Sql, ImmutableArray<object?> Values, string? ConstraintName = null)
{
    /// <summary>The refusal of a statement from <see cref="OfRule"/>; null for others.</summary>
    public Refusal? Refusal { get; private init; }

    /// <summary>
    /// True for statements that erase personal data or texts. The storage then also removes the bytes from its files.
    /// </summary>
    public bool IsErasure { get; init; }

    /// <summary>True for statements that add something which the storage has to copy to <c>erased.log</c>.</summary>
    public bool LogsRemoval { get; init; }

    /// <summary>
    /// For a statement that erases texts of the stream: true for their hashes. Unsaved forms lose their words too.
    /// </summary>
    public Func<string, bool>? ErasesTextWithHash { get; init; }

    /// <summary>
    /// True if the erased text is no field of the item, but a file or another organisation's reason. Unsaved forms then
    /// keep its words, and <c>erased.log</c> lists the text itself instead of the steps of an edit.
    /// </summary>
    public bool IsSideText { get; init; }

    public bool ErasesFieldTexts => ErasesTextWithHash is not null && !IsSideText;

    /// <summary>
    /// True for upserts that overwrite a whole row, whose key is the first value. An append runs only the last one for
    /// each row.
    /// </summary>
    public bool OverwritesWholeRow { get; init; }

    /// <summary>
    /// For upserts that add to a count, and whose key is the first value: the index of the <c>long</c> that they add. A
    /// commit runs only the last one for each row, with the sum.
    /// </summary>
    public int? IncrementIndex { get; init; }

    /// <summary>Turns each interpolated value into a parameter, never into SQL text.</summary>
    public static Statement Of(FormattableString sql, string? rule = null) =>
        new(SqlByFormat.GetValue(sql.Format, _ => ToParameterisedSql(sql)), [.. sql.GetArguments()], rule);

    /// <summary>An extra statement that must affect a row. Otherwise the whole command is refused.</summary>
    public static Statement OfRule(FormattableString sql, Refusal refusal) =>
        Of(sql, refusal.Code) with
        {
            Refusal = refusal,
        };

    /// <summary>A statement that erases personal data or texts, see <see cref="IsErasure"/>.</summary>
    public static Statement OfErasure(FormattableString sql) => Of(sql) with { IsErasure = true };

    /// <summary>The SQL of each format string, by reference: those in the code are always the same objects.</summary>
    private static ConditionalWeakTable<string, string> SqlByFormat { get; } = [];

    private static string ToParameterisedSql(FormattableString sql)
    {
        var names = new object[sql.ArgumentCount];
        for (var i = 0; i < names.Length; i++)
        {
            names[i] = $"@p{i}";
        }

        return string.Format(CultureInfo.InvariantCulture, sql.Format, names);
    }
}

/// <summary>A placeholder in the values of a statement for the position that its event will get.</summary>
internal sealed class EventPosition
{
    private EventPosition() { }

    /// <summary>The position of the event that the statement belongs to.</summary>
    public static EventPosition OfThisEvent { get; } = new();
}
