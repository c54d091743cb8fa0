using NetworkBackend.Files;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Updates;

/// <summary>A post as its website has it now.</summary>
/// <param name="Content">Its texts, pictures, files, films, sound, tags and byline.</param>
internal sealed record ReadOriginal(PostWriter Writer, UpdateContent Content)
{
    public ItemReading Reading { get; init; } = ItemReading.Whole;

    /// <summary>False if the content says nothing about its pictures.</summary>
    public bool KnowsPictures { get; init; } = true;

    /// <summary>The same for its films and sound.</summary>
    public bool KnowsMedia { get; init; } = true;

    /// <inheritdoc cref="ExternalPost.HasAllTags"/>
    public bool HasAllTags { get; init; }

    /// <summary>The texts that the same command is about to store for the update.</summary>
    public ImmutableArray<StoredText> NewTexts { get; init; } = [];
}

/// <summary>Decides what a new version of its original means for an update that does not follow it. Pure.</summary>
/// <param name="Shown">What the update says and shows.</param>
/// <param name="Before">
/// The writer's previous version; null if it has none. It has no texts if an earlier release or a restore erased them.
/// </param>
/// <param name="IsSameForm">True if both versions are summaries, or both are whole.</param>
internal sealed record OriginalComparison(
    Update Update,
    UpdateContent Shown,
    UpdateContent? Before,
    bool IsSameForm,
    ReadOriginal Current
)
{
    /// <summary>
    /// Ends each stored original. Its hash then differs from that of the same words in the update, so that erasing the
    /// original does not forbid staff to use its wording.
    /// </summary>
    private const string OriginalEnding = "\n\n";

    /// <summary>True if the website has dropped a word or photo that the update still shows.</summary>
    public bool HasLostShownContent()
    {
        if (Before is null || Current.Reading.IsRepeated)
        {
            return false;
        }

        var lostPictures = Before.Pictures.Select(it => it.Id).Except(CurrentContent().Pictures.Select(it => it.Id));
        return lostPictures.Intersect(Shown.Pictures.Select(it => it.Id)).Any()
            || PostWords.HasLostShownWord(ComparableWords(Before), CurrentContent(), Shown);
    }

    /// <summary>
    /// True if a whole text has become a summary that lacks a shown word of its beginning. A summary in other words
    /// does so too, so this hides nothing.
    /// </summary>
    public bool MayHaveLostWordsWithItsForm()
    {
        if (Before is null || IsSameForm || Current.Reading is not { IsSummary: true, IsRepeated: false })
        {
            return false;
        }

        return PostWords.HasLostShownWord(PostWords.CutToLengthOf(Before, Current.Content), CurrentContent(), Shown);
    }

    /// <summary>The update's content without the files, links and tags that its original has lost.</summary>
    /// <param name="stored">All of the update's content.</param>
    public UpdateContent WithoutLostParts(UpdateContent stored, PostHistory history)
    {
        var current = CurrentContent();
        var before = Before is { Texts.IsEmpty: false } && !Current.Reading.IsRepeated ? Before : current;
        var comparable = ComparableWords(before).Texts;
        var lostLinks = PostLinks.AddressesIn(comparable).Except(PostLinks.AddressesIn(current.Texts)).ToHashSet();
        var lostMedia = before.Media.Select(it => it.Url).Except(current.Media.Select(it => it.Url));
        var unlinked = PostLinks.FindUnlinked(stored.Files, comparable, current.Texts);
        return stored with
        {
            Texts = [.. stored.Texts.Select(it => it with { Body = PostLinks.Unlink(it.Body, lostLinks) })],
            Tags = stored.Tags.RemoveAll(it => CanReportTag(it) && !current.Tags.Contains(it)),
            Files = stored.Files.RemoveAll(it => IsLost(it) && !current.Files.Any(sent => sent.Id == it.Id)),
            Media = stored.Media.RemoveAll(it => lostMedia.Contains(it.Url) && CanReport(it)),
        };

        // A mirror or an export never had what a source brought before it.
        bool CanReport(MediaLink link) => Current.Writer == PostWriter.Source || !history.IsInherited(link);

        bool CanReportTag(string tag) =>
            IsOwn(PostLabelOrAttachment.Tag, tag)
            || (Current.HasAllTags && history.AddedBy(PostLabelOrAttachment.Tag, tag) == PostWriter.Export);

        bool IsOwn(string kind, string value) => history.AddedBy(kind, value) == Current.Writer;

        bool IsLost(AttachedFile file) =>
            history.AddedBy(PostLabelOrAttachment.File, file.Id.Value) == PostWriter.Export
                ? unlinked.Contains(file)
                : IsOwn(PostLabelOrAttachment.File, file.Id.Value);
    }

    /// <summary>The current version, without any word that may have been erased here.</summary>
    public UpdateContent ContentToKeep() =>
        AsStored(Update.HasErasedWords ? PostWords.KeepSharedWords(Shown, CurrentContent()) : CurrentContent());

    /// <summary>What is compared of a content, in the form in which an original is stored.</summary>
    public static UpdateContent AsStored(UpdateContent content)
    {
        var texts = content.Texts.Select(it => it with { Body = it.Body.TrimEnd() + OriginalEnding });
        var stored = PostWords.ContentOf([.. texts]).WithPictures(content.Pictures).WithByline(content.Byline);
        return stored with { Files = content.Files, Media = content.Media };
    }

    public static bool AreSame(UpdateContent one, UpdateContent other) =>
        AsStored(one).Texts.SequenceEqual(AsStored(other).Texts)
        && one.Pictures.SequenceEqual(other.Pictures)
        && one.Files.SequenceEqual(other.Files)
        && one.Media.SequenceEqual(other.Media)
        && one.Byline == other.Byline;

    private UpdateContent CurrentContent()
    {
        var content = Current.KnowsMedia ? Current.Content : Current.Content with { Media = Before?.Media ?? [] };
        return Current.KnowsPictures ? content : content.WithPictures(Before?.Pictures ?? []);
    }

    private UpdateContent ComparableWords(UpdateContent before)
    {
        if (before.Texts.IsEmpty)
        {
            // Any shown word may have been there, unless the website still has the very text that was erased. An
            // export does not give that text in the form in which it was stored.
            var isUnchanged = Current.Content.Texts.ToTextHashes().Any(it => Update.IsRedacted(it.Hash));
            before = isUnchanged || Current.Writer == PostWriter.Export ? before : Shown;
        }

        if (!IsSameForm)
        {
            return PostWords.TitlesOf(before);
        }

        return Current.Reading.IsSummary ? PostWords.CutToExcerpt(before, Current.Content) : before;
    }
}
