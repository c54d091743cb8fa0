using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using NetworkBackend.Api.DerivedRecords;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Api.Updates;
using NetworkBackend.Files;
using NetworkBackend.Pages;

namespace NetworkBackend.Api.Pages;

/// <summary>A page of the site, as its editors write it.</summary>
internal sealed record PageRequest : IBodyWithId
{
    /// <summary>Optional. If present, it must be the page's id, or the slug in the URL.</summary>
    [StringLength(64)]
    public string? Id { get; init; }

    /// <summary>The texts, one for each language.</summary>
    [MinLength(1), MaxLength(5)]
    public required ImmutableArray<TextRecord> Texts { get; init; }

    /// <summary>
    /// The ids of its files, see <c>POST /v1/files</c>. New ones have to belong to a centre that you edit for. Omit the
    /// field to keep those that it has.
    /// </summary>
    [MaxLength(20), Distinct]
    public ImmutableArray<FileId>? Files { get; init; }

    /// <summary>Ignored. It is accepted so that you can send back a response.</summary>
    public DateTimeOffset? Changed { get; init; }

    /// <summary>Ignored. It is accepted so that you can send back a response.</summary>
    [StringLength(64)]
    public string? Centre { get; init; }

    /// <summary>All earlier texts and files are erased.</summary>
    public PageChange ToChangeErasingEarlierVersions() =>
        new([.. Texts.Select(it => it.ToText())], Files, ErasesEarlier: true);
}

/// <summary>A page of the site.</summary>
/// <param name="Id">The id, by which the change log, webhooks and the search name the page.</param>
/// <param name="Slug">
/// The last part of its address. Built-in pages, such as <c>om</c> and <c>kontakt</c>, are at the site's root, and
/// other pages at <c>/sider/{slug}</c>.
/// </param>
/// <param name="Texts">The texts, one for each language.</param>
/// <param name="Changed">The time of the last change.</param>
/// <param name="Centre">
/// The centre that it belongs to, whose editors can change it; null for a page of the whole network.
/// </param>
/// <param name="Files">The ids of its files. <c>GET /v1/files/{id}</c> has the name, size and URL of each.</param>
internal sealed record PageResponse(
    PageId Id,
    PageId Slug,
    ImmutableArray<TextRecord> Texts,
    DateTimeOffset Changed,
    OrganisationId? Centre,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] ImmutableArray<FileId>? Files
) : IHasEntityTag
{
    [JsonIgnore]
    public EntityTag Tag { get; private init; }

    public static PageResponse From(PageView view) =>
        new(
            view.Id,
            view.Slug,
            [
                .. view.Texts.Select(text => new TextRecord
                {
                    Language = text.Language,
                    Title = text.Title,
                    Body = text.Body,
                }),
            ],
            view.Changed,
            view.Centre,
            view.Files.IsDefaultOrEmpty ? null : [.. view.Files.Select(it => it.Id)]
        )
        {
            Tag = EntityTag.Of(view.Version),
        };
}

/// <summary>
/// A change to a page of the site, as a JSON merge patch. Omitted fields stay the same, and lists are replaced as a
/// whole.
/// </summary>
[PatchOf<PageRequest>(nameof(PageRequest.Id), nameof(PageRequest.Changed), nameof(PageRequest.Centre))]
internal sealed partial record PagePatch : IMergePatch;
