namespace NetworkBackend.Web.Words;

internal static class SentenceList
{
    /// <summary>Leaves out empty sentences, and the last full stop. Null if none is left.</summary>
    public static string? Join(params string?[] sentences) =>
        string.Join(". ", sentences.Where(it => !string.IsNullOrEmpty(it))) is { Length: > 0 } text ? text : null;
}
