namespace NetworkBackend.ExternalCalendars;

/// <summary>Records a decision about a calendar, unless it changes nothing.</summary>
internal delegate Task CalendarRecorder(Caller by, Func<ExternalCalendar, Decision<ExternalCalendarEvent>> decide);

/// <summary>Changes the items that are linked to a calendar, and records their links.</summary>
/// <remarks>Each step is recorded before the next one builds on it, and is harmless to repeat.</remarks>
/// <param name="by">Who makes the changes.</param>
/// <param name="calendar">Returns the calendar's state as it is recorded now.</param>
internal sealed class LinkedProgramme(
    IGrainFactory grains,
    OrganisationId centre,
    Caller by,
    Func<ExternalCalendar> calendar,
    CalendarRecorder record
)
{
    private readonly CalendarSender _sender = new(grains, centre, by);

    /// <summary>Makes the changes that need no answer, and returns what staff are shown.</summary>
    public async Task<CalendarReview> FollowCalendar(CalendarContents contents, CentreProgramme programme)
    {
        CalendarFollower follower = new(_sender, contents);
        await record(by, it => it.LinkItems(Continuations.Find(it, contents)));
        foreach (var date in new UnfollowedEntries(calendar(), contents, programme.Items).AddedDates())
        {
            if (await follower.Add(date) is { } link)
            {
                await record(by, it => it.LinkItems([link]));
            }
        }

        var followed = await follower.FollowAll(calendar().Links);
        await record(by, it => it.LinkItems(followed.Select(one => one.Link).OfType<CalendarLink>()));
        await record(by, it => it.ReleaseItems(followed.Where(one => one.Link is null).Select(one => one.Item)));
        var offers = await follower.CompareAll(new UnfollowedEntries(calendar(), contents, programme.Items).Offers());
        return CalendarReview.Of(followed.Select(it => it.Proposal).Concat(offers), programme.Places);
    }

    /// <summary>Carries out staff's answers, and returns the rows that were refused.</summary>
    public async Task<ImmutableArray<RefusedCalendarRow>> ApplyAnswers(CalendarReview review, CalendarAnswers answers)
    {
        CalendarAnswerer answerer = new(_sender, review.Places, answers);
        List<RefusedCalendarRow> refused = [];
        foreach (var proposal in review.Proposals)
        {
            foreach (var reading in answerer.ReadingsToAnswer(proposal))
            {
                var link = await answerer.Answer(proposal, reading);
                if (link.Succeeded)
                {
                    await record(by, it => it.LinkItems([link.Value]));
                }
                else
                {
                    refused.Add(new(proposal.Row.Title, link.Refusal));
                }
            }
        }

        await record(by, it => it.ReplaceDeclinedEntries(answerer.DeclinedKeys(review.Proposals)));
        return [.. refused.Distinct()];
    }

    /// <summary>Asks people to ring first about all that depends on the calendar.</summary>
    public async Task MarkAsUnconfirmed(DateOnly today)
    {
        foreach (var link in calendar().LinksInUse(today))
        {
            await _sender.SetUnconfirmed(link, isUnconfirmed: true);
        }
    }

    /// <summary>Leaves all items to staff, without the calendar's doubts.</summary>
    public async Task ReleaseAll(DateOnly today)
    {
        foreach (var link in calendar().Links.Where(it => !it.IsOver(today)))
        {
            await _sender.SetUnconfirmed(link, isUnconfirmed: false);
        }

        await record(by, it => it.ReleaseItems(it.Links.Select(link => link.Item)));
    }
}
