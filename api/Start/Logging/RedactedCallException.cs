namespace NetworkBackend.Api.Start.Logging;

/// <summary>Replaces the exception of a grain call in logs, without the content of the call.</summary>
/// <param name="text">The complete text, with type and stack trace.</param>
internal sealed class RedactedCallException(string message, string text) : Exception(message)
{
    public override string ToString() => text;
}
