using System.Text.Json;
using NetworkBackend.Silo.Storage;

namespace NetworkBackend.Silo.Backups.Copying;

/// <summary>
/// What the last run of the copy job knew. It is in the data folder, so a snapshot takes it back with everything else.
/// </summary>
/// <param name="Copy">The subfolder that it is about. Every restore begins a new one.</param>
/// <param name="Backups">The backups that this machine has had, in the order in which it made them.</param>
/// <param name="LacksErasures">
/// True from the run that found an erasure that the server does not repeat by itself.
/// Merging the files is not enough: only a restore erases again.
/// </param>
/// <param name="LastAgreed">The last run at which the machine had not gone back; null if there was none.</param>
internal sealed record CopyMemory(
    string Copy,
    IReadOnlyList<string> Backups,
    bool LacksErasures,
    DateTimeOffset? LastAgreed
)
{
    private const string FileName = "copy.json";

    /// <summary>True from the run that found a signed anchor or erasure that the machine lacked.</summary>
    public bool LacksEvents { get; init; }

    /// <inheritdoc cref="MachineHistory.FirstAnchorOfChain"/>
    public string? FirstAnchorOfChain { get; init; }

    /// <summary>Null if it is missing or unreadable, or the operator has restored since.</summary>
    public static CopyMemory? TryRead(string dataFolder, string copy, string firstAnchorOfChain)
    {
        try
        {
            var content = File.ReadAllBytes(Path.Combine(dataFolder, FileName));
            var memory = JsonSerializer.Deserialize<CopyMemory>(content, JsonSerializerOptions.Strict);
            var isCurrent = memory?.Copy == copy || memory?.FirstAnchorOfChain == firstAnchorOfChain;
            return isCurrent ? memory : null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or JsonException)
        {
            return null;
        }
    }

    public void Write(string dataFolder) =>
        PrivateFile.Write(Path.Combine(dataFolder, FileName), JsonSerializer.Serialize(this));
}
