using System.Collections.Immutable;
using System.Text.Json;
using NetworkBackend.Api.Http.Problems;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Pictures;
using NetworkBackend.Updates;

namespace NetworkBackend.Api.Updates;

/// <summary>Compares <c>picture</c> and <c>pictures</c> of a request, which both name the first picture.</summary>
internal static class SentPictures
{
    public static Problem Disagreement { get; } =
        GatewayProblems.Shape.With([
            new("$.picture", ImmutableArray.Create("must be left out, or be the first of pictures")),
        ]);

    /// <summary>For new content. Generated clients send an empty list for a field that was not set.</summary>
    public static bool Disagree(UpdateContentRequest request) =>
        request is { Picture: { } lead, Pictures: [var first, ..] } && first.Id != lead;

    public static ConflictingPictures? ConflictIn(UpdateChange change, HttpContext http)
    {
        var hasLead = change.Picture is not null || change.HasNoPicture;
        return hasLead && change.Pictures is { } all ? Conflict(change.Picture, all, http) : null;
    }

    /// <summary>Null unless the post was read here, and is sent back with both fields.</summary>
    public static ConflictingPictures? ConflictIn(ExternalUpdateRequest post, HttpContext http)
    {
        var hasBoth =
            RevisionRead(http) is not null
            && RoundTrips.SentBack(http, "picture").ValueKind != JsonValueKind.Undefined
            && RoundTrips.SentBack(http, "pictures").ValueKind == JsonValueKind.Array;
        return hasBoth ? Conflict(post.Picture, [.. post.Pictures.Select(it => it.ToPicture())], http) : null;
    }

    private static ConflictingPictures? Conflict(
        PictureId? lead,
        ImmutableArray<UpdatePicture> all,
        HttpContext http
    ) => lead == all.FirstOrDefault()?.Id ? null : new(lead, all, RevisionRead(http));

    private static int? RevisionRead(HttpContext http)
    {
        var revision = RoundTrips.SentBack(http, "revision");
        return revision.ValueKind == JsonValueKind.Number && revision.TryGetInt32(out var number) ? number : null;
    }
}
