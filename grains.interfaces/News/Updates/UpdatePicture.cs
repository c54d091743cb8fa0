using NetworkBackend.DeclaredTexts;
using NetworkBackend.Pictures;

namespace NetworkBackend.Updates;

/// <summary>A picture of an update. Its alternative text belongs to the picture itself.</summary>
/// <param name="Caption">The text below the picture.</param>
/// <param name="Credit">Who took or made the picture.</param>
[GenerateSerializer, Immutable, Alias("update-picture")]
public sealed partial record UpdatePicture(
    PictureId Id,
    [Text(1000, ErasedBy.Redaction, Public = true)] string? Caption = null,
    [Text(200, ErasedBy.Redaction, Public = true)] string? Credit = null
)
{
    public const int Most = 30;
}

/// <summary>A lead picture and a list that disagree, because a program changed one and sent both back.</summary>
/// <param name="Lead">The lead picture; null to remove it.</param>
/// <param name="All">The list.</param>
/// <param name="Revision">The revision that the program read; null if it does not say.</param>
[GenerateSerializer, Immutable, Alias("conflicting-pictures")]
public sealed partial record ConflictingPictures(PictureId? Lead, ImmutableArray<UpdatePicture> All, int? Revision);

/// <summary>A picture with what an update says below it.</summary>
[GenerateSerializer, Immutable, Alias("figure")]
public sealed partial record Figure(ShownPicture Picture, string? Caption = null, string? Credit = null)
{
    /// <summary>True if anything stands below the picture.</summary>
    public bool HasText => Caption is not null || Credit is not null;
}

/// <summary>Keeps the lead picture of an update and its gallery in step.</summary>
public static class UpdatePictures
{
    extension(UpdateContent content)
    {
        /// <summary>All its pictures, the lead picture first.</summary>
        public ImmutableArray<UpdatePicture> Pictures =>
            content is { Gallery.IsEmpty: true, Picture: { } onlyPicture } ? [new(onlyPicture)] : content.Gallery;

        /// <summary>
        /// The content with these pictures instead of its own. Blank captions and credits become null.
        /// </summary>
        public UpdateContent WithPictures(IEnumerable<UpdatePicture> pictures)
        {
            ImmutableArray<UpdatePicture> allPictures =
            [
                .. pictures.Select(it => it with { Caption = TrimToNull(it.Caption), Credit = TrimToNull(it.Credit) }),
            ];
            return content with
            {
                Picture = allPictures.FirstOrDefault()?.Id,
                Gallery = allPictures is [{ Caption: null, Credit: null }] ? [] : allPictures,
            };
        }

        /// <summary>Replaces the first picture, and with it its caption. Null changes nothing.</summary>
        public UpdateContent WithLead(PictureId? picture)
        {
            if (picture is not { } id || id == content.Picture)
            {
                return content;
            }

            var others = content.Pictures.Skip(1).ToArray();
            var lead = others.FirstOrDefault(it => it.Id == id) ?? new(id);
            return content.WithPictures([lead, .. others.Where(it => it != lead)]);
        }

        /// <summary>The content with this byline, or without any if it is blank.</summary>
        public UpdateContent WithByline(string? byline) => content with { Byline = TrimToNull(byline) };
    }

    private static string? TrimToNull(string? text) => string.IsNullOrWhiteSpace(text) ? null : text.Trim();
}
