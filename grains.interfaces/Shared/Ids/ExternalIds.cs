using NetworkBackend.Members;

namespace NetworkBackend.Ids;

/// <summary>Turns the ids that programs use for their own posts and uploads into ids of this server. Stateless; any key works.</summary>
[Alias("external-ids"), GrainKey('q', "external-ids")]
public interface IExternalIds : IGrainWithStringKey
{
    /// <summary>Returns the id with a prefix such as <c>upd</c>. It never changes, and outsiders cannot work it out.</summary>
    [Alias("derive")] Task<string> Derive(string prefix, OrganisationId owner, string externalId, CancellationToken cancellation);
}

/// <summary>The form of ids that are derived from external ones.</summary>
public static class DerivedId
{
    private const string Marker = "ext";

    /// <summary>With the marker, it is longer than any random id.</summary>
    private const int Digits = 24;

    /// <summary>Returns the id for a hash.</summary>
    public static string Of(string prefix, byte[] hash) => $"{prefix}-{Marker}{Convert.ToHexStringLower(hash)[..Digits]}";

    /// <summary>True for an id of this form.</summary>
    public static bool Matches(string id) =>
        id.Split('-') is [_, var rest] && rest.Length == Marker.Length + Digits && rest.StartsWith(Marker, StringComparison.Ordinal);
}
