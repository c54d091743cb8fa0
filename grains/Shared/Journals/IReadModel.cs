using NetworkBackend.Ids;
using NetworkBackend.Persons;
using NetworkBackend.Versions;

namespace NetworkBackend.Shared.Journals;

/// <summary>Queries the read model. It includes everything that was acknowledged.</summary>
/// <remarks>
/// <para>PostgreSQL has no planner statistics for a table that was just filled, and SQLite never gathers any. The
/// queries for lists are therefore written so that the planner has only one reasonable plan: they first read a limited
/// number of rows from one index, and only then join other tables. The tests of query plans, <c>WhatListsRead</c> and
/// <c>ListingALargeNetwork</c>, run without <c>ANALYZE</c>.</para>
/// <para>Rejected alternative: Let the planner choose the order of joins, and run <c>ANALYZE</c> regularly. After a
/// large import, lists could be slow until the next <c>ANALYZE</c>.</para>
/// </remarks>
internal interface IReadModel
{
    /// <summary>
    /// Returns the rows of a query, mapped by <paramref name="view"/>. Interpolated values become parameters.
    /// </summary>
    Task<ImmutableArray<T>> Query<T>(FormattableString sql, Func<IRow, T> view, CancellationToken cancellation);

    /// <summary>The same for a query that is built from parts.</summary>
    Task<ImmutableArray<T>> Query<T>(Statement statement, Func<IRow, T> view, CancellationToken cancellation);
}

/// <summary>One row of a query result, by column name.</summary>
internal interface IRow
{
    string Text(string column);
    string? TextOrNull(string column);
    long Long(string column);
    long? LongOrNull(string column);
    bool Bool(string column);
    DateTimeOffset Time(string column);
    DateTimeOffset? TimeOrNull(string column);
    byte[] Bytes(string column);
}

internal static class RowExtensions
{
    /// <summary>An id; null if there is none.</summary>
    public static TId? IdOrNull<TId>(this IRow row, string column)
        where TId : struct, IId<TId> => TId.TryFrom(row.TextOrNull(column), out var id) ? id : null;

    /// <summary>A value that the read model has as its name in lower case.</summary>
    public static TEnum ReadEnum<TEnum>(this IRow row, string column)
        where TEnum : struct, Enum => Enum.Parse<TEnum>(row.Text(column), ignoreCase: true);

    /// <summary>The name of a value in lower case, for the read model and the audit log.</summary>
    public static string LowerCaseName<TEnum>(this TEnum value)
        where TEnum : struct, Enum => value.ToString().ToLowerInvariant();

    /// <summary>
    /// Who caused an event, from a row with the columns <c>at</c>, <c>person</c> and <c>organisation</c> of the
    /// journal.
    /// </summary>
    public static Authorship ReadAuthorship(this IRow row) =>
        new(row.Time("at"), row.IdOrNull<PersonId>("person"), row.IdOrNull<OrganisationId>("organisation"));
}
