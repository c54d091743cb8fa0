using NetworkBackend.Centres;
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
    HoursLookup lookup,
    TimeProvider clock
) : ScheduledGrain<CentreOpeningHours, HoursEvent>(journal, clock), IHoursGrain
{
    private OrganisationId Id => new(IdText);

    protected override DateTimeOffset? NextDeadline => Committed.Hours?.Week.NextExpiryTime;

    private DateOnly Today => Oslo.DayOf(Clock.GetUtcNow());

    public async Task<Outcome<HoursView>> SaveHours(Command command, CentreHours hours, CancellationToken cancellation)
    {
        var stored = await LoadStoredHours(cancellation);
        var week = hours.Week with { Exceptions = PublicReasons.Choose(hours.Week.Exceptions, stored?.Week) };
        return await Save(command, hours with { Week = week }, stored, cancellation);
    }

    public async Task<Refusal?> PreviewSaveHours(Caller by, CentreHours hours, CancellationToken cancellation)
    {
        HoursContext context = new(await LoadStoredHours(cancellation));
        return Committed.Put(by, Id, hours, Today, context).Refusal;
    }

    public async Task<Outcome<HoursView>> AddException(
        Command command,
        WeeklyException exception,
        Overlap overlap,
        CancellationToken cancellation
    )
    {
        var stored = await LoadStoredHours(cancellation);
        var hours = stored ?? new(WeeklyTimes.None, Visits.WalkIn);
        var week = hours.Week.Add(PublicReasons.Choose(exception, hours.Week), overlap, Today);
        return week.Succeeded
            ? await Save(command, hours with { Week = week.Value }, stored, cancellation)
            : week.Refusal;
    }

    public async Task<Outcome<HoursView>> ReopenDays(
        Command command,
        Reopening reopening,
        CancellationToken cancellation
    ) =>
        await LoadStoredHours(cancellation) is { } hours
            ? await Save(command, hours with { Week = hours.WeekAfter(reopening, Today) }, hours, cancellation)
            : await Get(cancellation);

    public async Task<Outcome<CentreView>> ResolveContactConflict(
        Command command,
        ContactChange right,
        CancellationToken cancellation
    )
    {
        // The centre may refuse, and a grain for an invented id must be deactivated then too.
        await Read(cancellation);
        var centre = await GrainFactory.Centre(Id).ChangeContact(command.Step("contact"), right, cancellation);
        if (centre.Succeeded && right != ContactChange.None)
        {
            var changed = right.ToContactChanged(centre.Value.Version);
            await Execute(command, it => it.FollowContact(changed), cancellation, CommandOptions.SkipsEmptyCommand);
        }

        return centre;
    }

    public Task ApplyContactChange(ContactChanged changed, CancellationToken cancellation)
    {
        // One version of the centre can bring two messages: what the profile has anew, and what staff have confirmed.
        var id = $"hours:{Id}:follow@{changed.CentreVersion}:{changed.Telephone}:{changed.Address}";
        var command = Command.Internal(Caller.System, id);
        return Execute(command, it => it.FollowContact(changed), cancellation, CommandOptions.SkipsEmptyCommand);
    }

    public Task<Outcome<HoursView>> ConfirmUpToDate(Command command, CancellationToken cancellation) =>
        Execute(command, it => it.ConfirmHours(command.By, Id, Today), LoadView, cancellation);

    public async Task<Outcome<HoursView>> Get(CancellationToken cancellation)
    {
        var current = await Read(cancellation);
        return Exists ? await LoadView(current, Caller.Public, cancellation) : HoursRefusals.NotFound;
    }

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

    protected override Task RecordDueEvents(CancellationToken cancellation)
    {
        var version = Journal.LastCommit.Version;
        var today = Today;
        Command command = new(Caller.System, $"hours:{Id}:tidy@{version}", "", version);
        return Execute(command, it => it.ForgetPastExceptions(today), cancellation);
    }

    /// <summary>Saves hours whose reasons are all public.</summary>
    private async Task<Outcome<HoursView>> Save(
        Command command,
        CentreHours hours,
        CentreHours? stored,
        CancellationToken cancellation
    )
    {
        var isCentre = Exists || await lookup.IsCentre(Id, cancellation);
        if (CentreOpeningHours.CheckOwnerIsCentre(isCentre) is { } ownerRefusal)
        {
            return ownerRefusal;
        }

        var today = Today;
        var complete = CentreOpeningHours.CompleteSentHours(hours, stored, Oslo.DayOf(ClockWatch.NowOrLastTrustedTime));
        HoursContext context = new(stored)
        {
            Today = await lookup.LoadToday(Id, Committed, complete.Week, cancellation),
        };
        var contact = await ChangeProfileContact(command, complete, it => Put(it, contactChanges: null), cancellation);
        return contact?.Refusal ?? await Execute(command, it => Put(it, contact?.Value), LoadView, cancellation);

        Decision<HoursEvent> Put(CentreOpeningHours state, ContactChanged? contactChanges) =>
            state.Put(command.By, Id, complete, today, context with { ContactChanges = contactChanges });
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
        var shownContact = HoursContact.ShownContact(state.Hours, await lookup.LoadProfileContact(Id, cancellation));
        var change = HoursContact.ContactChangeInSentHours(sentHours, shownContact);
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

    /// <summary>The current hours with their texts; null if there are none.</summary>
    private async Task<CentreHours?> LoadStoredHours(CancellationToken cancellation)
    {
        var current = await Read(cancellation);
        return current.State.Hours is { } hashed
            ? await HoursTexts.ReadWithTexts(store, Journal.Stream, hashed, cancellation)
            : null;
    }

    /// <summary>The view is the same for every caller.</summary>
    private async Task<HoursView> LoadView(
        Versioned<CentreOpeningHours> current,
        Caller _,
        CancellationToken cancellation
    )
    {
        var hours = await HoursTexts.ReadWithTexts(store, Journal.Stream, current.State.Hours!, cancellation);
        return await lookup.LoadView(Id, current.Version, hours, cancellation);
    }
}
