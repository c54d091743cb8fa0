using System.Text.Json;

namespace NetworkBackend.Api.Http.Problems;

/// <summary>The explanation on the page of an error.</summary>
/// <param name="Status">The HTTP status.</param>
/// <param name="Text">
/// What went wrong and what to do. Names of fields are in backticks, and values that a response has in braces.
/// </param>
internal sealed record Explanation(int Status, string Text);

/// <summary>
/// The explanations of all error codes, for their pages and the OpenAPI document, and the codes of each operation. Both
/// are in <c>problems.json</c>, which a test derives from the code
/// (<c>tests/integration/Gateway/NamingWhatIsRefused.cs</c>).
/// </summary>
/// <param name="Errors">The explanations by code.</param>
/// <param name="Operations">The codes by operation, without those that all operations of its kind share.</param>
internal sealed record Explanations(
    IReadOnlyDictionary<string, Explanation> Errors,
    IReadOnlyDictionary<string, ImmutableArray<string>> Operations
)
{
    public static Explanations All { get; } = LoadFromResource();

    /// <summary>
    /// The problem with this code, for errors that a grain declares and the gateway can detect itself.
    /// </summary>
    public static Problem ProblemForCode(string code) => new(All.Errors[code].Status, code, All.Errors[code].Text);

    private static Explanations LoadFromResource()
    {
        using var stream = typeof(Explanations).Assembly.GetManifestResourceStream("problems.json")!;
        return JsonSerializer.Deserialize<Explanations>(stream, JsonSerializerOptions.Web)!;
    }
}
