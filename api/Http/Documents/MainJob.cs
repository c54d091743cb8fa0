using NetworkBackend.Api.Http.Auth;

namespace NetworkBackend.Api.Http.Documents;

/// <summary>A job that most programs come for. The reference begins with these.</summary>
/// <param name="Name">Its heading.</param>
/// <param name="WalkThrough">The path of the manual's page that teaches it.</param>
/// <param name="Steps">Its requests. Their examples run in this order, with keys from the desk.</param>
internal sealed record MainJob(string Name, string WalkThrough, IReadOnlyList<MainJobStep> Steps)
{
    /// <summary>Markdown that follows its steps, for what a newcomer would otherwise get wrong.</summary>
    public required string Advice { get; init; }

    public string Anchor => Name.ToLowerInvariant().Replace(' ', '-');

    /// <summary>An item of a list in Markdown, for the introduction of the OpenAPI document.</summary>
    public string ToMarkdown()
    {
        var names = Steps.Select(it => $"`{it.Operation.Name}`");
        return $"- [{Name}]({WalkThrough}): {string.Join(", ", names)}";
    }
}

/// <summary>One request of a main job.</summary>
/// <param name="Instruction">What the reader does, with code in backticks.</param>
internal sealed record MainJobStep(Operation Operation, string Instruction)
{
    /// <summary>True if the invited centre sends it, with its own key.</summary>
    public bool IsByInvitedCentre { get; init; }

    /// <summary>True for a read of something that is not public yet.</summary>
    public bool NeedsKey { get; init; }

    /// <summary>The path and query to show instead of the recorded ones, which use every filter.</summary>
    public string? Path { get; init; }

    /// <summary>The JSON to show instead of the recorded body.</summary>
    public string? Body { get; init; }

    /// <summary>The name under which the example saves a response that is a file.</summary>
    public string? OutputFile { get; init; }
}
