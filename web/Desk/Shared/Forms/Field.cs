using System.Globalization;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Html;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Forms;

/// <summary>How a field is entered.</summary>
public enum InputType
{
    Text,
    Url,
    Tel,
    Email,
    Number,
    Date,
    Time,
    DateTime,
    TextArea,
    Editor,
    Checkbox,
    Radio,
    Select,
    Hidden,
}

/// <summary>An input of a form, with its stored value.</summary>
/// <param name="Label">What the page calls it.</param>
/// <param name="Name">Its name in the form. It never changes, because unsaved texts are stored under it.</param>
/// <param name="Type">How it is entered.</param>
/// <param name="StoredValues">What a browser sends if nobody changes it.</param>
public sealed record Field(string Label, string Name, InputType Type, StringValues StoredValues)
{
    /// <summary>What can be chosen, for checkboxes, radio buttons and lists.</summary>
    public ImmutableArray<(string Value, string Label)> Options { get; init; } = [];

    /// <summary>The explanations under checkboxes or radio buttons, by their values.</summary>
    public ImmutableDictionary<string, string> OptionHints { get; init; } = [];

    /// <summary>True if people wrote the values of some options, which erasure must then reach.</summary>
    public bool HasUserWrittenOptions { get; init; }

    /// <summary>True if the options are organisations, which the <see cref="OrganisationPicker"/> shows.</summary>
    public bool HasOrganisationPicker { get; init; }

    /// <summary>True if it can only have fixed values.</summary>
    public bool HasFixedOptions => !Options.IsEmpty && !HasUserWrittenOptions;

    /// <summary>The inputs of a <see cref="Group"/>.</summary>
    public ImmutableArray<Field> GroupInputs { get; init; } = [];

    /// <summary>The title of the fold that it is in; null if it is seen at first.</summary>
    public string? FoldTitle { get; init; }

    /// <summary>True if everybody can read it once it is published.</summary>
    public bool IsPublic { get; init; }

    public bool IsRequired { get; init; }

    public int? MaxLength { get; init; }

    public (int Min, int Max)? NumberRange { get; init; }

    public string? Placeholder { get; init; }

    /// <summary>The language of the text, if it can differ from that of the interface.</summary>
    public string? TextLanguage { get; init; }

    /// <summary>The stored value in each language of the desk, if the desk formats it.</summary>
    public ImmutableArray<string> ValueInEachLanguage { get; init; } = [];

    /// <summary>True for several lines. Two people's versions of them can both be kept.</summary>
    public bool IsMultiline => Type is InputType.TextArea or InputType.Editor;

    public ImmutableArray<Field> GroupInputsOrSelf => GroupInputs.IsEmpty ? [this] : GroupInputs;

    /// <summary>The value as people read it.</summary>
    public string DisplayValue =>
        string.Join(" – ", GroupInputsOrSelf.Select(it => it.SelectedOptionLabels).Where(it => it.Length > 0));

    /// <summary>
    /// Changes with the value, but not with line ends, surrounding white space or the order of boxes.
    /// </summary>
    public string ValueDigest =>
        Digests.ShortHash(string.Join('\u001e', GroupInputsOrSelf.Select(it => it.NormalisedValue)), length: 16);

    private string SelectedOptionLabels =>
        string.Join(", ", StoredValues.Select(value => Options.FirstOrDefault(it => it.Value == value).Label ?? value));

    private string NormalisedValue =>
        string.Join(
            '\u001f',
            StoredValues
                .Select(it => (it ?? "").ReplaceLineEndings("\n").NormalizeLeniently().Trim())
                .Where(it => it.Length > 0)
                .Order(StringComparer.Ordinal)
        );

    /// <summary>The input for a declared text, with its type, its limit, and whether it is public.</summary>
    public static Field ForDeclaredText(TextField text, string label, string name, string? value = null)
    {
        var type = text.Kind switch
        {
            _ when text.IsList => InputType.TextArea,
            TextKind.Paragraphs => InputType.TextArea,
            TextKind.Url => InputType.Url,
            TextKind.Email => InputType.Email,
            TextKind.Telephone => InputType.Tel,
            _ => InputType.Text,
        };
        var isRequired = text.IsRequired && type == InputType.Text;
        return SingleLine(label, name, value, type) with
        {
            MaxLength = text.IsList ? null : text.MaxLength,
            IsPublic = text.IsPublic,
            IsRequired = isRequired,
        };
    }

    public static Field SingleLine(string label, string name, string? value = null, InputType type = InputType.Text) =>
        new(label, name, type, value ?? "");

    public static Field TextArea(string label, string name, string? value = null) =>
        SingleLine(label, name, value, InputType.TextArea);

    public static Field Hidden(string name, string? value) => SingleLine("", name, value, InputType.Hidden);

    public static Field Number(string label, string name, int? value, int min = 1, int max = 100_000) =>
        SingleLine(label, name, FormatInvariant(value, "D"), InputType.Number) with
        {
            NumberRange = (min, max),
        };

    public static Field Date(string label, string name, DateOnly? day = null) =>
        SingleLine(label, name, FormatInvariant(day, "yyyy-MM-dd"), InputType.Date);

    public static Field Date(string label, string name, DateTimeOffset? at) =>
        SingleLine(label, name, FormatLocalTime(at)?[..10], InputType.Date);

    public static Field Time(string label, string name, TimeOnly? time) =>
        SingleLine(label, name, FormatInvariant(time, "HH:mm"), InputType.Time);

    public static Field DateTime(string label, string name, DateTimeOffset? at = null) =>
        SingleLine(label, name, FormatLocalTime(at), InputType.DateTime);

    public static Field Checkbox(string label, string name, bool isOn = false, string value = "on") =>
        Checkboxes("", name, [(value, label)], isOn ? [value] : []);

    public static Field Checkboxes(
        string label,
        string name,
        IEnumerable<(string Value, string Label)> options,
        params IEnumerable<string> chosen
    ) =>
        new(label, name, InputType.Checkbox, options.Select(it => it.Value).Intersect(chosen).ToArray())
        {
            Options = [.. options],
        };

    public static Field Radios(
        string label,
        string name,
        IEnumerable<(string Value, string Label)> options,
        string? chosen = null
    ) => new(label, name, InputType.Radio, chosen) { Options = [.. options] };

    public static Field Select(
        string label,
        string name,
        IEnumerable<(string Value, string Label)> options,
        string? chosen = null
    ) => Radios(label, name, options, chosen ?? options.First().Value) with { Type = InputType.Select };

    /// <summary>Any number of organisations. <see cref="DeskRequest.TickedOrganisations"/> reads them.</summary>
    public static Field OrganisationCheckboxes(
        string label,
        string name,
        IEnumerable<(string Value, string Label)> options,
        params IEnumerable<string> chosen
    ) => Checkboxes(label, name, options, chosen) with { HasOrganisationPicker = true };

    /// <summary>One organisation.</summary>
    public static Field OrganisationSelect(
        string label,
        string name,
        IEnumerable<(string Value, string Label)> options,
        string? chosen = null
    ) => Select(label, name, options, chosen ?? "") with { HasOrganisationPicker = true };

    /// <summary>Inputs that only make sense together, such as a start and an end. They are merged as one.</summary>
    public static Field Group(string label, params ImmutableArray<Field> parts) =>
        SingleLine(label, parts[0].Name) with
        {
            GroupInputs = parts,
        };

    /// <summary>Every value of an enum as an option.</summary>
    public static IEnumerable<(string Value, string Label)> EnumOptions<T>(
        Func<T, string> label,
        Func<T, string>? value = null
    )
        where T : struct, Enum => Enum.GetValues<T>().Select(it => (value?.Invoke(it) ?? it.ToString(), label(it)));

    /// <summary>A time as <c>datetime-local</c> inputs have it.</summary>
    public static string? FormatLocalTime(DateTimeOffset? at) =>
        at is { } time ? FormatInvariant(NorwegianDates.ToLocal(time), "yyyy-MM-dd'T'HH:mm") : null;

    /// <summary>The field with the values of a submitted form.</summary>
    public Field WithSubmittedValues(IFormCollection form) =>
        this with
        {
            StoredValues = form[Name],
            GroupInputs = [.. GroupInputs.Select(it => it.WithSubmittedValues(form))],
        };

    /// <summary>
    /// The text that was typed into it, tidied as its type needs. <see cref="Form.TooLongError"/> checks the length.
    /// </summary>
    internal string ReadSubmittedText(DeskRequest request) =>
        Type switch
        {
            InputType.Editor => request.ReadText(Name).TrimStart('\n'),
            InputType.TextArea => request.ReadText(Name).Trim(),
            InputType.Url => request.ReadUrl(Name) ?? "",
            InputType.Email => request.ReadEmail(Name) ?? "",
            _ => request.ReadLine(Name, int.MaxValue),
        };

    /// <summary>True if a digest is that of the stored value, in any language of the desk.</summary>
    internal bool MatchesDigest(string? digest) =>
        digest == ValueDigest || ValueInEachLanguage.Any(it => (this with { StoredValues = it }).ValueDigest == digest);

    internal bool IsChangedIn(DeskRequest request) =>
        WithSubmittedValues(request.SubmittedFields).ValueDigest != ValueDigest;

    private static string? FormatInvariant(IFormattable? value, string format) =>
        value?.ToString(format, CultureInfo.InvariantCulture);
}
