using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Programs;

/// <summary>What the desk says about keys.</summary>
internal sealed class ProgramMessages : IDeskMessages
{
    public static DeskMessage KeyRevoked { get; } =
        new("sperret", "Nøkkelen er sperret.", "Nøkkelen er sperra.", "The key is revoked.");

    public ImmutableArray<DeskMessage> Refusals =>
    [
        new("key.no_label", "Skriv hva programmet heter.", "Skriv kva programmet heiter.", "Enter the name of the program."),
        new(
            "key.rotated",
            "Nøkkelen er allerede byttet. Mangler du den nye, kan du bytte den også.",
            "Nøkkelen er alt bytt. Manglar du den nye, kan du byte han òg.",
            "The key has already been replaced. If you do not have the new one, replace that too."),
    ];
}
