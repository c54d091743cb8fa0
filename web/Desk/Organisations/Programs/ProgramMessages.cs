using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Programs;

/// <summary>What the desk says about keys.</summary>
internal sealed class ProgramMessages : IDeskMessages
{
    public static DeskMessage KeyRevoked { get; } =
        new("sperret", "Nøkkelen er sperret.", "Nøkkelen er sperra.", "Key revoked.");

    public ImmutableArray<DeskMessage> Refusals =>
    [
        new("key.no_label", "Skriv hva programmet heter.", "Skriv kva programmet heiter.", "Enter the app’s name."),
        new(
            "key.rotated",
            "Nøkkelen er allerede byttet. Mangler du den nye, kan du bytte den også.",
            "Nøkkelen er alt bytt. Manglar du den nye, kan du byte han òg.",
            "This key has already been replaced. If you do not have the new key, replace it as well."),
    ];
}
