using NetworkBackend.DeclaredTexts;
using NetworkBackend.Restores;
using NetworkBackend.Shared.Removals;
using NetworkBackend.Weekly;

namespace NetworkBackend.OpenDoors;

/// <summary>The fields of opening hours.</summary>
internal sealed class HoursEdits : IEditedTexts<OpeningHours, HoursEvent>
{
    private static readonly ImmutableArray<TextField<CentreHours>> erasable = CentreHoursFields.All.Erasable();

    public Statement AddEmptiedFieldTask(OpeningHours state, RemovalContext context, string field) =>
        RemovalRows.AddStaffTask(new OrganisationId(context.ResourceId), RestoreTaskTypes.Texts, context.Stream, field);

    public IEnumerable<string> TextHashesOf(OpeningHours state) =>
        state.Hours is { } hours ? HoursTexts.HashesIn(hours) : [];

    public IEnumerable<FieldText> FieldTextsOf(
        OpeningHours state,
        ImmutableDictionary<string, StoredText> texts,
        DateOnly today
    )
    {
        var hours = HoursTexts.WithTexts(state.Hours!, texts.GetValueOrDefault);
        return
        [
            .. FieldText.ListFrom(hours.Week.WithoutExpiredExceptions(today)),
            .. FieldText.ListFrom(erasable, hours with { Week = WeeklyTimes.None }),
        ];
    }

    public (HoursEvent Change, ImmutableArray<StoredText> Texts) EmptyField(
        OpeningHours state,
        ImmutableDictionary<string, StoredText> texts,
        string field,
        DateTimeOffset now
    )
    {
        var hours = HoursTexts.WithTexts(state.Hours!, texts.GetValueOrDefault);
        var left = FieldText.WithFieldEmptied(field, erasable, hours) with
        {
            Week = FieldText.WithFieldEmptied(field, hours.Week),
        };
        return (new HoursWritten(HoursTexts.WithHashes(left)), HoursTexts.ToStoredTexts(left));
    }
}
