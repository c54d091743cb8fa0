namespace NetworkBackend.Web.Desk.Forms;

/// <summary>Repeats a step that reads an item, and then changes it only if it still has the version that was read.</summary>
internal static class StaleWrites
{
    /// <summary>How often a page tries when others save between its reading and its writing.</summary>
    public const int MaxAttempts = 5;

    /// <summary>Returns null on success, or else the first refusal that is not for a stale version, or the last one.</summary>
    public static async Task<Refusal?> Retry(Func<Task<Refusal?>> readAndWrite)
    {
        for (var attempt = 1; ; attempt++)
        {
            var refusal = await readAndWrite();
            if (refusal?.Kind != RefusalKind.Stale || attempt == MaxAttempts)
            {
                return refusal;
            }
        }
    }
}
