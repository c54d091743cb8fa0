using Microsoft.Extensions.Primitives;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Versions;

namespace NetworkBackend.Web.Desk.Forms;

/// <summary>
/// Merges what somebody typed with what others have saved since the form was opened. A field that the form did not change
/// gets its stored value. The form has a digest of each field as it was, so it can be merged again and again.
/// </summary>
internal static class FormMerge
{
    /// <summary>The name of the hidden field with the digests.</summary>
    public const string Base = "grunnlag";

    /// <summary>The beginning of the names of the fields that answer a conflict.</summary>
    public const string Choice = "velg-";

    /// <summary>The answers to a conflict. They also begin the names of the fields that have each side's text alone.</summary>
    public const string Mine = "min",
        Theirs = "deres";

    public static string BaseOf(IEnumerable<Field> stored, Func<Field, string?>? earlier = null) =>
        string.Join(' ', stored.Select(it => $"{it.Name}:{earlier?.Invoke(it) ?? it.Digest}"));

    /// <summary>True if somebody saw both versions of a text, and keeps their own alone.</summary>
    public static bool KeepsOwn(DeskRequest merged, string field) =>
        merged.Has($"{Mine}-{field}") && merged.Text($"{Mine}-{field}") == merged.Text(field);

    /// <summary>Returns the request with the merged form and its conflicts.</summary>
    /// <param name="request">The request as it was sent.</param>
    /// <param name="stored">What is stored now.</param>
    /// <param name="mergeText">Merges a text that both changed, given the digest of the text that both began with.</param>
    public static async Task<DeskRequest> Merge(
        DeskRequest request,
        Form stored,
        Func<Field, string?, Task<MergedText>> mergeText
    )
    {
        var bases = request.Text(Base).Split(' ').Select(it => it.Split(':')).ToLookup(it => it[0], it => it[^1]);
        var isCurrent = (request.Number(stored.VersionName) ?? 0) == stored.Version;
        List<(string, StringValues)> merged =
        [
            (Base, BaseOf(stored.Fields)),
            (stored.VersionName, $"{stored.Version}"),
        ];
        List<(Field, MergedText)> conflicts = [];
        foreach (var field in stored.Fields)
        {
            var sentBase = bases[field.Name].FirstOrDefault() ?? stored.LegacyBase?.Invoke(field);

            // A field can be new in the form, such as a language. If nothing is stored in it, nothing can be overwritten.
            var before = sentBase ?? (isCurrent || field.Shown.Length == 0 ? field.Digest : null);
            var typed = field.In(request.Form);
            var wasInForm = sentBase is not null || (isCurrent && HasBoxesWithoutDigest(request, stored, field));
            var isSent =
                field.Inputs.Any(it => request.Has(it.Name)) || (field.Type == InputType.Checkbox && wasInForm);
            var answer = field.HasDigest(before) ? request.Text(Choice + field.Name) : "";
            if (answer.Split('-') is [var side, var digest] && request.Has($"{side}-{field.Name}"))
            {
                // Somebody who has edited the text with both means that one.
                merged.Add((field.Name, digest == typed.Digest ? request.Text($"{side}-{field.Name}") : typed.Values));
            }
            else if (!isSent || typed.Digest == before || answer == Theirs)
            {
                merged.AddRange(field.Inputs.Select(it => (it.Name, it.Values)));
            }
            else if (typed.Digest != field.Digest && !field.HasDigest(before))
            {
                var text = field.IsMultiline
                    ? await mergeText(field, before)
                    : new("", "", "", [(typed.Shown, field.Shown)]);
                merged.Add((field.Name, field.IsMultiline ? text.Both : typed.Values));
                conflicts.AddRange(text.Places.IsEmpty ? [] : [(field, text)]);
            }
        }

        return (request with { At = request.At with { Conflicts = [.. conflicts] } }).WithFields(merged);
    }

    /// <summary>
    /// Scripts for release 0.4 can send the version instead of digests, and untick boxes by leaving them out. They know
    /// neither tags nor the kind of a centre, and send <c>skribenter</c> if they choose the writers of a section.
    /// </summary>
    private static bool HasBoxesWithoutDigest(DeskRequest request, Form stored, Field field) =>
        request.Has(stored.VersionName)
        && !request.Has(Base)
        && field.Name switch
        {
            "emneord" or "regionalt" => false,
            "skriver" => request.Has("skribenter"),
            _ => true,
        };
}
