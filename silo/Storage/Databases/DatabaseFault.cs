using NetworkBackend.Journals;

namespace NetworkBackend.Silo.Storage.Databases;

/// <summary>The meaning of a driver's error.</summary>
internal enum DatabaseFault
{
    /// <summary>The database cannot be reached, is too slow, read-only or broken. The outcome is unknown.</summary>
    Unavailable,

    Full,

    /// <summary>A constraint was violated.</summary>
    Constraint,

    /// <summary>The statement is invalid, which is a bug.</summary>
    Wrong,
}

internal static class DatabaseFaultExtensions
{
    public static StorageException ToException(this DatabaseFault fault) =>
        fault == DatabaseFault.Full
            ? new(
                "storage.full",
                "The server's disk is full, and nothing was written. Tell the operator, and send the same request again later."
            )
            : new(
                "storage.unavailable",
                "The database is unavailable. Send the same request again, with the same `Idempotency-Key`. It is carried out only once."
            );

    /// <summary>
    /// The same with PostgreSQL's error code, if any. It is in the message, because gateways cannot deserialise the
    /// driver's types.
    /// </summary>
    public static StorageException ToException(this DatabaseFault fault, string? sqlState)
    {
        var error = fault.ToException();
        return sqlState is null ? error : new(error.Code, $"{error.Message} PostgreSQL reported SQLSTATE {sqlState}.");
    }
}
