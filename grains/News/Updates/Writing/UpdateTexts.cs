using NetworkBackend.Feeds;
using NetworkBackend.Formats.Diff;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Updates;

/// <summary>Reads the texts of an update. One instance for each activation.</summary>
internal sealed class UpdateTexts(IEventStore store) : IScoped
{
    private readonly TextCache _texts = new(store);

    /// <summary>The hashes of a content's texts, and the texts to store.</summary>
    public static (ContentHashes Said, ImmutableArray<StoredText> Stored) ToHashesAndTexts(
        UpdateContent content,
        IEnumerable<(UpdatePicture, PictureHash)>? storedPictures = null
    )
    {
        var attached = Attachments.Of(content);
        var (gallery, captions) = GalleryTexts.ToHashesAndTexts(content.Gallery, storedPictures ?? []);
        return (
            new(
                content.Texts.ToTextHashes(),
                [.. content.Topics.Distinct()],
                [.. content.Tags.Distinct()],
                [.. content.Networks.Distinct()],
                content.Audience,
                content.Picture,
                content.Files.IsEmpty ? null : [.. content.Files.Select(it => it.Id)],
                attached?.Hash,
                content.Material
            )
            {
                OriginalDate = content.OriginalDate,
                Gallery = gallery,
            },
            [
                .. content.Texts.Select(it => StoredTextFactory.ToSearchable(it.Title, it.Body)),
                .. attached is null ? [] : new[] { attached },
                .. captions,
            ]
        );
    }

    /// <summary>The content after a change. Omitted fields stay the same.</summary>
    /// <param name="before">The content before it.</param>
    /// <param name="attached">The new files and links; null if they stay.</param>
    /// <param name="pictured">The new pictures; null if they stay.</param>
    public static ContentHashes ApplyChange(
        ContentHashes before,
        UpdateChange change,
        ContentHashes? attached = null,
        ContentHashes? pictured = null
    ) =>
        before with
        {
            Texts = change.Texts?.ToTextHashes() ?? before.Texts,
            Topics = change.Topics is { } topics ? [.. topics.Distinct()] : before.Topics,
            Tags = change.Tags is { } tags ? [.. tags.Distinct()] : before.Tags,
            Networks = change.Networks is { } networks ? [.. networks.Distinct()] : before.Networks,
            Audience = change.Audience ?? before.Audience,
            Picture = (pictured ?? before).Picture,
            Gallery = (pictured ?? before).Gallery,
            Files = (attached ?? before).Files,
            Attached = (attached ?? before).Attached,
            Material = change.MaterialFrom(before.Material),
            OriginalDate = change.HasNoOriginalDate ? null : change.OriginalDate ?? before.OriginalDate,
        };

    /// <summary>
    /// The differences between two contents, by language. All is new in a language that was not there.
    /// </summary>
    public static ImmutableArray<TextChange> DiffByLanguage(UpdateContent before, UpdateContent after)
    {
        var earlier = before.Texts.ToDictionary(it => it.Language);
        return
        [
            .. from text in after.Texts
            let old = earlier.GetValueOrDefault(text.Language)
            where old != text
            select new TextChange(
                text.Language,
                Difference.RunsBetween(old is null ? "" : $"{old.Title}\n\n{old.Body}", $"{text.Title}\n\n{text.Body}")
            ),
        ];
    }

    /// <inheritdoc cref="TextCache.AddToCache"/>
    public void AddToCache(ImmutableArray<StoredText> texts) => _texts.AddToCache(texts);

    /// <inheritdoc cref="TextCache.MarkErased"/>
    public void EvictFromCache(IEnumerable<string> hashes) => _texts.MarkErased(hashes);

    /// <summary>The content with its texts, without the redacted ones.</summary>
    /// <param name="unstored">Texts of it that are not stored yet.</param>
    public async Task<UpdateContent> ReadContent(
        string stream,
        ContentHashes contentHashes,
        CancellationToken cancellation,
        ImmutableArray<StoredText>? unstored = null
    )
    {
        var stored = await Read(stream, contentHashes, cancellation);
        var texts = stored.SetItems((unstored ?? []).Select(it => KeyValuePair.Create(it.Hash, it)));
        var attachments = Attachments.Of(
            contentHashes.Attached is { } attached ? texts.GetValueOrDefault(attached)?.Body : null
        );
        return new(
            contentHashes.Texts.ResolveTexts(texts),
            contentHashes.Topics,
            contentHashes.Tags,
            contentHashes.Networks,
            contentHashes.Audience,
            contentHashes.Picture
        )
        {
            Gallery =
            [
                .. (contentHashes.Gallery ?? []).Select(it =>
                    GalleryTexts.ReadPicture(it.Id, texts.GetValueOrDefault(it.Hash ?? "")?.Body)
                ),
            ],
            Byline = attachments.Byline,
            Files = attachments.Files,
            Media = attachments.Media,
            OriginalUrl = attachments.OriginalUrl,
            OriginalDate = contentHashes.OriginalDate,
            Material = contentHashes.Material,
        };
    }

    /// <summary>The title and summary in each language, without redacted texts.</summary>
    public async Task<ImmutableArray<EntryText>> ReadTitlesAndSummaries(
        string stream,
        ContentHashes contentHashes,
        CancellationToken cancellation
    )
    {
        var texts = await Read(stream, contentHashes, cancellation);
        return
        [
            .. contentHashes
                .Texts.Where(it => texts.ContainsKey(it.Hash))
                .Select(it => new EntryText(it.Language, texts[it.Hash].Title, texts[it.Hash].Summary)),
        ];
    }

    public async Task<string?> ReadBodyText(string stream, string hash, CancellationToken cancellation) =>
        (await _texts.ReadUnerasedByHash(stream, [hash], cancellation)).GetValueOrDefault(hash)?.Body;

    private Task<ImmutableDictionary<string, StoredText>> Read(
        string stream,
        ContentHashes contentHashes,
        CancellationToken cancellation
    ) =>
        _texts.ReadUnerasedByHash(
            stream,
            [
                .. contentHashes.Texts.Select(it => it.Hash),
                .. contentHashes.CaptionHashes(),
                .. contentHashes.Attached is { } attached ? new[] { attached } : [],
            ],
            cancellation
        );
}
