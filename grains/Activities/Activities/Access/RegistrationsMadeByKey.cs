using NetworkBackend.Activities.Seating;
using NetworkBackend.Keys;

namespace NetworkBackend.Activities.Access;

/// <summary>
/// The people whom one key registered for an activity. A key that may not read registrations knows of no others.
/// </summary>
internal static class RegistrationsMadeByKey
{
    /// <summary>Those of the registrations that the caller's key made, or one that it replaced by rotation.</summary>
    public static async Task<ImmutableArray<RegistrationId>> FilterMadeByCallerKey(
        Registration[] registrations,
        IReadModel readModel,
        Caller by,
        string activityStream,
        CancellationToken cancellation
    )
    {
        if (registrations.Length == 0)
        {
            return [];
        }

        var rotated = await readModel.Query(
            $"""
            WITH RECURSIVE rotated (id, issued) AS (
              SELECT id, issued FROM key_row WHERE id = {by.Key?.Value ?? ""}
              UNION SELECT k.id, k.issued FROM key_row k JOIN rotated r ON k.successor = r.id)
            SELECT id, issued FROM rotated
            """,
            row => (Id: new KeyId(row.Text("id")), Issued: row.Time("issued")),
            cancellation
        );

        // Releases before 0.5.0 recorded no key. This reads the whole activity, so only if it matters.
        // The nearest that the event log knows: the same organisation and person, since the key exists. A token has no
        // row, and no beginning.
        var since = rotated.IsEmpty ? DateTimeOffset.UnixEpoch : rotated.Min(it => it.Issued);
        var organisation = by.Organisation?.Value ?? "";
        var person = by.Person?.Value ?? "";
        var earlier = registrations.All(it => it.EnteredWith is not null)
            ? []
            : await readModel.Query(
                $"""
                SELECT type, payload FROM journal
                WHERE stream = {activityStream} AND type = 'activity.registered' AND role <> 'none' AND at >= {since} AND payload NOT LIKE '%"enteredWith"%'
                  AND COALESCE(organisation, '') = {organisation} AND COALESCE(person, '') = {person}
                """,
                row => EventJson<ActivityEvent>.Read(row.Text("type"), row.Text("payload")),
                cancellation
            );
        var keys = rotated.Select(it => (KeyId?)it.Id).Append(by.Key).ToHashSet();
        var withoutKey = earlier.OfType<Registered>().Select(it => it.Registration).ToHashSet();
        return
        [
            .. registrations
                .Where(it => it.EnteredWith is { } key ? keys.Contains(key) : withoutKey.Contains(it.Id))
                .Select(it => it.Id),
        ];
    }
}
