using NetworkBackend.Callers;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Members;
using NetworkBackend.Networks;
using NetworkBackend.OpenDoors;
using NetworkBackend.Outcomes;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Sources;

namespace NetworkBackend.Centres;

/// <summary>Holds a centre's profile and contact details, and whether it has closed down.</summary>
/// <remarks>It runs on the silo of the updates, because each of them asks whether its centre is closed.</remarks>
[GrainType("centre"), OnOldestSilo]
internal sealed class CentreGrain(
    IJournal<Centre, CentreEvent> journal,
    NetworkNames names,
    CentreOutbox outbox,
    TimeProvider clock
) : EventSourcedGrain<Centre, CentreEvent>(journal), ICentreGrain
{
    private const int MostSources = 1000;

    private OrganisationId Id => new(IdText);

    public Task<Outcome<CentreView>> Put(Command command, CentreProfile profile, CancellationToken cancellation) =>
        Write(command, profile, pictureAlt: null, erasesEarlier: false, cancellation);

    public async Task<Outcome<CentreView>> Edit(
        Command command,
        CentreProfile profile,
        string? pictureAlt,
        bool erasesEarlier,
        CancellationToken cancellation
    )
    {
        var stored = Journal.Durable.State.Profile?.Contact ?? CentreContact.None;
        var shown = (await GrainFactory.CentreQueries.Shown(Id, cancellation))?.Profile.Contact ?? CentreContact.None;
        var (contact, forHours) = HoursContact.Edited(profile.Contact ?? CentreContact.None, shown, stored);
        var saved = await Write(command, profile with { Contact = contact }, pictureAlt, erasesEarlier, cancellation);

        // The outbox tells the hours only what has changed in the profile, which may have had the right number already.
        // A repeated command takes this step too, because the first one may have ended before it.
        if (saved.Succeeded && forHours != ContactChange.None)
        {
            await GrainFactory.Hours(Id).FollowContact(forHours.MadeIn(saved.Value.Version), CancellationToken.None);
        }

        return saved;
    }

    public async Task<Outcome<CentreView>> ChangeContact(
        Command command,
        ContactChange change,
        CancellationToken cancellation
    )
    {
        var outcome = await Record(
            command,
            it => it.ChangeContact(command.By, Id, change),
            AppendExtras.None,
            cancellation
        );

        // The opening hours are the caller, and take the message only after this call.
        outbox.DispatchSoon(Id, Journal, CancellationToken.None).Ignore();
        return outcome.Select(View);
    }

    public Task<bool> Tell(CancellationToken cancellation) => outbox.DispatchAll(Id, Journal, cancellation);

    public async Task<Outcome<CentreView>> Redact(Command command, string reason, CancellationToken cancellation) =>
        (await EraseEarlier(command, it => it.Redact(command.By, Id, [], reason), reason, cancellation)).Select(View);

    public async Task<Outcome<CentreView>> Get(CancellationToken cancellation) =>
        await Current(cancellation) is { } current ? View(current) : CentreRefusals.NotFound;

    public async Task<bool> IsClosed(CancellationToken cancellation) =>
        await Current(cancellation) is { State.Closing: not null };

    public async Task<Outcome<CentreView>> Close(
        Command command,
        OrganisationId? successor,
        CancellationToken cancellation
    )
    {
        var sources = await GrainFactory.SourceQueries.List(command.By, Id, null, MostSources, cancellation);
        ClosingContext context = new(
            await GrainFactory.CentreQueries.ExpectsPeople(Id, cancellation),
            sources.Succeeded && sources.Value.Any(it => it.State != SourceState.Stopped),
            successor is not { } next
                || next == Id
                || (await GrainFactory.Centre(next).Get(cancellation)).Value is { Closing: null }
        );
        var outcome = await Record(
            command,
            it => it.Close(command.By, Id, successor, context, clock.GetUtcNow()),
            AppendExtras.None,
            cancellation
        );
        await outbox.DispatchSoon(Id, Journal, cancellation);
        return outcome.Select(View);
    }

    public async Task<Outcome<CentreView>> Reopen(Command command, CancellationToken cancellation) =>
        (await Record(command, it => it.Reopen(command.By), AppendExtras.None, cancellation)).Select(View);

    protected override void WhenRecorded(AppendExtras extras)
    {
        base.WhenRecorded(extras);
        GrainFactory.HouseWatch.LookNow(CancellationToken.None).Ignore();
    }

    private async Task<Outcome<CentreView>> Write(
        Command command,
        CentreProfile profile,
        string? pictureAlt,
        bool erasesEarlier,
        CancellationToken cancellation
    )
    {
        if (
            profile.Picture is { Value.Length: > 0 } picture
            && (await GrainFactory.Picture(picture).Get(cancellation)).Value?.Owner != Id
        )
        {
            return CentreRefusals.NoSuchPicture;
        }

        // Programs send back what they read. Hours that were computed must not become a text that nobody updates.
        if (
            profile.Contact?.OpeningHours is { } text
            && (await GrainFactory.DoorQueries.Summaries(Id, clock.GetUtcNow(), cancellation)).Any(it =>
                it.Text == text
            )
        )
        {
            profile = profile with { Contact = profile.Contact with { OpeningHours = null } };
        }

        var foreignLogo = await GrainFactory.CheckLogo(
            command.By,
            profile.Logo,
            Journal.Durable.State.Profile?.Logo,
            cancellation
        );
        var alt = await AltTextChange.Find(GrainFactory, command.By, profile.Picture, pictureAlt, cancellation);
        var refusal = foreignLogo ?? await CheckName(command.By, profile.Name, cancellation);
        Decision<CentreEvent> Decide(Centre centre) =>
            alt.AddTo(centre.Put(command.By, Id, profile).Unless(refusal), clock.Now());
        var outcome = erasesEarlier
            ? await EraseEarlier(command, Decide, ErasedTexts.AfterCorrection, cancellation)
            : await Record(command, Decide, AppendExtras.None, cancellation);
        await alt.Announce(outcome.Succeeded);
        await outbox.DispatchSoon(Id, Journal, cancellation);
        return outcome.Select(View);
    }

    /// <summary>A centre may take the name of another centre, as after a merger.</summary>
    private async Task<Refusal?> CheckName(Caller by, string name, CancellationToken cancellation)
    {
        var isRenamed =
            !by.IsOperator
            && Journal.Durable.State.Profile is { } stored
            && NetworkNames.KeyOf(stored.Name) != NetworkNames.KeyOf(name);
        return isRenamed && await names.IsOfMemberOrNetwork(name, cancellation) ? MemberRefusals.NameTaken : null;
    }

    private Task<Outcome<Versioned<Centre>>> EraseEarlier(
        Command command,
        Func<Centre, Decision<CentreEvent>> decide,
        string reason,
        CancellationToken cancellation
    ) =>
        RecordAndErase(
            command,
            it => decide(it).Unless(CommandTextFields.RedactionReason.Check(reason)),
            async (before, events) =>
            {
                var replaced = await ErasedTexts.Replaced(
                    Journal,
                    events,
                    it => it is CentreCreated or CentreChanged,
                    cancellation
                );
                return new(before.Redact(command.By, Id, replaced, reason), ErasedTexts.Of(Journal.Stream, replaced));
            },
            it => it,
            cancellation
        );

    private CentreView View(Versioned<Centre> of) => CentreQueries.View(Id, of.Version, of.State, clock);
}
