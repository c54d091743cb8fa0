namespace NetworkBackend.Api.Site.Outages;

/// <summary>
/// The times that decide when a page comes from the copy. Not options: together they keep the promise of an answer
/// within two seconds.
/// </summary>
/// <remarks>
/// <para>To detect an outage, the gateway sends a test query to the database when a request for a page has waited 0.2
/// seconds. If that query fails or takes more than 1.2 seconds, the gateway answers from its timetable. Otherwise the
/// database is merely slow, and the gateway keeps waiting for the real page. It falls back to the timetable after 1.4
/// seconds plus 16 times the duration of the test query.</para>
/// <para>Rejected alternative: A fixed time limit for pages. Every page would time out with a distant database, and
/// after each start.</para>
/// </remarks>
internal sealed record OutageLimits
{
    /// <summary>
    /// How long a request waits for its page before it asks, and asks again, whether the database answers.
    /// </summary>
    public TimeSpan BeforeProbe { get; init; } = TimeSpan.FromMilliseconds(200);

    /// <summary>A database that does not answer one statement in this time counts as away.</summary>
    public TimeSpan ForProbe { get; init; } = TimeSpan.FromMilliseconds(1200);

    /// <summary>
    /// How long a page may take although the database answers quickly, as when one of several silos hangs.
    /// </summary>
    public TimeSpan ForPage { get; init; } = TimeSpan.FromMilliseconds(1400);

    /// <summary>The time between two probes during an outage.</summary>
    public TimeSpan Pause { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>
    /// The limits of this process. In a test build, <c>NETWORK_OUTAGE_PATIENT</c> keeps a busy machine from counting as
    /// an outage.
    /// </summary>
    public static OutageLimits ForThisProcess() =>
#if FAILURE_POINTS
        Environment.GetEnvironmentVariable("NETWORK_OUTAGE_PATIENT") is { Length: > 0 }
            ? new() { ForProbe = TimeSpan.FromMinutes(1), ForPage = TimeSpan.FromMinutes(1) }
            :
#endif
            new();
}
