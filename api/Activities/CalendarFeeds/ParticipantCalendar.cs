using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Api.CalendarFeeds;

/// <summary>What makes the calendar of an activity one participant's own.</summary>
/// <param name="Code">The code from her private page; null for the calendar that everybody shares.</param>
/// <param name="Problem">What is wrong with the query, if anything.</param>
internal sealed record ParticipantCalendar(string? Code, Problem? Problem)
    : IBoundParameter,
        IEndpointParameterMetadataProvider
{
    private const string Parameter = "participant";
    private const int StepsPerRevision = (int)CalendarSeat.Unknown + 1;

    public static ValueTask<ParticipantCalendar?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        return new(new ParticipantCalendar(query.ReadText(Parameter), query.CombinedErrorsProblem));
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder) =>
        builder.DocumentOptionalQueryParameter(
            Parameter,
            "The code in the calendar address on a participant's private page. Her dates are cancelled while she has no place."
        );

    /// <summary>Cancels a date unless she has a seat.</summary>
    /// <remarks>
    /// <para>Past days are cancelled too, or the calendar would tell to which of them she came.</para>
    /// <para>An address that has ended keeps the public dates, as tentative.</para>
    /// <para>Rejected alternative: An error or no dates. After an error, her calendar would go on showing a date that
    /// has moved. Without dates, her appointment would vanish when staff correct her telephone number.</para>
    /// </remarks>
    public static Occurrence ApplySeat(Occurrence occurrence, CalendarSeat seat) =>
        seat switch
        {
            CalendarSeat.Waiting or CalendarSeat.Left => occurrence with
            {
                State = OccurrenceState.Cancelled,
                Cause = OccurrenceCause.CalledOff,
            },
            CalendarSeat.Unknown when !occurrence.IsCancelled => occurrence with { State = OccurrenceState.RingFirst },
            _ => occurrence,
        };

    /// <summary>What the entries of an address that has ended say; null for one that works.</summary>
    public static string? DescriptionFor(CalendarSeat seat, SiteWords words) =>
        seat == CalendarSeat.Unknown
            ? words[
                "Denne kalenderadressen er stengt, og viser ikke om du har plass. Slett kalenderen, og hent den nye adressen på siden din.",
                "Denne kalenderadressa er stengd, og viser ikkje om du har plass. Slett kalenderen, og hent den nye adressa på sida di.",
                "This calendar address has been deactivated, and does not show whether you have a place. Delete the calendar, and get the new address from your page."
            ]
            : null;

    /// <summary>
    /// Rises when she gets a place and when she gives it up, although the activity stays the same. Her entries have the
    /// UIDs of the shared calendar, and replace its entries because their numbers are higher.
    /// </summary>
    public static int SequenceOf(ActivityView activity, CalendarSeat seat) =>
        (activity.Revision * StepsPerRevision) + (int)seat;

    /// <summary>Calendars refresh themselves from the address in the file.</summary>
    public string AddCodeTo(string url) => $"{url}{(url.Contains('?') ? '&' : '?')}{Parameter}={Code}";
}
