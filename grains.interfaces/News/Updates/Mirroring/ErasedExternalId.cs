namespace NetworkBackend.Updates;

/// <summary>
/// Stands in for a mirror's erased id, so that the mirror can still delete the post. It has only the update's id.
/// </summary>
public static class ErasedExternalId
{
    private const string Prefix = "erased:";

    public static string Format(UpdateId update) => $"{Prefix}{update.Value}";

    /// <summary>Null for any other external id.</summary>
    public static UpdateId? Parse(string externalId)
    {
        if (!externalId.StartsWith(Prefix, StringComparison.Ordinal))
        {
            return null;
        }

        return UpdateId.TryFrom(externalId[Prefix.Length..], out var update) ? update : null;
    }
}
