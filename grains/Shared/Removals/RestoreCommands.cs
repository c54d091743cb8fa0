namespace NetworkBackend.Shared.Removals;

/// <summary>The commands with which a restore repeats what the erasure log lists, by their numbers there.</summary>
internal static class RestoreCommands
{
    private const string ErasedAgain = "erased-again";
    private const string RemovedAgain = "removed-again";

    public static Command ForErasure(long number) => new(Caller.System, $"{ErasedAgain}/{number}", Fingerprint: "");

    public static Command ForRemoval(string stream, long number) =>
        new(Caller.System, $"{RemovedAgain}/{stream}/{number}", Fingerprint: "");

    public static bool IsRepetition(string? commandId) => commandId?.Split('/') is [ErasedAgain or RemovedAgain, _, ..];
}
