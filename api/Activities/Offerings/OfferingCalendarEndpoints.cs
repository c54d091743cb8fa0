using System.Globalization;
using NetworkBackend.Agendas;
using NetworkBackend.Api.Caching;
using NetworkBackend.Api.CalendarFeeds;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Offerings;
using NetworkBackend.Web.Words;
using NetworkBackend.Weekly;

namespace NetworkBackend.Api.Offerings;

/// <summary>
/// Offerings as calendars. Families share calendars, so the title says only that it is a group, a course or a
/// conversation.
/// </summary>
internal sealed class OfferingCalendarEndpoints : IEndpoints
{
    private const string MediaType = "text/calendar; charset=utf-8";

    private static readonly TimeSpan refresh = TimeSpan.FromHours(12);

    // csharpier-ignore
    public static void Map(ApiRoutes routes)
    {
        var group = routes.Files.MapGroup("/calendars").InChapter(CalendarEndpoints.Chapter);
        group.MapMethods("/offerings/{id}.ics", Endpoints.GetAndHeadMethods, GetOfferingCalendar)
            .WithOperation(OfferingOperations.GetCalendarOfOffering).ProducesFile(MediaType);
        group.MapMethods("/centres/{id}/offerings.ics", Endpoints.GetAndHeadMethods, GetCentreCalendar).WithOperation(OfferingOperations.GetCalendarOfOfferings)
            .ProducesFile(MediaType).WithResponseCache();
    }

    private static async Task<FileResult> GetOfferingCalendar(
        OfferingId id,
        CalendarLanguage language,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var calendar = await grains.AgendaQueries.GetOfferingCalendar(id, cancellation);
        if (calendar.Succeeded)
        {
            return BuildCalendarFile(language, "avtale", [calendar.Value]);
        }

        // After an error, calendar programs keep their last copy.
        var mayHaveSubscribers = await grains.Offering(id).HasBeenPublic(cancellation);
        return mayHaveSubscribers ? BuildCalendarFile(language, "avtale", []) : calendar.Refusal.ToProblem();
    }

    private static async Task<FileResult> GetCentreCalendar(
        OrganisationId id,
        CalendarLanguage language,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var centre = await grains.Centre(id).Get(cancellation);
        return centre.Succeeded
            ? BuildCalendarFile(language, "avtaler", await grains.AgendaQueries.GetOfferingCalendar(id, cancellation))
            : centre.Refusal.ToProblem();
    }

    private static FileResult BuildCalendarFile(
        CalendarLanguage language,
        string fileName,
        IEnumerable<OfferingCalendar> offerings
    )
    {
        var words = language.Words;
        CalendarHead head = new(words["Avtaler", "Avtalar", "Appointments"], language.Source, words.Language, refresh)
        {
            Restored = language.Restored,
        };
        var content = CalendarFile.Write(head, offerings.SelectMany(it => CalendarEntriesOf(it, words)));
        return new(content, MediaType, $"{fileName}.ics", EntityTag.Of(content));
    }

    /// <summary>
    /// One entry for each time that returns, and one for each date that differs. Without its reason, which can name the
    /// group, but with its note, which can say where to meet.
    /// </summary>
    internal static IEnumerable<CalendarEntry> CalendarEntriesOf(OfferingCalendar calendar, SiteWords words)
    {
        foreach (var series in calendar.Series)
        {
            var part = series.Number.ToString(CultureInfo.InvariantCulture);
            yield return CreateEntry(calendar, words, part, series.Starts, series.Ends, calendar.State) with
            {
                Rule = RecurrenceRuleOf(series),
                Without = series.Without,
            };
            foreach (var occurrence in series.Differing)
            {
                yield return CreateEntry(
                    calendar,
                    words,
                    part,
                    occurrence.Starts,
                    occurrence.Ends,
                    occurrence.State
                ) with
                {
                    InsteadOf = occurrence.Starts,
                    Description = occurrence.Note,
                };
            }
        }

        foreach (var occurrence in calendar.Others)
        {
            yield return CreateEntry(
                calendar,
                words,
                occurrence.Starts.UtcDateTime.ToString("yyyyMMddHHmm", CultureInfo.InvariantCulture),
                occurrence.Starts,
                occurrence.Ends,
                occurrence.State
            ) with
            {
                Description = occurrence.Note,
            };
        }
    }

    private static CalendarEntry CreateEntry(
        OfferingCalendar calendar,
        SiteWords words,
        string part,
        DateTimeOffset starts,
        DateTimeOffset ends,
        OccurrenceState state
    )
    {
        var offering = calendar.Offering;
        var place = calendar.Offering.Facts.Place;
        return new CalendarEntry(
            Uid: $"{offering.Id}-{part}@offerings.network-backend",
            Sequence: CalendarEntry.SequenceNumberAt(calendar.Modified),
            Status: CalendarStatus.Confirmed,
            Starts: starts,
            Ends: ends,
            Created: offering.Changed,
            Modified: calendar.Modified,
            Title: DiscreetTitleOf(offering.Facts.Kind, words),
            Language: words.Language,
            Description: null,
            Place: string.Join(", ", new[] { place.Venue, place.Address, place.Town }.OfType<string>()),
            Url: null,
            Kind: null
        ).WithState(state, words);
    }

    private static string DiscreetTitleOf(OfferingKind kind, SiteWords words) =>
        kind switch
        {
            OfferingKind.SelfHelpGroup or OfferingKind.OpenGroup => words["Gruppe", "Gruppe", "Group"],
            OfferingKind.DropIn => words["Åpent hus", "Ope hus", "Open house"],
            OfferingKind.Course => words["Kurs", "Kurs", "Course"],
            _ => words["Avtale", "Avtale", "Appointment"],
        };

    /// <summary>The rule of RFC 5545, section 3.3.10.</summary>
    private static string RecurrenceRuleOf(OfferingSeries series)
    {
        var time = series.Time;
        var week = time.OfMonth switch
        {
            null => "",
            WeekOfMonth.Last => "-1",
            { } number => $"{(int)number + 1}",
        };
        var days = string.Join(',', time.Days.Select(it => $"{week}{it.ToString()[..2].ToUpperInvariant()}"));
        var every = time.Every == 1 ? "" : $";INTERVAL={time.Every}";
        var until = series.Until is { } last ? $";UNTIL={OsloTimes.FormatUtc(last)}" : "";
        return $"FREQ={(time.OfMonth is null ? "WEEKLY" : "MONTHLY")}{every};BYDAY={days}{until}";
    }
}
