using NetworkBackend.DeclaredTexts;
using NetworkBackend.Restores;
using NetworkBackend.Shared.Removals;
using NetworkBackend.Weekly;

namespace NetworkBackend.OpeningHours;

/// <summary>The fields of opening hours.</summary>
internal sealed class HoursEdits : IEditedTexts<CentreOpeningHours, HoursEvent>
{
    private static readonly ImmutableArray<TextField<CentreHours>> erasable = CentreHoursFields.All.Erasable();

    public Statement EmptiedFieldTaskStatement(CentreOpeningHours state, RemovalContext context, string field) =>
        RemovalRows.StaffTaskStatement(
            new OrganisationId(context.ResourceId),
            RestoreTaskTypes.Texts,
            context.Stream,
            field
        );

    public IEnumerable<string> TextHashesOf(CentreOpeningHours state) =>
        state.Hours is { } hours ? HoursTexts.HashesIn(hours) : [];

    public IEnumerable<FieldText> FieldTextsOf(
        CentreOpeningHours state,
        ImmutableDictionary<string, StoredText> texts,
        DateOnly today
    )
    {
        var hours = HoursTexts.WithTexts(state.Hours!, texts.GetValueOrDefault);
        return
        [
            .. FieldText.ExtractFieldTexts(hours.Week.WithoutExpiredExceptions(today)),
            .. FieldText.ExtractFieldTexts(erasable, hours with { Week = WeeklyTimes.None }),
        ];
    }

    public (HoursEvent Change, ImmutableArray<StoredText> Texts) EmptyingEventAndTexts(
        CentreOpeningHours state,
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
        return (new HoursWritten(HoursTexts.WithTextsReplacedByHashes(left)), HoursTexts.ToStoredTexts(left));
    }
}
