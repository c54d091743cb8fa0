using NetworkBackend.Api.Http.Auth;

namespace NetworkBackend.Api.Http.Documents;

/// <summary>A job that most programs come for. The reference begins with these.</summary>
/// <param name="Name">Its heading.</param>
/// <param name="WalkThrough">The path of the manual's page that teaches it.</param>
/// <param name="Operations">Its operations, in the order in which they are called.</param>
internal sealed record MainJob(string Name, string WalkThrough, IReadOnlyList<Operation> Operations)
{
    /// <summary>An item of a list in Markdown, for the introduction of the OpenAPI document.</summary>
    public string ToMarkdown()
    {
        var names = Operations.Select(it => $"`{it.Name}`");
        return $"- [{Name}]({WalkThrough}): {string.Join(", ", names)}";
    }
}
