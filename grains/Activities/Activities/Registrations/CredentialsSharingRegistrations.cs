using NetworkBackend.Keys;
using NetworkBackend.Persons;

namespace NetworkBackend.Activities;

/// <summary>
/// The credentials whose registrations one credential shows: itself, and the keys that the same person replaced by it.
/// Somebody's employer can make a key or a sign-in link for them, and must not learn from it where they take part.
/// </summary>
/// <param name="KeyIds">The ids of the credentials.</param>
/// <param name="OldestIssuedAt">
/// When the oldest of them was issued, or a token's identity was linked. Null if that is unknown.
/// </param>
internal sealed record CredentialsSharingRegistrations(IReadOnlySet<KeyId> KeyIds, DateTimeOffset? OldestIssuedAt)
{
    public static async Task<CredentialsSharingRegistrations> LoadForKey(
        IReadModel readModel,
        KeyId key,
        PersonId person,
        CancellationToken cancellation
    )
    {
        var known = (await KeyQueries.KeysOfPerson(readModel, person, cancellation)).ToDictionary(it => it.Id);
        if (!known.TryGetValue(key, out var oldest))
        {
            return new(new HashSet<KeyId> { key }, await LatestIdentityLinkTime(readModel, person, cancellation));
        }

        // A leader can replace a colleague's key too. Then somebody else issued the new one, and it shows nothing of
        // the old one.
        HashSet<KeyId> keys = [key];
        while (
            oldest.IssuedBy == person
            && known.Values.FirstOrDefault(it => it.Successor == oldest.Id) is { } replaced
            && keys.Add(replaced.Id)
        )
        {
            oldest = replaced;
        }

        return new(keys, oldest.Issued);
    }

    /// <summary>
    /// True if one of the credentials made the registration. Earlier releases recorded none; then it must be older than
    /// the registration.
    /// </summary>
    /// <param name="madeWith">
    /// The recorded credential; empty for none, null in registrations of earlier releases.
    /// </param>
    /// <param name="registered">The time of a registration of an earlier release.</param>
    public bool MadeRegistration(string? madeWith, DateTimeOffset? registered) =>
        madeWith is null ? OldestIssuedAt <= registered : KeyId.TryFrom(madeWith, out var key) && KeyIds.Contains(key);

    /// <summary>
    /// When a person's sign-in identities were linked; the latest counts, because a token does not say which one it is
    /// of.
    /// </summary>
    private static async Task<DateTimeOffset?> LatestIdentityLinkTime(
        IReadModel readModel,
        PersonId person,
        CancellationToken cancellation
    )
    {
        var stream = $"person/p:{person}";
        var times = await readModel.Query(
            $"SELECT MAX(at) AS at FROM journal WHERE stream = {stream} AND type = 'person.identity_linked'",
            row => row.TimeOrNull("at"),
            cancellation
        );
        return times.SingleOrDefault();
    }
}
