namespace NetworkBackend.Tests.Gateway.Running;

internal static class IfMatch
{
    /// <summary>The header with which a write accepts any version of a resource.</summary>
    public static (string Name, string Value) Any => ("If-Match", "*");
}
