using NetworkBackend.Journals;

namespace NetworkBackend.Agendas;

/// <summary>
/// Carries out an organisation's closings and reopenings, one at a time. Keyed by <see cref="OrganisationId"/>.
/// </summary>
[Alias("closings"), GrainKey<OrganisationId>('o')]
public interface IClosingsGrain : IOutboxOwner
{
    /// <summary>
    /// Saves the hours, and cancels groups and activities or lets them go ahead. Each sign-up gets one message. What
    /// has ended, or has people in it, is not cancelled. For the organisation's editors. Idempotent.
    /// </summary>
    [Alias("close"), ResponseTimeout("00:00:30")]
    Task<Outcome<ClosingResult>> CloseDays(Command command, DayClosing closing, CancellationToken cancellation);

    /// <summary>
    /// Opens the house, and undoes the chosen cancellations. Each sign-up gets one message. For the organisation's
    /// editors. Idempotent.
    /// </summary>
    [Alias("reopen"), ResponseTimeout("00:00:30")]
    Task<Outcome<ClosingResult>> ReopenDays(Command command, DayReopening reopening, CancellationToken cancellation);

    /// <summary>Returns the programme as it would be with the planned hours, or why these would be refused.</summary>
    [Alias("read"), ResponseTimeout("00:00:30")]
    Task<Outcome<ScopedProgramme>> PreviewProgramme(Caller by, ClosingScope scope, CancellationToken cancellation);

    /// <summary>Returns the programme as it is, with what a reopening can bring back. Ignores the choices.</summary>
    [Alias("preview-reopening"), ResponseTimeout("00:00:30")]
    Task<Outcome<ScopedProgramme>> PreviewReopening(Caller by, DayReopening reopening, CancellationToken cancellation);
}
