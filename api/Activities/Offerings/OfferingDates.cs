using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Agendas;
using NetworkBackend.Api.Agendas;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Feeds;
using NetworkBackend.Offerings;
using NetworkBackend.Web.Offerings;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Api.Offerings;

/// <summary>The days and the place of a list of dates.</summary>
/// <param name="Selection">What is asked for; null if the request has a problem.</param>
internal sealed record OfferingDatesFilter(AgendaSelection? Selection, Page Page)
    : IBoundParameter,
        IEndpointParameterMetadataProvider
{
    private const int MaxDays = 62;
    private const int MaxDates = 2000;

    private static readonly Problem tooLong = new(
        422,
        "offerings.days",
        "`to` must be `from` or later, at most two months later, and before the year 9998."
    );

    public Problem? Problem => Page.QueryOrCursorProblem ?? (Selection is null ? tooLong : null);

    public static ValueTask<OfferingDatesFilter?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        var selection = query.ReadAgendaSelection(http, MaxDays);
        return new(
            new OfferingDatesFilter(
                selection is null ? null : selection with { Part = AgendaPart.Offerings },
                query.ReadPaginationParameters(usual: MaxDates, maxLimit: MaxDates)
            )
        );
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder)
    {
        builder.DocumentAgendaParameters(from: "Default: today.", to: "At most two months later. Default: a week.");
        builder.DocumentPaginationParameters(MaxDates, MaxDates);
    }
}

/// <summary>Whether a date takes place.</summary>
internal enum OfferingDateState
{
    On,
    Cancelled,
    RingFirst,
}

/// <summary>A date of an offering.</summary>
/// <param name="Offering">The offering that the date belongs to, as in <c>GET /v1/offerings/{id}</c>.</param>
/// <param name="Title">The offering's title, in the language of <c>lang</c> if the offering has a text in it.</param>
/// <param name="Starts">When this date begins, as a date and a time with an offset.</param>
/// <param name="Ends">When this date is over, as a date and a time with an offset.</param>
/// <param name="State">Whether it takes place.</param>
/// <param name="Reason">What people read about a change; null if nothing changed.</param>
/// <param name="Id">Its id in the agenda.</param>
/// <param name="Cause">Why it is cancelled or in doubt; null if it is on.</param>
/// <param name="Note">A line that staff wrote about this date, such as where to meet. Show it with the date.</param>
internal sealed record OfferingDateResponse(
    OfferingId Offering,
    string Title,
    DateTimeOffset Starts,
    DateTimeOffset Ends,
    OfferingDateState State,
    string? Reason,
    string Id,
    OccurrenceCause? Cause,
    string? Note
)
{
    public static OfferingDateResponse Of(Occurrence occurrence, string? language)
    {
        var state = occurrence.State switch
        {
            OccurrenceState.On => OfferingDateState.On,
            OccurrenceState.Cancelled => OfferingDateState.Cancelled,
            _ => OfferingDateState.RingFirst,
        };
        var title = Languages.Choose(occurrence.Offering!.Facts.Texts, language, text => text.Language)?.Title ?? "";
        return new(
            occurrence.Offering.Id,
            title,
            occurrence.Starts,
            occurrence.Ends,
            state,
            occurrence.Reason ?? SiteWords.ForLanguage(language ?? "nb").DescribeCauseAndReason(occurrence),
            occurrence.Id,
            occurrence.Cause,
            occurrence.Note
        );
    }
}

/// <summary>What is on during some days.</summary>
/// <param name="Place">The place; null without one.</param>
/// <param name="Others">Other places that may be meant, to ask which.</param>
/// <param name="Items">The dates, earliest first.</param>
/// <param name="Guessed">
/// True if no place has the name that was asked for, but this one nearly has it: tell people.
/// </param>
/// <param name="Next">The URL of the next page; null on the last.</param>
internal sealed record OfferingDatesResponse(
    string? Place,
    ImmutableArray<string> Others,
    ImmutableArray<OfferingDateResponse> Items,
    bool Guessed,
    string? Next
) : IPaged
{
    public static OfferingDatesResponse Of(AgendaPage agenda, string? next, string? language) =>
        new(
            agenda.Place?.Name,
            agenda.Place?.Others ?? [],
            [.. agenda.Items.Select(it => OfferingDateResponse.Of(it, language))],
            agenda.Place?.IsGuess ?? false,
            next
        );
}
