using System.Text;
using Microsoft.Extensions.Logging;
using NetworkBackend.Calendars;
using NetworkBackend.Callers;
using NetworkBackend.Consultations;
using NetworkBackend.Members;
using NetworkBackend.Networks;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Sources.Fetching;

namespace NetworkBackend.Hearings;

/// <summary>
/// Reads the lists of hearings every hour. Relevant ones are registered as consultations of a centre that coordinates the national network, and all
/// coordinating centres are asked whether to respond. Until the deadline, it is compared with the issuer's page once a day.
/// </summary>
[GrainType("hearing-watch")]
internal sealed partial class HearingWatch(
    HearingLists lists, SourceFetcher fetcher, IReadModel readModel, IEventStore store, TimeProvider clock, ILogger<HearingWatch> log)
    : PollingGrain(clock), IHearingWatchGrain
{
    private const int FollowedAtOnce = 50;
    private const string OralHearing = "Muntlig høring: fristen her er for å be om å få delta. Skriftlige innspill har ofte en annen frist.";
    private static readonly TimeSpan betweenReadings = TimeSpan.FromHours(1);
    private static readonly TimeSpan recheckInterval = TimeSpan.FromHours(23);

    private long? read;

    /// <summary>The reminder polls often enough.</summary>
    protected override TimeSpan? Rest => null;

    /// <summary>Never throws, because the next pass tries again.</summary>
    protected override async Task Poll(CancellationToken cancellation)
    {
        // With a wrong clock, each new hearing would be marked as over for good.
        if (lists.Addresses.IsEmpty || ClockWatch.IsDoubted || (read is { } last && Clock.GetElapsedTime(last) < betweenReadings))
        {
            return;
        }

        try
        {
            if (await Coordinator(cancellation) is { } owner)
            {
                read = Clock.GetTimestamp();
                foreach (var address in lists.ToRead(Clock.GetUtcNow()))
                {
                    await Apart(() => Read(address, owner, cancellation));
                }

                await Follow(cancellation);
            }
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            NotRead(e.GetType().Name);
        }
    }

    /// <summary>What fails for one list or hearing does not stop the others. The next pass tries again.</summary>
    private async Task Apart(Func<Task> step)
    {
        try
        {
            await step();
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            NotRead(e.GetType().Name);
        }
    }

    private async Task Read(Uri address, OrganisationId owner, CancellationToken cancellation)
    {
        if (await fetcher.Fetch(new(address, null, null, "application/rss+xml, application/json, application/xml;q=0.9"),
            cancellation) is not FetchResult.Content content)
        {
            NotRead(address.IdnHost);
            return;
        }

        foreach (var hearing in HearingReader.List(content, Clock.GetUtcNow()).Where(it => HearingTopics.Concern(it.Subject)))
        {
            await Apart(() => Compare(hearing, owner, cancellation));
        }
    }

    private async Task Compare(FoundHearing hearing, OrganisationId owner, CancellationToken cancellation)
    {
        if (hearing.IsCancelled)
        {
            await FollowStatus(hearing, cancellation);
        }
        else if (!await IsSeen(hearing, cancellation))
        {
            await Discover(hearing, owner, cancellation);
        }
        else if (hearing.Deadline is { } deadline)
        {
            await MoveSitting(hearing, cancellation); // first, because a deadline after the hearing is refused
            await Move(hearing.Address, IdOf(hearing.Address), deadline, cancellation); // this list contains the deadline
            await FollowStatus(hearing, cancellation); // last, so that the work resumes with the new dates
        }
    }

    /// <summary>Cancels a known hearing with its issuer, or takes that back.</summary>
    private async Task FollowStatus(FoundHearing hearing, CancellationToken cancellation)
    {
        var known = await readModel.Query(
            $"""
            SELECT c.id AS id, c.revision AS revision, c.profile AS profile
            FROM hearing_seen s JOIN consultation_row c ON c.id = s.consultation
            WHERE s.address = {hearing.Address.AbsoluteUri}
            """,
            row => (
                Id: new ConsultationId(row.Text("id")),
                Revision: row.Long("revision"),
                Profile: JournalJson.Read<ConsultationProfile>(row.Text("profile"))),
            cancellation);
        foreach (var (id, revision, _) in known.Where(it => it.Profile.IsCancelled != hearing.IsCancelled))
        {
            Command command = new(Caller.System, $"hearing:{id}:status:{revision}", "");
            await GrainFactory.Consultation(id).SetCancelled(command, hearing.IsCancelled, cancellation);
        }
    }

    /// <summary>True if the hearing was found before. The URL that an earlier release stored loses its tracking parameters, because they may change.</summary>
    private async Task<bool> IsSeen(FoundHearing hearing, CancellationToken cancellation)
    {
        var (address, listed) = (hearing.Address.AbsoluteUri, hearing.Listed.AbsoluteUri);
        var seen = await readModel.Query(
            $"SELECT address FROM hearing_seen WHERE address IN ({address}, {listed})", row => row.Text("address"), cancellation);
        if (!seen.IsEmpty && !seen.Contains(address))
        {
            await store.Write([Statement.Of($"UPDATE hearing_seen SET address = {address} WHERE address = {listed}")], Clock.Now(), cancellation);
        }

        return !seen.IsEmpty;
    }

    /// <summary>Registers a hearing as a consultation. One without a future deadline is marked as seen and not checked again.</summary>
    private async Task Discover(FoundHearing hearing, OrganisationId owner, CancellationToken cancellation)
    {
        var page = hearing.Deadline is null ? await Page(hearing.Address, cancellation) : "";
        if (page is null)
        {
            return; // the page is unavailable for now
        }

        // After the last day to ask for a seat at an oral hearing, centres can still send a note.
        var isToTakePart = hearing.IsOral && (hearing.Deadline > Clock.GetUtcNow() || hearing.NotesDeadline is null);
        Moment? deadline = (isToTakePart ? hearing.Deadline : hearing.NotesDeadline ?? hearing.Deadline) is { } instant ? new(instant, null)
            : HearingReader.DeadlineOf(page) is { } local ? new(null, local) : null;
        ConsultationId id = IdOf(hearing.Address);
        if (deadline is not null)
        {
            ConsultationProfile profile = new(
                hearing.Title,
                hearing.IsIssuerUnknown ? HearingReader.IssuerOf(page) ?? hearing.Issuer : hearing.Issuer,
                hearing.Reference ?? HearingReader.ReferenceOf(page), [new(isToTakePart ? OralHearing : "Høringen", hearing.Address.AbsoluteUri)], []);
            profile = ConsultationProfileFields.All.Aggregate(profile, (fitted, field) => field.Map(fitted, field.Truncate));
            if (await Known(profile, cancellation) is { } known)
            {
                id = known; // a centre was faster
            }
            else
            {
                var kind = isToTakePart ? JointTextKind.OralHearing : JointTextKind.Response;
                NewConsultation found = new(owner, profile with { Kind = kind }, deadline, PlanRule.Usual)
                {
                    HeldAt = isToTakePart && hearing.HeldAt >= hearing.Deadline ? new(hearing.HeldAt, null) : null,
                };
                var discovered = await GrainFactory.Consultation(id).Discover(new(Caller.System, $"hearing:{id}", ""), found, cancellation);
                if (!discovered.Succeeded && discovered.Refusal.Kind is not (RefusalKind.Invalid or RefusalKind.Conflict))
                {
                    return; // the next pass tries again
                }
            }
        }

        var said = deadline is null ? null : Oslo.InstantOf(deadline).Instant;
        var seen = Statement.Of($"""
            INSERT INTO hearing_seen (address, consultation, deadline, looked, held_at)
            VALUES ({hearing.Address.AbsoluteUri}, {(deadline is null ? null : id.Value)}, {said}, {Clock.Now()}, {hearing.HeldAt})
            ON CONFLICT (address) DO NOTHING
            """);
        await store.Write([seen], Clock.Now(), cancellation);
    }

    /// <summary>The consultation that a centre registered for the same hearing; null if there is none. References count for the same issuer only.</summary>
    private async Task<ConsultationId?> Known(ConsultationProfile found, CancellationToken cancellation)
    {
        var url = found.Documents[0].Url;
        var same = await GrainFactory.ConsultationQueries.Same(url, found.Reference, cancellation);
        return same.FirstOrDefault(it => SameHearing.Is(it.Profile, url, null)
            || string.Equals(it.Profile.Issuer, found.Issuer, StringComparison.OrdinalIgnoreCase))?.Id;
    }

    /// <summary>Checks the pages of hearings with a future deadline once a day.</summary>
    private async Task Follow(CancellationToken cancellation)
    {
        var due = await readModel.Query(
            $"""
            SELECT s.address AS address, s.consultation AS consultation FROM hearing_seen s JOIN consultation_row c ON c.id = s.consultation
            WHERE c.deadline > {Clock.Now()} AND s.looked < {Clock.Now() - recheckInterval} ORDER BY s.looked LIMIT {(long)FollowedAtOnce}
            """,
            row => (Address: new Uri(row.Text("address")), Id: new ConsultationId(row.Text("consultation"))), cancellation);
        foreach (var (address, id) in due)
        {
            if (await Page(address, cancellation) is { } page && HearingReader.DeadlineOf(page) is { } deadline
                && Oslo.InstantOf(new(null, deadline)).Instant is { } at)
            {
                await Move(address, id, at, cancellation);
            }

            await store.Write([Statement.Of($"UPDATE hearing_seen SET looked = {Clock.Now()} WHERE address = {address.AbsoluteUri}")], Clock.Now(),
                cancellation);
        }
    }

    /// <summary>Moves the consultation's deadline when the issuer moves theirs. Until then, corrections by staff are kept.</summary>
    private async Task Move(Uri address, ConsultationId id, DateTimeOffset deadline, CancellationToken cancellation)
    {
        var said = await readModel.Query(
            $"SELECT deadline FROM hearing_seen WHERE address = {address.AbsoluteUri}", row => row.TimeOrNull("deadline"), cancellation);
        if (said is not [{ } before] || before == deadline)
        {
            return;
        }

        await store.Write([Statement.Of($"UPDATE hearing_seen SET deadline = {deadline} WHERE address = {address.AbsoluteUri}")], Clock.Now(), cancellation);
        var hearing = await GrainFactory.Consultation(id).Get(Caller.System, cancellation);
        if (hearing.Succeeded && hearing.Value.Deadline != deadline && deadline > Clock.GetUtcNow())
        {
            Command command = new(Caller.System, $"hearing:{id}:{deadline.UtcDateTime:O}:{hearing.Value.Revision}", "");
            await GrainFactory.Consultation(id).Change(command, null, new(null, null, null, new Moment(deadline, null), null, null, null), cancellation);
        }
    }

    /// <summary>The same for the time of an oral hearing, which a committee often sets later. Other kinds refuse it.</summary>
    private async Task MoveSitting(FoundHearing hearing, CancellationToken cancellation)
    {
        if (hearing.HeldAt is not { } heldAt || heldAt <= Clock.Now())
        {
            return;
        }

        var address = hearing.Address.AbsoluteUri;
        var moved = await readModel.Query(
            $"SELECT consultation FROM hearing_seen WHERE address = {address} AND (held_at IS NULL OR held_at <> {heldAt})",
            row => row.IdOrNull<ConsultationId>("consultation"), cancellation);
        if (moved is [{ } id])
        {
            Command command = new(Caller.System, $"hearing:{id}:held:{Clock.Now().UtcDateTime:O}", "");
            await GrainFactory.Consultation(id).Change(command, null, ConsultationChange.None with { HeldAt = new(heldAt, null) }, cancellation);
            await store.Write([Statement.Of($"UPDATE hearing_seen SET held_at = {heldAt} WHERE address = {address}")], Clock.Now(), cancellation);
        }
    }

    private async Task<string?> Page(Uri address, CancellationToken cancellation) =>
        await fetcher.Fetch(new(address, null, null, "text/html"), cancellation) is FetchResult.Content page ? Encoding.UTF8.GetString(page.Body.Span) : null;

    /// <summary>The first centre that coordinates the national network; null if there is none.</summary>
    private async Task<OrganisationId?> Coordinator(CancellationToken cancellation) =>
        await GrainFactory.National(cancellation) is [var national, ..]
            && await GrainFactory.NetworkQueries.Members(national.Id, new(MembershipState.Active, "coordinator"), null, 1, cancellation) is [var first]
                ? first.Member : null;

    /// <summary>Derives the id from the URL, so that a hearing is registered only once, also after a crash.</summary>
    private static ConsultationId IdOf(Uri address) =>
        new($"con-{Digest.Of(address.AbsoluteUri, 24)}");

    [LoggerMessage(Level = LogLevel.Warning, Message = "The list of public hearings could not be read ({What}); it is tried again")]
    private partial void NotRead(string what);
}
