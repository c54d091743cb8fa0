namespace NetworkBackend.Journals;

/// <summary>The database cannot process a request at the moment. Serialised across grains and processes.</summary>
/// <param name="code">
/// A stable, public code: <c>storage.full</c>, <c>storage.unavailable</c> or <c>storage.contended</c>.
/// </param>
/// <param name="detail">A sentence for the caller.</param>
[GenerateSerializer, Alias("storage-exception")]
public sealed class StorageException(string code, string detail) : Exception(detail)
{
    /// <summary>Other writers were faster again and again.</summary>
    public static StorageException Contended() =>
        new("storage.contended", "Another request is changing the same resource. Send the same request again.");

    /// <summary>The code for a full disk.</summary>
    public const string Full = "storage.full";

    /// <summary>The stable, public error code.</summary>
    [Id(0)]
    public string Code { get; } = code;

    /// <summary>True if the disk is full.</summary>
    public bool IsFull => Code == Full;
}
