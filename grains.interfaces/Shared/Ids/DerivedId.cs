namespace NetworkBackend.Ids;

/// <summary>The form of ids that are derived from external ones.</summary>
public static class DerivedId
{
    private const string Marker = "ext";

    /// <summary>With the marker, it is longer than any random id.</summary>
    private const int Digits = 24;

    /// <summary>Returns the id for a hash.</summary>
    public static string Of(string prefix, byte[] hash) =>
        $"{prefix}-{Marker}{Convert.ToHexStringLower(hash)[..Digits]}";

    /// <summary>True for an id of this form.</summary>
    public static bool Matches(string id) =>
        id.Split('-') is [_, var rest]
        && rest.Length == Marker.Length + Digits
        && rest.StartsWith(Marker, StringComparison.Ordinal);
}
