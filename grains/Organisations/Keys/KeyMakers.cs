using NetworkBackend.Persons;

namespace NetworkBackend.Keys;

/// <summary>Says which leader may have a copy of an API key, and whether they still lead its organisation.</summary>
/// <remarks>
/// The maker's role is looked up at each use. An event for each key would leave a gap after a crash, and would miss
/// the roles that ended in earlier releases.
/// </remarks>
internal static class KeyMakers
{
    /// <summary>The maker of a key that the caller issues or rotates; null unless it is an API key.</summary>
    /// <param name="replacesOwnKey">True if the caller's key rotates itself, which anybody with a copy can do.</param>
    public static KeyMaker? ForNewKey(KeyRequest request, Caller by, bool replacesOwnKey = false) =>
        by switch
        {
            _ when request.Purpose is not null => null,
            { IsOperator: true } => new KeyMaker(Leader: null),
            { Person: { } leader } when !replacesOwnKey => new KeyMaker(leader),
            _ => new KeyMaker(by.KeyMaker),
        };

    /// <summary>The leader who made an API key; null if an operator did, and for other purposes.</summary>
    public static async Task<PersonId?> Find(
        IReadModel readModel,
        KeyId key,
        KeyRequest request,
        CancellationToken cancellation
    ) =>
        request switch
        {
            { Purpose: not null } or { Organisation: null } => null,
            { Maker: { } maker } => maker.Leader,
            _ => await FindInEventLog(readModel, key, cancellation),
        };

    /// <summary>False for the maker's own key, which never allows more than their current role.</summary>
    public static async Task<bool> IsFormerLeader(
        IGrainFactory grains,
        PersonId? maker,
        KeyRequest request,
        CancellationToken cancellation
    )
    {
        if (maker is not { } leader || leader == request.Person)
        {
            return false;
        }

        return await grains.Person(leader).GetRole(request.Organisation!.Value, cancellation) < Role.Leader;
    }

    /// <summary>
    /// For keys of earlier releases. The event log names the caller who issued each, but not that caller's key. So a
    /// key that a program rotated counts as made by the maker of the one before.
    /// </summary>
    private static async Task<PersonId?> FindInEventLog(IReadModel readModel, KeyId key, CancellationToken cancellation)
    {
        for (KeyId? next = key; next is { } current; )
        {
            var issues = await readModel.Query(
                $"""
                SELECT person, role, (SELECT k.id FROM key_row k WHERE k.successor = {current.Value}) AS predecessor
                FROM journal WHERE stream = {$"key/k:{current}"} AND version = 1
                """,
                ReadIssue,
                cancellation
            );
            switch (issues)
            {
                case [{ Role: Role.Leader, Person: { } leader }]:
                    return leader;
                case [{ Role: not Role.Operator } byProgram]:
                    next = byProgram.Predecessor;
                    break;
                default:
                    return null;
            }
        }

        return null;
    }

    private static Issue ReadIssue(IRow row) =>
        new(row.IdOrNull<PersonId>("person"), RoleName.Parse(row.Text("role")), row.IdOrNull<KeyId>("predecessor"));

    private sealed record Issue(PersonId? Person, Role Role, KeyId? Predecessor);
}
