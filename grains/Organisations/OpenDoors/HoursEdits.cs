using System.Collections.Immutable;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Restores;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Removals;
using NetworkBackend.Weekly;

namespace NetworkBackend.OpenDoors;

/// <summary>The fields of opening hours.</summary>
internal sealed class HoursEdits : IEditedTexts<OpeningHours, HoursEvent>
{
    private static readonly ImmutableArray<TextField<CentreHours>> erasable = CentreHoursFields.All.Erasable();

    public Statement AddTask(OpeningHours state, RemovalContext context, string field) =>
        RemovalRows.AddTask(new(context.Id), RestoreTaskTypes.Texts, context.Stream, field);

    public IEnumerable<string> Hashes(OpeningHours state) => state.Hours is { } hours ? HoursTexts.In(hours) : [];

    public IEnumerable<FieldText> Fields(
        OpeningHours state,
        ImmutableDictionary<string, StoredText> texts,
        DateOnly today
    )
    {
        var hours = HoursTexts.Whole(state.Hours!, texts.GetValueOrDefault);
        return
        [
            .. FieldText.Of(hours.Week.KeptOn(today)),
            .. FieldText.Of(erasable, hours with { Week = WeeklyTimes.None }),
        ];
    }

    public (HoursEvent Change, ImmutableArray<StoredText> Texts) Empty(
        OpeningHours state,
        ImmutableDictionary<string, StoredText> texts,
        string field,
        DateTimeOffset now
    )
    {
        var hours = HoursTexts.Whole(state.Hours!, texts.GetValueOrDefault);
        var left = FieldText.Without(field, erasable, hours) with { Week = FieldText.Without(field, hours.Week) };
        return (new HoursWritten(HoursTexts.Hashed(left)), HoursTexts.Of(left));
    }
}
