using NetworkBackend.Pictures;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Updates;

/// <summary>A picture in an event.</summary>
/// <param name="Hash">The hash of its caption and credit; null if it has neither.</param>
internal sealed record PictureHash(PictureId Id, string? Hash);

/// <summary>
/// Stores the caption and credit of each picture as a text of its own, so that they can be erased with it.
/// </summary>
/// <remarks>
/// <para>A description (alternative text) says what a picture shows, so it is stored with the picture. A caption is a
/// statement by the organisations that publish a news update, so it is part of that update and needs their consent. A
/// caption can name the people in the picture, so deleting the picture erases its captions in every update. The public
/// search ignores captions, so that nobody can use it to find pictures of a person.</para>
/// <para>Pictures are shown below an update's text, so a writer cannot place one between two paragraphs.</para>
/// <para>Rejected alternative: Store the caption with the picture. The picture's owner could change what other
/// organisations have published, without their consent.</para>
/// <para>Rejected alternative: Pictures within the text. The text would be harder to compare, merge and translate, and
/// could make the reader's browser load a picture from another site.</para>
/// </remarks>
internal static class GalleryTexts
{
    /// <summary>Matches the stored texts, for queries that leave them out.</summary>
    public const string Pattern = "{\"id\":\"pic-%";

    /// <summary>Returns a gallery as events have it, and the texts that are new.</summary>
    /// <param name="gallery">The pictures.</param>
    /// <param name="stored">
    /// The pictures so far. Hashes are salted, so an unchanged caption has to keep its own.
    /// </param>
    public static (ImmutableArray<PictureHash>? Hashes, ImmutableArray<StoredText> Texts) ToHashesAndTexts(
        ImmutableArray<UpdatePicture> gallery,
        IEnumerable<(UpdatePicture Picture, PictureHash Hash)> stored
    )
    {
        List<PictureHash> hashes = [];
        List<StoredText> texts = [];
        foreach (var picture in gallery)
        {
            var hash = stored.Where(it => it.Picture == picture).Select(it => it.Hash.Hash).FirstOrDefault();
            if (hash is null && picture is not { Caption: null, Credit: null })
            {
                texts.Add(
                    StoredTextFactory.ToSalted(JournalJson.Write(picture)) with
                    {
                        SearchIndexTerms = CaptionTerms.Of(picture),
                    }
                );
                hash = texts[^1].Hash;
            }

            hashes.Add(new(picture.Id, hash));
        }

        return (gallery.IsEmpty ? null : [.. hashes], [.. texts]);
    }

    /// <summary>Reads a stored text, which is null if there is none, or if it was erased.</summary>
    public static UpdatePicture ReadPicture(PictureId id, string? stored) =>
        string.IsNullOrEmpty(stored) ? new(id) : JournalJson.Read<UpdatePicture>(stored);
}
