namespace NetworkBackend.Api.Http.Documents;

/// <summary>Chapters of the reference that belong together.</summary>
/// <param name="Name">Its heading.</param>
/// <param name="Tags">The names of its chapters, the most used first.</param>
internal sealed record TagGroup(string Name, params ImmutableArray<string> Tags)
{
    /// <summary>The field of the OpenAPI document, which Redoc and Scalar read too.</summary>
    public const string Extension = "x-tagGroups";
}
