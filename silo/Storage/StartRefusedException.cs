using NetworkBackend.Silo.Hosting;

namespace NetworkBackend.Silo.Storage;

/// <summary>The server cannot start, because of its database or its files.</summary>
internal sealed class StartRefusedException(string sentence, Exception? inner = null)
    : SiloRefusedException(sentence, inner)
{
    /// <param name="sentence">Why the server cannot start; null if it can.</param>
    public static void ThrowIfReasonGiven(string? sentence)
    {
        if (sentence is not null)
        {
            throw new StartRefusedException(sentence);
        }
    }
}
