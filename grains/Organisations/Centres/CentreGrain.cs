using System.Collections.Immutable;
using NetworkBackend.Activities;
using NetworkBackend.Callers;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Members;
using NetworkBackend.Networks;
using NetworkBackend.OpenDoors;
using NetworkBackend.Outcomes;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Sources;
using Orleans.Concurrency;

namespace NetworkBackend.Centres;

/// <summary>Holds a centre's profile and contact details, and whether it has closed down.</summary>
/// <remarks>It runs on the silo of the updates, because each of them asks whether its centre is closed.</remarks>
[GrainType("centre"), OnOldestSilo]
internal sealed class CentreGrain(
    IJournal<Centre, CentreEvent> journal, NetworkNames names, CentreOutbox outbox, TimeProvider clock)
    : EventSourcedGrain<Centre, CentreEvent>(journal), ICentreGrain
{
    private const int MostSources = 1000;

    private OrganisationId Id => new(IdText);

    public Task<Outcome<CentreView>> Put(Command command, CentreProfile profile, CancellationToken cancellation) =>
        Write(command, profile, pictureAlt: null, erasesEarlier: false, cancellation);

    public async Task<Outcome<CentreView>> Edit(
        Command command, CentreProfile profile, string? pictureAlt, bool erasesEarlier, CancellationToken cancellation)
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

    public async Task<Outcome<CentreView>> ChangeContact(Command command, ContactChange change, CancellationToken cancellation)
    {
        var outcome = await Record(command, it => it.ChangeContact(command.By, Id, change), AppendExtras.None, cancellation);

        // The opening hours are the caller, and take the message only after this call.
        outbox.DispatchSoon(Id, Journal, CancellationToken.None).Ignore();
        return outcome.Select(View);
    }

    public Task<bool> Tell(CancellationToken cancellation) => outbox.DispatchAll(Id, Journal, cancellation);

    public async Task<Outcome<CentreView>> Redact(Command command, string reason, CancellationToken cancellation) =>
        (await EraseEarlier(command, it => it.Redact(command.By, Id, [], reason), reason, cancellation)).Select(View);

    public async Task<Outcome<CentreView>> Get(CancellationToken cancellation) =>
        await Current(cancellation) is { } it ? View(it) : CentreRefusals.NotFound;

    public async Task<bool> IsClosed(CancellationToken cancellation) => await Current(cancellation) is { State.Closing: not null };

    public async Task<Outcome<CentreView>> Close(Command command, OrganisationId? successor, CancellationToken cancellation)
    {
        var sources = await GrainFactory.SourceQueries.List(command.By, Id, null, MostSources, cancellation);
        ClosingContext context = new(
            await GrainFactory.CentreQueries.ExpectsPeople(Id, cancellation),
            sources.Succeeded && sources.Value.Any(it => it.State != SourceState.Stopped),
            successor is not { } next || next == Id || (await GrainFactory.Centre(next).Get(cancellation)).Value is { Closing: null });
        var outcome = await Record(command, it => it.Close(command.By, Id, successor, context, clock.GetUtcNow()), AppendExtras.None, cancellation);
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
        Command command, CentreProfile profile, string? pictureAlt, bool erasesEarlier, CancellationToken cancellation)
    {
        if (profile.Picture is { Value.Length: > 0 } picture && (await GrainFactory.Picture(picture).Get(cancellation)).Value?.Owner != Id)
        {
            return CentreRefusals.NoSuchPicture;
        }

        // Programs send back what they read. Hours that were computed must not become a text that nobody updates.
        if (profile.Contact?.OpeningHours is { } text
            && (await GrainFactory.DoorQueries.Summaries(Id, clock.GetUtcNow(), cancellation)).Any(it => it.Text == text))
        {
            profile = profile with { Contact = profile.Contact with { OpeningHours = null } };
        }

        var foreignLogo = await GrainFactory.CheckLogo(command.By, profile.Logo, Journal.Durable.State.Profile?.Logo, cancellation);
        var alt = await AltTextChange.Find(GrainFactory, command.By, profile.Picture, pictureAlt, cancellation);
        var refusal = foreignLogo ?? await CheckName(command.By, profile.Name, cancellation);
        Decision<CentreEvent> Decide(Centre centre) =>
            alt.AddTo(centre.Put(command.By, Id, profile).Unless(refusal), clock.Now());
        var outcome = erasesEarlier ? await EraseEarlier(command, Decide, ErasedTexts.AfterCorrection, cancellation)
            : await Record(command, Decide, AppendExtras.None, cancellation);
        await alt.Announce(outcome.Succeeded);
        await outbox.DispatchSoon(Id, Journal, cancellation);
        return outcome.Select(View);
    }

    /// <summary>A centre may take the name of another centre, as after a merger.</summary>
    private async Task<Refusal?> CheckName(Caller by, string name, CancellationToken cancellation)
    {
        var isRenamed = !by.IsOperator && Journal.Durable.State.Profile is { } stored
            && NetworkNames.KeyOf(stored.Name) != NetworkNames.KeyOf(name);
        return isRenamed && await names.IsOfMemberOrNetwork(name, cancellation) ? MemberRefusals.NameTaken : null;
    }

    private Task<Outcome<Versioned<Centre>>> EraseEarlier(
        Command command, Func<Centre, Decision<CentreEvent>> decide, string reason, CancellationToken cancellation) => RecordAndErase(
            command, it => decide(it).Unless(CommandTextFields.RedactionReason.Check(reason)),
            async (before, events) =>
            {
                var replaced = await ErasedTexts.Replaced(Journal, events, it => it is CentreCreated or CentreChanged, cancellation);
                return new(before.Redact(command.By, Id, replaced, reason), ErasedTexts.Of(Journal.Stream, replaced));
            },
            it => it, cancellation);

    private CentreView View(Versioned<Centre> of) => CentreQueries.View(Id, of.Version, of.State, clock);
}

[GrainType("centre-queries"), StatelessWorker, Reentrant]
internal sealed class CentreQueries(IReadModel readModel, ExistingCentres existing, TimeProvider clock) : Grain, ICentreQueries
{
    public static CentreView View(OrganisationId id, long version, Centre centre, TimeProvider clock) =>
        new(id, version, centre.Profile!, centre.Profile!.Board?.TermEnds is { } last && Oslo.DayOf(clock.GetUtcNow()) > last, centre.Closing);

    public async Task<CentreView?> Shown(OrganisationId centre, CancellationToken cancellation) =>
        (await Shown(new(("c.id =", centre.Value)), 1, cancellation)).FirstOrDefault();

    public Task<ImmutableArray<CentreView>> ListShown(string? after, int limit, CancellationToken cancellation) =>
        Shown(new(("c.id >", after)), limit, cancellation);

    public Task<ImmutableArray<CentreView>> List(CentreKind? kind, string? region, bool? closed, string? after, int limit, CancellationToken cancellation)
    {
        Conditions where = new(("id >", after), ("kind =", kind?.Word()), ("region =", region));
        if (closed is { } isClosed)
        {
            where.Add(Conditions.Residual(isClosed ? "closing IS NOT NULL" : "closing IS NULL"));
        }

        return readModel.Query(
            where.Of($"SELECT id, version, profile, closing FROM centre_row WHERE {where} ORDER BY id LIMIT {where.Value((long)limit)}"), View, cancellation);
    }

    public async Task<ImmutableArray<string>> ListFormerRegions(CancellationToken cancellation) =>
        [.. (await FormerRegions.Read(readModel, cancellation)).Select(it => it.Region).Distinct()];

    public async Task<bool> ExpectsPeople(OrganisationId centre, CancellationToken cancellation) => (await readModel.Query(
        $"""
        SELECT id FROM offering_row WHERE owner = {centre.Value} AND state IN ('Published', 'Paused')
        UNION ALL SELECT id FROM activity_row WHERE owner = {centre.Value} AND ends > {clock.GetUtcNow()}
          AND state IN ({ActivityState.Confirmed.Word()}, {ActivityState.Open.Word()}, {ActivityState.Full.Word()}, {ActivityState.Postponed.Word()})
        """,
        row => row.Text("id"), cancellation)).Length > 0;

    public Task<ImmutableArray<OrganisationId>> Missing(ImmutableArray<OrganisationId> ids, CancellationToken cancellation) =>
        existing.Missing(ids, cancellation);

    public Task<ImmutableArray<OrganisationId>> Closed(ImmutableArray<OrganisationId> ids, CancellationToken cancellation) => readModel.Query(
        Statements.In("SELECT id FROM centre_row WHERE closing IS NOT NULL AND id IN", ids.Select(it => it.Value)), row => new OrganisationId(row.Text("id")),
        cancellation);

    public async Task<Outcome<ImmutableArray<CentreNotice>>> Notices(
        Caller by, OrganisationId centre, NoticeCursor? after, int limit, CancellationToken cancellation) =>
        by.MayReadFor(centre) ? await Notices(centre, after, limit, cancellation) : CentreRefusals.NoticesOfOthers;

    /// <summary>Merges one page from each of the four tables of notifications.</summary>
    private Task<ImmutableArray<CentreNotice>> Notices(OrganisationId centre, NoticeCursor? after, int limit, CancellationToken cancellation) =>
        readModel.Query(
        new Statement(
            """
            SELECT * FROM (
              SELECT * FROM (
                SELECT seq, type, consultation, NULL AS activity, at, sections, NULL AS source, NULL AS update_id, NULL AS webhook FROM notice WHERE centre = @p0 AND (seq, type) > (@p1, @p2) ORDER BY seq, type LIMIT @p3) c
              UNION ALL SELECT * FROM (
                SELECT seq, type, NULL AS consultation, activity, at, NULL AS sections, NULL AS source, NULL AS update_id, NULL AS webhook FROM activity_notice WHERE centre = @p0 AND (seq, type) > (@p1, @p2) ORDER BY seq, type LIMIT @p3) a
              UNION ALL SELECT * FROM (
                SELECT seq, type, NULL AS consultation, NULL AS activity, at, NULL AS sections, source, update_id, NULL AS webhook FROM source_notice WHERE centre = @p0 AND (seq, type) > (@p1, @p2) ORDER BY seq, type LIMIT @p3) s
              UNION ALL SELECT * FROM (
                SELECT seq, type, NULL AS consultation, NULL AS activity, at, NULL AS sections, NULL AS source, NULL AS update_id, webhook FROM webhook_notice
                WHERE organisation = @p0 AND (seq, type) > (@p1, @p2) ORDER BY seq, type LIMIT @p3) w) n
            ORDER BY seq, type LIMIT @p3
            """,
            [centre.Value, after?.Seq ?? 0, after?.Type ?? "", (long)limit]),
        row => new CentreNotice(
            Seq: row.Long("seq"), Type: row.Text("type"), Consultation: row.TextOrNull("consultation") is { } consultation ? new(consultation) : null,
            Activity: row.TextOrNull("activity") is { } activity ? new(activity) : null, At: row.Time("at"),
            Sections: row.TextOrNull("sections") is { } sections ? JournalJson.Read<ImmutableArray<int>>(sections) : [],
            Source: row.TextOrNull("source") is { } source ? new(source) : null, Update: row.TextOrNull("update_id") is { } update ? new(update) : null,
            Webhook: row.TextOrNull("webhook") is { } webhook ? new(webhook) : null),
        cancellation);

    private Task<ImmutableArray<CentreView>> Shown(Conditions where, int limit, CancellationToken cancellation) => readModel.Query(
        where.Of($"""
            SELECT c.id AS id, c.version AS version, c.profile AS profile, c.closing AS closing, h.hours AS hours
            FROM centre_row c LEFT JOIN opening_hours h ON h.centre = c.id WHERE {where} ORDER BY c.id LIMIT {where.Value((long)limit)}
            """),
        row => View(row).ShownWith(row.TextOrNull("hours") is { } hours ? JournalJson.Read<CentreHours>(hours) : null), cancellation);

    private CentreView View(IRow row) => View(new(row.Text("id")), row.Long("version"),
        new()
        {
            Profile = JournalJson.Read<CentreProfile>(row.Text("profile")),
            Closing = row.TextOrNull("closing") is { } closing ? JournalJson.Read<CentreClosing>(closing) : null,
        }, clock);
}
