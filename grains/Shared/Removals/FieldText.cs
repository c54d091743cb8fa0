using System.Text.RegularExpressions;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Updates;
using NetworkBackend.Weekly;

namespace NetworkBackend.Shared.Removals;

/// <summary>What a field says. Several texts can have the same field.</summary>
/// <param name="FieldKey">
/// Its path, and after a comma the language or date that tells it from others of that path.
/// </param>
internal sealed partial record FieldText(string FieldKey, string Text)
{
    public const string Title = "title";
    public const string Body = "body";
    public const string Reason = "reason";
    public const string Note = "note";

    /// <summary>Stands for all that staff erased on request, which is not logged by field.</summary>
    public const string Erased = "erased";

    /// <summary>The fields that have lost a word. Punctuation, case and the order of words do not count.</summary>
    public static IEnumerable<string> FieldsWithRemovedWords(
        IEnumerable<FieldText> before,
        IEnumerable<FieldText> after
    )
    {
        var left = WordCounts(after).ToDictionary();
        return WordCounts(before)
            .Where(it => it.Value > left.GetValueOrDefault(it.Key))
            .Select(it => it.Key.Field)
            .Distinct();
    }

    public static IEnumerable<FieldText> ExtractFieldTexts(IEnumerable<UpdateText> texts) =>
        texts.SelectMany(it =>
            new FieldText[] { new($"{Title},{it.Language}", it.Title), new($"{Body},{it.Language}", it.Body) }
        );

    public static IEnumerable<FieldText> ExtractFieldTexts(WeeklyTimes week) =>
        week.Exceptions.Select(it => new FieldText(ReasonFieldOf(it), it.Reason ?? ""));

    public static IEnumerable<FieldText> ExtractFieldTexts<T>(IEnumerable<TextField<T>> fields, T record)
        where T : class => fields.Select(it => new FieldText(it.Path, it.Get(record) ?? ""));

    /// <summary>A language of which nothing is left is dropped, so that its readers get another one.</summary>
    public static ImmutableArray<UpdateText> WithFieldEmptied(string field, ImmutableArray<UpdateText> texts)
    {
        var emptied = texts
            .Select(text =>
                text with
                {
                    Title = field == $"{Title},{text.Language}" ? ErasedTexts.Untitled : text.Title,
                    Body = field == $"{Body},{text.Language}" ? "" : text.Body,
                }
            )
            .ToImmutableArray();
        var left = emptied.RemoveAll(it => it is { Title: ErasedTexts.Untitled, Body: "" });
        return left.IsEmpty ? emptied : left;
    }

    public static WeeklyTimes WithFieldEmptied(string field, WeeklyTimes week) =>
        week with
        {
            Exceptions = [.. week.Exceptions.Select(it => field == ReasonFieldOf(it) ? it with { Reason = null } : it)],
        };

    public static T WithFieldEmptied<T>(string field, ImmutableArray<TextField<T>> fields, T record)
        where T : class => fields.RemoveAll(it => it.Path != field).Erase(record);

    private static string ReasonFieldOf(WeeklyException exception) => $"{Reason},{exception.Date:O}";

    private static IEnumerable<KeyValuePair<(string Field, string Word), int>> WordCounts(
        IEnumerable<FieldText> fields
    ) =>
        fields
            .SelectMany(it =>
                WordPattern().Matches(it.Text).Select(word => (it.FieldKey, word.Value.ToUpperInvariant()))
            )
            .CountBy(it => it);

    [GeneratedRegex(@"[\p{L}\p{M}\p{N}]+")]
    private static partial Regex WordPattern();
}
