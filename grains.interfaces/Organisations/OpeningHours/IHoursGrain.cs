using NetworkBackend.Centres;
using NetworkBackend.Deadlines;
using NetworkBackend.Weekly;

namespace NetworkBackend.OpeningHours;

/// <summary>
/// A centre's opening hours, and what people need to know before they visit it. Keyed by <see cref="OrganisationId"/>.
/// </summary>
[Alias("hours"), GrainKey<OrganisationId>('o')]
public interface IHoursGrain : IHasDeadlines
{
    /// <summary>
    /// Writes the hours, and a new telephone number or address into the centre's profile. For the centre's editors.
    /// Idempotent. Earlier texts are erased, because they may contain personal data.
    /// </summary>
    [Alias("put")]
    Task<Outcome<HoursView>> SaveHours(Command command, CentreHours hours, CancellationToken cancellation);

    /// <summary>A dry run of <see cref="SaveHours"/>: why the hours would be refused, or null.</summary>
    [Alias("validate")]
    Task<Refusal?> PreviewSaveHours(Caller by, CentreHours hours, CancellationToken cancellation);

    /// <summary>
    /// Adds days that differ, so that it has an effect on them. For the centre's editors. Idempotent. Two refusals are
    /// questions: <c>weekly.closed_days</c> is answered with <see cref="WeeklyException.OnClosedDays"/>, and
    /// <c>weekly.overlap</c>, whose elements are the other exceptions, with <paramref name="overlap"/>.
    /// </summary>
    [Alias("add-exception")]
    Task<Outcome<HoursView>> AddException(
        Command command,
        WeeklyException exception,
        Overlap overlap,
        CancellationToken cancellation
    );

    /// <summary>
    /// Takes days out of closings, and gives them the hours that they had. For the centre's editors. Idempotent.
    /// </summary>
    [Alias("reopen")]
    Task<Outcome<HoursView>> ReopenDays(Command command, Reopening reopening, CancellationToken cancellation);

    /// <summary>
    /// Makes a telephone number or address the centre's only one, in the profile and the hours. For its editors.
    /// Idempotent.
    /// </summary>
    [Alias("settle-contact")]
    Task<Outcome<CentreView>> ResolveContactConflict(
        Command command,
        ContactChange right,
        CancellationToken cancellation
    );

    /// <summary>Called by the centre after its telephone number or address has changed. Safe to repeat.</summary>
    [Alias("follow-contact")]
    Task ApplyContactChange(ContactChanged changed, CancellationToken cancellation);

    /// <summary>Confirms that all of it is still right today. For the centre's editors. Idempotent.</summary>
    [Alias("check")]
    Task<Outcome<HoursView>> ConfirmUpToDate(Command command, CancellationToken cancellation);

    /// <summary>Returns the hours, or <c>hours.not_found</c>.</summary>
    [Alias("get")]
    Task<Outcome<HoursView>> Get(CancellationToken cancellation);
}
