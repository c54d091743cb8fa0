using System.Text.Json;

namespace NetworkBackend.UnsavedTexts;

/// <summary>The unsaved forms in which people were editing the texts of a stream, and so have copies of them.</summary>
/// <remarks>
/// Rejected alternative: Deleting colleagues' unsaved forms. It is simple, but every edit of an offering erases its
/// earlier text, and would therefore delete the colleagues' unsaved work on it.
/// </remarks>
internal sealed class UnsavedCopies(IReadModel readModel, RecentErasures recent) : ICopiesOfTexts
{
    /// <summary>Deletes the forms, if nothing is left to edit, or if the erased words are no longer known.</summary>
    public static Statement DeleteFormsStatement(string stream) =>
        RestrictToStreamForms("DELETE FROM unsaved_text", stream) with
        {
            IsErasure = true,
        };

    public async Task<CopyErasure> ReadCopies(string stream, CancellationToken cancellation)
    {
        var storedTexts = await StreamTexts.ReadUnerasedTexts(readModel, stream, cancellation);
        var forms = await readModel.Query(
            RestrictToStreamForms("SELECT owner, form, number, title, fields FROM unsaved_text", stream),
            row => new UnsavedForm(
                row.Text("owner"),
                row.Text("form"),
                row.Text("number"),
                row.Text("title"),
                JsonSerializer.Deserialize<ImmutableArray<TypedField>>(row.Text("fields"))
            ),
            cancellation
        );
        return (newTexts, statements, keptPayloads) =>
        {
            var byErasure = storedTexts
                .Concat(newTexts)
                .ToLookup(text => statements.Any(it => it.ErasesTextWithHash?.Invoke(text.Hash) == true));
            return ErasureStatements(stream, forms, byErasure, keptPayloads);
        };
    }

    private ImmutableArray<Statement> ErasureStatements(
        string stream,
        ImmutableArray<UnsavedForm> forms,
        ILookup<bool, StoredText> byErasure,
        IEnumerable<string> keptPayloads
    )
    {
        if (!byErasure.Contains(true))
        {
            return [];
        }

        string[] remaining =
        [
            .. byErasure[false].SelectMany(StreamTexts.InputValuesIn),
            .. keptPayloads.SelectMany(StreamTexts.InputValuesIn),
        ];
        string[] erased = [.. byErasure[true].SelectMany(StreamTexts.InputValuesIn).Except(remaining)];
        ErasedWordRemover words = new(erased, remaining);
        return
        [
            .. recent.RecordErasureStatements(stream, erased, words),
            .. from form in forms
            let fields = form.Fields.Select(words.RemoveFromField).ToArray()
            where words.RemoveFrom(form.Title) != form.Title || !fields.SequenceEqual(form.Fields)
            select Statement.OfErasure(
                $"""
                UPDATE unsaved_text SET title = {words.RemoveFromTitle(form.Title)},
                  fields = {JsonSerializer.Serialize(fields)}
                WHERE owner = {form.Owner} AND form = {form.Form} AND number = {form.Number} AND fields <> '[]'
                """
            ),
        ];
    }

    private static Statement RestrictToStreamForms(string query, string stream)
    {
        var patterns = StreamTexts.ItemAndFormPathPatterns(stream).Patterns;
        var matches = string.Join(" OR ", patterns.Select((_, i) => $"form LIKE @p{i}"));
        return new($"{query} WHERE fields <> '[]' AND ({matches})", [.. patterns]);
    }

    private sealed record UnsavedForm(
        string Owner,
        string Form,
        string Number,
        string Title,
        ImmutableArray<TypedField> Fields
    );
}
