using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Journals;
using NetworkBackend.Weekly;

namespace NetworkBackend.Agendas;

/// <summary>Sends the steps of a closing or reopening, in the order that gives each sign-up one message.</summary>
/// <remarks>
/// The steps follow from the programme as it is, and each has the same command id in every run. A run can therefore be
/// repeated after a crash, and does not take again a step that a colleague has undone since.
/// </remarks>
internal sealed class ClosingRun(IGrainFactory grains, OrganisationId organisation, Command command, TimeProvider clock)
{
    /// <summary>Why the first step was refused. The others are still taken: a house must close on a sick day.</summary>
    public Refusal? Skipped { get; private set; }

    /// <summary>
    /// The house closes last. Otherwise it would ask participants to ring first, and their cancellation would be a
    /// second message.
    /// </summary>
    public async Task Close(DayClosing closing)
    {
        // An exception that a colleague has added since the closing was accepted must not keep the house open.
        var overlap = closing.Scope.Overlap == Overlap.Ask ? Overlap.Replace : closing.Scope.Overlap;
        var scope = closing.Scope with { Overlap = overlap };
        ClosingPlan plan = new(closing, await Read(scope));
        await Send(plan.Exemptions);
        await Send(plan.ActivityCancellations);

        // A group's own time can reappear when its activity is cancelled.
        plan = new(closing, await Read(scope));
        await Send(plan.GroupCancellations);
        await Send(plan.LapsedExemptions(await LoadWeek()));
        if (plan.Hours is { } hours)
        {
            await Send([ClosingStep.SaveHours(organisation, hours with { ReasonIsPublic = true }, overlap)]);
        }

        await grains.VenueChangeRelay.RelayPendingChanges(CancellationToken.None);
    }

    /// <summary>
    /// The watcher must pass on the open house and the groups' times while the activities are still cancelled or
    /// exempt. Otherwise it would notify their participants too.
    /// </summary>
    public async Task Reopen(DayReopening reopening)
    {
        if (reopening.House is { } house)
        {
            await Send([ClosingStep.OpenHouse(organisation, house)]);
        }

        ReopeningPlan plan = new(reopening, await ReadAfterOpening(reopening), clock.Now());
        await Send(plan.GroupRestorations);
        await Send(plan.Exemptions);
        await grains.VenueChangeRelay.RelayPendingChanges(CancellationToken.None);
        await Send(plan.ActivityRestorations);
        if (reopening.House is not null)
        {
            await Send(plan.EndedExemptions(command.By));
        }
    }

    /// <summary>Days that have passed during an outage have no programme left.</summary>
    private async Task<ScopedProgramme> Read(ClosingScope scope)
    {
        var entries = await ClosingProgramme.ReadEntries(
            grains,
            command.By,
            organisation,
            scope,
            CancellationToken.None
        );
        return new(entries.Succeeded ? entries.Value : [], Version: "");
    }

    private async Task<ScopedProgramme> ReadAfterOpening(DayReopening reopening)
    {
        var programme = await Read(reopening.Scope);
        if (reopening.House is null || await LoadWeek() is not { } week)
        {
            return programme;
        }

        return new RemainingClosings(week, Oslo.DayOf(clock.GetUtcNow())).MarkEntries(programme);
    }

    /// <summary>Null if the organisation has no opening hours.</summary>
    private async Task<WeeklyTimes?> LoadWeek()
    {
        var hours = await grains.Hours(organisation).Get(CancellationToken.None);
        return hours.Value?.Hours.Week;
    }

    private async Task Send(IEnumerable<ClosingStep> steps)
    {
        foreach (var step in steps)
        {
            FailurePoint.TriggerIfSelected("closing-step");
            var refusal = await step.Send(grains, command.Step(step.Name));
            if (refusal?.Kind == RefusalKind.InProgress)
            {
                // An earlier run is still waiting for this step, and the next must not overtake it.
                throw StorageException.Contended();
            }

            Skipped ??= refusal;
        }
    }
}
