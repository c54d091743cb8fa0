using Microsoft.Extensions.Logging;
using NetworkBackend.Consultations;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Journals;
using NetworkBackend.Networks;
using NetworkBackend.Shared.Deadlines;

namespace NetworkBackend.Hearings;

/// <summary>
/// Reads the lists of hearings every hour. Relevant ones are registered as consultations of a centre that coordinates
/// the national network, and all coordinating centres are asked whether to respond. A consultation then follows its
/// issuer's dates.
/// </summary>
/// <remarks>
/// <para>Each hearing at Stortinget, Norway's parliament, becomes a separate consultation, even when one parliamentary
/// matter has an oral and a written hearing. For an oral hearing, the server also records when it is held, and the
/// deadline for sending written notes to the committee.</para>
/// <para>Staff can also register a hearing by hand.
/// If they include the link to the hearing's page at Stortinget, the server keeps the dates up to date from
/// Stortinget's list, whatever the hearing's topic. Without that link, the server may register the same hearing a
/// second time.</para>
/// <para>/drift warns of each page that cannot be read.
/// The warning disappears when the server has read the page, or no longer needs it. A page is no longer needed
/// when the authority has taken the hearing off its list or, for a hearing that is registered as a consultation, when
/// the deadline has passed.</para>
/// </remarks>
[GrainType("hearing-watch")]
internal sealed partial class HearingWatch(
    HearingLists lists,
    HearingFetcher fetcher,
    SeenHearings seenHearings,
    TimeProvider clock,
    ILogger<HearingWatch> log
) : PollingGrain(clock), IHearingWatchGrain
{
    private static readonly TimeSpan betweenReadings = TimeSpan.FromHours(1);

    private long? _read;

    /// <summary>The reminder polls often enough.</summary>
    protected override TimeSpan? TimerPeriod => null;

    protected override bool CallsOtherServers => true;

    public Task<ImmutableArray<HearingFailure>> ListFailures(CancellationToken cancellation) =>
        Task.FromResult(fetcher.Failures);

    /// <summary>Never throws, because the next pass tries again.</summary>
    protected override async Task Poll(CancellationToken cancellation)
    {
        // With a wrong clock, each new hearing would be marked as over for good.
        if (
            lists.ListUrls.IsEmpty
            || ClockWatch.IsClockSuspectedWrong
            || (_read is { } last && Clock.GetElapsedTime(last) < betweenReadings)
        )
        {
            return;
        }

        try
        {
            if (await FindNationalCoordinator(cancellation) is { } owner)
            {
                _read = Clock.GetTimestamp();
                foreach (var address in lists.ListUrlsToReadAt(Clock.GetUtcNow()))
                {
                    await RunAndLogFailure(() => ImportHearingsFromList(address, owner, cancellation));
                }

                await RecheckDeadlinesOnPages(cancellation);
                fetcher.ForgetFailuresOfEarlierPass();
            }
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            NotRead(e.GetType().Name);
        }
    }

    /// <summary>What fails for one list or hearing does not stop the others. The next pass tries again.</summary>
    private async Task RunAndLogFailure(Func<Task> step)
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

    private async Task ImportHearingsFromList(Uri address, OrganisationId owner, CancellationToken cancellation)
    {
        foreach (var hearing in await fetcher.FetchList(address, cancellation))
        {
            await RunAndLogFailure(() => DiscoverOrUpdate(hearing, owner, cancellation));
        }
    }

    private async Task DiscoverOrUpdate(FoundHearing hearing, OrganisationId owner, CancellationToken cancellation)
    {
        var seenHearing = await seenHearings.Find(hearing, cancellation);
        if (hearing.IsFromStortinget)
        {
            seenHearing ??= await LinkOrRegisterConsultation(hearing, owner, cancellation);
            await ApplyListedChanges(hearing, seenHearing, cancellation);
        }
        else if (seenHearing is null && HearingTopics.IsRelevant(hearing.SubjectText))
        {
            await RegisterHearingFromItsPage(hearing, owner, cancellation);
        }
    }

    /// <summary>Without a consultation nothing is stored, because a centre can still register one.</summary>
    private async Task<SeenHearing?> LinkOrRegisterConsultation(
        FoundHearing hearing,
        OrganisationId owner,
        CancellationToken cancellation
    )
    {
        var id = await seenHearings.FindRegisteredConsultation(hearing, cancellation);
        if (id is null && !hearing.IsCancelled && HearingTopics.IsRelevant(hearing.SubjectText))
        {
            id = await RegisterConsultation(hearing, owner, cancellation);
        }

        if (id is null)
        {
            return null;
        }

        // No dates yet, so that those of the list replace what a centre entered before they moved.
        SeenHearing seenHearing = new(hearing.PageUrl.AbsoluteUri, id, new HearingDates());
        await seenHearings.Save(seenHearing, cancellation);
        return seenHearing;
    }

    /// <summary>A feed has only the title. A page without a future deadline is not read again.</summary>
    private async Task RegisterHearingFromItsPage(
        FoundHearing listed,
        OrganisationId owner,
        CancellationToken cancellation
    )
    {
        if (await fetcher.FetchPage(listed.PageUrl, cancellation) is not { } page)
        {
            return;
        }

        var hearing = listed with
        {
            Issuer = listed.IsIssuerUnknown ? HearingReader.FindIssuerInPage(page) ?? listed.Issuer : listed.Issuer,
            CaseNumber = HearingReader.FindCaseNumberInPage(page),
            Deadline = DeadlineOnPage(page),
        };
        var id = await seenHearings.FindRegisteredConsultation(hearing, cancellation);
        id ??= await RegisterConsultation(hearing, owner, cancellation);
        await seenHearings.Save(new(hearing.PageUrl.AbsoluteUri, id, new HearingDates(hearing.Deadline)), cancellation);
    }

    /// <summary>Returns null if the hearing is over, or cannot be a consultation.</summary>
    private async Task<ConsultationId?> RegisterConsultation(
        FoundHearing hearing,
        OrganisationId owner,
        CancellationToken cancellation
    )
    {
        // After the last day to ask for a seat at an oral hearing, centres can still send a note.
        var canTakePart = hearing.IsOral && hearing.Deadline > Clock.Now();
        var kind = canTakePart ? JointTextKind.OralHearing : JointTextKind.Response;
        var dates = HearingDates.Of(hearing, kind).ChangeForMovedDates(new HearingDates(), Clock.Now());
        if (dates.Deadline is null)
        {
            return null;
        }

        ConsultationDocument page = new("Høringen", hearing.PageUrl.AbsoluteUri);
        ConsultationProfile profile = new(hearing.Title, hearing.Issuer, hearing.CaseNumber, [page], [])
        {
            Kind = kind,
        };
        profile = ConsultationProfileFields.All.Aggregate(profile, (it, field) => field.Map(it, field.Truncate));
        NewConsultation consultation = new(owner, profile, dates.Deadline, PlanRule.Usual)
        {
            HeldAt = hearing.OralHearingStartsAt >= hearing.Deadline ? dates.HeldAt : null,
            NotesDue = dates.NotesDue,
        };
        var id = DeriveConsultationId(hearing.PageUrl);
        var command = Command.Internal(Caller.System, $"hearing:{id}");
        var discovered = await GrainFactory.Consultation(id).Create(command, consultation, cancellation);
        return discovered.Refusal?.Kind switch
        {
            null or RefusalKind.Conflict => id,
            RefusalKind.Invalid => null,
            _ => throw StorageException.Contended(),
        };
    }

    private async Task ApplyListedChanges(
        FoundHearing hearing,
        SeenHearing? seenHearing,
        CancellationToken cancellation
    )
    {
        if (seenHearing is null || await ConsultationOf(seenHearing, cancellation) is not { } view)
        {
            return;
        }

        // The dates come first, so that the work resumes with them.
        if (!hearing.IsCancelled)
        {
            await ApplyMovedDates(seenHearing, view, HearingDates.Of(hearing, view.Profile.Kind), cancellation);
        }

        if (view.Profile.IsCancelled != hearing.IsCancelled)
        {
            var command = Command.Internal(Caller.System, $"hearing:{view.Id}:status:{view.Revision}");
            await GrainFactory.Consultation(view.Id).SetCancelled(command, hearing.IsCancelled, cancellation);
        }
    }

    /// <summary>
    /// Checks the pages of hearings with a future deadline once a day, and in each pass while they cannot be read.
    /// </summary>
    private async Task RecheckDeadlinesOnPages(CancellationToken cancellation)
    {
        foreach (var seenHearing in await seenHearings.ListDueForRecheck(cancellation))
        {
            if (await fetcher.FetchPage(new Uri(seenHearing.PageUrl), cancellation) is not { } page)
            {
                continue;
            }

            await seenHearings.Save(seenHearing, cancellation);
            var deadline = DeadlineOnPage(page);
            if (deadline is not null && await ConsultationOf(seenHearing, cancellation) is { } view)
            {
                await ApplyMovedDates(seenHearing, view, new HearingDates(deadline), cancellation);
            }
        }
    }

    /// <summary>The dates are stored last, so that a change that failed is tried again.</summary>
    private async Task ApplyMovedDates(
        SeenHearing seenHearing,
        ConsultationView view,
        HearingDates dates,
        CancellationToken cancellation
    )
    {
        if (dates == seenHearing.LastListedDates)
        {
            return;
        }

        var change = dates.ChangeForMovedDates(seenHearing.LastListedDates, Clock.Now());
        var command = Command.Internal(Caller.System, $"hearing:{view.Id}:dates:{view.Revision}:{Clock.Now():O}");
        var moved = await GrainFactory.Consultation(view.Id).Edit(command, null, change, cancellation);
        if (moved.Succeeded)
        {
            await seenHearings.Save(seenHearing with { LastListedDates = dates }, cancellation);
        }
    }

    private async Task<ConsultationView?> ConsultationOf(SeenHearing seenHearing, CancellationToken cancellation)
    {
        if (seenHearing.Consultation is not { } id)
        {
            return null;
        }

        return (await GrainFactory.Consultation(id).Get(Caller.System, cancellation)).Value;
    }

    private static DateTimeOffset? DeadlineOnPage(string page) =>
        HearingReader.FindDeadlineInPage(page) is { } local ? Oslo.InstantOfLocalTime(local) : null;

    /// <summary>The first centre that coordinates the national network; null if there is none.</summary>
    private async Task<OrganisationId?> FindNationalCoordinator(CancellationToken cancellation)
    {
        if (await GrainFactory.OpenNationalNetworks(cancellation) is not [var national, ..])
        {
            return null;
        }

        var coordinators = await GrainFactory.NetworkQueries.ListMembershipsOfNetwork(
            national.Id,
            new MembershipFilter(MembershipState.Active, "coordinator"),
            null,
            1,
            cancellation
        );
        return coordinators is [var first] ? first.Member : null;
    }

    /// <summary>Derives the id from the URL, so that a hearing is registered only once, also after a crash.</summary>
    private static ConsultationId DeriveConsultationId(Uri address) => new($"con-{Digest.Of(address.AbsoluteUri, 24)}");

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The list of public hearings could not be read ({What}); it is tried again"
    )]
    private partial void NotRead(string what);
}
