namespace NetworkBackend.Updates;

/// <summary>
/// What a credential's scopes allow for updates, in addition to its role. A credential that may not read drafts and
/// members' news sees what the public sees.
/// </summary>
public static class UpdatePermissions
{
    /// <summary>Allows reading drafts and members' news. The permissions to write and to publish include it.</summary>
    public const string Read = "updates.read";

    private const string Write = "updates.write";
    private const string Publish = "updates.publish";
    private const string Consents = "consents.write";
    private const string Sources = "sources.write";

    /// <summary>True if the caller may read drafts and members' news.</summary>
    public static bool MayReadUpdates(this Caller by) =>
        by.HasScope(Read) || by.HasScope(Write) || by.HasScope(Publish);

    /// <summary>True if the caller may read the updates that its centre is invited to co-publish.</summary>
    public static bool MayReadInvitations(this Caller by) => by.MayReadUpdates() || by.HasScope(Consents);

    /// <summary>True if the caller may read the updates that its centre's sources import.</summary>
    public static bool MayReadImports(this Caller by) => by.MayReadUpdates() || by.HasScope(Sources);

    /// <summary>True if the caller may publish, and change what is published.</summary>
    public static bool MayPublishUpdates(this Caller by) => by.HasScope(Publish);

    /// <summary>True if the caller may read activities that are not public, and their texts.</summary>
    public static bool MayReadActivities(this Caller by) => by.HasScope("activities.write");

    /// <summary>True if the caller may change activities.</summary>
    public static bool MayWriteActivities(this Caller by) => by.HasScope("activities.write");

    /// <summary>True if the caller may change weekly offerings.</summary>
    public static bool MayWriteOfferings(this Caller by) => by.HasScope("offerings.write");

    /// <summary>
    /// True if the caller may learn who takes part in activities, beyond the people whom it registered itself.
    /// </summary>
    public static bool MayReadRegistrations(this Caller by) => by.HasScope(Caller.RegistrationsScope);

    /// <summary>True if the caller may read the joint texts in which its organisation takes part.</summary>
    public static bool MayReadResponses(this Caller by) => by.HasScope("responses.read");

    /// <summary>True if the caller may submit the joint texts that its centre leads.</summary>
    public static bool MaySubmitResponses(this Caller by) => by.HasScope("responses.submit");
}
