using System.Text.Json;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Pictures;
using NetworkBackend.Updates;

namespace NetworkBackend.Api.Updates;

/// <summary>Compares <c>picture</c> and <c>pictures</c> of a request, which both name the first picture.</summary>
internal static class PictureFieldConflicts
{
    public static Problem FirstPictureMismatchProblem { get; } =
        GatewayProblems.Shape.WithErrors([
            new("$.picture", ImmutableArray.Create("must be left out, or be the first of pictures")),
        ]);

    /// <summary>For new content. Generated clients send an empty list for a field that was not set.</summary>
    public static bool HasFirstPictureMismatch(UpdateContentRequest request) =>
        request is { Picture: { } lead, Pictures: [var first, ..] } && first.Id != lead;

    public static ConflictingPictures? FindConflictInRequest(UpdateChange change, HttpContext http)
    {
        var hasLead = change.Picture is not null || change.HasNoPicture;
        return hasLead && change.Pictures is { } allPictures ? FindConflict(change.Picture, allPictures, http) : null;
    }

    /// <summary>Null unless the post was read here, and is sent back with both fields.</summary>
    public static ConflictingPictures? FindConflictInRequest(ExternalUpdateRequest post, HttpContext http)
    {
        var hasBoth =
            RevisionInRequestBody(http) is not null
            && RoundTrips.GetSentBackField(http, "picture").ValueKind != JsonValueKind.Undefined
            && RoundTrips.GetSentBackField(http, "pictures").ValueKind == JsonValueKind.Array;
        var pictures = post.Pictures ?? [];
        return hasBoth ? FindConflict(post.Picture, [.. pictures.Select(it => it.ToPicture())], http) : null;
    }

    private static ConflictingPictures? FindConflict(
        PictureId? lead,
        ImmutableArray<UpdatePicture> allPictures,
        HttpContext http
    ) => lead == allPictures.FirstOrDefault()?.Id ? null : new(lead, allPictures, RevisionInRequestBody(http));

    private static int? RevisionInRequestBody(HttpContext http)
    {
        var revision = RoundTrips.GetSentBackField(http, "revision");
        return revision.ValueKind == JsonValueKind.Number && revision.TryGetInt32(out var number) ? number : null;
    }
}
