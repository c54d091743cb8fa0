using NetworkBackend.DeclaredTexts;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Updates;

namespace NetworkBackend.Shared.Removals;

/// <summary>The kinds of <see cref="PublicPart{TState, TEvent}"/> that several concepts have.</summary>
internal static class PublicParts
{
    /// <summary>Stands in for a hidden text that cannot be empty.</summary>
    public const string Placeholder = "Teksten er skjult etter en teknisk feil.";

    /// <summary>The title and the text in each language. A language of which both are hidden is dropped.</summary>
    /// <param name="eventFor">The event that gives the item these texts.</param>
    public static IEnumerable<PublicPart<TState, TEvent>> ForLanguages<TState, TEvent>(
        TState state,
        ImmutableDictionary<string, StoredText> texts,
        Func<TState, ImmutableArray<TextHash>> hashesOf,
        Func<PartWrite<TState>, ImmutableArray<TextHash>, TEvent> eventFor
    )
    {
        foreach (var (place, text) in hashesOf(state).ResolveTexts(texts).Index())
        {
            yield return new($"{FieldText.Title},{text.Language}", text.Title, WriteTitle)
            {
                EditableAs = UpdateTextFields.Title,
            };
            yield return new($"{FieldText.Body},{text.Language}", text.Body, WriteBody)
            {
                EditableAs = UpdateTextFields.Body,
            };

            PartChange<TEvent> WriteTitle(PartWrite<TState> write) =>
                Write(
                    write,
                    place,
                    CurrentText(write, text.Language) with
                    {
                        Title = write.Text ?? ErasedTexts.Untitled,
                    }
                );

            PartChange<TEvent> WriteBody(PartWrite<TState> write) =>
                Write(write, place, CurrentText(write, text.Language) with { Body = write.Text ?? "" });
        }

        UpdateText CurrentText(PartWrite<TState> write, string language) =>
            hashesOf(write.State).ResolveTexts(write.Texts).FirstOrDefault(it => it.Language == language)
            ?? new UpdateText(language, ErasedTexts.Untitled, Body: "");

        PartChange<TEvent> Write(PartWrite<TState> write, int position, UpdateText written)
        {
            var others = hashesOf(write.State).RemoveAll(it => it.Language == written.Language);
            var hasOtherLanguage = !others.ResolveTexts(write.Texts).IsEmpty;
            if (written is { Title: ErasedTexts.Untitled, Body: "" } && hasOtherLanguage)
            {
                return new(eventFor(write, others));
            }

            var stored = StoredTextFactory.ToSearchable(written.Title, written.Body);
            var hashes = others.Insert(Math.Min(position, others.Length), new(written.Language, stored.Hash));
            return new(eventFor(write, hashes), stored);
        }
    }

    /// <summary>All declared fields of a record that are public and can be erased, also future ones.</summary>
    /// <param name="eventFor">The event that gives the item this record.</param>
    /// <param name="placeholderOf">What a field says while it is hidden; null for nothing.</param>
    public static IEnumerable<PublicPart<TState, TEvent>> ForFields<TState, TEvent, TRecord>(
        TState state,
        ImmutableArray<TextField<TRecord>> fields,
        Func<TState, TRecord> recordOf,
        Func<PartWrite<TState>, TRecord, TEvent> eventFor,
        Func<TextField, string?> placeholderOf
    )
        where TRecord : class
    {
        foreach (var field in fields.Erasable().Where(it => it.IsPublic))
        {
            var placeholder = placeholderOf(field);
            if (field.Get(recordOf(state)) is { } text && text != placeholder)
            {
                var isPlainText = field is { IsList: false, Kind: TextKind.Line or TextKind.Paragraphs };
                yield return new(field.Path, text, Write) { EditableAs = isPlainText ? field : null };
            }

            PartChange<TEvent> Write(PartWrite<TState> write)
            {
                var record = recordOf(write.State);
                var changed = write.IsHiding ? field.Map(record, _ => placeholder) : field.With(record, write.Text);
                return new(eventFor(write, changed));
            }
        }
    }

    /// <summary>A field with one picture. It counts as written again when it has any picture.</summary>
    /// <param name="eventFor">The event that gives the field this picture, or none.</param>
    public static IEnumerable<PublicPart<TState, TEvent>> ForPicture<TState, TEvent>(
        string key,
        PictureId? picture,
        Func<PartWrite<TState>, PictureId?, TEvent> eventFor
    )
    {
        if (picture is { Value.Length: > 0 } id)
        {
            yield return new(key, id.Value, write => new(eventFor(write, write.IsHiding ? null : picture)))
            {
                Picture = id,
            };
        }
    }

    /// <summary>The list without an item, or with it at its earlier place.</summary>
    public static ImmutableArray<T> WithOrWithout<T>(
        ImmutableArray<T> list,
        bool isHiding,
        int place,
        T item,
        Predicate<T> isSame
    )
    {
        var others = list.RemoveAll(isSame);
        return isHiding ? others : others.Insert(Math.Min(place, others.Length), item);
    }
}
