namespace NetworkBackend.Networks;

/// <summary>Whether an organisation may name a network in an item, or why not.</summary>
internal enum Posting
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
    /// <param name="isNews">True for an update or an activity. A coordinator's final report or conference comes after the last day.</param>
    public static Posting Of(NetworkStanding standing, bool isCentre, bool isNews) =>
        standing switch
        {
            { Coordinates: true } when isNews || !standing.IsClosed => Posting.Allowed,
            { IsClosed: true } => Posting.Closed,
            { IsMember: false } => Posting.NotAMember,
            { MembersPublish: false } when !isCentre => Posting.CentresOnly,
            _ => Posting.Allowed,
        };
}
