using Microsoft.Extensions.Logging;
using NetworkBackend.Centres;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Formats.Prose;
using NetworkBackend.OpeningHours;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Weekly;

namespace NetworkBackend.Agendas;

/// <summary>Accepts an organisation's closings and reopenings into its outbox, and carries them out.</summary>
/// <remarks>Not reentrant, so that each is checked against a programme that the one before it has left.</remarks>
[GrainType("closings")]
internal sealed partial class ClosingsGrain(ClosingOutbox outbox, TimeProvider clock, ILogger<ClosingsGrain> log)
    : Grain,
        IClosingsGrain
{
    private OrganisationId Id => new(GrainAccess.IdOf(this.GetPrimaryKeyString()));

    private string Stream => this.GetGrainId().ToString();

    public async Task<Outcome<ClosingResult>> CloseDays(
        Command command,
        DayClosing closing,
        CancellationToken cancellation
    )
    {
        closing = closing with { Reason = await ChooseReason(closing, cancellation) };
        AcceptedClosing accepted = new(command, closing, Reopening: null);
        var outcome = await Execute(
            accepted,
            closing.BasedOn,
            () => CheckClosing(command.By, closing, cancellation),
            cancellation
        );
        return outcome.Select(it => it with { Reason = closing.Reason });
    }

    public Task<Outcome<ClosingResult>> ReopenDays(
        Command command,
        DayReopening reopening,
        CancellationToken cancellation
    )
    {
        AcceptedClosing accepted = new(command, Closing: null, reopening);
        return Execute(
            accepted,
            reopening.BasedOn,
            () => CheckReopening(command.By, reopening, cancellation),
            cancellation
        );
    }

    public async Task<Outcome<ScopedProgramme>> PreviewProgramme(
        Caller by,
        ClosingScope scope,
        CancellationToken cancellation
    ) => await Read(by, scope, await LoadHours(cancellation), cancellation);

    public async Task<Outcome<ScopedProgramme>> PreviewReopening(
        Caller by,
        DayReopening reopening,
        CancellationToken cancellation
    ) => await ReadForReopening(by, reopening, await LoadHours(cancellation), cancellation);

    public async Task<bool> DispatchOutbox(CancellationToken cancellation)
    {
        await FinishAccepted();
        return true;
    }

    private async Task<Outcome<ClosingResult>> Execute(
        AcceptedClosing accepted,
        string? basedOn,
        Func<Task<Refusal?>> check,
        CancellationToken cancellation
    )
    {
        var command = accepted.Command;
        if (!command.By.MayEditFor(Id))
        {
            return HoursRefusals.NotAnEditor;
        }

        await FinishAccepted();
        var wasAccepted = await outbox.WasAccepted(Stream, command, cancellation);
        if (!wasAccepted.Succeeded)
        {
            return wasAccepted.Refusal;
        }

        // A form that is sent again after a colleague has undone it must not be told that it is saved.
        var needsCheck = !wasAccepted.Value || basedOn is not null;
        if (needsCheck && await check() is { } refusal)
        {
            return refusal;
        }

        if (!wasAccepted.Value)
        {
            await outbox.Add(Stream, accepted);
        }

        return new(await TryFinish(accepted), Refusal: null, Position: 0, Replayed: wasAccepted.Value);
    }

    /// <summary>Chosen once for all steps, so that the outbox never holds a reason that is not public.</summary>
    private async Task<string?> ChooseReason(DayClosing closing, CancellationToken cancellation)
    {
        var hours = await LoadHours(cancellation);
        WeeklyException days = new(closing.Scope.From, closing.Scope.Until, Times: [], Reason: closing.Reason)
        {
            ReasonIsPublic = closing.ReasonIsPublic,
        };
        return PublicReasons.Choose(days, hours?.Hours.Week).Reason;
    }

    private async Task<Refusal?> CheckClosing(Caller by, DayClosing closing, CancellationToken cancellation)
    {
        var hours = await LoadHours(cancellation);
        var programme = await Read(by, closing.Scope, hours, cancellation);
        if (!programme.Succeeded)
        {
            return programme.Refusal;
        }

        var lacksHouse =
            closing.Scope.Planned is not null
            && hours is null
            && !(await GrainFactory.CentreQueries.ListUnknownIds([Id], cancellation)).IsEmpty;
        return lacksHouse
            ? CentreRefusals.NotFound
            : CheckReason(closing) ?? new ClosingPlan(closing, programme.Value).Check(by, hours?.Hours.Week);
    }

    private async Task<Refusal?> CheckReopening(Caller by, DayReopening reopening, CancellationToken cancellation)
    {
        var hours = await LoadHours(cancellation);
        if (reopening.House is { } house && (CheckDays(house) ?? CheckExists(hours)) is { } refusal)
        {
            return refusal;
        }

        var programme = await ReadForReopening(by, reopening, hours, cancellation);
        return programme.Refusal ?? new ReopeningPlan(reopening, programme.Value!, clock.Now()).Check(by, hours?.Hours);
    }

    /// <summary>Each step would refuse it, but only after the closing was accepted.</summary>
    private static Refusal? CheckReason(DayClosing closing)
    {
        var (_, refusal) = NormalisedText.Normalise(closing.Reason ?? "");
        return WeeklyExceptionFields.Reason.Check(closing.Reason) ?? refusal;
    }

    private static Refusal? CheckExists(HoursView? hours) => hours is null ? HoursRefusals.NotFound : null;

    /// <summary>The days are limited as those of a closing are.</summary>
    private Refusal? CheckDays(Reopening house)
    {
        WeeklyException days = new(house.From, house.Until, Times: []);
        return WeeklyTimes.None.Add(days, Overlap.Ask, Oslo.DayOf(clock.GetUtcNow())).Refusal;
    }

    /// <summary>Never throws: the command is accepted, and the outbox's sweeper finishes what is left.</summary>
    private async Task<ClosingResult> TryFinish(AcceptedClosing accepted)
    {
        try
        {
            var skipped = await FinishAccepted();
            var scope = accepted.Closing?.Scope ?? accepted.Reopening!.Scope;
            var choices = accepted.Closing?.Choices ?? accepted.Reopening!.Choices;
            var saved = scope with { Planned = null };
            var entries = await ClosingProgramme.ReadEntries(
                GrainFactory,
                accepted.Command.By,
                Id,
                saved,
                CancellationToken.None
            );
            return new(IsFinished: true, [.. new ChosenProgramme(entries.Value, choices).All], skipped);
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            LogInterruption(e, Stream);
            return new(IsFinished: false, Chosen: [], Skipped: null);
        }
    }

    /// <summary>Returns why a step was left out; null if none was.</summary>
    private async Task<Refusal?> FinishAccepted()
    {
        Refusal? skipped = null;
        foreach (var accepted in await outbox.ReadUnfinished(Stream))
        {
            ClosingRun run = new(GrainFactory, Id, accepted.Command, clock);
            await (accepted.Closing is { } closing ? run.Close(closing) : run.Reopen(accepted.Reopening!));
            await outbox.MarkFinished(Stream, accepted);
            skipped ??= run.Skipped;
        }

        return skipped;
    }

    private async Task<Outcome<ScopedProgramme>> Read(
        Caller by,
        ClosingScope scope,
        HoursView? hours,
        CancellationToken cancellation
    )
    {
        var programme = await ClosingProgramme.ReadEntries(GrainFactory, by, Id, scope, cancellation);
        return programme.Select(entries => new ScopedProgramme(
            entries,
            ClosingProgramme.VersionOf(entries, scope, hours?.Version ?? 0, clock.Now())
        ));
    }

    private async Task<Outcome<ScopedProgramme>> ReadForReopening(
        Caller by,
        DayReopening reopening,
        HoursView? hours,
        CancellationToken cancellation
    )
    {
        var programme = await Read(by, reopening.Scope, hours, cancellation);
        if (reopening.House is not { } house || hours is null)
        {
            return programme;
        }

        var today = Oslo.DayOf(clock.GetUtcNow());
        RemainingClosings remaining = new(hours.Hours.WeekAfter(house, today), today);
        return programme.Select(remaining.MarkEntries);
    }

    private async Task<HoursView?> LoadHours(CancellationToken cancellation)
    {
        var hours = await GrainFactory.Hours(Id).Get(cancellation);
        return hours.Value;
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "A closing or reopening of {Stream} was interrupted; it is continued"
    )]
    private partial void LogInterruption(Exception error, string stream);
}
