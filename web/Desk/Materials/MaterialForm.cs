using System.Collections.Immutable;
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
    public static Form<UpdateContent> Materials(this Form<UpdateContent> form, UpdateContent stored, DeskRequest typed)
    {
        var words = typed.At.Words;
        var site = typed.At.Site.Words;
        var used =
            Enumerable
                .Range(0, MediaLink.Most)
                .LastOrDefault(it => it < stored.Media.Length || typed.Text($"lenke-{it}").Length > 0, -1) + 1;
        var links =
            from number in Enumerable.Range(0, Math.Min(used + 1, MediaLink.Most))
            let link = stored.Media.ElementAtOrDefault(number)
            select Field.Group(
                "",
                Field.For(MediaLinkFields.Url, words.FilmOrSound, $"lenke-{number}", link?.Url),
                Field.Line(
                    words.HowLong,
                    $"lengde-{number}",
                    link?.Seconds is { } seconds ? MaterialWords.Clock(seconds) : ""
                ),
                Field.Checkbox(words.HasCaptions, $"teksting-{number}", link?.HasCaptions == true),
                Field.Checkbox(words.OnlySound, $"lyd-{number}", link?.Kind == MediaKind.Sound)
            );
        var kind = Field.Radios(
            words.MaterialMeans,
            "slag",
            [("", words.JustNews), .. Field.All<MaterialKind>(site.Of)],
            $"{stored.Material?.Kind}"
        );
        var forWhom = Field.Checkboxes(
            words.WhomItIsFor,
            "for-hvem",
            Field.All<ForWhom>(site.Of),
            stored.Material?.ForWhom.Select(it => $"{it}") ?? []
        );
        return form.AddEach([kind, forWhom], (content, request) =>
                content with
                {
                    Material = request.Choices<MaterialKind>("slag") is [var chosen]
                        ? new(chosen, request.Choices<ForWhom>("for-hvem"))
                        : null,
                }
            )
            .AddEach(links, (content, request) =>
                content with
                {
                    Media =
                    [
                        .. Enumerable
                            .Range(0, used)
                            .Select(number => LinkIn(request, number, stored.Media))
                            .OfType<MediaLink>(),
                    ],
                }
            );
    }

    /// <summary>A link with what is known of it besides, such as the size of a podcast's file.</summary>
    private static MediaLink? LinkIn(DeskRequest request, int number, ImmutableArray<MediaLink> known)
    {
        var url = request.Address($"lenke-{number}");
        var hasCaptions = request.Has($"teksting-{number}");
        var before = known.FirstOrDefault(it => it.Url == url);
        return url is null
            ? null
            : new(
                request.Has($"lyd-{number}") ? MediaKind.Sound : MediaKind.Film,
                url,
                MaterialWords.Seconds(request.Line($"lengde-{number}")),
                !hasCaptions && before is { HasCaptions: null } ? null : hasCaptions,
                before?.MediaType,
                before?.Length
            );
    }
}
