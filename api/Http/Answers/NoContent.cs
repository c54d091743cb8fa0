namespace NetworkBackend.Api.Http.Answers;

/// <summary>The value of a response without a body.</summary>
internal sealed record NoContent
{
    public static NoContent Instance { get; } = new();
}
