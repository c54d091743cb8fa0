using Microsoft.Extensions.Logging;
using NetworkBackend.Centres;
using NetworkBackend.Shared.Calendars;

namespace NetworkBackend.FollowedCalendars;

/// <summary>
/// Polls a centre's calendar, lets the programme follow it, and takes staff's answers about the rest.
/// </summary>
/// <remarks>
/// Not reentrant, so that a poll never overtakes an answer. Once begun, a call goes on without its caller.
/// </remarks>
[GrainType("calendar")]
internal sealed partial class FollowedCalendarGrain(
    IJournal<FollowedCalendar, FollowedCalendarEvent> journal,
    CalendarPolls polls,
    CalendarFetcher fetcher,
    CalendarLookup lookup,
    TimeProvider clock,
    ILogger<FollowedCalendarGrain> log
) : EventSourcedGrain<FollowedCalendar, FollowedCalendarEvent>(journal), IFollowedCalendarGrain
{
    /// <summary>A submitted preview needs the calendar several times, and fetches it once.</summary>
    private static readonly TimeSpan freshFor = TimeSpan.FromSeconds(20);

    private CalendarContents? _contents;

    private OrganisationId Centre => new(IdText);

    /// <summary>Not the server, whose cancellations a restore does not repeat.</summary>
    private Caller Editor => new(Person: null, Centre, Role.Editor, Scopes: [], Key: null);

    private CalendarSender Sender => new(GrainFactory, Centre, Editor);

    public async Task<Refusal?> Follow(Command command, string address, CancellationToken cancellation)
    {
        if ((CheckIsEditor(command.By) ?? await CheckCentre(cancellation)) is { } refusal)
        {
            return refusal;
        }

        if (CalendarFetcher.ParseAddress(address) is not { } url)
        {
            return FollowedCalendarRefusals.NotAnAddress;
        }

        var contents = await fetcher.Read(url);
        if (!contents.Succeeded)
        {
            return contents.Refusal;
        }

        var extras = AppendExtras.None with { ExtraStatements = [polls.StoreAddress(Centre, url, clock.Now())] };
        var followed = await Record(command, _ => new CalendarFollowed(), extras, CancellationToken.None);
        _contents = null;
        return followed.Refusal;
    }

    public async Task<Refusal?> Stop(Command command, CancellationToken cancellation)
    {
        if (CheckIsEditor(command.By) is { } refusal)
        {
            return refusal;
        }

        var stopped = await Record(
            command,
            it => it.Stop() with { ExtraStatements = [CalendarPolls.EraseAddress(Centre, clock.Now())] },
            CancellationToken.None
        );
        await ReleaseAllIfStopped();
        return stopped.Refusal;
    }

    public async Task<Outcome<CalendarPreview>> Preview(Caller by, bool reusesLastPoll, CancellationToken cancellation)
    {
        if (CheckIsEditor(by) is { } refusal)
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

    public async Task<Outcome<ImmutableArray<RefusedCalendarRow>>> Answer(
        Command command,
        CalendarAnswers answers,
        CancellationToken cancellation
    )
    {
        var refusal = CheckIsEditor(command.By) ?? Committed.CheckIsFollowed();
        var review = refusal is null ? await Poll() : refusal;
        if (!review.Succeeded)
        {
            return review.Refusal;
        }

        CalendarAnswerer answerer = new(new(GrainFactory, Centre, command.By), review.Value.Places, answers);
        List<RefusedCalendarRow> refused = [];
        foreach (var proposal in review.Value.Proposals)
        {
            foreach (var reading in answerer.ReadingsToAnswer(proposal))
            {
                var link = await answerer.Answer(proposal, reading);
                if (link.Succeeded)
                {
                    await RecordIfNew(command.By, it => it.Link([link.Value]));
                }
                else
                {
                    refused.Add(new(proposal.Row.Title, link.Refusal));
                }
            }
        }

        await RecordIfNew(command.By, it => it.Decline(answerer.DeclinedKeys(review.Value.Proposals)));
        await FollowContents(_contents!);
        return refused.Distinct().ToImmutableArray();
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
            await RecordIfNew(Editor, it => it.Stop());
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
        var contents = await ReadContents();
        _contents = contents.Value;
        if (contents.Succeeded)
        {
            return await FollowContents(contents.Value);
        }

        if (!CalendarFetcher.WasHeldBack(contents.Refusal))
        {
            await NoteFailure(contents.Refusal);
        }

        return contents.Refusal;
    }

    private async Task NoteFailure(Refusal refusal)
    {
        NotRead(Centre, refusal.Code);
        var poll = await ReadPoll() with { Failed = clock.Now() };
        await polls.Save(Centre, poll, clock.Now());
        foreach (var link in poll.IsInDoubt() ? Committed.LinksInUse(Oslo.DayOf(clock.Now())) : [])
        {
            await Sender.SetUnconfirmed(link, isUnconfirmed: true);
        }
    }

    private async Task<Outcome<CalendarContents>> ReadContents()
    {
        if (_contents is not null && (clock.Now() - _contents.ReadAt).Duration() < freshFor)
        {
            return _contents;
        }

        var address = await polls.ReadAddress(Centre);
        return address is null ? FollowedCalendarRefusals.AddressLost : await fetcher.Read(address);
    }

    /// <summary>Each step is recorded before the next one builds on it, and is harmless to repeat.</summary>
    private async Task<Outcome<CalendarReview>> FollowContents(CalendarContents contents)
    {
        if (await lookup.Load(Editor, Centre, contents.Today) is not { } programme)
        {
            return CentreRefusals.Closed;
        }

        CalendarFollower follower = new(Sender, contents);
        await RecordIfNew(Editor, it => it.Link(Continuations.Find(it, contents)));
        foreach (var date in new UnfollowedEntries(Committed, contents, programme.Items).AddedDates())
        {
            if (await follower.Add(date) is { } link)
            {
                await RecordIfNew(Editor, it => it.Link([link]));
            }
        }

        var followed = await follower.FollowAll(Committed.Links);
        await RecordIfNew(Editor, it => it.Link(followed.Select(one => one.Link).OfType<CalendarLink>()));
        await RecordIfNew(Editor, it => it.Release(followed.Where(one => one.Link is null).Select(one => one.Item)));
        var offers = await follower.CompareAll(new UnfollowedEntries(Committed, contents, programme.Items).Offers());
        var review = CalendarReview.Of(followed.Select(it => it.Proposal).Concat(offers), programme.Places);
        var poll = await ReadPoll();
        await polls.Save(Centre, poll.AfterReading(contents.ReadAt, review.Questions), clock.Now());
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
        foreach (var link in Committed.Links.Where(it => !it.IsOver(Oslo.DayOf(clock.Now()))))
        {
            await Sender.SetUnconfirmed(link, isUnconfirmed: false);
        }

        await RecordIfNew(Editor, it => it.Release(it.Links.Select(link => link.Item)));
        await polls.Delete(Centre, clock.Now());
    }

    private async Task RecordIfNew(Caller by, Func<FollowedCalendar, Decision<FollowedCalendarEvent>> decide)
    {
        if (!decide(Committed).Events.IsEmpty)
        {
            await Record(CalendarSender.NewCommand(by), decide, AppendExtras.SkipIfNoEvents, CancellationToken.None);
        }
    }

    private async Task<CalendarPoll> ReadPoll() => await polls.Read(Centre, CancellationToken.None) ?? new(clock.Now());

    private Refusal? CheckIsEditor(Caller by)
    {
        DeactivateSoonIfUnknown();
        return FollowedCalendar.CheckIsEditor(by, Centre);
    }

    private async Task<Refusal?> CheckCentre(CancellationToken cancellation)
    {
        var isCentre = (await GrainFactory.CentreQueries.Missing([Centre], cancellation)).IsEmpty;
        return FollowedCalendar.CheckCentre(isCentre, isCentre && await GrainFactory.IsClosed(Centre, cancellation));
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "The calendar of {Centre} could not be read: {Code}")]
    private partial void NotRead(OrganisationId centre, string code);
}
