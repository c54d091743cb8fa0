using NetworkBackend.Centres;
using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.ExternalCalendars;

/// <summary>
/// Polls a centre's calendar, lets the programme follow it, and takes staff's answers about the rest.
/// </summary>
/// <remarks>
/// Not reentrant, so that a poll never overtakes an answer. Once begun, a call goes on without its caller.
/// </remarks>
[GrainType("calendar")]
internal sealed class ExternalCalendarGrain(
    IJournal<ExternalCalendar, ExternalCalendarEvent> journal,
    CalendarPolls polls,
    CalendarPoller poller,
    CalendarLookup lookup,
    TimeProvider clock
) : EventSourcedGrain<ExternalCalendar, ExternalCalendarEvent>(journal), IExternalCalendarGrain
{
    private CalendarContents? _contents;

    private OrganisationId Centre => new(IdText);

    /// <summary>Not the server, whose cancellations a restore does not repeat.</summary>
    private Caller Editor => new(Person: null, Centre, Role.Editor, Scopes: [], Key: null);

    private DateOnly Today => Oslo.DayOf(clock.Now());

    public async Task<Refusal?> Subscribe(Command command, string address, CancellationToken cancellation)
    {
        var refusal = await CheckIsEditor(command.By, cancellation) ?? await CheckCentre(cancellation);
        if (refusal is not null)
        {
            return refusal;
        }

        var storing = await poller.TryAddress(Centre, address);
        if (!storing.Succeeded)
        {
            return storing.Refusal;
        }

        var followed = await Execute(command, _ => ExternalCalendar.Subscribe(storing.Value), CancellationToken.None);
        _contents = null;
        return followed.Refusal;
    }

    public async Task<Refusal?> Unsubscribe(Command command, CancellationToken cancellation)
    {
        if (await CheckIsEditor(command.By, cancellation) is { } refusal)
        {
            return refusal;
        }

        var stopped = await Execute(command, it => it.Unsubscribe(Centre, clock.Now()), CancellationToken.None);
        await ReleaseAllIfStopped();
        return stopped.Refusal;
    }

    public async Task<Outcome<CalendarPreview>> PreviewChanges(
        Caller by,
        bool reusesLastPoll,
        CancellationToken cancellation
    )
    {
        if (await CheckIsEditor(by, cancellation) is { } refusal)
        {
            return refusal;
        }

        if (!Committed.IsFollowed)
        {
            return new CalendarPreview(IsFollowed: false, Rows: []);
        }

        _contents = reusesLastPoll ? _contents : null;
        var review = await Poll();
        var poll = await polls.Read(Centre, cancellation);
        return new CalendarPreview(IsFollowed: true, [.. (review.Value?.Proposals ?? []).Select(it => it.Row)])
        {
            LastRead = poll?.Succeeded,
            Failure = review.Refusal,
        };
    }

    public async Task<Outcome<ImmutableArray<RefusedCalendarRow>>> ApplyChanges(
        Command command,
        CalendarAnswers answers,
        CancellationToken cancellation
    )
    {
        var refusal = await CheckIsEditor(command.By, cancellation) ?? Committed.CheckIsFollowed();
        var review = refusal is null ? await Poll() : refusal;
        if (!review.Succeeded)
        {
            return review.Refusal;
        }

        var refused = await ProgrammeFor(command.By).ApplyAnswers(review.Value, answers);
        await FollowContents(_contents!);
        return refused;
    }

    public async Task PollIfDue(CancellationToken cancellation)
    {
        await Journal.ReadNewEvents(cancellation);
        if (!await polls.TryBegin(Centre, clock.Now()))
        {
            return;
        }

        if (await CheckCentre(cancellation) is not null)
        {
            await CommitStep(Editor, it => it.StopFollowing());
        }

        _contents = null;
        if (Committed.IsFollowed)
        {
            await Poll();
        }

        await ReleaseAllIfStopped();

        // The entries that nobody has ticked stay in memory only while staff look at them.
        _contents = null;
    }

    private async Task<Outcome<CalendarReview>> Poll()
    {
        var contents = await poller.Read(Centre, _contents);
        _contents = contents.Value;
        if (contents.Succeeded)
        {
            return await FollowContents(contents.Value);
        }

        var poll = CalendarFetcher.WasHeldBack(contents.Refusal)
            ? null
            : await poller.NoteFailure(Centre, contents.Refusal);
        if (poll is not null && poll.IsInDoubt())
        {
            await ProgrammeFor(Editor).MarkAsUnconfirmed(Today);
        }

        return contents.Refusal;
    }

    private async Task<Outcome<CalendarReview>> FollowContents(CalendarContents contents)
    {
        if (await lookup.Load(Editor, Centre, contents.Today) is not { } programme)
        {
            return CentreRefusals.Closed;
        }

        var review = await ProgrammeFor(Editor).FollowCalendar(contents, programme);
        await poller.NoteSuccess(Centre, contents, review);
        return review;
    }

    /// <summary>The row is deleted last, so that the next poll finishes this after a crash or a restore.</summary>
    private async Task ReleaseAllIfStopped()
    {
        if (Committed.IsFollowed)
        {
            return;
        }

        _contents = null;
        await ProgrammeFor(Editor).ReleaseAll(Today);
        await polls.Delete(Centre, clock.Now());
    }

    private LinkedProgramme ProgrammeFor(Caller by) => new(GrainFactory, Centre, by, () => Committed, CommitStep);

    /// <summary>Most steps of a poll change nothing. They do not reach the journal, which would look up each.</summary>
    private async Task CommitStep(Caller by, Func<ExternalCalendar, Decision<ExternalCalendarEvent>> decide)
    {
        if (!decide(Committed).Events.IsEmpty)
        {
            var command = CalendarSender.NewCommand(by);
            await Execute(command, decide, CancellationToken.None, CommandOptions.SkipsEmptyCommand);
        }
    }

    /// <summary>Reads first, so that a grain for an invented id is deactivated also after a refusal.</summary>
    private async Task<Refusal?> CheckIsEditor(Caller by, CancellationToken cancellation)
    {
        await Read(cancellation);
        return ExternalCalendar.CheckIsEditor(by, Centre);
    }

    private async Task<Refusal?> CheckCentre(CancellationToken cancellation)
    {
        var isCentre = (await GrainFactory.CentreQueries.ListUnknownIds([Centre], cancellation)).IsEmpty;
        return ExternalCalendar.CheckCentre(isCentre, isCentre && await GrainFactory.IsClosed(Centre, cancellation));
    }
}
