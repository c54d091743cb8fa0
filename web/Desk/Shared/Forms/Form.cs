using NetworkBackend.Activities;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Files;
using NetworkBackend.Html.Converting;
using NetworkBackend.Selections;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.Versions;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Selections;

namespace NetworkBackend.Web.Desk.Forms;

/// <summary>The model of a page that edits something.</summary>
internal interface IFormModel
{
    Form Form { get; }
}

/// <inheritdoc/>
internal interface IFormModel<T> : IFormModel
    where T : class
{
    new Form<T> Form { get; }

    Form IFormModel.Form => Form;
}

/// <summary>
/// The fields of something that several people edit, with their stored values. Its inputs, unsaved text, merging and
/// the question about personal data follow from them. It is built for each request.
/// </summary>
/// <remarks>
/// <para>Each text field at the desk needs a length limit, recovery of unsaved text, merging of simultaneous edits, a
/// version history and a check for personal data. If each of these features had its own list of fields, the lists would
/// drift apart.</para>
/// <para>The desk keeps unsaved text for fields that use the Razor component <c>&lt;Input&gt;</c>, but not for a plain
/// HTML <c>&lt;input&gt;</c>. Fields for participants' details must therefore use a plain <c>&lt;input&gt;</c>.</para>
/// <para>Rejected alternative: Inserting unsaved text into the HTML after the page is rendered. This would work without
/// special components, but needs an HTML parser. The parser would know neither the fields' length limits nor which
/// fields are public.</para>
/// <para>Rejected alternative: Razor's form binding. It supports neither merging nor versions.</para>
/// </remarks>
public abstract class Form
{
    /// <summary>The <see cref="Field.FoldTitle"/> of fields that the page places itself, or leaves out.</summary>
    internal const string Unplaced = "";

    internal List<Field> Fields { get; } = [];

    /// <summary>The stored version; 0 for something new.</summary>
    internal long StoredVersion { get; init; }

    /// <summary>The name of the hidden field with the version.</summary>
    internal string VersionFieldName { get; init; } = "versjon";

    /// <summary>Its events, which say who saved last. Null if the <see cref="VersionHistoryKey"/> says so.</summary>
    internal (string Kind, string Id)? EventStreamKey { get; init; }

    /// <summary>Its earlier versions, if they are kept.</summary>
    internal HistoryKey? VersionHistoryKey { get; init; }

    /// <summary>True if what is stored is public, or has been checked for that.</summary>
    internal bool IsPublic { get; init; }

    /// <summary>True for a form of <see cref="OfPublicFields"/>. It has no version and no draft.</summary>
    internal bool IsSmall { get; private init; }

    /// <summary>Says whether it is public after a merged request; null if no button changes that.</summary>
    internal Func<DeskRequest, bool>? IsPublicAfterRequest { get; init; }

    /// <summary>True for a text that counts as public, but waits for its time.</summary>
    internal bool IsScheduled { get; init; }

    /// <summary>Why nobody can read the text yet, as the value of a hidden field; null once it is published.</summary>
    internal string? UnpublishedState =>
        this switch
        {
            { IsScheduled: true } => "planlagt",
            { IsPublic: false } => "utkast",
            _ => null,
        };

    /// <summary>True for a request whose sender means to publish a draft; null if the form has no such button.</summary>
    internal Func<DeskRequest, bool>? IsPublishRequest { get; init; }

    /// <summary>True for a request with input that only publishing saves; null if the form has no such field.</summary>
    internal Func<DeskRequest, bool>? HasInputThatDraftsLack { get; init; }

    /// <summary>Other public texts, whose passages need no question.</summary>
    internal IEnumerable<string> KnownPublicTexts { get; init; } = [];

    /// <inheritdoc cref="TextsToPublish.AsksAboutPersonNames"/>
    internal bool AsksAboutPersonNames { get; init; }

    /// <inheritdoc cref="TextsToPublish.ReportedActivity"/>
    internal ActivityId? ReportedActivity { get; init; }

    /// <summary>Stored texts that are not in the form, and become public with it.</summary>
    internal ImmutableArray<PublicText> AlsoPublishedTexts { get; init; } = [];

    /// <summary>The stored files, for <see cref="Materials.FileInputs"/>.</summary>
    internal ImmutableArray<AttachedFile> Files { get; init; } = [];

    private IEnumerable<Field> FlattenedInputs => Fields.SelectMany(it => it.GroupInputsOrSelf);

    internal Field this[string name] => FlattenedInputs.First(it => it.Name == name);

    /// <summary>
    /// One of a page's small forms that replace public texts. The page places its inputs, and its handler calls
    /// <see cref="FormMerge.MergeWholeFields"/>.
    /// </summary>
    internal static Form OfPublicFields(params IEnumerable<Field> fields)
    {
        Form form = new SmallForm { IsPublic = true, IsSmall = true };
        form.Fields.AddRange(fields.Select(it => it with { FoldTitle = Unplaced }));
        return form;
    }

    /// <summary>The fields in a fold; with null, those that are seen at first.</summary>
    internal IEnumerable<Field> FieldsInFold(string? fold) =>
        Fields
            .SelectMany(field => field.GroupInputs.Where(it => it.FoldTitle is not null).Prepend(field))
            .Where(it => it.FoldTitle == fold);

    /// <summary>Says which text is too long; null if none is. What is stored already is never refused.</summary>
    internal string? TooLongError(DeskRequest request)
    {
        var input = FlattenedInputs.FirstOrDefault(field =>
            request.ReadText(field.Name, int.MaxValue).Length > field.MaxLength && field.IsChangedIn(request)
        );
        return input is not null
            ? $"{input.Label}: {request.Context.Words.FieldTooLongMessage(new FieldTooLongException(input.MaxLength!.Value))}"
            : null;
    }

    /// <summary>
    /// What becomes public. A number or an address in a field of its own is meant to, and may be repeated in the texts.
    /// </summary>
    internal TextsToPublish ReadTextsToPublish(DeskRequest request)
    {
        var texts = FlattenedInputs.Where(it => it.IsPublic && (it.IsMultiline || it.Type == InputType.Text)).ToArray();
        var contacts = FlattenedInputs
            .Where(it => it.Type is InputType.Tel or InputType.Email)
            .Select(it => $"Telefon {it.ReadSubmittedText(request)}");
        var published = string.Join("\n\n", texts.Select(ReadTextAsSaved));
        return new(
            published.Length > 0 ? [new PublicText(published)] : [],
            [IsPublic ? string.Join("\n\n", texts.Select(it => it.DisplayValue)) : "", .. contacts, .. KnownPublicTexts]
        );

        // Nobody is asked about the reader of a link, unless the text is unchanged and therefore keeps it.
        string ReadTextAsSaved(Field field)
        {
            var text = field.ReadSubmittedText(request);
            return text == field.DisplayValue ? text : TypedLinks.RemoveReaders(text);
        }
    }

    private sealed class SmallForm : Form;
}

/// <summary>A form that also turns what was typed into a record.</summary>
/// <param name="stored">The stored record, or what a new one begins with.</param>
public sealed class Form<T>(T stored) : Form
    where T : class
{
    private readonly List<(Field Field, Func<T, DeskRequest, T> Bind)> _bindings = [];
    private readonly List<(Field Field, TextField<T> Text)> _texts = [];
    private string? _fold;

    /// <summary>Adds a declared text.</summary>
    internal Form<T> AddText(TextField<T> text, string label, string name, Func<Field, Field?>? adjust = null)
    {
        var usual = Field.ForDeclaredText(text, label, name, text.Get(stored));
        var field = adjust is null ? usual : adjust(usual);
        _texts.Add((field ?? usual, text));
        return Add(field, (record, request) => text.With(record, field!.ReadSubmittedText(request)));
    }

    /// <summary>
    /// Adds any other field, unless it is null. Without <paramref name="bind"/>, the handler reads it.
    /// </summary>
    internal Form<T> Add(Field? field, Func<T, DeskRequest, T>? bind = null) =>
        AddFields(field is null ? [] : [field], bind);

    internal Form<T> AddFields(IEnumerable<Field> fields, Func<T, DeskRequest, T>? bind = null)
    {
        foreach (var field in fields)
        {
            Fields.Add(field with { FoldTitle = field.FoldTitle ?? _fold });
            _bindings.AddRange(bind is null ? [] : [(field, bind)]);
        }

        return this;
    }

    /// <summary>Adds the suggested tags and the stored ones as boxes, and a line for others.</summary>
    internal Form<T> AddTags(TextField<T> tags, DeskWords words)
    {
        var own = tags.Values(stored);
        var suggested = SuggestedTag.All.Select(tag =>
            (
                own.FirstOrDefault(it => SuggestedTag.KeyOf(it) == tag.Tag, tag.Tag),
                words[tag.Tag, tag.Nynorsk, tag.English]
            )
        );
        var boxes = Field.Checkboxes(
            words.Tags,
            "emneord",
            suggested.UnionBy(own.Select(it => (it, it)), it => it.Item1),
            own
        ) with
        {
            HasUserWrittenOptions = true,
        };
        return AddFields(
            [boxes, Field.SingleLine(words.OtherTags, "nye-emneord") with { IsPublic = true }],
            (record, request) =>
            {
                var all = request
                    .SubmittedFields["emneord"]
                    .OfType<string>()
                    .Concat(TagLineParser.SplitIntoTags(request.ReadText("nye-emneord")));
                return tags.With(record, string.Join('\n', all.DistinctBy(SuggestedTag.KeyOf)));
            }
        );
    }

    /// <summary>Adds the recovery topics as boxes.</summary>
    internal Form<T> AddTopics(DeskContext at, ImmutableArray<string> ticked, Func<T, ImmutableArray<string>, T> bind)
    {
        var topics = RecoveryTopic.All.Select(it => (it.Key, it.Labels[at.Words.Language]));
        return Add(Field.Checkboxes(at.Words.WhichTopics, "tema", topics, ticked), (record, request) =>
            bind(record, [.. ticked.Union(topics.Select(it => it.Key)).Where(request.SubmittedFields["tema"].Contains)])
        );
    }

    /// <summary>Puts the following fields into the <see cref="Fold"/> with this title.</summary>
    internal Form<T> BeginFold(string? title)
    {
        _fold = title;
        return this;
    }

    /// <summary>The record after a merged form. What the form did not change stays exactly as it is stored.</summary>
    internal T ApplySubmittedChanges(DeskRequest request) =>
        _bindings
            .Where(it => it.Field.IsChangedIn(request))
            .Aggregate(stored, (record, it) => it.Bind(record, request));

    /// <summary>The declared texts of an earlier version, to read them.</summary>
    internal ImmutableArray<Field> TextFieldsOfVersion(T earlier) =>
        [.. _texts.Select(it => it.Field with { StoredValues = it.Text.Get(earlier) ?? "" })];

    /// <summary>The stored record with the declared texts of an earlier version.</summary>
    internal T WithTextsOfVersion(T earlier) =>
        _texts.Aggregate(stored, (record, it) => it.Text.With(record, it.Text.Get(earlier)));
}
