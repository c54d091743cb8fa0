using System.Globalization;
using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;

namespace NetworkBackend.Api.Changes;

/// <summary>
/// A part of an export: resources of one type, one per line as JSON, in the form that their own endpoints return to
/// anonymous callers.
/// </summary>
/// <param name="Type">
/// The type of resource, as in <c>resource</c> of changes, or <c>hours</c> for opening hours.
/// </param>
/// <param name="Address">The path of the part.</param>
/// <param name="Count">The number of resources.</param>
/// <param name="Bytes">The size in bytes.</param>
/// <param name="Sha256">SHA-256 of the part. It changes if content is withdrawn later.</param>
/// <param name="Url">
/// The path of each resource, as <c>url</c> of changes. Replace names in braces with the fields of its line.
/// </param>
/// <param name="Related">
/// The paths that changes name in <c>related</c> and that no part has, in the same form. Read them for a complete copy.
/// </param>
internal sealed record ExportPartResponse(
    string Type,
    string Address,
    int Count,
    int Bytes,
    string Sha256,
    string Url,
    ImmutableArray<string> Related
);

/// <summary>The parts of an export.</summary>
/// <param name="Position">The sequence number of the last change that the export includes.</param>
/// <param name="Changes">The path from which to read later changes, after all parts.</param>
/// <param name="Items">The parts on this page.</param>
/// <param name="Next">The path of the next page; null on the last.</param>
/// <param name="LeftOut">Public content that is not part of the export, with its paths.</param>
internal sealed record ExportResponse(
    long Position,
    string Changes,
    ImmutableArray<ExportPartResponse> Items,
    string? Next,
    ImmutableArray<LeftOutResponse> LeftOut
) : IPaged;

/// <summary>Public content that is not part of exports.</summary>
/// <param name="Of">The type of resource that it belongs to.</param>
/// <param name="Address">
/// The path, with <c>{id}</c> for the resource's id. Returns 404 if the resource has none.
/// </param>
/// <param name="What">A description.</param>
internal sealed record LeftOutResponse(string Of, string Address, string What)
{
    public static ImmutableArray<LeftOutResponse> All { get; } =
    [
        new(
            "activity",
            "/v1/activities/{id}",
            "The numbers of taken, offered and awaited seats (pools). They change without an entry in /v1/changes."
        ),
        new("activity", "/v1/activities/{id}/minutes", "The minutes and their versions."),
        new("activity", "/v1/activities/{id}/groupwork", "The group work and its versions."),
        new("activity", "/v1/activities/{id}/evaluation", "The questions of the evaluation."),
        new("activity", "/v1/activities/{id}/evaluation/results", "The results of the evaluation."),
        new("consultation", "/v1/consultations/{id}/submission", "The submitted response, with its text and files."),
        new("file", "/v1/files/{id}", "The files that updates name in `files`."),
        new(
            "picture",
            "/v1/pictures/{id}",
            "The pictures that updates, activities and centres name in `picture`. 404 if it was deleted."
        ),
        new("update", "/v1/updates/{id}/revisions", "Earlier revisions."),
    ];
}

/// <summary>The position in the list of an export's parts.</summary>
/// <param name="Epoch">The installation's epoch, which changes when a backup is restored.</param>
/// <param name="Position">The export's position in the event log.</param>
/// <param name="Type">The next type of resource.</param>
/// <param name="After">The last id listed; empty at the start of a type.</param>
internal readonly record struct ExportPlace(long Epoch, long Position, string Type, string After)
{
    public static ExportPlace? Parse(string key) =>
        key.Split(' ') is [var epoch, var position, var type, var after]
        && ExportPart.ParseNumber(epoch) is { } since
        && ExportPart.ParseNumber(position) is { } at
            ? new(since, at, type, after)
            : null;

    public override string ToString() =>
        string.Create(CultureInfo.InvariantCulture, $"{Epoch} {Position} {Type} {After}");
}

/// <summary>The range of ids in a part of an export.</summary>
/// <param name="Epoch">The installation's epoch, which changes when a backup is restored.</param>
/// <param name="Position">The export's position in the event log.</param>
/// <param name="After">The id before the first; empty to start with the first.</param>
/// <param name="Until">The last id, inclusive.</param>
internal readonly record struct ExportPart(long Epoch, long Position, string After, string Until)
{
    public static ExportPart? Parse(string? key) =>
        key?.Split(' ') is [var epoch, var position, var after, var until]
        && ParseNumber(epoch) is { } since
        && ParseNumber(position) is { } at
            ? new(since, at, after, until)
            : null;

    public static long? ParseNumber(string text) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;

    public override string ToString() =>
        string.Create(CultureInfo.InvariantCulture, $"{Epoch} {Position} {After} {Until}");
}

/// <summary>The requested part.</summary>
internal sealed record ExportPartFilter(ExportPart? Part, Problem? Problem)
    : IBoundParameter,
        IEndpointParameterMetadataProvider
{
    public static ValueTask<ExportPartFilter?> BindAsync(HttpContext http)
    {
        var page = new QueryReader(http).ReadPaginationParameters();
        var part = ExportPart.Parse(page.After);
        return new(new ExportPartFilter(part, page.Problem ?? (part is null ? GatewayProblems.CursorInvalid : null)));
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder) =>
        builder.DocumentRequiredQueryParameter(
            "cursor",
            "The part. Copy it from the part's `address` in the list of parts."
        );
}
