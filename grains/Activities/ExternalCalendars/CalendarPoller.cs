using Microsoft.Extensions.Logging;

namespace NetworkBackend.ExternalCalendars;

/// <summary>Fetches the centres' calendars, and notes how each poll went.</summary>
internal sealed partial class CalendarPoller(
    CalendarPolls polls,
    CalendarFetcher fetcher,
    TimeProvider clock,
    ILogger<CalendarPoller> log
) : ISingleton
{
    /// <summary>A submitted preview needs the calendar several times, and fetches it once.</summary>
    private static readonly TimeSpan freshFor = TimeSpan.FromSeconds(20);

    /// <summary>Returns the statement that stores a new address, if a calendar can be read there.</summary>
    public async Task<Outcome<Statement>> TryAddress(OrganisationId centre, string address)
    {
        if (CalendarFetcher.ParseAddress(address) is not { } url)
        {
            return ExternalCalendarRefusals.NotAnAddress;
        }

        var contents = await fetcher.Read(url);
        return contents.Select(_ => polls.StoreAddress(centre, url, clock.Now()));
    }

    /// <param name="last">The contents of an earlier poll, which are used again while they are fresh.</param>
    public async Task<Outcome<CalendarContents>> Read(OrganisationId centre, CalendarContents? last)
    {
        if (last is not null && (clock.Now() - last.ReadAt).Duration() < freshFor)
        {
            return last;
        }

        var address = await polls.ReadAddress(centre);
        return address is null ? ExternalCalendarRefusals.AddressLost : await fetcher.Read(address);
    }

    public async Task NoteSuccess(OrganisationId centre, CalendarContents contents, CalendarReview review)
    {
        var poll = await ReadPoll(centre);
        await polls.Save(centre, poll.AfterReading(contents.ReadAt, review.Questions), clock.Now());
    }

    public async Task<CalendarPoll> NoteFailure(OrganisationId centre, Refusal refusal)
    {
        NotRead(centre, refusal.Code);
        var poll = await ReadPoll(centre) with { Failed = clock.Now() };
        await polls.Save(centre, poll, clock.Now());
        return poll;
    }

    private async Task<CalendarPoll> ReadPoll(OrganisationId centre) =>
        await polls.Read(centre, CancellationToken.None) ?? new(clock.Now());

    [LoggerMessage(Level = LogLevel.Information, Message = "The calendar of {Centre} could not be read: {Code}")]
    private partial void NotRead(OrganisationId centre, string code);
}
