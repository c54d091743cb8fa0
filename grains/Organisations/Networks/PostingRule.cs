namespace NetworkBackend.Networks;

/// <summary>Whether an organisation may name a network in an item, or why not.</summary>
internal enum PostingPermission
{
    Allowed,
    Closed,
    NotAMember,
    CentresOnly,
}

/// <summary>Who may name a network in an update, an activity, an offering or a joint text.</summary>
internal static class PostingRule
{
    /// <param name="standing">The organisation's relation to the network.</param>
    /// <param name="isCentre">False for a member organisation.</param>
    /// <param name="isNews">
    /// True for an update or an activity. A coordinator's final report or conference comes after the last day.
    /// </param>
    public static PostingPermission PermissionFor(NetworkStanding standing, bool isCentre, bool isNews) =>
        standing switch
        {
            { Coordinates: true } when isNews || !standing.IsClosed => PostingPermission.Allowed,
            { IsClosed: true } => PostingPermission.Closed,
            { IsMember: false } => PostingPermission.NotAMember,
            { MembersPublish: false } when !isCentre => PostingPermission.CentresOnly,
            _ => PostingPermission.Allowed,
        };
}
