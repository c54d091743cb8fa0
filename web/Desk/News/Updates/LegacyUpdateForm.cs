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
    /// <inheritdoc cref="Form.LegacyBaseDigest"/>
    public static string? BaseDigestOf(Field field, Form<UpdateContent> form, DeskRequest request)
    {
        // The merge keeps the stored value if the base is what was sent, and replaces it if the base is what is stored.
        return ReplacesStoredValue(field, form, request) switch
        {
            true => field.ValueDigest,
            false => field.WithSubmittedValues(request.SubmittedFields).ValueDigest,
            null => null,
        };
    }

    private static bool? ReplacesStoredValue(Field field, Form<UpdateContent> form, DeskRequest request)
    {
        var picture = request.ReadText(PictureUploads.Id);
        var hasOtherPicture = picture != request.ReadText("var-bilde");
        return field.Name.Split('-', 2) switch
        {
            ["tittel" or "tekst", var language] => ReplacesText(language, form, request),
            ["tema" or "nettverk"] => !field
                .WithSubmittedValues(request.SubmittedFields)
                .StoredValues.ToHashSet()
                .SetEquals(request.ReadText($"var-{field.Name}").Split(' ', StringSplitOptions.RemoveEmptyEntries)),
            ["bilde", "id"] => hasOtherPicture,
            // The description of the earlier picture must not end up under one that a colleague has chosen.
            ["alt"] => hasOtherPicture
                || !request.HasField(PictureUploads.Id)
                || picture == form[PictureUploads.Id].DisplayValue,
            ["slag"] or ["for", "hvem"] or ["lenke", _] when request.HasField("var-slag") => SerialiseMaterial(
                form.ApplySubmittedChanges(request)
            ) != request.ReadText("var-slag"),
            ["nar"] => true,
            _ => null,
        };
    }

    /// <summary>Null if somebody else has changed this language, too.</summary>
    private static bool? ReplacesText(string language, Form form, DeskRequest request)
    {
        var title = $"tittel-{language}";
        var body = $"tekst-{language}";
        var before = request.ReadText($"fra-{language}");
        if (before == DigestOf(form[title].ReadSubmittedText(request), request.ReadText(body, int.MaxValue)))
        {
            return false;
        }

        return before == DigestOf(form[title].DisplayValue, form[body].DisplayValue) ? true : null;
    }

    private static string DigestOf(string title, string body) =>
        title.Length + body.Length == 0
            ? ""
            : Digests.ShortHash($"{title}\n{body.ReplaceLineEndings("\n")}", length: 16);

    private static string SerialiseMaterial(UpdateContent content)
    {
        var links = content.Media.Select(it =>
            string.Create(CultureInfo.InvariantCulture, $"{it.Kind} {it.Url} {it.Seconds} {it.HasCaptions}")
        );
        return $"{content.Material?.Kind}|{string.Join(' ', content.Material?.ForWhom ?? [])}|{string.Join(' ', links)}";
    }
}
