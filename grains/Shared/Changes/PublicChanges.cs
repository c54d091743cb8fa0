namespace NetworkBackend.Changes;

/// <summary>
/// Writes to the public change log, and to those for members of networks. Sequence numbers are journal positions.
/// </summary>
internal static class PublicChanges
{
    /// <summary>Records a public change.</summary>
    public static Statement InsertPublicChangeStatement(
        string type,
        string resource,
        string id,
        long revision,
        DateTimeOffset at,
        bool deleted = false
    ) =>
        Statement.Of(
            $"""
            INSERT INTO change (seq, type, resource, id, revision, at, deleted)
            VALUES ({EventPosition.OfThisEvent}, {type}, {resource}, {id}, {revision}, {at}, {deleted})
            """
        );

    /// <summary>Records a change that only members of a network can see.</summary>
    public static Statement InsertMembersOnlyChangeStatement(
        string network,
        string type,
        string resource,
        string id,
        long revision,
        DateTimeOffset at,
        bool deleted
    ) =>
        Statement.Of(
            $"""
            INSERT INTO member_change (network, seq, type, resource, id, revision, at, deleted)
            VALUES ({network}, {EventPosition.OfThisEvent}, {type}, {resource}, {id}, {revision}, {at}, {deleted})
            """
        );
}
