using System.Globalization;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Http;
using NetworkBackend.Consultations;
using NetworkBackend.Formats.Diff;
using NetworkBackend.Formats.Diff.Merging;
using NetworkBackend.Html;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Pasting;

namespace NetworkBackend.Web.Desk.Responses.Discussions;

/// <summary>The field for the lead's wording of one passage.</summary>
/// <param name="Index">Its position in the form.</param>
/// <param name="Text">What it starts with.</param>
/// <param name="Passage">The passage that it replaces; null if the lead chooses its place.</param>
internal sealed partial record WordingField(int Index, string Text, PassageChange? Passage)
{
    private const string Prefix = "tekst-ordlyd-";

    /// <summary>
    /// It changes with the passage. Words that were typed over an earlier text so never fill the field again, where
    /// they would undo what was accepted meanwhile.
    /// </summary>
    public string Name => $"{Prefix}{Index}-{Digests.ShortHash(Passage?.Before ?? "", length: 8)}";

    /// <summary>Plain sentences need no toolbar.</summary>
    public bool UsesEditor => Index < EditedTexts.MaxEditors && MarkupPattern().IsMatch(Text);

    public static IEnumerable<WordingField> AllFor(ReviewedAmendment suggestion)
    {
        if (suggestion.Conflict is not { } conflict)
        {
            return suggestion.Result is { } result ? [new WordingField(Index: 0, result.After, result)] : [];
        }

        return conflict.Merged.IsEmpty
            ? conflict.UnplacedTexts.Select((it, index) => new WordingField(index, it, Passage: null))
            : conflict.Merged.Select((it, index) => new WordingField(index, it.After, it));
    }

    public static IEnumerable<string> NamesIn(IFormCollection form) =>
        form.Keys.Where(it => it.StartsWith(Prefix, StringComparison.Ordinal));

    public static string FormatRange(int from, int to) => string.Create(CultureInfo.InvariantCulture, $"{from}-{to}");

    /// <summary>The section's text with the submitted wordings; null if one of them has no place.</summary>
    public static string? ApplySubmitted(DeskRequest request, SectionView section)
    {
        var text = BlockText.Of(section.Text);
        BlockEdits edits = new(text);
        foreach (var name in NamesIn(request.SubmittedFields))
        {
            var wording = request.ReadText(name).NormalizeLeniently();
            var range = RangePattern().Match(request.ReadText(PlaceNameOf(name, section.Section.Version)));
            if (range.Success)
            {
                edits.Rewrite(
                    new Replacement(ParseOffset(range.Groups["from"]), ParseOffset(range.Groups["to"]), wording)
                );
            }
            else if (!string.IsNullOrWhiteSpace(wording))
            {
                return null;
            }
        }

        return text.With(edits.ToPassages());
    }

    /// <summary>A place is a range in one version, and means nothing in the next.</summary>
    public string PlaceName(int version) => PlaceNameOf(Name, version);

    private static string PlaceNameOf(string name, int version) => $"sted-{version}-{name}";

    private static int ParseOffset(Group digits) => int.Parse(digits.ValueSpan, CultureInfo.InvariantCulture);

    [GeneratedRegex(@"\A(?<from>[0-9]{1,7})-(?<to>[0-9]{1,7})\z")]
    private static partial Regex RangePattern();

    [GeneratedRegex(@"[*_#<>|~\\\n]|\]\(|\^\[|&\w+;")]
    private static partial Regex MarkupPattern();
}
