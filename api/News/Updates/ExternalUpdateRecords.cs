using System.ComponentModel.DataAnnotations;
using NetworkBackend.Updates;

namespace NetworkBackend.Api.Updates;

/// <summary>A whole post as your website has it now. What you sent before and now leave out is removed.</summary>
internal sealed record ExternalUpdateRequest : UpdateContentRequest
{
    /// <summary>The texts, one for each language.</summary>
    [MinLength(1), MaxLength(5)]
    public required ImmutableArray<TextRecord> Texts { get; init; }

    /// <summary>
    /// False to publish nothing: a new update is a draft, and a published one is not changed. Default: true.
    /// </summary>
    public bool? Publish { get; init; }

    /// <summary>
    /// True if co-publishers have to accept a changed text again. Otherwise it is a correction, and their names stay.
    /// </summary>
    public bool NewContent { get; init; }

    /// <summary>True to erase permanently all texts, pictures and files that only earlier revisions have.</summary>
    public bool EraseEarlier { get; init; }

    public ExternalPost ToPost(OrganisationId owner, string externalId) =>
        new(
            externalId,
            ToDraftWithOwnerAndTexts(owner, Texts) with
            {
                Publish = Publish ?? true,
            },
            UpdatePatch.ChangeKindOf(NewContent),
            EraseEarlier
        )
        {
            KeepsAudience = Audience is null,
            HasAllTags = Tags is not null,
            HasAllPictures = Pictures is not null,
        };
}

/// <summary>A mirrored update in a list.</summary>
/// <param name="ExternalId">Your id for the post.</param>
/// <param name="Id">The update that mirrors the post, as in <c>GET /v1/updates/{id}</c>.</param>
/// <param name="State">
/// Only a <c>published</c> update is in its feeds. Of a <c>withdrawn</c> one, only a tombstone is public, and a
/// <c>merged</c> one redirects to another update.
/// </param>
/// <param name="Locked">True while staff have taken it over, withdrawn or erased it.</param>
internal sealed record ExternalUpdateSummaryResponse(string ExternalId, UpdateId Id, UpdateState State, bool Locked);
