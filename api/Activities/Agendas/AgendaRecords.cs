using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Offerings;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Offerings;

namespace NetworkBackend.Api.Agendas;

/// <summary>Where an occurrence takes place.</summary>
/// <param name="Town">The town; null if it is only online or on the telephone, or not known.</param>
/// <param name="Venue">The house or room; of an activity, its place as it was written.</param>
/// <param name="Address">
/// The street address; null if the venue has it, if it is unknown, or if people get it when they make contact.
/// </param>
/// <param name="Online">True if people can take part from wherever they are.</param>
internal sealed record OccurrencePlaceRecord(string? Town, string? Venue, string? Address, bool Online);

/// <summary>One date of an offering, or an activity or one of its days.</summary>
/// <param name="Id">Stays the same when its time of day or its state changes.</param>
/// <param name="Title">The title of the offering or activity, in the language that <c>language</c> names.</param>
/// <param name="Language">The language of the title.</param>
/// <param name="Starts">When this date begins. It has no meaningful time of day if <c>wholeDays</c> is true.</param>
/// <param name="Ends">When this date is over. It has no meaningful time of day if <c>wholeDays</c> is true.</param>
/// <param name="WholeDays">True if only the days are known. It then starts and ends at midnight in Norway.</param>
/// <param name="State">Whether people can count on it.</param>
/// <param name="Cause">Why they cannot; null if it is on.</param>
/// <param name="Reason">
/// What people read about its state or its changed time: the words of staff, or a standard sentence.
/// </param>
/// <param name="Join">What somebody does to take part.</param>
/// <param name="Centres">The centres behind it, its owner first.</param>
/// <param name="Place">Where it takes place.</param>
/// <param name="Page">The URL of its page on the site.</param>
/// <param name="Offering">The offering of which it is a date.</param>
/// <param name="Activity">The activity. An activity that gives seats to a date of an offering has both ids.</param>
/// <param name="Members">The member organisations that organise it.</param>
/// <param name="Price">What it costs, as staff wrote it; null if they wrote nothing.</param>
/// <param name="ForWhom">Whom it is for; empty for everybody.</param>
/// <param name="Note">A line that staff wrote about this date, such as where to meet. Show it with the date.</param>
internal sealed record OccurrenceResponse(
    string Id,
    string Title,
    string Language,
    DateTimeOffset Starts,
    DateTimeOffset Ends,
    bool WholeDays,
    OccurrenceState State,
    OccurrenceCause? Cause,
    string? Reason,
    WayToJoin Join,
    ImmutableArray<OrganisationId> Centres,
    ImmutableArray<OrganisationId> Members,
    OccurrencePlaceRecord Place,
    string Page,
    OfferingId? Offering,
    ActivityId? Activity,
    string? Price,
    ImmutableArray<ForWhom> ForWhom,
    string? Note
)
{
    public static OccurrenceResponse Of(Occurrence occurrence, SiteContext at)
    {
        var entry = DayEntry.Of(occurrence, at);
        return new(
            occurrence.Id,
            entry.Title,
            entry.TitleLanguage,
            occurrence.Starts,
            occurrence.Ends,
            occurrence.Precision != TimePrecision.Exact,
            occurrence.State,
            occurrence.Cause,
            occurrence.Reason ?? at.Words.DescribeCauseAndReason(occurrence),
            occurrence.Way,
            occurrence.Centres.RemoveRange(occurrence.Members()),
            occurrence.Members(),
            new OccurrencePlaceRecord(
                occurrence.Place.Town,
                occurrence.Place.Venue,
                occurrence.Place.Address,
                occurrence.Place.IsOnline
            ),
            at.PublicOrigin + entry.PagePath,
            occurrence.Offering?.Id,
            occurrence.Activity?.Id,
            occurrence.Price(),
            occurrence.ForWhom(),
            occurrence.Note
        );
    }
}

/// <summary>A page of the agenda.</summary>
/// <param name="Place">The place; null without one.</param>
/// <param name="Guessed">
/// True if no place has the name that was asked for, but this one nearly has it: tell people.
/// </param>
/// <param name="Others">Other places that may be meant, to ask which.</param>
/// <param name="Items">The occurrences that touch the days, earliest first.</param>
/// <param name="Next">The URL of the next page; null on the last.</param>
internal sealed record AgendaResponse(
    string? Place,
    bool Guessed,
    ImmutableArray<string> Others,
    ImmutableArray<OccurrenceResponse> Items,
    string? Next
) : IPaged
{
    public static AgendaResponse Of(AgendaPage agenda, string? next, SiteContext at) =>
        new(
            agenda.Place?.Name,
            agenda.Place?.IsGuess ?? false,
            agenda.Place?.Others ?? [],
            [.. agenda.Items.Select(it => OccurrenceResponse.Of(it, at))],
            next
        );
}
