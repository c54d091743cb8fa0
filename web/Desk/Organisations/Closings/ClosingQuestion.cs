using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Web.Desk.Activities.Changes;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Weekly;

namespace NetworkBackend.Web.Desk.Closings;

/// <summary>The model of the question what becomes of the programme on days that are closed or have shorter hours.</summary>
/// <param name="FormPath">Where the answer is sent.</param>
/// <param name="Query">The days, with the closing if that is not saved yet.</param>
public sealed record ClosingQuestion(string FormPath, ClosingScope Query)
{
    /// <summary>The version of the programme.</summary>
    public string Version { get; init; } = "";

    /// <summary>What the question is about, as far as it has not ended.</summary>
    public ImmutableArray<ProgrammeEntry> Entries { get; init; } = [];

    /// <summary>What others hold in the house.</summary>
    public ImmutableArray<HostedEntry> Hosted { get; init; } = [];

    /// <summary>Whom a cancellation would notify, by activity.</summary>
    public ImmutableDictionary<ActivityId, AffectedPeople> People { get; init; } = [];

    /// <summary>True if the form of the opening hours has led here, so that its fields are sent again.</summary>
    public bool RepeatsHoursForm { get; init; }

    /// <summary>True if a colleague has changed the programme since the submitted form was shown.</summary>
    public bool IsOvertaken { get; init; }

    /// <summary>The key of the one row to cancel, while the house stays as it is; null for a closing.</summary>
    internal string? OnlyRow => Query.OnlyRow;

    /// <summary>False if no choice would notify anybody.</summary>
    internal bool HasParticipants => People.Values.Any(it => !it.AllParticipants.IsEmpty);

    /// <summary>The rows that need a choice.</summary>
    internal ImmutableArray<ProgrammeRow> OpenRows => ProgrammeRow.GroupEntries(Entries.Where(it => it.IsOpenToChoice));

    /// <summary>What is cancelled already, has begun with people in it, or belongs to another organiser.</summary>
    internal ImmutableArray<ProgrammeRow> SettledRows =>
        ProgrammeRow.GroupEntries(Entries.Where(it => !it.IsOpenToChoice));

    /// <summary>Null if staff have to choose.</summary>
    internal string? PreselectedFor(ProgrammeRow row)
    {
        if (row.IsExempt)
        {
            return ChoiceFields.GoAhead;
        }

        return row.Entries.All(it => it.Closing == ClosingEffect.Cancelled || LosesOnlyClosedDay(it))
            ? ChoiceFields.Cancel
            : null;
    }

    /// <summary>Reads the programme, or why the closing would be refused.</summary>
    internal async Task<Outcome<ClosingQuestion>> WithProgramme(DeskRequest request, CancellationToken cancellation)
    {
        var closings = request.Context.Grains.Closings(request.Organisation);
        var read = await closings.PreviewProgramme(request.By, Query, cancellation);
        return read.Select(programme =>
            this with
            {
                Entries =
                [
                    .. programme.Entries.Where(it =>
                        it.Occurrence.Ends > request.Context.Site.Now && Query.AsksAbout(it)
                    ),
                ],
                Version = programme.Version,
            }
        );
    }

    /// <summary>Reads what only the page needs.</summary>
    internal async Task<ClosingQuestion> WithPeopleAndGuests(DeskRequest request, CancellationToken cancellation)
    {
        var people = People.ToBuilder();
        ScheduleChange trial = new(
            ActivityShape.Cancelled,
            Physical: null,
            Digital: null,
            Starts: null,
            Ends: null,
            Unanswered.Keep,
            Reason: "-"
        );
        foreach (var activity in OpenRows.SelectMany(it => it.Activities))
        {
            var dryRun = await request
                .Context.Grains.Activity(activity.Id)
                .ChangeFormatScheduleOrCancel(
                    request.CreateCommand(),
                    basedOn: null,
                    trial,
                    isDryRun: true,
                    cancellation
                );
            people[activity.Id] = await AffectedPeople.Load(
                request,
                activity: null,
                dryRun.Value?.Affected ?? [],
                cancellation
            );
        }

        var hosted = OnlyRow is null ? await HostedEntry.Load(request, Query.From, Query.Until, cancellation) : [];
        return this with { People = people.ToImmutable(), Hosted = hosted };
    }

    /// <summary>The question about closing a whole day.</summary>
    internal static ClosingQuestion ForClosing(DeskRequest request, DateOnly day) =>
        new(request.Path, new(day, day, new WeeklyException(day, Until: null, Times: [])));

    private bool LosesOnlyClosedDay(ProgrammeEntry entry) =>
        Query.From == Query.Until
        && entry
            is { Closing: ClosingEffect.InDoubt, IsInHouse: true, IsHouseClosed: true, Occurrence.Activity: not null }
        && !ProgrammeRow.SpansSeveralDays(entry.Occurrence);
}
