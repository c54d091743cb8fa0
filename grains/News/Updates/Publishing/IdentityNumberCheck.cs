using NetworkBackend.DeclaredTexts;
using NetworkBackend.Files;
using NetworkBackend.Formats.PersonalDataDetector;
using NetworkBackend.Pictures;

namespace NetworkBackend.Updates;

/// <summary>Keeps a program from publishing an identity number, which its check digits tell from other text.</summary>
/// <remarks>
/// A post that is public on its own website is not checked. The centre has published it already, and a refused
/// correction would leave the earlier text public here, with the name that the correction removes.
/// </remarks>
internal static class IdentityNumberCheck
{
    /// <summary>The desk has asked a person about each finding. The server itself publishes only imports.</summary>
    public static bool AppliesTo(Command command, OrganisationId owner)
    {
        var isServer = command.By is { IsOperator: true, Key: null, Person: null };
        return !command.IsFromDesk && !isServer && command.By.MayEditFor(owner);
    }

    /// <summary>A new update is checked if it is published or scheduled at once.</summary>
    public static bool AppliesTo(Command command, UpdateDraft draft, bool isFromPost)
    {
        var becomesPublic = draft.Publish || draft.PublishAt is not null;
        var isPublicElsewhere = isFromPost && !string.IsNullOrEmpty(draft.Content.OriginalUrl);
        return becomesPublic && !isPublicElsewhere && AppliesTo(command, draft.Owner);
    }

    /// <summary>Refuses content that adds an identity number.</summary>
    /// <param name="published">What is public or scheduled in its place; null for nothing.</param>
    public static async Task<Refusal?> CheckIdentityNumbers(
        this IGrainFactory grains,
        UpdateContent content,
        UpdateContent? published,
        CancellationToken cancellation
    )
    {
        var withNewFiles = content with { Files = content.Files.RemoveRange(published?.Files ?? []) };
        var numbers = await FindNumbers(grains, withNewFiles, cancellation);
        if (numbers.Count > 0 && published is not null)
        {
            var known = await FindNumbers(grains, published, cancellation);
            numbers.RemoveAll(number => known.Exists(it => it.Digits == number.Digits));
        }

        return numbers.Count == 0 ? null : UpdateRefusals.HasIdentityNumber(numbers[0].Field, numbers[0].Passage);
    }

    private static async Task<List<(string Field, string Passage, string Digits)>> FindNumbers(
        IGrainFactory grains,
        UpdateContent content,
        CancellationToken cancellation
    )
    {
        ImmutableArray<PictureId> pictureIds = [.. content.Pictures.Select(it => it.Id)];
        ImmutableArray<FileId> fileIds = [.. content.Files.Select(it => it.Id)];
        var pictures = pictureIds.IsEmpty ? [] : await grains.PictureQueries.ListByIds(pictureIds, cancellation);
        var fileTexts = fileIds.IsEmpty ? [] : await grains.FileQueries.ListTexts(fileIds, cancellation);
        (string Field, string Text)[] texts =
        [
            .. content.Texts.Select(it => ($"texts.{it.Language}", $"{it.Title}\n\n{it.Body}")),
            .. content.Pictures.SelectMany(it => UpdatePictureFields.All.Values(it)).Select(it => ("pictures", it)),
            .. pictures.Select(it => ("pictures", it.Caption.Alt)),
            ("byline", content.Byline ?? ""),
            .. content.Tags.Select(it => ("tags", it)),
            .. content.Files.Zip(fileTexts, (file, text) => ("files", $"{file.Name}\n{text}")),
        ];
        return
        [
            .. from text in texts
            from number in PersonalDataInLinks.FindIdentityNumbers(text.Text)
            select (text.Field, number.Passage, number.Digits),
        ];
    }
}
