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
    private readonly OrderedDictionary<string, Field> _inputs = [];

    private readonly Dictionary<string, TypedField> _typed = (restored?.Fields ?? [])
        .Where(FormOrigin.IsToBeStored)
        .ToDictionary(it => it.Name);

    internal DeskContext Context => at;

    internal Form? Form => form;

    internal UnsavedText? RestoredUnsavedText => restored;

    /// <summary>True if the page answers this form, and it was not saved.</summary>
    internal bool IsSubmittedButUnsaved =>
        at.UnsavedFormTexts.SubmittedOrigin is { } sentOrigin
            ? sentOrigin.FormKey == key
            : at.SubmittedFields.Count > 0 && action.Split('?')[0] == at.UnsavedFormTexts.RequestPath;

    /// <summary>Further unsaved texts of this form, newest first.</summary>
    internal IEnumerable<UnsavedText> OtherUnsavedTexts =>
        at.UnsavedFormTexts.TextsNotInBin.Where(it => HasVisibleInput && it.Of.Form == key && it.Of != restored?.Of);

    /// <summary>True if the form shows unsaved text that differs from what is stored.</summary>
    internal bool ShowsUnsavedText => HasVisibleInput && _typed.Values.Any(DiffersFromStored);

    /// <summary>The inputs with unsaved text that others have saved something else in.</summary>
    internal IEnumerable<Field> InputsChangedByOthers =>
        _inputs.Values.Where(it =>
            it.Type != InputType.Hidden && it.DisplayValue.Length > 0 && OutdatedBaseDigest(it) is not null
        );

    /// <summary>The fields whose unsaved values differ from the stored ones. A group of inputs is one field.</summary>
    internal IEnumerable<UnsavedChange> UnsavedChanges =>
        _inputs
            .Values.Where(HasVisibleUnsavedChange)
            .Select(WholeFieldOf)
            .DistinctBy(it => it.Name)
            .Select(DescribeUnsavedChange);

    /// <summary>Unsaved text for which the form has no input any more.</summary>
    internal IEnumerable<string> UnsavedTextsWithoutInput =>
        FormOrigin.ChangedTexts(_typed.Values.Where(it => !_inputs.ContainsKey(it.Name)));

    /// <summary>
    /// The digests that saving merges with. Unsaved text is based on what was stored when it was typed.
    /// </summary>
    internal string MergeBaseDigests =>
        IsSubmittedButUnsaved && at.SubmittedFields.TryGetValue(FormMerge.Base, out var sent)
            ? sent.ToString()
            : FormMerge.BaseDigestsOf(form!.Fields, it =>
                it.GroupInputsOrSelf.Select(OutdatedBaseDigest).OfType<string>().FirstOrDefault()
            );

    /// <summary>
    /// The value of the hidden field that describes the form; null if nothing can be typed, or nothing is kept.
    /// </summary>
    internal FormOrigin? Origin =>
        key is null || !HasVisibleInput
            ? null
            : new(
                at.UnsavedFormTexts.ReopenPagePath ?? action.Split('?')[0],
                key,
                restored is null ? null : new(restored.Of.Number, restored.Version),
                [
                    .. _inputs.Values.Select(input => new InitialFieldState(
                        input.Name,
                        FormOrigin.IsTextInput(input),
                        OriginalDigest(input),
                        input.HasFixedOptions
                    )),
                ]
            );

    private bool HasVisibleInput => _inputs.Values.Any(it => it.Type != InputType.Hidden);

    /// <summary>Returns the values that an input shows, and opens its fold if they are not the stored ones.</summary>
    internal StringValues RegisterAndGetShownValues(Field input, Fold? fold)
    {
        _inputs[input.Name] = _inputs.TryGetValue(input.Name, out var first)
            ? first with
            {
                StoredValues = StringValues.Concat(first.StoredValues, input.StoredValues),
            }
            : input;
        at.UnsavedFormTexts.RenderedFormKeys.Add(key);
        onRegistered();

        var shown = ValuesToShow(input);
        var own =
            input.Options.IsEmpty || input.HasOrganisationPicker
                ? shown
                : input.Options.Select(it => it.Value).Intersect(shown);
        if (
            !FormOrigin.IsBaseVersionField(input.Name)
            && Digests.HashInputValues(own) != Digests.HashInputValues(input.StoredValues)
        )
        {
            fold?.ExpandWithOuterFolds();
        }

        return shown;
    }

    internal StringValues ValuesToShow(Field input)
    {
        if (_typed.TryGetValue(input.Name, out var unsaved))
        {
            return unsaved.Values.ToArray();
        }

        // Browsers send nothing for boxes without a tick.
        var wasUnticked = input.Type == InputType.Checkbox && SubmittedInitialDigest(input) is not null;
        return IsSubmittedButUnsaved && (wasUnticked || at.SubmittedFields.ContainsKey(input.Name))
            ? at.SubmittedFields[input.Name]
            : input.StoredValues;
    }

    /// <summary>An input counts as changed for as long as it differs from what it had when the person began.</summary>
    private string OriginalDigest(Field input) =>
        _typed.GetValueOrDefault(input.Name)?.Before
        ?? (form is null || HasConflict(input) ? SubmittedInitialDigest(input) : null)
        ?? Digests.HashInputValues(input.StoredValues);

    /// <summary>Until the question is answered, unsaved text keeps its old base, so that saving it asks again.</summary>
    private bool HasConflict(Field input) =>
        at.MergeConflicts.SelectMany(it => it.Field.GroupInputsOrSelf).Any(it => it.Name == input.Name);

    private string? SubmittedInitialDigest(Field input) =>
        IsSubmittedButUnsaved
            ? at
                .UnsavedFormTexts.SubmittedOrigin?.InitialFieldDigests.FirstOrDefault(it => it.Name == input.Name)
                ?.ValueDigest
            : null;

    private bool HasVisibleUnsavedChange(Field input) =>
        input.Type != InputType.Hidden && _typed.TryGetValue(input.Name, out var unsaved) && DiffersFromStored(unsaved);

    private Field WholeFieldOf(Field input) =>
        form?.Fields.FirstOrDefault(field => field.GroupInputsOrSelf.Any(it => it.Name == input.Name)) ?? input;

    private UnsavedChange DescribeUnsavedChange(Field stored)
    {
        var isChangedByOthers = stored.GroupInputsOrSelf.Any(it => OutdatedBaseDigest(it) is not null);
        return new(stored, WithShownValues(stored), isChangedByOthers);
    }

    private Field WithShownValues(Field field) =>
        field with
        {
            StoredValues = ValuesToShow(field),
            GroupInputs = [.. field.GroupInputs.Select(WithShownValues)],
        };

    private bool DiffersFromStored(TypedField unsaved) =>
        !FormOrigin.IsBaseVersionField(unsaved.Name)
        && Digests.HashInputValues(unsaved.Values)
            != Digests.HashInputValues(_inputs.GetValueOrDefault(unsaved.Name)?.StoredValues ?? default);

    private string? OutdatedBaseDigest(Field input) =>
        _typed.TryGetValue(input.Name, out var unsaved)
        && unsaved.Before != Digests.HashInputValues(input.StoredValues)
        && !input.ValueInEachLanguage.Any(it => Digests.HashInputValues([it]) == unsaved.Before)
            ? unsaved.Before
            : null;
}
