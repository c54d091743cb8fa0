using NetworkBackend.DeclaredTexts;
using NetworkBackend.Restores;
using NetworkBackend.Shared.Removals;
using NetworkBackend.Weekly;

namespace NetworkBackend.Offerings;

/// <summary>The fields of an offering. It stays in the agenda without any of them.</summary>
internal sealed class OfferingEdits : IEditedTexts<Offering, OfferingEvent>
{
    private static readonly ImmutableArray<TextField<OfferingFacts>> erasable = OfferingFactsFields.All.Erasable();

    public Statement EmptiedFieldTaskStatement(Offering state, RemovalContext context, string field) =>
        RemovalRows.StaffTaskStatement(state.Owner, RestoreTaskTypes.Texts, context.Stream, field);

    public IEnumerable<string> TextHashesOf(Offering state) =>
        state.Facts is { } facts ? OfferingTexts.HashesIn(facts) : [];

    public IEnumerable<FieldText> FieldTextsOf(
        Offering state,
        ImmutableDictionary<string, StoredText> texts,
        DateOnly today
    )
    {
        var facts = OfferingTexts.WithTexts(state.Facts!, texts.GetValueOrDefault);
        var rest = facts with { Texts = [], Times = WeeklyTimes.None, Notes = [] };
        return
        [
            .. FieldText.ExtractFieldTexts(facts.Texts),
            .. FieldText.ExtractFieldTexts(facts.Times.WithoutExpiredExceptions(today)),
            .. facts.WithoutExpiredDates(today).Notes.Select(it => new FieldText(FieldOf(it), it.Text ?? "")),
            .. FieldText.ExtractFieldTexts(erasable, rest),
        ];
    }

    public (OfferingEvent Change, ImmutableArray<StoredText> Texts) EmptyingEventAndTexts(
        Offering state,
        ImmutableDictionary<string, StoredText> texts,
        string field,
        DateTimeOffset now
    )
    {
        var facts = OfferingTexts.WithTexts(state.Facts!, texts.GetValueOrDefault);
        var left = FieldText.WithFieldEmptied(field, erasable, facts) with
        {
            Texts = FieldText.WithFieldEmptied(field, facts.Texts),
            Times = FieldText.WithFieldEmptied(field, facts.Times),
            Notes = facts.Notes.RemoveAll(it => FieldOf(it) == field),
            Price = field == OfferingFactsFields.Price.Path ? OfferingTexts.UnknownPrice : facts.Price,
        };
        return (
            new OfferingWritten(state.Owner, OfferingTexts.ReplaceWithHashes(left), now, IsErasure: true),
            OfferingTexts.ToStoredTexts(left)
        );
    }

    private static string FieldOf(DateNote note) => $"{FieldText.Note},{note.Day:O}";
}
