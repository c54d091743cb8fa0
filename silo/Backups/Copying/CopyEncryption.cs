using NetworkBackend.Monitoring;

namespace NetworkBackend.Silo.Backups.Copying;

/// <summary>
/// Decides whether backups are sent, and encrypted. A copy that nobody can open is worse than a plain one, so the
/// operator must first have shown that she has saved <c>keys.secret</c>.
/// </summary>
/// <param name="Key">The id of the key that the present secret gives.</param>
/// <param name="SavedKey">The id for the secret that the operator has last pasted; null if she never has.</param>
/// <param name="Copies">The installation's subfolders at the receiver.</param>
internal sealed record CopyEncryption(string Key, string? SavedKey, ImmutableArray<ReceivedCopy> Copies)
{
    public bool IsConfirmed => SavedKey == Key;

    public CopyMode Mode
    {
        get
        {
            if (IsConfirmed)
            {
                return CopyMode.Encrypted;
            }

            if (Copies.IsEmpty)
            {
                return CopyMode.NotStarted;
            }

            // A replaced secret or a new machine must not turn an encrypted copy into a plain one.
            var wasEncrypted = SavedKey is not null || Copies.Any(copy => copy.Backups.Any(it => it.Keys.Any()));
            return wasEncrypted ? CopyMode.Encrypted : CopyMode.Plain;
        }
    }

    /// <summary>False while the older backups may be the only ones that the operator can open.</summary>
    public bool MayDelete => IsConfirmed || Mode == CopyMode.Plain;

    /// <summary>Null if the operator has pasted the present secret.</summary>
    public UnconfirmedSecretFacts? FindUnconfirmedSecret() =>
        IsConfirmed ? null : new(Mode, ListNeedingEarlierSecret());

    /// <summary>The backups at the receiver that the present secret does not open, as rsync takes them.</summary>
    public ImmutableArray<string> ListNeedingEarlierSecret() =>
        [
            .. from copy in Copies
            from backup in copy.Backups
            where backup.Keys.Any() && !backup.Keys.Contains(Key)
            select $"{copy.Copy}/backups/{backup.Name}",
        ];
}
