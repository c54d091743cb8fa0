namespace NetworkBackend.Tests.ExternalCalendars;

/// <summary>Calendars in the dialects of Outlook, Google and Apple. An event is given as lines.</summary>
internal static class PublishedCalendars
{
    /// <summary>Outlook defines each zone from the year 1601, under a name of Windows or of its own.</summary>
    public static string Outlook(string zone, params string[] events) =>
        Join(
            $"""
            BEGIN:VCALENDAR
            METHOD:PUBLISH
            PRODID:Microsoft Exchange Server 2010
            VERSION:2.0
            X-WR-CALNAME:Program
            BEGIN:VTIMEZONE
            TZID:{zone}
            BEGIN:STANDARD
            DTSTART:16010101T030000
            TZOFFSETFROM:+0200
            TZOFFSETTO:+0100
            RRULE:FREQ=YEARLY;INTERVAL=1;BYDAY=-1SU;BYMONTH=10
            END:STANDARD
            BEGIN:DAYLIGHT
            DTSTART:16010101T020000
            TZOFFSETFROM:+0100
            TZOFFSETTO:+0200
            RRULE:FREQ=YEARLY;INTERVAL=1;BYDAY=-1SU;BYMONTH=3
            END:DAYLIGHT
            END:VTIMEZONE
            """,
            events,
            """
            PRIORITY:5
            DTSTAMP:20261103T080000Z
            TRANSP:OPAQUE
            X-MICROSOFT-CDO-BUSYSTATUS:BUSY
            X-MICROSOFT-LOCATIONS:[]
            """
        );

    /// <summary>Google gives series a zone, and single events a time in UTC.</summary>
    public static string Google(params string[] events) =>
        Join(
            """
            BEGIN:VCALENDAR
            PRODID:-//Google Inc//Google Calendar 70.9054//EN
            VERSION:2.0
            CALSCALE:GREGORIAN
            METHOD:PUBLISH
            X-WR-TIMEZONE:Europe/Oslo
            """,
            events,
            """
            DTSTAMP:20261103T080000Z
            DESCRIPTION:Nøkkelen ligger hos Hemmelige Nabo
            ORGANIZER;CN=Hemmelige Leder:mailto:leder@example.org
            ATTENDEE;CUTYPE=INDIVIDUAL;CN=Hemmelige Gjest;X-NUM-GUESTS=0:mailto:gjest@example.org
            """
        );

    /// <summary>Apple's alarms have UIDs, and its structured places have quotes that no parser accepts.</summary>
    public static string Apple(params string[] events) =>
        Join(
            """
            BEGIN:VCALENDAR
            VERSION:2.0
            PRODID:-//caldav.icloud.com//CALDAVJ 2626B756//EN
            X-APPLE-CALENDAR-COLOR:#FF2968
            """,
            events.Select(it => $"BEGIN:VALARM\nUID:ALARM-1\nSUMMARY:Varsel\nDURATION:PT5M\nEND:VALARM\n{it}"),
            """
            URL;VALUE=URI:
            X-APPLE-STRUCTURED-LOCATION;VALUE=URI;X-TITLE="Kafé "Ro"":geo:63.4,10.4
            """
        );

    private static string Join(string head, IEnumerable<string> events, string inEachEvent)
    {
        var blocks = events.Select(it => $"BEGIN:VEVENT\n{it}\n{inEachEvent}\nEND:VEVENT\n");
        return $"{head}\n{string.Concat(blocks)}END:VCALENDAR\n".ReplaceLineEndings("\r\n");
    }
}
