using NetworkBackend.Networks;
using NetworkBackend.OpeningHours;
using NetworkBackend.Pictures;
using NetworkBackend.Sources;

namespace NetworkBackend.Centres;

/// <summary>Holds a centre's profile and contact details, and whether it has closed down.</summary>
/// <remarks>
/// The rules are in <see cref="Centre"/>. <see cref="CentreDefinition"/> says what is erased on request.
/// The grain runs on the same silo as the update grains, which all ask whether their centre is closed.
/// </remarks>
[GrainType("centre"), OnOldestSilo]
internal sealed class CentreGrain(IJournal<Centre, CentreEvent> journal, NetworkNames names, TimeProvider clock)
    : EventSourcedGrain<Centre, CentreEvent>(journal),
        ICentreGrain
{
    private const int MaxSources = 1000;

    private OrganisationId Id => new(IdText);

    public Task<Outcome<CentreView>> SaveProfile(
        Command command,
        CentreProfile profile,
        CancellationToken cancellation
    ) => SaveProfile(command, profile, pictureAlt: null, erasesEarlier: false, cancellation);

    public async Task<Outcome<CentreView>> EditProfileAndContact(
        Command command,
        CentreProfile profile,
        string? pictureAlt,
        bool erasesEarlier,
        CancellationToken cancellation
    )
    {
        var storedContact = Committed.Profile?.Contact ?? CentreContact.None;
        var shownContact = (await GrainFactory.CentreQueries.GetForDisplay(Id, cancellation))?.Profile.Contact
            ?? CentreContact.None;
        var (contact, forHours) = HoursContact.SplitEditIntoProfileAndHours(
            profile.Contact ?? CentreContact.None,
            shownContact,
            storedContact
        );
        var edited = profile with { Contact = contact };
        var saved = await SaveProfile(command, edited, pictureAlt, erasesEarlier, cancellation);

        // Opening hours from an earlier release can have a number or address of their own. The outbox replaces that
        // only if the profile changed, so notify the opening hours here too. A repeated command does so again, in case
        // the first one crashed.
        if (saved.Succeeded && forHours != ContactChange.None)
        {
            await GrainFactory
                .Hours(Id)
                .ApplyContactChange(forHours.ToContactChanged(saved.Value.Version), CancellationToken.None);
        }

        return saved;
    }

    /// <remarks>Does not wait for the outbox: its message goes to the hours grain, which is waiting for this call.</remarks>
    public Task<Outcome<CentreView>> ChangeContact(
        Command command,
        ContactChange change,
        CancellationToken cancellation
    ) => Execute(command, it => it.ChangeContact(command.By, Id, change), ToView, cancellation);

    public Task<Outcome<CentreView>> RedactEarlierProfiles(
        Command command,
        string reason,
        CancellationToken cancellation
    ) => Execute(command, it => it.RedactEarlierProfiles(command.By, Id, reason), ToView, cancellation);

    public async Task<Outcome<CentreView>> Get(CancellationToken cancellation)
    {
        var current = await Read(cancellation);
        return Exists ? ToView(current) : CentreRefusals.NotFound;
    }

    public async Task<bool> IsClosed(CancellationToken cancellation) =>
        await Read(cancellation) is { State.Closing: not null };

    public async Task<Outcome<CentreView>> Close(
        Command command,
        OrganisationId? successor,
        CancellationToken cancellation
    )
    {
        var context = await LoadClosingContext(command.By, successor, cancellation);
        return await Execute(
            command,
            it => it.Close(command.By, Id, successor, context, clock.GetUtcNow()),
            ToView,
            cancellation,
            CommandOptions.WaitsForOutbox
        );
    }

    public Task<Outcome<CentreView>> Reopen(Command command, CancellationToken cancellation) =>
        Execute(command, it => it.Reopen(command.By), ToView, cancellation);

    /// <summary>Wakes the grain that passes a new name or address on to the activities that show it.</summary>
    /// <remarks>Not awaited: the watcher also looks by itself, so a lost call only delays it.</remarks>
    protected override void OnCommitted(Decision<CentreEvent> decision) =>
        GrainFactory.VenueChangeRelay.TriggerPoll(CancellationToken.None).Ignore();

    private async Task<Outcome<CentreView>> SaveProfile(
        Command command,
        CentreProfile sentProfile,
        string? pictureAlt,
        bool erasesEarlier,
        CancellationToken cancellation
    )
    {
        sentProfile = await LeaveOutErasedPictures(command.By, sentProfile, cancellation);
        var context = await LoadContext(command.By, sentProfile, cancellation) with { ErasesEarlier = erasesEarlier };
        if (Centre.CheckPictureIsOwn(context.IsPictureUnknownOrNotOwned) is { } refusal)
        {
            return refusal;
        }

        var profile = await RemoveComputedHours(sentProfile, cancellation);
        var alt = await AltTextChange.Prepare(GrainFactory, command.By, profile.Picture, pictureAlt, cancellation);
        context = context with { NewPictureAlt = alt.IsEmpty ? null : pictureAlt };

        var outcome = await Execute(
            command,
            it => alt.AddToDecisionUnchecked(it.Put(command.By, Id, profile, context), context.Now),
            ToView,
            cancellation,
            CommandOptions.WaitsForOutbox
        );
        await alt.InvalidateCachesIfSaved(outcome.Succeeded);
        return outcome;
    }

    private async Task<CentreProfile> LeaveOutErasedPictures(
        Caller by,
        CentreProfile sent,
        CancellationToken cancellation
    ) =>
        sent with
        {
            Picture = await GrainFactory.LeaveOutIfErased(by, sent.Picture, Committed.Profile?.Picture, cancellation),
            Logo = await GrainFactory.LeaveOutIfErased(by, sent.Logo, Committed.Profile?.Logo, cancellation),
        };

    private async Task<CentreContext> LoadContext(Caller by, CentreProfile profile, CancellationToken cancellation) =>
        new(
            IsPictureUnknownOrNotOwned: await IsPictureUnknownOrNotOwned(profile.Picture, cancellation),
            IsLogoUnknownOrNotOwned: await GrainFactory.IsForeignLogo(
                by,
                profile.Logo,
                Committed.Profile?.Logo,
                cancellation
            ),
            IsNameTaken: await IsNameTaken(by, profile.Name, cancellation),
            NewPictureAlt: null,
            ErasesEarlier: false
        )
        {
            Now = clock.Now(),
        };

    private async Task<bool> IsPictureUnknownOrNotOwned(PictureId? picture, CancellationToken cancellation) =>
        picture is { Value.Length: > 0 } id && await GrainFactory.Picture(id).GetOwner(cancellation) != Id;

    private async Task<bool> IsNameTaken(Caller by, string name, CancellationToken cancellation) =>
        Committed.RequiresNameUniquenessCheck(by, name) && await names.IsTakenByMemberOrNetwork(name, cancellation);

    /// <summary>
    /// Clients send back what they read, including the computed summary of the opening hours. Stored as text, it would
    /// go stale.
    /// </summary>
    private async Task<CentreProfile> RemoveComputedHours(CentreProfile profile, CancellationToken cancellation)
    {
        if (profile.Contact?.OpeningHours is not { } text)
        {
            return profile;
        }

        var summaries = await GrainFactory.OpeningHoursQueries.ListSummaries(Id, clock.GetUtcNow(), cancellation);
        var isComputed = summaries.Any(it => it.Text == text);
        return isComputed ? profile with { Contact = profile.Contact with { OpeningHours = null } } : profile;
    }

    private async Task<ClosingContext> LoadClosingContext(
        Caller by,
        OrganisationId? successor,
        CancellationToken cancellation
    )
    {
        var sources = await GrainFactory.SourceQueries.List(by, Id, after: null, MaxSources, cancellation);
        var hasSources = sources.Succeeded && sources.Value.Any(it => it.State != SourceState.Stopped);
        var expectsPeople = await GrainFactory.CentreQueries.HasUpcomingProgramme(Id, cancellation);

        // A call to this grain itself would deadlock. The decision refuses a centre as its own successor.
        var isSuccessorOpen =
            successor is not { } next
            || next == Id
            || (await GrainFactory.Centre(next).Get(cancellation)).Value is { Closing: null };
        return new(expectsPeople, hasSources, isSuccessorOpen);
    }

    protected override async Task Deliver(long version, string message)
    {
        var changed = JournalJson.Read<CentreChangeMessage>(message);
        if (changed.Telephone || changed.Address)
        {
            ContactChanged contact = new(version, changed.Telephone, changed.Address);
            await GrainFactory.Hours(Id).ApplyContactChange(contact, CancellationToken.None);
        }

        if (changed.ClosedDown)
        {
            await LeaveComingActivities();
        }

        if (changed.Successor is { } successor)
        {
            await HandOverJointTexts(successor);
        }
    }

    private async Task LeaveComingActivities()
    {
        var activities = await GrainFactory.CentreQueries.ListUpcomingActivities(Id, CancellationToken.None);

        // The centre can be reopened while the message waits, or between two of these calls.
        foreach (var activity in activities.TakeWhile(_ => Committed.Closing is not null))
        {
            await GrainFactory.Activity(activity).ApplyCentreClosure(Id, CancellationToken.None);
        }
    }

    private async Task HandOverJointTexts(OrganisationId successor)
    {
        foreach (var consultation in await GrainFactory.ConsultationQueries.ListUnsubmitted(Id, CancellationToken.None))
        {
            await GrainFactory.Consultation(consultation).InheritLead(Id, successor, CancellationToken.None);
        }
    }

    private CentreView ToView(Versioned<Centre> current) =>
        CentreQueries.ToView(Id, current.Version, current.State, clock);
}
