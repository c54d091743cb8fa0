using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Members;
using NetworkBackend.Web.Activities;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Offerings;

/// <summary>An occurrence in words, for a list by day.</summary>
/// <param name="Address">The path of its page.</param>
/// <param name="Language">The language of the title.</param>
public sealed record DayEntry(string Address, string Title, string Language)
{
    /// <summary>When it is, if that is all that is known, e.g. <c>2027-03</c>.</summary>
    public string? Period { get; init; }

    /// <summary>Where to go.</summary>
    public string? Where { get; init; }

    /// <summary>Why it is cancelled, in doubt or at another time.</summary>
    public string? Note { get; init; }

    /// <summary>How to take part, e.g. "Bare kom".</summary>
    public string? Say { get; init; }

    /// <param name="at">The context.</param>
    /// <param name="here">The centre that the page is about; null for other pages.</param>
    public static DayEntry Of(Occurrence occurrence, SiteContext at, OrganisationId? here = null)
    {
        var note = at.Words.Why(occurrence);
        var say = at.Words.Say(occurrence);
        if (occurrence.Activity is not { } activity)
        {
            var offering = occurrence.Offering!;
            var text = offering.Facts.Texts.FirstOrDefault(it => it.Language == at.TextLanguage)
                ?? offering.TextIn(at.Words);
            var place = occurrence.Place.IsElsewhere ? AwayFromCentre(occurrence.Place) : offering.WhereIn(at, here);
            return new(at.AddressOf(offering), text.Title, text.Language)
            {
                Where = place,
                Note = note,
                Say = say,
            };
        }

        var where = InOneLine(
            activity.Format == ActivityFormat.Digital ? at.Words.WhereYouAre : TakingPart.PlaceOf(activity, at, here),
            activity.Format == ActivityFormat.Hybrid ? at.Words.AlsoOnline : null,
            occurrence is { Precision: not TimePrecision.Rough, LastsDays: true }
                ? $"{at.Words.Until} {NorwegianDates.Day(occurrence.LastMoment, at.Words, at.Now)}"
                : null
        );
        return new(at.Links.Of(activity.Id, activity.Profile.Title), activity.Profile.Title, activity.Profile.Language)
        {
            Period = occurrence.Precision == TimePrecision.Exact ? null : activity.Period ?? "",
            Where = where,
            Note = note,
            Say = say,
        };
    }

    /// <summary>With the name of its centre instead, people would go there.</summary>
    private static string? AwayFromCentre(OccurrencePlace place) =>
        InOneLine(
            place.Venue,
            place.Address,
            place.Town is { } town && place.Address?.Contains(town, StringComparison.OrdinalIgnoreCase) == true
                ? null
                : place.Town
        );

    private static string? InOneLine(params string?[] parts) =>
        string.Join(", ", parts.Where(it => !string.IsNullOrEmpty(it))) is { Length: > 0 } line ? line : null;
}
