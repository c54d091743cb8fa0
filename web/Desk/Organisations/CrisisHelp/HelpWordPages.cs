using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;
using NetworkBackend.Centres;
using NetworkBackend.CrisisHelp;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.OpeningHours;
using NetworkBackend.Web.Desk.Organisations.CrisisHelp;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.CrisisHelp;

/// <summary>The model of the page with the help words.</summary>
/// <param name="Entries">The stored entries.</param>
/// <param name="EntryForms">A form for each, and one for a new entry.</param>
/// <param name="SubmittedEntryIndex">The entry that the submitted form is about.</param>
public sealed record HelpWordsModel(
    ImmutableArray<HelpEntry> Entries,
    ImmutableArray<Form> EntryForms,
    int SubmittedEntryIndex
) : IFormModel
{
    public Form Form => EntryForms[SubmittedEntryIndex];
}

/// <summary>
/// The words for which the search shows help first. All centres share the list, and each entry has a form of its own.
/// </summary>
internal sealed class HelpWordPages(IGrainFactory grains, PageRenderer renderer, FormEditor editor) : IDeskSection
{
    /// <summary>The rows for help in each entry.</summary>
    public const int Targets = 4;

    public static DeskMenuEntry MenuEntry { get; } =
        new(12, links => links.HelpWords, at => at.Words.HelpWords)
        {
            Part = MenuPart.More,
            IsVisibleTo = at => at.IsCentre && at.MayEdit,
        };

    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("helpWordsPage", "GET", DeskLinks.Routes.HelpWords, Role.Reader, renderer.CreateShowPageHandler<HelpWordsPage, HelpWordsModel>(LoadModel)),
        new("saveHelpWords", "POST", DeskLinks.Routes.HelpWords, Role.Editor,
            editor.CreateMergeAndSaveHandler<HelpWordsPage, HelpWordsModel>(LoadModel, SaveEntry)),
    ];

    private async Task<HelpWordsModel?> LoadModel(DeskRequest request, CancellationToken cancellation)
    {
        var list = (await grains.HelpWords.Get(cancellation)).Value!;
        var known = HelpEntryFields
            .All.SelectMany(field => list.Entries.Select(field.Get))
            .OfType<string>()
            .Concat(TextsToPublish.FieldValuesWithPrefix(request, "til-").Select(it => $"Telefon {it}"));
        var forms =
            from entry in list.Entries.Append(new HelpEntry(Words: [], LeadsTo: []))
            select new Form<HelpEntry>(entry)
            {
                StoredVersion = list.Version,
                EventStreamKey = ("help-words", "help-words"),
                IsPublic = true,
                KnownPublicTexts = known,
            }.AddFields(FieldsOf(entry, request.Context));
        return new(list.Entries, [.. forms], FindSubmittedEntryIndex(request, list.Entries));
    }

    /// <summary>Saves one entry. Without words, it is removed; after the last one, it is new.</summary>
    private async Task<Outcome<DeskResponse>> SaveEntry(
        SubmittedEdit edit,
        HelpWordsModel model,
        CancellationToken cancellation
    )
    {
        var noSuchTarget = DeskWords.InvalidInputRefusal(edit.MergedRequest.Context.Words.NoSuchTarget);
        if (
            WithFormInput(edit.MergedRequest, model.Entries.ElementAtOrDefault(model.SubmittedEntryIndex))
            is not { } writtenEntry
        )
        {
            return noSuchTarget;
        }

        if (writtenEntry is { Words.IsEmpty: false, LeadsTo.IsEmpty: true })
        {
            return DeskWords.InvalidInputRefusal(edit.MergedRequest.Context.Words.WordsNeedTarget);
        }

        HelpEntry[] keptEntries = writtenEntry.Words.IsEmpty ? [] : [writtenEntry];
        var saved = await grains.HelpWords.ReplaceEntries(
            edit.Command,
            [
                .. model.Entries.Take(model.SubmittedEntryIndex),
                .. keptEntries,
                .. model.Entries.Skip(model.SubmittedEntryIndex + 1),
            ],
            cancellation
        );
        return saved.Refusal?.Kind == RefusalKind.Invalid
            ? noSuchTarget
            : saved.Select(_ => DeskResponse.Redirect(edit.MergedRequest.Path, OpeningHoursMessages.HelpWordsSaved));
    }

    /// <summary>The fields of an entry's form; null for a new entry.</summary>
    private static IEnumerable<Field> FieldsOf(HelpEntry? entry, DeskContext at)
    {
        yield return Field.TextArea(at.Words.WordsToFind, "ord", string.Join('\n', entry?.Words ?? []));
        for (var row = 0; row < Targets; row++)
        {
            var target = entry?.LeadsTo.ElementAtOrDefault(row);
            var (title, text) = TitleAndTextOf(target, at.Words.Language);
            yield return Field.SingleLine(at.Words.LeadsTo, $"til-{row}", FormatTarget(target, at)) with
            {
                MaxLength = HelpTargetLimits.Target,
            };
            yield return Field.ForDeclaredText(HelpTargetFields.TitleInNynorsk, at.Words.Heading, $"navn-{row}", title);
            yield return Field.ForDeclaredText(
                HelpTargetFields.TextInNynorsk,
                at.Words.Explanation,
                $"tekst-{row}",
                text
            );
        }
    }

    /// <summary>What an entry leads to, as people type it.</summary>
    internal static string? FormatTarget(HelpTarget? target, DeskContext at) =>
        target is { Kind: HelpKind.Centre } ? at.Site.NameOf(new OrganisationId(target.Target)) : target?.Target;

    /// <summary>
    /// Finds the entry that the form is about. Its number alone is not enough, because others can have removed entries
    /// before it: the entry still has some of the fields that the form was based on. If nothing is left of it, somebody
    /// removed it, and the form's entry is a new one.
    /// </summary>
    private static int FindSubmittedEntryIndex(DeskRequest request, ImmutableArray<HelpEntry> entries)
    {
        var nothing = FieldsOf(null, request.Context).Select(DigestOf).ToHashSet();
        var fields = request.ReadText(FormMerge.Base).Split(' ').Except(nothing).ToHashSet();
        var number = request.ReadNumber("nummer") ?? entries.Length;
        var alike = entries
            .Select(
                (entry, i) =>
                    (Index: i, Same: FieldsOf(entry, request.Context).Count(field => fields.Contains(DigestOf(field))))
            )
            .OrderByDescending(one => one.Same)
            .ThenBy(one => Math.Abs(one.Index - number))
            .FirstOrDefault();
        if (alike.Same > 0)
        {
            return alike.Index;
        }

        return request.HasField(FormMerge.Base) ? entries.Length : Math.Min(number, entries.Length);

        static string DigestOf(Field field) => FormMerge.BaseDigestsOf([field]);
    }

    /// <summary>Reads an entry; null if it leads nowhere.</summary>
    private static HelpEntry? WithFormInput(DeskRequest request, HelpEntry? old)
    {
        List<HelpTarget> targets = [];
        for (var row = 0; row < Targets; row++)
        {
            if (request.ReadLineOrNull($"til-{row}", 500) is { } typed)
            {
                if (ParseTarget(request.Context, typed) is not (var kind, var target))
                {
                    return null;
                }

                var before = old?.LeadsTo.FirstOrDefault(one => (one.Kind, one.Target) == (kind, target));
                targets.Add(
                    WithFormInput(
                        request,
                        before ?? new(kind, target, ""),
                        request.ReadLine($"navn-{row}", 200),
                        request.ReadLine($"tekst-{row}", 500)
                    )
                );
            }
        }

        // The API allows more help than the form has rows.
        return new(
            request.ReadLines("ord", HelpEntryFields.Words.MaxLength, HelpEntryFields.Words.MaxItems),
            [.. targets, .. old?.LeadsTo.Skip(Targets) ?? []]
        );
    }

    /// <summary>What somebody typed: a number, an address, or a centre by its name.</summary>
    private static (HelpKind Kind, string Target)? ParseTarget(DeskContext at, string typed)
    {
        if (typed.All(it => char.IsAsciiDigit(it) || it is ' ' or '+'))
        {
            return (HelpKind.Telephone, typed);
        }

        if (typed[0] == '/' || typed.Contains("://", StringComparison.Ordinal))
        {
            return (HelpKind.Page, typed);
        }

        if (typed.StartsWith("www.", StringComparison.OrdinalIgnoreCase))
        {
            return (HelpKind.Page, $"https://{typed}");
        }

        return at.Site.Centres.FirstOrDefault(it => MatchesIdOrName(it, typed)) is { } centre
            ? (HelpKind.Centre, centre.Id.Value)
            : null;
    }

    private static bool MatchesIdOrName(CentreView centre, string typed) =>
        centre.Id.Value == typed || string.Equals(centre.Profile.Name, typed, StringComparison.OrdinalIgnoreCase);

    /// <summary>
    /// Changes the texts in the language of the interface. A new text is the same in all until somebody writes the
    /// others.
    /// </summary>
    private static HelpTarget WithFormInput(DeskRequest request, HelpTarget old, string title, string text) =>
        request.Context.Words.Language switch
        {
            var language when TitleAndTextOf(old, language) == (title, text) => old,
            "nn" when old.Title.Length > 0 => old with { TitleInNynorsk = title, TextInNynorsk = text },
            "en" when old.Title.Length > 0 => old with { TitleInEnglish = title, TextInEnglish = text },
            "en" => old with { Title = title, Text = text, TitleInEnglish = title, TextInEnglish = text },
            _ => old with { Title = title, Text = text },
        };

    private static (string? Title, string? Text) TitleAndTextOf(HelpTarget? target, string language) =>
        language switch
        {
            "nn" => (target?.TitleInNynorsk ?? target?.Title, target?.TextInNynorsk ?? target?.Text),
            "en" => (target?.TitleInEnglish ?? target?.Title, target?.TextInEnglish ?? target?.Text),
            _ => (target?.Title, target?.Text),
        };
}
