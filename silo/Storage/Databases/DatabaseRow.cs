using System.Data.Common;

namespace NetworkBackend.Silo.Storage.Databases;

/// <summary>The current row of a reader. Valid only until the reader moves on.</summary>
internal abstract class DatabaseRow(DbDataReader reader) : IRow
{
    protected DbDataReader Reader => reader;

    public string Text(string column) => reader.GetString(reader.GetOrdinal(column));

    public string? TextOrNull(string column) => OrdinalIfNotNull(column) is { } place ? reader.GetString(place) : null;

    public long Long(string column) => reader.GetInt64(reader.GetOrdinal(column));

    public long? LongOrNull(string column) => OrdinalIfNotNull(column) is { } place ? reader.GetInt64(place) : null;

    public bool Bool(string column) => reader.GetBoolean(reader.GetOrdinal(column));

    public DateTimeOffset Time(string column) => TimeAtOrdinal(reader.GetOrdinal(column));

    public DateTimeOffset? TimeOrNull(string column) =>
        OrdinalIfNotNull(column) is { } place ? TimeAtOrdinal(place) : null;

    public byte[] Bytes(string column) => reader.GetFieldValue<byte[]>(reader.GetOrdinal(column));

    public byte[]? BytesOrNull(string column) =>
        OrdinalIfNotNull(column) is { } place ? reader.GetFieldValue<byte[]>(place) : null;

    /// <summary>All values in the order of the columns, with the driver's types.</summary>
    public object[] Values()
    {
        var values = new object[reader.FieldCount];
        reader.GetValues(values);
        return values;
    }

    protected abstract DateTimeOffset TimeAtOrdinal(int place);

    private int? OrdinalIfNotNull(string column)
    {
        var place = reader.GetOrdinal(column);
        return reader.IsDBNull(place) ? null : place;
    }
}
