namespace NetworkBackend.Activities;

/// <summary>The names of the kinds of change, which a participant's page and e-mails share.</summary>
public static class ScheduleAspectWords
{
    private static readonly (ScheduleAspects Aspect, string Bokmal, string Nynorsk, string English)[] names =
    [
        (ScheduleAspects.Time, "tid", "tid", "the time"),
        (ScheduleAspects.Place, "sted", "stad", "the location"),
        (ScheduleAspects.Format, "om det er på nett", "om det er på nett", "whether it is online"),
        (ScheduleAspects.State, "om det blir noe av", "om det blir noko av", "whether it will take place"),
        (ScheduleAspects.Seat, "plassen", "plassen", "your place"),
        (ScheduleAspects.Price, "høyere pris", "høgare pris", "a higher price"),
    ];

    /// <summary>Returns e.g. "tid, sted". Other languages than <c>nn</c> and <c>en</c> get Bokmål.</summary>
    public static string Of(ScheduleAspects aspects, string language)
    {
        var words =
            from name in names
            where aspects.HasFlag(name.Aspect)
            select language switch
            {
                "nn" => name.Nynorsk,
                "en" => name.English,
                _ => name.Bokmal,
            };
        return string.Join(", ", words);
    }
}
