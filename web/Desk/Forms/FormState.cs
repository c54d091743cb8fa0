using Microsoft.Extensions.Primitives;
using NetworkBackend.UnsavedTexts;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.UnsavedTexts;

namespace NetworkBackend.Web.Desk.Forms;

/// <summary>A form while its page is rendered. Its inputs register here, and learn what to show.</summary>
/// <param name="at">The context of the page.</param>
/// <param name="key">What its unsaved text is stored under; null if none is.</param>
/// <param name="action">The path that it is sent to.</param>
/// <param name="form">What it edits, if several people can.</param>
/// <param name="restored">The unsaved text to show in it.</param>
/// <param name="onRegistered">Renders the form again.</param>
public sealed class FormState(
    DeskContext at,
    string? key,
    string action,
    Form? form,
    UnsavedText? restored,
    Action onRegistered
)
{
    private readonly OrderedDictionary<string, Field> inputs = [];

    private readonly Dictionary<string, TypedField> typed = (restored?.Fields ?? [])
        .Where(FormOrigin.IsKept)
        .ToDictionary(it => it.Name);

    internal DeskContext At => at;

    internal Form? Form => form;

    internal UnsavedText? Restored => restored;

    /// <summary>True if the page answers this form, and it was not saved.</summary>
    internal bool IsSent =>
        at.Forms.Sent is { } sent ? sent.Form == key : at.Form.Count > 0 && action.Split('?')[0] == at.Forms.Path;

    /// <summary>Further unsaved texts of this form, newest first.</summary>
    internal IEnumerable<UnsavedText> OtherTexts =>
        at.Forms.Unsaved.Where(it => HasInput && it.Of.Form == key && it.Of != restored?.Of);

    /// <summary>True if the form shows unsaved text that differs from what is stored.</summary>
    internal bool ShowsUnsaved => HasInput && typed.Values.Any(Differs);

    /// <summary>The inputs with unsaved text that others have saved something else in.</summary>
    internal IEnumerable<Field> ChangedMeanwhile =>
        inputs.Values.Where(it => it.Type != InputType.Hidden && it.Shown.Length > 0 && OutdatedBase(it) is not null);

    /// <summary>Unsaved text for which the form has no input any more.</summary>
    internal IEnumerable<string> WithoutInput =>
        FormOrigin.TextsIn(typed.Values.Where(it => !inputs.ContainsKey(it.Name)));

    /// <summary>The digests that saving merges with. Unsaved text is based on what was stored when it was typed.</summary>
    internal string MergeBase =>
        IsSent && at.Form.TryGetValue(FormMerge.Base, out var sent)
            ? sent.ToString()
            : FormMerge.BaseOf(form!.Fields, it => it.Inputs.Select(OutdatedBase).OfType<string>().FirstOrDefault());

    /// <summary>The value of the hidden field that describes the form; null if nothing can be typed, or nothing is kept.</summary>
    internal FormOrigin? Origin =>
        key is null || !HasInput
            ? null
            : new(
                at.Forms.Page ?? action.Split('?')[0],
                key,
                restored is null ? null : new(restored.Of.Number, restored.Version),
                [
                    .. inputs.Values.Select(input => new FieldBefore(
                        input.Name,
                        FormOrigin.IsText(input),
                        DigestBefore(input),
                        input.IsChoice
                    )),
                ]
            );

    private bool HasInput => inputs.Values.Any(it => it.Type != InputType.Hidden);

    /// <summary>Returns the values that an input shows, and opens its fold if they are not the stored ones.</summary>
    internal StringValues Register(Field input, Fold? fold)
    {
        inputs[input.Name] = inputs.TryGetValue(input.Name, out var first)
            ? first with
            {
                Values = StringValues.Concat(first.Values, input.Values),
            }
            : input;
        at.Forms.Rendered.Add(key);
        onRegistered();

        var shown = ValuesOf(input);
        var own =
            input.Options.IsEmpty || input.HasPicker ? shown : input.Options.Select(it => it.Value).Intersect(shown);
        if (!FormOrigin.IsBase(input.Name) && Digests.OfInput(own) != Digests.OfInput(input.Values))
        {
            fold?.Reveal();
        }

        return shown;
    }

    internal StringValues ValuesOf(Field input)
    {
        if (typed.TryGetValue(input.Name, out var unsaved))
        {
            return unsaved.Values.ToArray();
        }

        // Browsers send nothing for boxes without a tick.
        var wasUnticked = input.Type == InputType.Checkbox && SentDigest(input) is not null;
        return IsSent && (wasUnticked || at.Form.ContainsKey(input.Name)) ? at.Form[input.Name] : input.Values;
    }

    /// <summary>An input counts as changed for as long as it differs from what it had when the person began.</summary>
    private string DigestBefore(Field input) =>
        typed.GetValueOrDefault(input.Name)?.Before
        ?? (form is null ? SentDigest(input) : null)
        ?? Digests.OfInput(input.Values);

    private string? SentDigest(Field input) =>
        IsSent ? at.Forms.Sent?.Fields.FirstOrDefault(it => it.Name == input.Name)?.Digest : null;

    private bool Differs(TypedField unsaved) =>
        !FormOrigin.IsBase(unsaved.Name)
        && Digests.OfInput(unsaved.Values)
            != Digests.OfInput(inputs.GetValueOrDefault(unsaved.Name)?.Values ?? default);

    private string? OutdatedBase(Field input) =>
        typed.TryGetValue(input.Name, out var unsaved)
        && unsaved.Before != Digests.OfInput(input.Values)
        && !input.Translations.Any(it => Digests.OfInput([it]) == unsaved.Before)
            ? unsaved.Before
            : null;
}
