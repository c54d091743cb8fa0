using NetworkBackend.Agendas;
using NetworkBackend.Offerings;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Weekly;

namespace NetworkBackend.Web.Desk.Closings;

/// <summary>
/// Sends the commands that answer a <see cref="ClosingQuestion"/>. The house closes last, and not at all after a failed
/// step, because it would ask those participants to ring first, and their cancellation would be a second message.
/// </summary>
/// <remarks>Each step follows from what is stored, so the same answer can be sent again after a crash.</remarks>
internal sealed class ClosingSteps(DeskRequest request, IGrainFactory grains, string reason)
{
    /// <summary>Returns the refusal of the first step that failed; null if all are done.</summary>
    public async Task<Refusal?> Run(ClosingQuestion question, CancellationToken cancellation)
    {
        var byChoice = question.OpenRows.ToLookup(it => request.ReadText(ClosingQuestion.FieldOf(it)));
        var exempted = byChoice[ClosingQuestion.GoAhead].Concat(ProgrammeRow.GroupEntries(question.RunningActivities));
        var cancelled = byChoice[ClosingQuestion.Cancel];
        return await RunEach(exempted, it => ExemptActivities(it, cancellation))
            ?? await RunEach(exempted, it => ExemptGroup(it, cancellation))
            ?? await RunEach(cancelled, it => CancelActivities(it, cancellation))
            ?? await CancelGroups(question, [.. cancelled.Select(it => it.Key)], cancellation)
            ?? await CloseHouse(question.Query, cancellation);
    }

    public static async Task<Refusal?> RunEach<T>(IEnumerable<T> items, Func<T, Task<Refusal?>> step)
    {
        foreach (var item in items)
        {
            if (await step(item) is { } refusal)
            {
                return refusal;
            }
        }

        return null;
    }

    /// <summary>
    /// The version is part of the command's id. Otherwise a form that is sent again after its effect was undone would
    /// get its first answer, and do nothing.
    /// </summary>
    public static Command CreateCommand(DeskRequest request, string id, long version, bool expectsVersion = false) =>
        request.CreateCommand(FormattableString.Invariant($":{id}@{version}"), expectsVersion ? version : null);

    private Task<Refusal?> ExemptActivities(ProgrammeRow row, CancellationToken cancellation)
    {
        var inDoubt = row with { Entries = row.Entries.RemoveAll(it => it.Closing != ClosingEffect.InDoubt) };
        return RunEach(inDoubt.Activities, activity =>
            grains
                .Activity(activity.Id)
                .ExemptFromClosing(
                    CreateCommand(request, activity.Id.Value, activity.Revision),
                    new(inDoubt.DaysOf(activity)),
                    cancellation
                )
        );
    }

    private Task<Refusal?> ExemptGroup(ProgrammeRow row, CancellationToken cancellation)
    {
        var entries = row.Entries.Where(it =>
            it is { OfferingFollowsHours: true, Closing: ClosingEffect.InDoubt or ClosingEffect.Cancelled }
        );
        return ChangeGroup(
            row,
            entries,
            (group, command, days) => grains.Offering(group.Id).GoOn(command, days, goesOn: true, cancellation),
            cancellation
        );
    }

    private Task<Refusal?> CancelActivities(ProgrammeRow row, CancellationToken cancellation) =>
        RunEach(row.Activities, activity =>
            grains
                .Activity(activity.Id)
                .CancelDays(
                    CreateCommand(request, activity.Id.Value, activity.Revision),
                    new(row.DaysOf(activity), reason),
                    cancellation
                )
        );

    /// <summary>A group's own date can reappear when its activity is cancelled, so the programme is read again.</summary>
    private async Task<Refusal?> CancelGroups(
        ClosingQuestion question,
        HashSet<string> keys,
        CancellationToken cancellation
    )
    {
        var current = await question.WithProgramme(request, cancellation);
        return current.Refusal
            ?? await RunEach(current.Value!.OpenRows.Where(it => keys.Contains(it.Key)), it =>
                CancelGroup(it, cancellation)
            );
    }

    /// <summary>The closing itself cancels a group in the house, which then returns when the house reopens.</summary>
    private async Task<Refusal?> CancelGroup(ProgrammeRow row, CancellationToken cancellation)
    {
        var byClosing = row
            .Entries.Where(it => it.Occurrence.Activity is null)
            .ToLookup(it => it is { IsInHouse: true, IsHouseClosed: true });
        var exempt = byClosing[true].Where(it => it.Closing == ClosingEffect.Exempt);
        return await ChangeGroup(row, exempt, EndExemption, cancellation)
            ?? await ChangeGroup(row, byClosing[false], CancelDates, cancellation);

        Task<Outcome<OfferingView>> EndExemption(OfferingView group, Command command, ImmutableArray<DateOnly> days) =>
            grains.Offering(group.Id).GoOn(command, days, goesOn: false, cancellation);

        Task<Outcome<OfferingView>> CancelDates(OfferingView group, Command command, ImmutableArray<DateOnly> days)
        {
            var times = days.Aggregate(group.Facts.Times, (all, day) =>
                all.With(new WeeklyException(day, Until: null, Times: [], Reason: reason))
            );
            return grains.Offering(group.Id).Change(command, group.Facts with { Times = times }, cancellation);
        }
    }

    private async Task<Refusal?> ChangeGroup(
        ProgrammeRow row,
        IEnumerable<ProgrammeEntry> entries,
        Func<OfferingView, Command, ImmutableArray<DateOnly>, Task<Outcome<OfferingView>>> change,
        CancellationToken cancellation
    )
    {
        ImmutableArray<DateOnly> days = [.. entries.Select(it => it.Occurrence.Day).Distinct()];
        if (days.IsEmpty || row.Group is not { } listed)
        {
            return null;
        }

        var stored = await grains.Offering(listed.Id).Get(request.By, cancellation);
        if (stored.Value is not { } group)
        {
            return stored.Refusal;
        }

        var changed = await change(
            group,
            CreateCommand(request, group.Id.Value, group.Version, expectsVersion: true),
            days
        );
        return changed.Refusal;
    }

    private async Task<Refusal?> CloseHouse(ProgrammeQuery query, CancellationToken cancellation)
    {
        if (query.Planned is not { } closing)
        {
            return null;
        }

        var hours = grains.Hours(request.Organisation);
        var version = (await hours.Get(cancellation)).Value?.Version ?? 0;
        var explained = closing with { Reason = reason.Length == 0 ? null : reason };
        var saved = await hours.AddException(
            CreateCommand(request, "hours", version),
            explained,
            query.Overlap,
            cancellation
        );
        return saved.Refusal;
    }
}
