using NetworkBackend.Api.Http.Paging;

namespace NetworkBackend.Api.Http.Documents;

/// <summary>Documents a query parameter. Other parameters are refused. The handler reads the value itself.</summary>
/// <param name="Description">Its effect.</param>
/// <param name="Type">The type of its value.</param>
/// <param name="Words">The allowed values, if it is an enumeration.</param>
/// <param name="IsList">True for a comma-separated list.</param>
/// <param name="IsNeeded">True if it is required.</param>
/// <param name="Maximum">The maximum length of a text, or the maximum of a number.</param>
/// <param name="Minimum">The minimum of a number.</param>
internal sealed record QueryParameter(
    string Name,
    string Description,
    Type Type,
    IReadOnlyList<string>? Words = null,
    bool IsList = false,
    bool IsNeeded = false,
    int? Maximum = null,
    int Minimum = 1
);

/// <summary>Documents a request header that only some operations read.</summary>
/// <param name="Description">Its effect.</param>
internal sealed record FieldParameter(string Name, string Description);

/// <summary>
/// Documents a body that is not bound to a record. If the framework knew it, it would refuse other media types itself.
/// </summary>
/// <param name="Type">The record that describes the content.</param>
internal sealed record DescribedBody(string MediaType, Type Type);

internal static class ParameterDocumentation
{
    /// <summary>Documents a request header.</summary>
    public static void DocumentHeader(this EndpointBuilder endpoint, string name, string description) =>
        endpoint.Metadata.Add(new FieldParameter(name, description));

    /// <summary>Documents an optional query parameter.</summary>
    public static void DocumentOptionalQueryParameter(
        this EndpointBuilder endpoint,
        string name,
        string description,
        Type? type = null,
        int? maximum = null,
        int minimum = 1
    ) =>
        endpoint.Metadata.Add(
            new QueryParameter(name, description, type ?? typeof(string), Maximum: maximum, Minimum: minimum)
        );

    /// <summary>Documents a required query parameter.</summary>
    public static void DocumentRequiredQueryParameter(
        this EndpointBuilder endpoint,
        string name,
        string description,
        Type? type = null,
        int? maximum = null
    ) =>
        endpoint.Metadata.Add(
            new QueryParameter(name, description, type ?? typeof(string), IsNeeded: true, Maximum: maximum)
        );

    /// <summary>Documents a query parameter with a fixed set of values.</summary>
    public static void DocumentChoiceQueryParameter(
        this EndpointBuilder endpoint,
        string name,
        string description,
        IReadOnlyList<string> words
    ) => endpoint.Metadata.Add(new QueryParameter(name, description, typeof(string), words));

    /// <summary>Documents a query parameter that is a comma-separated list of fixed values.</summary>
    public static void DocumentListQueryParameter(
        this EndpointBuilder endpoint,
        string name,
        string description,
        IReadOnlyList<string> words
    ) => endpoint.Metadata.Add(new QueryParameter(name, description, typeof(string), words, IsList: true));

    /// <summary>Documents the parameters of pagination.</summary>
    public static void DocumentPaginationParameters(
        this EndpointBuilder endpoint,
        int usual = Page.Usual,
        int maxLimit = Page.MaxSize
    )
    {
        endpoint.DocumentOptionalQueryParameter(
            "limit",
            FormattableString.Invariant(
                $"The maximum number of items on the page, from 1 to {maxLimit}. Default: {usual}."
            ),
            typeof(int),
            maxLimit
        );
        endpoint.DocumentOptionalQueryParameter(
            "cursor",
            "The position from which to continue. Copy it from `next` in the previous response.",
            maximum: Cursor.MaxLength
        );
    }
}
