using NetworkBackend.DeclaredTexts;
using NetworkBackend.Files;
using NetworkBackend.PersonalData;
using NetworkBackend.Pictures;

namespace NetworkBackend.Updates;

/// <summary>Searches an update for personal data before a program makes it public.</summary>
/// <remarks>
/// A post that is public on its own website is not checked. The centre has published it already, and a refused
/// correction would leave the earlier text public here, with the name that the correction removes.
/// </remarks>
internal static class UpdateFindings
{
    /// <summary>The desk has asked a person about each finding. The server itself publishes only imports.</summary>
    public static bool AreCheckedFor(Command command, OrganisationId owner)
    {
        var isServer = command.By is { IsOperator: true, Key: null, Person: null };
        return !command.IsFromDesk && !isServer && command.By.MayEditFor(owner);
    }

    /// <summary>A new update is checked if it is published or scheduled at once.</summary>
    public static bool AreCheckedFor(Command command, UpdateDraft draft, bool isFromPost)
    {
        var becomesPublic = draft.Publish || draft.PublishAt is not null;
        var isPublicElsewhere = isFromPost && !string.IsNullOrEmpty(draft.Content.OriginalUrl);
        return becomesPublic && !isPublicElsewhere && AreCheckedFor(command, draft.Owner);
    }

    public static async Task<bool> HasFindings(
        this IGrainFactory grains,
        ContentToPublish next,
        CancellationToken cancellation
    )
    {
        var publishedFiles = next.Published?.Files ?? [];
        var publishedTexts = next.Published is null ? [] : TextsOf(next.Published);
        publishedTexts = publishedTexts.AddRange(await ReadAltTexts(grains, next.Published, cancellation));
        var altTexts = await ReadAltTexts(grains, next.Content, cancellation);
        var newFileTexts = await ReadFileTexts(grains, [.. next.Content.Files.Except(publishedFiles)], cancellation);
        ImmutableArray<string> newTexts =
        [
            .. TextsOf(next.Content).Concat(altTexts).Except(publishedTexts),
            .. newFileTexts,
        ];
        if (newTexts.IsEmpty)
        {
            return false;
        }

        var alreadyPublic = publishedTexts.AddRange(await ReadFileTexts(grains, publishedFiles, cancellation));
        PublicationTexts texts = new(next.Owner, newTexts, alreadyPublic, Confirmed: [])
        {
            FindsNames = next.FindsNames,
        };
        var findings = await grains.PublicationCheck.ListFindings(texts, cancellation);
        return !findings.IsEmpty;
    }

    private static async Task<ImmutableArray<string>> ReadAltTexts(
        IGrainFactory grains,
        UpdateContent? content,
        CancellationToken cancellation
    )
    {
        ImmutableArray<PictureId> ids = [.. content?.Pictures.Select(it => it.Id) ?? []];
        var pictures = ids.IsEmpty ? [] : await grains.PictureQueries.ListByIds(ids, cancellation);
        return [.. pictures.Select(it => it.Caption.Alt)];
    }

    private static ImmutableArray<string> TextsOf(UpdateContent content) =>
        [
            .. content.Texts.Select(it => $"{it.Title}\n\n{it.Body}"),
            .. content.Pictures.SelectMany(it => UpdatePictureFields.All.Values(it)),
            .. UpdateContentFields.Byline.Values(content),
            .. content.Tags,
        ];

    private static async Task<ImmutableArray<string>> ReadFileTexts(
        IGrainFactory grains,
        ImmutableArray<AttachedFile> files,
        CancellationToken cancellation
    )
    {
        var texts = files.IsEmpty
            ? []
            : await grains.FileQueries.ListTexts([.. files.Select(it => it.Id)], cancellation);
        return [.. files.Zip(texts, (file, text) => $"{file.Name}\n{text}")];
    }
}
