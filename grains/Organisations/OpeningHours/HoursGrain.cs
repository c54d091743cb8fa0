using NetworkBackend.Centres;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Shared.Deadlines;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Weekly;

namespace NetworkBackend.OpeningHours;

/// <summary>Holds a centre's weekly opening hours and the days that differ.</summary>
[GrainType("hours")]
internal sealed class HoursGrain(
    IJournal<CentreOpeningHours, HoursEvent> journal,
    IEventStore store,
    IReadModel readModel,
    TimeProvider clock
) : ScheduledGrain<CentreOpeningHours, HoursEvent>(journal, clock), IHoursGrain
{
    private OrganisationId Id => new(IdText);

    protected override DateTimeOffset? NextDeadline => Committed.Hours?.Week.NextExpiryTime;

    private DateOnly Today => Oslo.DayOf(Clock.GetUtcNow());

    public async Task<Outcome<HoursView>> SaveHours(Command command, CentreHours hours, CancellationToken cancellation)
    {
        var isCentre = Exists || (await GrainFactory.CentreQueries.ListUnknownIds([Id], cancellation)).IsEmpty;
        if (CentreOpeningHours.CheckOwnerIsCentre(isCentre) is { } ownerRefusal)
        {
            DeactivateSoonIfUnknown();
            return ownerRefusal;
        }

        var today = Today;
        if (hours.Week.Check() is null)
        {
            hours = hours with
            {
                Week = hours.Week.WithoutExpiredExceptions(Oslo.DayOf(ClockWatch.NowOrLastTrustedTime)),
            };
        }

        var storedHours = await LoadStoredHours(cancellation);
        hours = CentreHoursFields.All.KeepOmitted(hours, storedHours);
        HoursContext context = new(hours, storedHours) { Today = await LoadToday(hours.Week, cancellation) };
        var texts = HoursTexts.ToStoredTexts(hours);
        var hashed = HoursTexts.WithTextsReplacedByHashes(hours);
        var contact = await ChangeProfileContact(
            command,
            hours,
            it => it.Put(command.By, Id, hashed, today, context),
            cancellation
        );
        if (contact?.Refusal is { } refusal)
        {
            DeactivateSoonIfUnknown();
            return refusal;
        }

        var outcome = await Record(
            command,
            it => it.Put(command.By, Id, hashed, today, context with { ContactChanges = contact?.Value }),
            AppendExtras.None with
            {
                Texts = texts,
                ExtraStatements = [ErasedTexts.DeleteAllExceptStatement(Journal.Stream, texts.Select(it => it.Hash))],
            },
            cancellation
        );
        return await outcome.Then(it => LoadView(it, cancellation));
    }

    public async Task<Refusal?> PreviewSaveHours(Caller by, CentreHours hours, CancellationToken cancellation)
    {
        HoursContext context = new(hours, await LoadStoredHours(cancellation));
        return Committed.Put(by, Id, HoursTexts.WithTextsReplacedByHashes(hours), Today, context).Refusal;
    }

    public async Task<Outcome<HoursView>> AddException(
        Command command,
        WeeklyException exception,
        Overlap overlap,
        CancellationToken cancellation
    )
    {
        var hours = await LoadStoredHours(cancellation) ?? new(WeeklyTimes.None, Visits.WalkIn);
        var week = hours.Week.Add(exception, overlap, Today);
        return week.Succeeded ? await SaveHours(command, hours with { Week = week.Value }, cancellation) : week.Refusal;
    }

    public async Task<Outcome<HoursView>> ReopenDays(
        Command command,
        Reopening reopening,
        CancellationToken cancellation
    ) =>
        await LoadStoredHours(cancellation) is { } hours
            ? await SaveHours(command, hours with { Week = hours.WeekAfter(reopening, Today) }, cancellation)
            : await Get(cancellation);

    public async Task<Outcome<CentreView>> ResolveContactConflict(
        Command command,
        ContactChange right,
        CancellationToken cancellation
    )
    {
        var centre = await GrainFactory.Centre(Id).ChangeContact(command.Step("contact"), right, cancellation);
        if (centre.Succeeded && right != ContactChange.None)
        {
            await Record(
                command,
                it => it.FollowContact(right.ToContactChanged(centre.Value.Version)),
                AppendExtras.SkipIfNoEvents,
                cancellation
            );
        }

        DeactivateSoonIfUnknown();
        return centre;
    }

    public Task ApplyContactChange(ContactChanged changed, CancellationToken cancellation)
    {
        // One version of the centre can bring two messages: what the profile has anew, and what staff have confirmed.
        var id = $"hours:{Id}:follow@{changed.CentreVersion}:{changed.Telephone}:{changed.Address}";
        return Record(
            new Command(Caller.System, id, ""),
            it => it.FollowContact(changed),
            AppendExtras.SkipIfNoEvents,
            cancellation
        );
    }

    public async Task<Outcome<HoursView>> ConfirmUpToDate(Command command, CancellationToken cancellation)
    {
        var today = Today;
        var outcome = await Record(command, it => it.ConfirmHours(command.By, Id, today), cancellation);
        return await outcome.Then(it => LoadView(it, cancellation));
    }

    public async Task<Outcome<HoursView>> Get(CancellationToken cancellation) =>
        await LoadCurrent(cancellation) is { } current ? await LoadView(current, cancellation) : HoursRefusals.NotFound;

    public override async Task ReplaceMissingTexts(Command command, CancellationToken cancellation)
    {
        if (await LoadStoredHours(cancellation) is { } left)
        {
            await SaveHours(command, left with { Telephone = null, Address = null }, cancellation);
        }
    }

    protected override void OnCommitted(Decision<HoursEvent> decision)
    {
        base.OnCommitted(decision);
        GrainFactory.VenueChangeRelay.TriggerPoll(CancellationToken.None).Ignore();
    }

    /// <summary>Forgets days that differed long ago, with their reasons.</summary>
    protected override async Task RecordDueEvents(CancellationToken cancellation)
    {
        var version = Journal.LastCommit.Version;
        var hours = Committed.Hours!;
        var today = Today;
        var kept = HoursTexts.HashesIn(hours with { Week = hours.Week.WithoutExpiredExceptions(today) });
        await Record(
            new Command(Caller.System, $"hours:{Id}:tidy@{version}", "", version),
            it => it.ForgetPastExceptions(today),
            AppendExtras.None with
            {
                ExtraStatements = [ErasedTexts.DeleteAllExceptStatement(Journal.Stream, kept)],
            },
            cancellation
        );
    }

    /// <summary>
    /// Writes a new telephone number or address into the centre's profile, unless the hours that come with it will be
    /// refused. Null if there is none, or if the command was carried out before: repeating it must not undo a later
    /// change.
    /// </summary>
    private async Task<Outcome<ContactChanged>?> ChangeProfileContact(
        Command command,
        CentreHours sentHours,
        Func<CentreOpeningHours, Decision<HoursEvent>> decide,
        CancellationToken cancellation
    )
    {
        if (sentHours is { Telephone: null, Address: null })
        {
            return null;
        }

        await Journal.ReadNewEvents(cancellation);
        var (state, version) = Journal.LastCommit;
        var change = HoursContact.ContactChangeInSentHours(
            sentHours,
            HoursContact.ShownContact(state.Hours, await LoadProfileContact(cancellation))
        );
        if (change == ContactChange.None || await store.FindCommand(command.Id, cancellation) is not null)
        {
            return null;
        }

        var refusal = decide(state).Refusal ?? CommonRefusals.CheckExpectedVersion(command, version);
        if (refusal is not null)
        {
            return refusal;
        }

        var centre = await GrainFactory.Centre(Id).ChangeContact(command.Step("contact"), change, cancellation);
        return centre.Select(it => change.ToContactChanged(it.Version));
    }

    /// <summary>Only a change that closes today needs to know where people have come.</summary>
    private async Task<ClosedDay> LoadToday(WeeklyTimes week, CancellationToken cancellation)
    {
        var today = Today;
        var closesToday = week.IsClosedOn(today) && Committed.Hours?.Week.IsClosedOn(today) != true;
        var visited = closesToday ? await GrainFactory.ProgrammeQueries.ListOfferingsCountedToday(Id, cancellation) : [];
        return new(today, Clock.Now(), visited);
    }

    private async Task<CentreHours?> LoadStoredHours(CancellationToken cancellation) =>
        await LoadCurrent(cancellation) is { } current
            ? await HoursTexts.ReadWithTexts(store, Journal.Stream, current.State.Hours!, cancellation)
            : null;

    /// <summary>Not from the centre's grain, which may be waiting for this one.</summary>
    private async Task<CentreContact?> LoadProfileContact(CancellationToken cancellation)
    {
        var profiles = await readModel.Query(
            $"SELECT profile FROM centre_row WHERE id = {IdText}",
            row => JournalJson.Read<CentreProfile>(row.Text("profile")),
            cancellation
        );
        return profiles.FirstOrDefault()?.Contact;
    }

    private async Task<HoursView> LoadView(Versioned<CentreOpeningHours> current, CancellationToken cancellation)
    {
        var hours = await HoursTexts.ReadWithTexts(store, Journal.Stream, current.State.Hours!, cancellation);
        var profile = await LoadProfileContact(cancellation);
        var shownContact = HoursContact.ShownContact(hours, profile);
        return new(
            current.Version,
            hours with
            {
                Telephone = shownContact.Telephone,
                Address = shownContact.Address,
            },
            Seasons.FindUnansweredSeasonQuestion(hours, Today),
            OpeningDays.AreHoursDueForCheck(hours, Today),
            HoursContact.ProfileContactWhereHoursDiffer(hours, profile)
        );
    }
}
