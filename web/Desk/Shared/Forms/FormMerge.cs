using Microsoft.Extensions.Primitives;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Versions;

namespace NetworkBackend.Web.Desk.Forms;

/// <summary>
/// Merges what somebody typed with what others have saved since the form was opened. A field that the form did not
/// change gets its stored value. The form has a digest of each field as it was, so it can be merged again and again.
/// </summary>
internal static class FormMerge
{
    /// <summary>The name of the hidden field with the digests.</summary>
    public const string Base = "grunnlag";

    /// <summary>The beginning of the names of the fields that answer a conflict.</summary>
    public const string Choice = "velg-";

    /// <summary>
    /// The answers to a conflict. They also begin the names of the fields that have each side's text alone.
    /// </summary>
    public const string Mine = "min",
        Theirs = "deres";

    public static string BaseDigestsOf(IEnumerable<Field> storedFields, Func<Field, string?>? earlier = null) =>
        string.Join(' ', storedFields.Select(it => $"{it.Name}:{earlier?.Invoke(it) ?? it.ValueDigest}"));

    /// <summary>True if somebody saw both versions of a text, and keeps their own alone.</summary>
    public static bool DiscardsOtherEditorsText(DeskRequest merged, string field) =>
        merged.HasField($"{Mine}-{field}") && merged.ReadText($"{Mine}-{field}") == merged.ReadText(field);

    /// <summary>True if the stored form has a value that the sender's page did not have.</summary>
    /// <remarks>Scripts that send no digests were shown no page.</remarks>
    public static bool HasUnseenChanges(DeskRequest request, Form storedForm)
    {
        if (!request.HasField(Base) || IsBasedOnStoredVersion(request, storedForm))
        {
            return false;
        }

        var bases = ReadBaseDigests(request);
        return storedForm.Fields.Any(field =>
            field.DisplayValue.Length > 0
            && !field.MatchesDigest(bases[field.Name].FirstOrDefault())
            && field.IsChangedIn(request)
        );
    }

    /// <summary>Returns the request with the merged form and its conflicts.</summary>
    /// <param name="request">The request as it was sent.</param>
    /// <param name="storedForm">What is stored now.</param>
    /// <param name="mergeText">
    /// Merges a text that both changed, given the digest of the text that both began with.
    /// </param>
    public static async Task<DeskRequest> Merge(
        DeskRequest request,
        Form storedForm,
        Func<Field, string?, Task<MergedText>> mergeText
    )
    {
        var bases = ReadBaseDigests(request);
        var isCurrent = IsBasedOnStoredVersion(request, storedForm);
        List<(string, StringValues)> merged =
        [
            (Base, BaseDigestsOf(storedForm.Fields)),
            (storedForm.VersionFieldName, $"{storedForm.StoredVersion}"),
        ];
        List<(Field, MergedText)> conflicts = [];
        foreach (var field in storedForm.Fields)
        {
            var sentBase = bases[field.Name].FirstOrDefault();

            // A field can be new in the form, such as a language. If nothing is stored in it, nothing can be
            // overwritten.
            var before = sentBase ?? (isCurrent || field.DisplayValue.Length == 0 ? field.ValueDigest : null);
            var typedField = field.WithSubmittedValues(request.SubmittedFields);
            var wasInForm = sentBase is not null;
            var isSent =
                field.GroupInputsOrSelf.Any(it => request.HasField(it.Name))
                || (field.Type == InputType.Checkbox && wasInForm);
            var answer = field.MatchesDigest(before) ? request.ReadText(Choice + field.Name) : "";
            if (answer.Split('-') is [var side, var digest] && request.HasField($"{side}-{field.Name}"))
            {
                var isEdited = digest != typedField.ValueDigest;
                merged.Add((field.Name, ApplyChoice(request, field.Name, side, isEdited)));
            }
            else if (!isSent || typedField.ValueDigest == before || answer == Theirs)
            {
                merged.AddRange(field.GroupInputsOrSelf.Select(it => (it.Name, it.StoredValues)));
            }
            else if (typedField.ValueDigest != field.ValueDigest && !field.MatchesDigest(before))
            {
                var text = field.IsMultiline
                    ? await mergeText(field, before)
                    : new("", "", "", [(typedField.DisplayValue, field.DisplayValue)]);
                merged.Add((field.Name, field.IsMultiline ? text.TextWithBothVersions : typedField.StoredValues));
                conflicts.AddRange(text.ConflictingParagraphs.IsEmpty ? [] : [(field, text)]);
            }
        }

        return (request with { Context = request.Context with { MergeConflicts = [.. conflicts] } }).WithFields(merged);
    }

    /// <summary>
    /// Merges a form whose texts have no versions to compare with. A request with conflicts comes back with its error.
    /// </summary>
    public static async Task<DeskRequest> MergeWholeFields(DeskRequest request, Form storedForm)
    {
        // A script, or a button that only erases, has shown no text that could be outdated.
        if (!request.HasField(Base))
        {
            return request;
        }

        var merged = await Merge(request, storedForm, (field, _) => Task.FromResult(ConflictIn(field)));
        return merged.HasConflicts ? merged.WithError(request.Context.Words.ChangedMeanwhile) : merged;

        MergedText ConflictIn(Field field)
        {
            var mine = request.ReadText(field.Name).Trim('\n');
            return MergedText.FromDifferences([new(DifferenceKind.Conflict, "", mine, field.DisplayValue.Trim('\n'))]);
        }
    }

    private static ILookup<string, string> ReadBaseDigests(DeskRequest request) =>
        request.ReadText(Base).Split(' ').Select(it => it.Split(':')).ToLookup(it => it[0], it => it[^1]);

    private static bool IsBasedOnStoredVersion(DeskRequest request, Form storedForm) =>
        (request.ReadNumber(storedForm.VersionFieldName) ?? 0) == storedForm.StoredVersion;

    /// <summary>Returns the chosen side of a conflict, with any later edits of the text that had both sides.</summary>
    private static string ApplyChoice(DeskRequest request, string field, string side, bool isEdited)
    {
        var chosen = request.ReadText($"{side}-{field}");
        if (!isEdited)
        {
            return chosen;
        }

        var otherSide = side == Mine ? Theirs : Mine;
        var rejected = request.ReadText($"{otherSide}-{field}");
        return RejectedParagraphs.RemoveFrom(request.ReadText(field), chosen, rejected);
    }
}
