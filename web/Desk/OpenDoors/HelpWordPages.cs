using System.Collections.Immutable;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;
using NetworkBackend.Callers;
using NetworkBackend.Centres;
using NetworkBackend.Members;
using NetworkBackend.OpenDoors;
using NetworkBackend.Outcomes;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.OpenDoors;

/// <summary>The model of the page with the help words.</summary>
/// <param name="Entries">The stored entries.</param>
/// <param name="Forms">A form for each, and one for a new entry.</param>
/// <param name="Index">The entry that the submitted form is about.</param>
public sealed record HelpWordsModel(ImmutableArray<HelpEntry> Entries, ImmutableArray<Form> Forms, int Index)
    : IFormModel
{
    public Form Form => Forms[Index];
}

/// <summary>The words for which the search shows help first. All centres share the list, and each entry has a form of its own.</summary>
internal sealed class HelpWordPages(IGrainFactory grains, PageRenderer renderer, FormEditor editor) : IDeskSection
{
    /// <summary>The rows for help in each entry.</summary>
    public const int Targets = 4;

    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("helpWordsPage", "GET", DeskLinks.Routes.HelpWords, Role.Reader, renderer.Shows<HelpWordsPage, HelpWordsModel>(Load)),
        new("saveHelpWords", "POST", DeskLinks.Routes.HelpWords, Role.Editor, editor.Saves<HelpWordsPage, HelpWordsModel>(Load, Write)),
    ];

    private async Task<HelpWordsModel?> Load(DeskRequest request, CancellationToken cancellation)
    {
        var list = (await grains.HelpWords.Get(cancellation)).Value!;
        var known = HelpEntryFields
            .All.SelectMany(field => list.Entries.Select(field.Get))
            .OfType<string>()
            .Concat(PublicForm.FieldsOf(request, "til-").Select(it => $"Telefon {it}"));
        var forms =
            from entry in list.Entries.Append(new(Words: [], LeadsTo: []))
            select new Form<HelpEntry>(entry)
            {
                Version = list.Version,
                Stream = ("help-words", "help-words"),
                IsPublic = true,
                Known = known,
            }.AddEach(FieldsOf(entry, request.At));
        return new(list.Entries, [.. forms], IndexOf(request, list.Entries));
    }

    /// <summary>Saves one entry. Without words, it is removed; after the last one, it is new.</summary>
    private async Task<Outcome<DeskResponse>> Write(Edit edit, HelpWordsModel model, CancellationToken cancellation)
    {
        var noSuchTarget = DeskWords.Unreadable(edit.Request.At.Words.NoSuchTarget);
        if (Written(edit.Request, model.Entries.ElementAtOrDefault(model.Index)) is not { } written)
        {
            return noSuchTarget;
        }

        if (written is { Words.IsEmpty: false, LeadsTo.IsEmpty: true })
        {
            return DeskWords.Unreadable(edit.Request.At.Words.WordsNeedTarget);
        }

        HelpEntry[] kept = written.Words.IsEmpty ? [] : [written];
        var saved = await grains.HelpWords.Write(
            edit.Command,
            [.. model.Entries.Take(model.Index), .. kept, .. model.Entries.Skip(model.Index + 1)],
            cancellation
        );
        return saved.Refusal?.Kind == RefusalKind.Invalid
            ? noSuchTarget
            : saved.Select(_ => DeskResponse.To(edit.Request.Path, SharedMessages.Saved));
    }

    /// <summary>The fields of an entry's form; null for a new entry.</summary>
    private static IEnumerable<Field> FieldsOf(HelpEntry? entry, DeskContext at)
    {
        yield return Field.Text(at.Words.WordsToFind, "ord", string.Join('\n', entry?.Words ?? []));
        for (var row = 0; row < Targets; row++)
        {
            var target = entry?.LeadsTo.ElementAtOrDefault(row);
            var (title, text) = TextsOf(target, at.Words.Language);
            yield return Field.Line(at.Words.LeadsTo, $"til-{row}", AddressOf(target, at)) with
            {
                MaxLength = HelpTargetLimits.Target,
            };
            yield return Field.For(HelpTargetFields.TitleInNynorsk, at.Words.Heading, $"navn-{row}", title);
            yield return Field.For(HelpTargetFields.TextInNynorsk, at.Words.Explanation, $"tekst-{row}", text);
        }
    }

    /// <summary>What an entry leads to, as people type it.</summary>
    internal static string? AddressOf(HelpTarget? target, DeskContext at) =>
        target is { Kind: HelpKind.Centre } ? at.Site.NameOf(new OrganisationId(target.Target)) : target?.Target;

    /// <summary>
    /// Finds the entry that the form is about. Its number alone is not enough, because others can have removed entries before it: the entry still has some of
    /// the fields that the form was based on. If nothing is left of it, somebody removed it, and the form's entry is a new one.
    /// </summary>
    private static int IndexOf(DeskRequest request, ImmutableArray<HelpEntry> entries)
    {
        var nothing = FieldsOf(null, request.At).Select(DigestOf).ToHashSet();
        var fields = request.Text(FormMerge.Base).Split(' ').Except(nothing).ToHashSet();
        var number = request.Number("nummer") ?? entries.Length;
        var alike = entries
            .Select(
                (entry, i) =>
                    (Index: i, Same: FieldsOf(entry, request.At).Count(field => fields.Contains(DigestOf(field))))
            )
            .OrderByDescending(one => one.Same)
            .ThenBy(one => Math.Abs(one.Index - number))
            .FirstOrDefault();
        if (alike.Same > 0)
        {
            return alike.Index;
        }

        return request.Has(FormMerge.Base) ? entries.Length : Math.Min(number, entries.Length);

        static string DigestOf(Field field) => FormMerge.BaseOf([field]);
    }

    /// <summary>Reads an entry; null if it leads nowhere.</summary>
    private static HelpEntry? Written(DeskRequest request, HelpEntry? old)
    {
        List<HelpTarget> targets = [];
        for (var row = 0; row < Targets; row++)
        {
            if (request.LineOrNull($"til-{row}", 500) is { } typed)
            {
                if (Target(request.At, typed) is not (var kind, var target))
                {
                    return null;
                }

                var before = old?.LeadsTo.FirstOrDefault(one => (one.Kind, one.Target) == (kind, target));
                targets.Add(
                    Written(
                        request,
                        before ?? new(kind, target, ""),
                        request.Line($"navn-{row}", 200),
                        request.Line($"tekst-{row}", 500)
                    )
                );
            }
        }

        // The API allows more help than the form has rows.
        return new(
            request.Lines("ord", HelpEntryFields.Words.MaxLength, HelpEntryFields.Words.MaxItems),
            [.. targets, .. old?.LeadsTo.Skip(Targets) ?? []]
        );
    }

    /// <summary>What somebody typed: a number, an address, or a centre by its name.</summary>
    private static (HelpKind Kind, string Target)? Target(DeskContext at, string typed)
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

        return at.Site.Centres.FirstOrDefault(it => IsCalled(it, typed)) is { } centre
            ? (HelpKind.Centre, centre.Id.Value)
            : null;
    }

    private static bool IsCalled(CentreView centre, string typed) =>
        centre.Id.Value == typed || string.Equals(centre.Profile.Name, typed, StringComparison.OrdinalIgnoreCase);

    /// <summary>Changes the texts in the language of the interface. A new text is the same in all until somebody writes the others.</summary>
    private static HelpTarget Written(DeskRequest request, HelpTarget old, string title, string text) =>
        request.At.Words.Language switch
        {
            var language when TextsOf(old, language) == (title, text) => old,
            "nn" when old.Title.Length > 0 => old with { TitleInNynorsk = title, TextInNynorsk = text },
            "en" when old.Title.Length > 0 => old with { TitleInEnglish = title, TextInEnglish = text },
            "en" => old with { Title = title, Text = text, TitleInEnglish = title, TextInEnglish = text },
            _ => old with { Title = title, Text = text },
        };

    private static (string? Title, string? Text) TextsOf(HelpTarget? target, string language) =>
        language switch
        {
            "nn" => (target?.TitleInNynorsk ?? target?.Title, target?.TextInNynorsk ?? target?.Text),
            "en" => (target?.TitleInEnglish ?? target?.Title, target?.TextInEnglish ?? target?.Text),
            _ => (target?.Title, target?.Text),
        };
}
