using System.Globalization;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Pictures;

namespace NetworkBackend.Web.Desk.Updates;

/// <summary>
/// Reads the news form of release 0.4, which open pages and scripts still send. Instead of a digest for each field, it
/// has one for each language in <c>fra-…</c>, and other earlier values in <c>var-…</c>. Only its texts can conflict.
/// </summary>
internal static class LegacyUpdateForm
{
    /// <inheritdoc cref="Form.LegacyBase"/>
    public static string? BaseOf(Field field, Form<UpdateContent> form, DeskRequest request)
    {
        // The merge keeps the stored value if the base is what was sent, and replaces it if the base is what is stored.
        return ReplacesStored(field, form, request) switch
        {
            true => field.Digest,
            false => field.In(request.Form).Digest,
            null => null,
        };
    }

    private static bool? ReplacesStored(Field field, Form<UpdateContent> form, DeskRequest request)
    {
        var picture = request.Text(PictureUploads.Id);
        var hasOtherPicture = picture != request.Text("var-bilde");
        return field.Name.Split('-', 2) switch
        {
            ["tittel" or "tekst", var language] => ReplacesText(language, form, request),
            ["tema" or "nettverk"] => !field
                .In(request.Form)
                .Values.ToHashSet()
                .SetEquals(request.Text($"var-{field.Name}").Split(' ', StringSplitOptions.RemoveEmptyEntries)),
            ["bilde", "id"] => hasOtherPicture,
            // The description of the earlier picture must not end up under one that a colleague has chosen.
            ["alt"] => hasOtherPicture || !request.Has(PictureUploads.Id) || picture == form[PictureUploads.Id].Shown,
            ["slag"] or ["for", "hvem"] or ["lenke", _] when request.Has("var-slag") => MaterialOf(form.Bind(request))
                != request.Text("var-slag"),
            ["nar"] => true,
            _ => null,
        };
    }

    /// <summary>Null if somebody else has changed this language, too.</summary>
    private static bool? ReplacesText(string language, Form form, DeskRequest request)
    {
        var title = $"tittel-{language}";
        var body = $"tekst-{language}";
        var before = request.Text($"fra-{language}");
        if (before == DigestOf(form[title].Read(request), request.Text(body, int.MaxValue)))
        {
            return false;
        }

        return before == DigestOf(form[title].Shown, form[body].Shown) ? true : null;
    }

    private static string DigestOf(string title, string body) =>
        title.Length + body.Length == 0 ? "" : Digests.Of($"{title}\n{body.ReplaceLineEndings("\n")}", length: 16);

    private static string MaterialOf(UpdateContent content)
    {
        var links = content.Media.Select(it =>
            string.Create(CultureInfo.InvariantCulture, $"{it.Kind} {it.Url} {it.Seconds} {it.HasCaptions}")
        );
        return $"{content.Material?.Kind}|{string.Join(' ', content.Material?.ForWhom ?? [])}|{string.Join(' ', links)}";
    }
}
