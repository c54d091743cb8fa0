using System.Globalization;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Http;
using NetworkBackend.Html.Footnotes;
using NetworkBackend.UnsavedTexts;
using NetworkBackend.Web.Desk.Comparisons;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Materials;
using NetworkBackend.Web.Desk.Pasting;
using NetworkBackend.Web.Desk.Pictures;
using NetworkBackend.Web.Desk.Versions;

namespace NetworkBackend.Web.Desk.UnsavedTexts;

/// <summary>What a field had when its page was opened.</summary>
internal sealed record InitialFieldState(string Name, bool IsTextField, string ValueDigest, bool IsChoiceField)
{
    /// <summary>What stands between the name and the digest in the hidden field.</summary>
    public char DigestSeparator =>
        this switch
        {
            { IsTextField: true } => '=',
            { IsChoiceField: true } => '^',
            _ => '~',
        };
}

/// <summary>
/// Where a form comes from. It is in a hidden field, so that no server has to remember the page, and everything works
/// after a restart and without scripts.
/// </summary>
/// <param name="PagePath">The path of the page that the form was opened on. Forms can be sent to another one.</param>
/// <param name="FormKey">What <see cref="Forms.DeskForm"/> calls the form.</param>
/// <param name="ContinuedUnsavedText">The unsaved text that the page showed, if any.</param>
internal sealed partial record FormOrigin(
    string PagePath,
    string FormKey,
    ContinuedText? ContinuedUnsavedText,
    ImmutableArray<InitialFieldState> InitialFieldDigests
)
{
    /// <summary>The name of the hidden field.</summary>
    public const string Name = "opphav";

    /// <summary>The hidden field in which the browser names the files that are chosen and not sent yet.</summary>
    public const string ChosenFiles = "valgte-filer";

    private const char Between = '|';
    private const int MaxLength = 60_000;
    private const int MaxOpeningLength = 400;

    /// <summary>The origin in a submitted form; null if it has none, or not one of ours.</summary>
    public static FormOrigin? FromRequest(DeskRequest request) =>
        request.SubmittedFields[Name].ToString() is { Length: > 0 and < MaxLength } text
        && text.Split(Between) is [var page, var form, var continued, .. var fields]
        && IsOwnDeskPath(page, request.Context)
        && form.Length < 500
            ? new(
                page,
                form,
                ParseContinued(continued),
                [.. fields.Select(ParseField).OfType<InitialFieldState>().DistinctBy(field => field.Name)]
            )
            : null;

    /// <summary>True for a path of the same organisation, or of the installation.</summary>
    public static bool IsOwnDeskPath(string page, DeskContext at) =>
        page.Length < 500
        && !page.Any(it => char.IsControl(it) || it is '\\' or '?' or '#' or Between)
        && (page == at.HomePath || page.StartsWith($"{at.HomePath}/", StringComparison.Ordinal));

    /// <summary>The fields of the form as they were sent.</summary>
    public ImmutableArray<TypedField> ReadTypedFields(IFormCollection form) =>
        [
            .. InitialFieldDigests.Select(it => new TypedField(
                it.Name,
                [.. ReadValues(form, it.Name)],
                it.ValueDigest,
                it.IsChoiceField
            )),
        ];

    public static bool IsTextInput(Field input) => input.Options.IsEmpty && input.Type != InputType.Hidden;

    /// <summary>What somebody wrote in the fields that they changed, without the ids of uploads.</summary>
    public static IEnumerable<string> ChangedTexts(IEnumerable<TypedField> fields) =>
        fields
            .Where(typedField =>
                IsChanged(typedField)
                && typedField.Name
                    is not (PictureUploads.Id or PictureUploads.Removed or FileUploads.Ids or FileUploads.Removed)
            )
            .Where(it => it.Name is not (PictureOrder.Name or LogoForm.Id or LogoForm.Removed))
            .SelectMany(it => it.Values)
            .Where(it => it.Length > 0);

    /// <summary>
    /// The beginning of what was typed, for lists: the first field, which is the title of most forms, or the first text
    /// that was changed.
    /// </summary>
    public string PreviewTitleOf(ImmutableArray<TypedField> typedFields)
    {
        var texts = InitialFieldDigests
            .Zip(typedFields)
            .Where(it => it.First.IsTextField)
            .Select(it => it.Second)
            .ToArray();
        string[] named = [.. texts.Where((it, index) => index == 0 || IsChanged(it)).Select(ReadOpening)];
        var text = named.FirstOrDefault(it => it.Any(char.IsLetter))
            ?? named.FirstOrDefault(it => it.Length > 0)
            ?? "…";
        var line = string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
        return line.Length <= 80 ? line : $"{line[..(char.IsHighSurrogate(line[78]) ? 78 : 79)]}…";
    }

    public override string ToString() =>
        string.Join(
            Between,
            [
                PagePath,
                FormKey,
                ContinuedUnsavedText is { } text
                    ? string.Create(CultureInfo.InvariantCulture, $"{text.Number}.{text.Version}")
                    : "",
                .. InitialFieldDigests.Select(it => $"{it.Name}{it.DigestSeparator}{it.ValueDigest}"),
            ]
        );

    /// <summary>
    /// True for a hidden field that says which version the form is based on. If that has changed, saving merges both or
    /// shows both, so the old value has to stay.
    /// </summary>
    public static bool IsBaseVersionField(string name) =>
        name
            is "versjon"
                or "fra-versjon"
                or FormMerge.Base
                or FileUploads.Before
                or PictureOrder.Before
                or "fra-nb"
                or "fra-nn"
                or "fra-nb-x-lettlest"
                or "fra-se"
                or "fra-en"; // of news, until 0.4

    /// <summary>
    /// Unchanged fields are not stored: they are other people's text, which must be gone when they erase it.
    /// </summary>
    public static bool IsToBeStored(TypedField typedField) =>
        IsChanged(typedField) || IsBaseVersionField(typedField.Name);

    /// <summary>True if somebody changed the field.</summary>
    public static bool IsChanged(TypedField typedField) =>
        !IsBaseVersionField(typedField.Name) && typedField.Before != Digests.HashInputValues(typedField.Values);

    /// <summary>An editor's text is shown without the marks of Markdown.</summary>
    private static string ReadOpening(TypedField field)
    {
        var text = string.Join(' ', field.Values).Trim();
        var opening = string.Concat(text.EnumerateRunes().Take(MaxOpeningLength));
        return EditedTexts.IsEditorField(field.Name)
            ? ReadableText.Of(FootnoteSyntax.RemoveFrom(opening)).Words
            : opening;
    }

    private static IEnumerable<string> ReadValues(IFormCollection form, string name) =>
        form[name]
            .Select(value =>
                name == FileUploads.Ids
                    ? FileUploads.NewestVersionId(form, value ?? "")
                    : WithoutOtherSideOfConflict(form, name, (value ?? "").ReplaceLineEndings("\n"))
            );

    /// <summary>A text with both sides would later be merged without a question, as if both had been chosen.</summary>
    private static string WithoutOtherSideOfConflict(IFormCollection form, string name, string text) =>
        form.TryGetValue($"{FormMerge.Theirs}-{name}", out var theirs)
            ? RejectedParagraphs.RemoveFrom(text, form[$"{FormMerge.Mine}-{name}"].ToString(), theirs.ToString())
            : text;

    private static InitialFieldState? ParseField(string text) =>
        InitialFieldStatePattern().Match(text) is { Success: true } match
            ? new(
                match.Groups[1].Value,
                match.Groups[2].Value == "=",
                match.Groups[3].Value,
                IsChoiceField: match.Groups[2].Value == "^"
            )
            : null;

    private static ContinuedText? ParseContinued(string text) =>
        text.Split('.') is [var number, var version]
        && long.TryParse(version, NumberStyles.None, CultureInfo.InvariantCulture, out var seen)
            ? new(number, seen)
            : null;

    [GeneratedRegex(@"\A(.{1,100})([=~*!^])([0-9a-f]{8})\z", RegexOptions.CultureInvariant)]
    private static partial Regex InitialFieldStatePattern();
}
