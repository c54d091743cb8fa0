using System.Collections.Immutable;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Restores;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Removals;
using NetworkBackend.Weekly;

namespace NetworkBackend.Offerings;

/// <summary>The fields of an offering. It stays in the agenda without any of them.</summary>
internal sealed class OfferingEdits : IEditedTexts<Offering, OfferingEvent>
{
    private static readonly ImmutableArray<TextField<OfferingFacts>> erasable = OfferingFactsFields.All.Erasable();

    public Statement AddTask(Offering state, RemovalContext context, string field) =>
        RemovalRows.AddTask(state.Owner, RestoreTaskTypes.Texts, context.Stream, field);

    public IEnumerable<string> Hashes(Offering state) => state.Facts is { } facts ? OfferingTexts.In(facts) : [];

    public IEnumerable<FieldText> Fields(Offering state, ImmutableDictionary<string, StoredText> texts, DateOnly today)
    {
        var facts = OfferingTexts.Whole(state.Facts!, texts.GetValueOrDefault);
        var rest = facts with { Texts = [], Times = WeeklyTimes.None };
        return
        [
            .. FieldText.Of(facts.Texts),
            .. FieldText.Of(facts.Times.KeptOn(today)),
            .. FieldText.Of(erasable, rest),
        ];
    }

    public (OfferingEvent Change, ImmutableArray<StoredText> Texts) Empty(
        Offering state,
        ImmutableDictionary<string, StoredText> texts,
        string field,
        DateTimeOffset now
    )
    {
        var facts = OfferingTexts.Whole(state.Facts!, texts.GetValueOrDefault);
        var left = FieldText.Without(field, erasable, facts) with
        {
            Texts = FieldText.Without(field, facts.Texts),
            Times = FieldText.Without(field, facts.Times),
            Price = field == OfferingFactsFields.Price.Path ? OfferingTexts.UnknownPrice : facts.Price,
        };
        return (
            new OfferingWritten(state.Owner, OfferingTexts.Hashed(left), now, IsErasure: true),
            OfferingTexts.Of(left)
        );
    }
}
