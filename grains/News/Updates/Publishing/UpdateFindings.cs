using NetworkBackend.DeclaredTexts;
using NetworkBackend.Files;
using NetworkBackend.PersonalData;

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

    /// <param name="published">What is public or scheduled in its place; null for nothing.</param>
    /// <param name="findsNames">True for reused minutes, because that somebody came is health information.</param>
    public static async Task<bool> HasFindings(
        this IGrainFactory grains,
        OrganisationId owner,
        UpdateContent content,
        UpdateContent? published,
        bool findsNames,
        CancellationToken cancellation
    )
    {
        var publishedFiles = published?.Files ?? [];
        var publishedTexts = published is null ? [] : TextsOf(published);
        var newFileTexts = await ReadFileTexts(grains, [.. content.Files.Except(publishedFiles)], cancellation);
        ImmutableArray<string> newTexts = [.. TextsOf(content).Except(publishedTexts), .. newFileTexts];
        if (newTexts.IsEmpty)
        {
            return false;
        }

        var alreadyPublic = publishedTexts.AddRange(await ReadFileTexts(grains, publishedFiles, cancellation));
        PublicationTexts texts = new(owner, newTexts, alreadyPublic, Confirmed: []) { FindsNames = findsNames };
        var findings = await grains.PublicationCheck.ListFindings(texts, cancellation);
        return !findings.IsEmpty;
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
