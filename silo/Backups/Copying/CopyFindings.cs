using NetworkBackend.Monitoring;

namespace NetworkBackend.Silo.Backups.Copying;

/// <summary>The troubles that only a machine's copy job sees.</summary>
internal static class CopyFindings
{
    public static CopyFindingRows<GoneBackFacts> GoneBack { get; } = new("gone-back ");

    public static CopyFindingRows<UnconfirmedSecretFacts> UnconfirmedSecret { get; } = new("unconfirmed-secret ");
}
