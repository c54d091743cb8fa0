using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Web.Desk.Activities.Changes;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Weekly;

namespace NetworkBackend.Web.Desk.Closings;

/// <summary>The model of the question what becomes of the programme on days that are closed or have shorter hours.</summary>
/// <param name="FormPath">Where the answer is sent.</param>
/// <param name="Query">The days, with the closing if that is not saved yet.</param>
/// <param name="OnlyRow">The key of the one row to cancel, while the house stays as it is; null for a closing.</param>
public sealed record ClosingQuestion(string FormPath, ProgrammeQuery Query, string? OnlyRow = null)
{
    internal const string Cancel = "avlys";
    internal const string GoAhead = "likevel";
    internal const string ChoicePrefix = "valg-";

    /// <summary>The field with the first day, which only this question's own form has.</summary>
    internal const string ShownDayField = "vist-dag";

    /// <summary>What the question is about, as far as it has not ended.</summary>
    public ImmutableArray<ProgrammeEntry> Entries { get; init; } = [];

    /// <summary>What others hold in the house.</summary>
    public ImmutableArray<HostedEntry> Hosted { get; init; } = [];

    /// <summary>Whom a cancellation would notify, by activity.</summary>
    public ImmutableDictionary<ActivityId, AffectedPeople> People { get; init; } = [];

    /// <summary>True if the form of the opening hours has led here, so that its fields are sent again.</summary>
    public bool RepeatsHoursForm { get; init; }

    /// <summary>False if no choice would notify anybody.</summary>
    internal bool HasParticipants => People.Values.Any(it => !it.AllParticipants.IsEmpty);

    /// <summary>The rows that need a choice.</summary>
    internal ImmutableArray<ProgrammeRow> OpenRows => ProgrammeRow.GroupEntries(Entries.Where(IsOffered));

    /// <summary>What is cancelled already, has begun with people in it, or belongs to another organiser.</summary>
    internal ImmutableArray<ProgrammeRow> SettledRows => ProgrammeRow.GroupEntries(Entries.Where(it => !IsOffered(it)));

    /// <summary>People have come to these, so the closing must not ask the others to ring first.</summary>
    internal IEnumerable<ProgrammeEntry> RunningActivities =>
        Entries.Where(it =>
            it is { IsOwn: true, Closing: ClosingEffect.InDoubt, Day.Attended: > 0, Occurrence.Activity: not null }
        );

    internal static string FieldOf(ProgrammeRow row) => $"{ChoicePrefix}{row.Key}";

    /// <summary>Null if staff have to choose.</summary>
    internal string? PreselectedFor(ProgrammeRow row)
    {
        if (row.Entries.All(it => it.Closing == ClosingEffect.Exempt))
        {
            return GoAhead;
        }

        return row.Entries.All(it => it.Closing == ClosingEffect.Cancelled || LosesOnlyClosedDay(it)) ? Cancel : null;
    }

    /// <summary>Reads the programme, or why the closing would be refused.</summary>
    internal async Task<Outcome<ClosingQuestion>> WithProgramme(DeskRequest request, CancellationToken cancellation)
    {
        var programme = await request.Context.Grains.ProgrammeQueries.Read(request.By, Query, cancellation);
        return programme.Select(entries =>
            this with
            {
                Entries = entries.RemoveAll(it => it.Occurrence.Ends <= request.Context.Site.Now || !IsAbout(it)),
            }
        );
    }

    /// <summary>Reads what only the page needs.</summary>
    internal async Task<ClosingQuestion> WithPeopleAndGuests(DeskRequest request, CancellationToken cancellation)
    {
        var people = People.ToBuilder();
        ShapeChange trial = new(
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
        new(request.Path, new(request.Organisation, day, day, new WeeklyException(day, Until: null, Times: [])));

    /// <summary>A group that its host's closing has cancelled needs no choice.</summary>
    private static bool IsOffered(ProgrammeEntry entry) =>
        entry.Day.CanCancel && (!entry.Occurrence.IsCancelled || entry.Closing == ClosingEffect.Cancelled);

    private bool IsAbout(ProgrammeEntry entry) =>
        OnlyRow is null
            ? entry.Closing != ClosingEffect.None && (entry.IsOwn || entry.IsInHouse)
            : ProgrammeRow.KeyOf(entry) == OnlyRow;

    private bool LosesOnlyClosedDay(ProgrammeEntry entry) =>
        Query.From == Query.Until
        && entry
            is { Closing: ClosingEffect.InDoubt, IsInHouse: true, IsHouseClosed: true, Occurrence.Activity: not null }
        && !ProgrammeRow.SpansSeveralDays(entry.Occurrence);
}
