namespace NetworkBackend.Ids;

/// <summary>
/// Turns the ids that programs use for their own posts and uploads into ids of this server. Stateless; any key works.
/// </summary>
[Alias("external-ids"), GrainKey('q', "external-ids")]
public interface IExternalIds : IGrainWithStringKey
{
    /// <summary>
    /// Returns the id with a prefix such as <c>upd</c>. It never changes, and outsiders cannot work it out.
    /// </summary>
    /// <param name="owner">Null for an id that is unique on the whole site.</param>
    [Alias("derive")]
    Task<string> GetDerivedId(string prefix, OrganisationId? owner, string externalId, CancellationToken cancellation);
}
