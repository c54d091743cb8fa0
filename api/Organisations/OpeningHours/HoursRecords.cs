using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using NetworkBackend.Api.DerivedRecords;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Api.Weekly;
using NetworkBackend.Centres;
using NetworkBackend.OpeningHours;

namespace NetworkBackend.Api.OpeningHours;

/// <summary>A centre's opening hours, and what people need to know before they visit it.</summary>
[TextsOf<CentreHours>]
internal sealed partial record HoursRequest : WeeklyRequest, IBodyWithId
{
    public required Visits Visits { get; init; }

    /// <summary>
    /// The centre's street address, in one line: the same as its <c>contact.address</c>. Omit it to keep it.
    /// </summary>
    [StringLength(CentreContactLimits.Address)]
    public string? Address { get; init; }

    /// <summary>
    /// The centre's phone number, as displayed: the same as its <c>contact.telephone</c>. Omit it to keep it.
    /// </summary>
    [StringLength(CentreContactLimits.Telephone)]
    public string? Telephone { get; init; }

    /// <summary>What happens at the first visit, a step on each line.</summary>
    [StringLength(CentreHoursLimits.FirstVisit)]
    public string? FirstVisit { get; init; }

    /// <summary>Whether the entrance is step-free. Offerings do not inherit this. Omit it to keep it.</summary>
    public StepFreeEntrance? StepFree { get; init; }

    /// <summary>
    /// The day on which somebody last checked all this. Omit it to keep the current one: a change is no check.
    /// </summary>
    [Day]
    public string? Checked { get; init; }

    /// <summary>Ignored, so that one centre's hours can be sent to another.</summary>
    public OrganisationId? Id { get; init; }

    string? IBodyWithId.Id => null;

    public override IEnumerable<(string Field, string? Day)> DateValuesByJsonPath() =>
        base.DateValuesByJsonPath().Append(("$.checked", Checked));

    public CentreHours ToHours() =>
        AddTextsTo(
            new CentreHours(
                ToWeeklyTimes(),
                Visits,
                TrimToNull(Address),
                TrimToNull(Telephone),
                TrimToNull(FirstVisit),
                DayAttribute.ParseOrNull(Checked)
            )
            {
                StepFree = StepFree,
            }
        );

    private static string? TrimToNull(string? text) => string.IsNullOrWhiteSpace(text) ? null : text.Trim();
}

/// <summary>A centre's opening hours.</summary>
[TextsOf<CentreHours>]
internal sealed partial record HoursResponse(
    ImmutableArray<WeeklyTimeRecord> Times,
    string? From,
    string? Until,
    OnHolidays Holidays,
    ImmutableArray<WeeklyExceptionRecord> Exceptions,
    Visits Visits,
    string? Address,
    string? Telephone,
    string? FirstVisit,
    string? Checked,
    StepFreeEntrance StepFree
) : IHasEntityTag
{
    /// <summary>The centre, as in <c>GET /v1/centres/{id}</c>.</summary>
    public OrganisationId Id { get; private init; }

    [JsonIgnore]
    public EntityTag Tag { get; private init; }

    public static HoursResponse Of(OrganisationId id, HoursView view) => Of(view) with { Id = id };

    private static HoursResponse Of(HoursView view)
    {
        var hours = view.Hours;
        var week = view.Hours.Week;
        return new HoursResponse(
            Times: [.. week.Times.Select(WeeklyTimeRecord.From)],
            From: FormatDay(week.From),
            Until: FormatDay(week.Until),
            Holidays: week.OnHolidays ? OnHolidays.Open : OnHolidays.Closed,
            Exceptions: [.. week.Exceptions.Select(WeeklyExceptionRecord.From)],
            Visits: hours.Visits,
            Address: hours.Address,
            Telephone: hours.Telephone,
            FirstVisit: hours.FirstVisit,
            Checked: FormatDay(hours.Checked),
            StepFree: hours.StepFree ?? StepFreeEntrance.NotStated
        )
        {
            Tag = EntityTag.Of(view.Version),
        }.WithTextsOf(hours);
    }

    private static string? FormatDay(DateOnly? day) => day is { } date ? DayAttribute.FormatDay(date) : null;
}
