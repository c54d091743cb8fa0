using NetworkBackend.Activities.Seating;
using NetworkBackend.Callers;
using NetworkBackend.Keys;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Activities.Access;

/// <summary>The people whom one key registered for an activity. A key that may not read registrations knows of no others.</summary>
/// <param name="Keys">The key, and those that it replaced by rotation.</param>
/// <param name="Earlier">Its registrations of releases before 0.5.0, which recorded no key.</param>
internal sealed record EnteredByKey(IReadOnlySet<KeyId> Keys, IReadOnlySet<RegistrationId> Earlier)
{
    public static async Task<EnteredByKey> Of(IReadModel readModel, Caller by, string activityStream, CancellationToken cancellation)
    {
        var rotated = await readModel.Query(
            $"""
            WITH RECURSIVE rotated (id, issued) AS (
              SELECT id, issued FROM key_row WHERE id = {by.Key?.Value ?? ""}
              UNION SELECT k.id, k.issued FROM key_row k JOIN rotated r ON k.successor = r.id)
            SELECT id, issued FROM rotated
            """,
            row => (Id: new KeyId(row.Text("id")), Issued: row.Time("issued")), cancellation);

        // The nearest that the event log knows: the same organisation and person, since the key exists. A token has no row, and no beginning.
        var since = rotated.IsEmpty ? DateTimeOffset.UnixEpoch : rotated.Min(it => it.Issued);
        var earlier = await readModel.Query(
            $"""
            SELECT type, payload FROM journal
            WHERE stream = {activityStream} AND type = 'activity.registered' AND role <> 'none' AND at >= {since} AND payload NOT LIKE '%"enteredWith"%'
              AND COALESCE(organisation, '') = {by.Organisation?.Value ?? ""} AND COALESCE(person, '') = {by.Person?.Value ?? ""}
            """,
            row => EventJson<ActivityEvent>.Read(row.Text("type"), row.Text("payload")), cancellation);
        return new(
            rotated.Select(it => (KeyId?)it.Id).Append(by.Key).OfType<KeyId>().ToHashSet(),
            earlier.OfType<Registered>().Select(it => it.Registration).ToHashSet());
    }

    public bool Includes(Registration registration) => registration.EnteredWith is { } key ? Keys.Contains(key) : Earlier.Contains(registration.Id);
}
