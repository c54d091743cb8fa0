using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Web.Activities;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Offerings;

/// <summary>An occurrence in words, for a list by day.</summary>
public sealed record DayEntry(string PagePath, string Title, string TitleLanguage)
{
    /// <summary>When it is, if that is all that is known, e.g. <c>2027-03</c>.</summary>
    public string? ApproximatePeriod { get; init; }

    /// <summary>Where to go.</summary>
    public string? LocationText { get; init; }

    /// <summary>The last day of something that lasts several, e.g. "til 8. januar".</summary>
    public string? LastDayText { get; init; }

    /// <summary>For lists that show the entry under its first day.</summary>
    public string? LocationAndLastDay => JoinNonEmpty(LocationText, LastDayText);

    /// <summary>Why it is cancelled, in doubt or at another time, and its note.</summary>
    public string? Remark { get; init; }

    /// <summary>How to take part, e.g. "Bare kom".</summary>
    public string? HowToJoin { get; init; }

    /// <param name="at">The context.</param>
    /// <param name="here">The centre that the page is about; null for other pages.</param>
    public static DayEntry Of(Occurrence occurrence, SiteContext at, OrganisationId? here = null)
    {
        var note = at.Words.DescribeChangesAndNote(occurrence);
        var say = at.Words.DescribeHowToJoin(occurrence);
        if (occurrence.Activity is not { } activity)
        {
            var offering = occurrence.Offering!;
            var text = offering.Facts.Texts.FirstOrDefault(it => it.Language == at.RequestedTextLanguage)
                ?? offering.TextInLanguage(at.Words);
            var place = occurrence.Place.IsElsewhere
                ? VenueOutsideCentre(occurrence.Place)
                : offering.DescribeLocation(at, here);
            return new(at.OfferingPathOf(offering), text.Title, text.Language)
            {
                LocationText = place,
                Remark = note,
                HowToJoin = say,
            };
        }

        var where = JoinNonEmpty(
            activity.Format == ActivityFormat.Digital
                ? at.Words.WhereYouAre
                : ParticipationWords.DescribePlace(activity, at, here),
            activity.Format == ActivityFormat.Hybrid ? at.Words.AlsoOnline : null
        );
        var lastDay = occurrence is { Precision: not TimePrecision.Rough, LastsDays: true }
            ? $"{at.Words.Until} {NorwegianDates.FormatDate(occurrence.LastMoment, at.Words, at.Now)}"
            : null;
        return new(
            at.Links.PathOf(activity.Id, activity.Profile.Title),
            activity.Profile.Title,
            activity.Profile.Language
        )
        {
            ApproximatePeriod = occurrence.Precision == TimePrecision.Exact ? null : activity.Period ?? "",
            LocationText = where,
            LastDayText = lastDay,
            Remark = note,
            HowToJoin = say,
        };
    }

    /// <summary>With the name of its centre instead, people would go there.</summary>
    private static string? VenueOutsideCentre(OccurrencePlace place) =>
        JoinNonEmpty(
            place.Venue,
            place.Address,
            place.Town is { } town && place.Address?.Contains(town, StringComparison.OrdinalIgnoreCase) == true
                ? null
                : place.Town
        );

    private static string? JoinNonEmpty(params string?[] parts) =>
        string.Join(", ", parts.Where(it => !string.IsNullOrEmpty(it))) is { Length: > 0 } line ? line : null;
}
