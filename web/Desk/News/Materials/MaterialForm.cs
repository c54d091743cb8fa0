using NetworkBackend.Offerings;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Updates;
using NetworkBackend.Web.Materials;
using NetworkBackend.Web.Offerings;

namespace NetworkBackend.Web.Desk.Materials;

/// <summary>The fields for an update's films and sound, and for what kind of material it is.</summary>
internal static class MaterialForm
{
    /// <summary>Adds them, with one more link than is stored or typed.</summary>
    public static Form<UpdateContent> AddMaterialFields(
        this Form<UpdateContent> form,
        UpdateContent storedContent,
        DeskRequest submittedRequest
    )
    {
        var words = submittedRequest.Context.Words;
        var siteWords = submittedRequest.Context.Site.Words;
        var used =
            Enumerable
                .Range(0, MediaLink.Most)
                .LastOrDefault(
                    it => it < storedContent.Media.Length || submittedRequest.ReadText($"lenke-{it}").Length > 0,
                    -1
                ) + 1;
        var links =
            from number in Enumerable.Range(0, Math.Min(used + 1, MediaLink.Most))
            let link = storedContent.Media.ElementAtOrDefault(number)
            select Field.Group(
                "",
                Field.ForDeclaredText(MediaLinkFields.Url, words.FilmOrSound, $"lenke-{number}", link?.Url),
                Field.SingleLine(
                    words.HowLong,
                    $"lengde-{number}",
                    link?.Seconds is { } seconds ? MaterialWords.FormatDuration(seconds) : ""
                ),
                Field.Checkbox(words.HasCaptions, $"teksting-{number}", link?.HasCaptions == true),
                Field.Checkbox(words.OnlySound, $"lyd-{number}", link?.Kind == MediaKind.Sound)
            );
        var kind = Field.Radios(
            words.MaterialMeans,
            "slag",
            [("", words.JustNews), .. Field.EnumOptions<MaterialKind>(siteWords.LabelOf)],
            $"{storedContent.Material?.Kind}"
        );
        var forWhom = Field.Checkboxes(
            words.WhomItIsFor,
            "for-hvem",
            Field.EnumOptions<ForWhom>(siteWords.LabelOf),
            storedContent.Material?.ForWhom.Select(it => $"{it}") ?? []
        );
        return form.AddFields([kind, forWhom], (content, request) =>
                content with
                {
                    Material = request.ReadChoices<MaterialKind>("slag") is [var chosenKind]
                        ? new(chosenKind, request.ReadChoices<ForWhom>("for-hvem"))
                        : null,
                }
            )
            .AddFields(links, (content, request) =>
                content with
                {
                    Media =
                    [
                        .. Enumerable
                            .Range(0, used)
                            .Select(number => ReadMediaLink(request, number, storedContent.Media))
                            .OfType<MediaLink>(),
                    ],
                }
            );
    }

    /// <summary>A link with what is known of it besides, such as the size of a podcast's file.</summary>
    private static MediaLink? ReadMediaLink(DeskRequest request, int number, ImmutableArray<MediaLink> knownLinks)
    {
        var url = request.ReadUrl($"lenke-{number}");
        var hasCaptions = request.HasField($"teksting-{number}");
        var before = knownLinks.FirstOrDefault(it => it.Url == url);
        return url is null
            ? null
            : new(
                request.HasField($"lyd-{number}") ? MediaKind.Sound : MediaKind.Film,
                url,
                MaterialWords.ParseDuration(request.ReadLine($"lengde-{number}")),
                !hasCaptions && before is { HasCaptions: null } ? null : hasCaptions,
                before?.MediaType,
                before?.Length
            );
    }
}
