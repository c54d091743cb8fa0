using System.ComponentModel.DataAnnotations;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Files;
using NetworkBackend.Networks;
using NetworkBackend.Pictures;
using NetworkBackend.Updates;

namespace NetworkBackend.Api.Updates;

/// <summary>The fields that a new update and a mirrored post have in common.</summary>
internal abstract record UpdateContentRequest
{
    /// <summary>Keys of recovery topics, see <c>GET /v1/topics</c>.</summary>
    [MaxLength(10), Each(1, 64), Distinct]
    public ImmutableArray<string> Topics { get; init; } = [];

    [MaxLength(UpdateContentLimits.TagsItems), Each(1, UpdateContentLimits.Tags), Distinct]
    public ImmutableArray<string>? Tags { get; init; }

    /// <summary>The centres to invite to co-publish the update.</summary>
    [MaxLength(200), Distinct]
    public ImmutableArray<OrganisationId> InviteCentres { get; init; } = [];

    /// <summary>The member organisations to invite to co-publish the update. They answer as centres do.</summary>
    [MaxLength(200), Distinct]
    public ImmutableArray<OrganisationId> InviteMembers { get; init; } = [];

    /// <summary>The networks in whose feeds the update appears.</summary>
    [MaxLength(50), Distinct]
    public ImmutableArray<NetworkId> Networks { get; init; } = [];

    /// <summary>Who can read it. Without it, a new update is public, and a mirrored one keeps its audience.</summary>
    public Audience? Audience { get; init; }

    /// <summary>
    /// The id of the main picture, which must belong to the owner. If you send <c>pictures</c>, it must be their first.
    /// </summary>
    public PictureId? Picture { get; init; }

    /// <summary>Its pictures in their order. The first is the main picture.</summary>
    [MaxLength(UpdatePicture.Most)]
    public ImmutableArray<UpdatePictureRecord>? Pictures { get; init; }

    /// <summary>Who wrote the update.</summary>
    [StringLength(UpdateContentLimits.Byline)]
    public string? Byline { get; init; }

    /// <summary>The ids of its files, which must belong to the owner, see <c>POST /v1/files</c>.</summary>
    [MaxLength(20), Distinct]
    public ImmutableArray<FileId> Files { get; init; } = [];

    /// <summary>Films and sound on other websites.</summary>
    [MaxLength(MediaLink.Most)]
    public ImmutableArray<MediaRecord> Media { get; init; } = [];

    /// <summary>Marks the update as material, which stays in its list however old it is.</summary>
    public MaterialRecord? Material { get; init; }

    /// <summary>Where it was first published. Its page and its feeds link there.</summary>
    [StringLength(UpdateContentLimits.OriginalUrl)]
    public string? OriginalUrl { get; init; }

    /// <summary>
    /// When it was first published elsewhere: a past date or time, in Norway unless it has an offset. This becomes
    /// <c>published</c>, and is fixed from then on. Feeds sort an update that is more than two days old among the news
    /// of that time.
    /// </summary>
    [OriginalDate]
    public string? OriginalDate { get; init; }

    protected UpdateDraft ToDraftWithOwnerAndTexts(OrganisationId owner, ImmutableArray<TextRecord> texts)
    {
        UpdateContent content = new(
            [.. texts.Select(it => it.ToText())],
            Topics,
            Tags ?? [],
            Networks,
            Audience.GetValueOrDefault()
        )
        {
            Media = [.. Media.Select(it => it.ToLink())],
            Material = Material?.ToMaterial(),
            OriginalUrl = OriginalUrl is "" ? null : OriginalUrl,
            OriginalDate = OriginalDateAttribute.Parse(OriginalDate),
        };
        var pictures = Pictures ?? [];
        content = content.WithPictures(pictures.Select(it => it.ToPicture())).WithLead(Picture).WithByline(Byline);
        return new(owner, content, InviteCentres) { Files = Files, InviteMembers = InviteMembers };
    }
}
