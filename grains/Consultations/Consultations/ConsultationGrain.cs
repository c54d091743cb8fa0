using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Centres;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Members;
using NetworkBackend.Networks;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Texts;
using Orleans.Concurrency;

namespace NetworkBackend.Consultations;

/// <summary>Reentrant, so that commands that arrive during a commit join the next one. Each decision is one synchronous step on immutable state.</summary>
[GrainType("consultation"), Reentrant]
internal sealed partial class ConsultationGrain(
    IJournal<Consultation, ConsultationEvent> journal,
    ResponseTexts texts,
    ResponseViews views,
    ResponseDiscussion discussion,
    ResponseFindings findings,
    ResponseFiles files,
    JointTextParts textParts,
    SubmissionOutbox outbox,
    IReadModel readModel,
    TimeProvider clock
) : ScheduledGrain<Consultation, ConsultationEvent>(journal, clock), IConsultationGrain
{
    private ConsultationId Id => new(IdText);

    protected override DateTimeOffset? NextDue => Journal.Durable.State.NextDue;

    public async Task<Outcome<ConsultationView>> Discover(
        Command command,
        NewConsultation consultation,
        CancellationToken cancellation
    )
    {
        var facts = await Facts([consultation.Owner], cancellation);
        var closed = await GrainFactory.ClosedAmong([consultation.Owner], command.By, cancellation);
        var foreign = await CheckNetwork(consultation.Profile.Network, command.By, cancellation);
        return await RecordConsultation(
            command,
            it =>
                it.Discover(command.By, consultation, facts, Clock.Now())
                    .Unless(foreign)
                    .UnlessClosed(closed, _ => closed),
            cancellation
        );
    }

    public async Task<Outcome<ConsultationView>> Get(Caller by, CancellationToken cancellation) =>
        await Current(cancellation) is { } current && !current.State.IsHiddenFrom(by)
            ? await View(current, by, cancellation)
            : ConsultationRefusals.NotFound;

    public async Task<Outcome<ConsultationView>> Change(
        Command command,
        long? basedOn,
        ConsultationChange change,
        CancellationToken cancellation
    )
    {
        var coordinates = await Coordinates(command.By, cancellation);
        var foreign = await CheckNetwork(change.Network, command.By, cancellation);
        var outcome = await RecordConsultation(
            command,
            it => it.Change(command.By, basedOn, change, Clock.Now(), coordinates).Unless(foreign),
            cancellation
        );
        await outbox.DispatchSoon(Id, Journal, cancellation);
        return outcome;
    }

    public async Task<Outcome<ConsultationView>> Open(Command command, CancellationToken cancellation)
    {
        var coordinates = await Coordinates(command.By, cancellation);
        var closed = await GrainFactory.ClosedAmong(
            command.By.Organisation is { } opening ? [opening] : [],
            command.By,
            cancellation
        );
        return await RecordConsultation(
            command,
            it => it.Open(command.By, Clock.Now(), coordinates).UnlessClosed(closed, _ => closed),
            cancellation
        );
    }

    public Task<Outcome<ConsultationView>> Close(Command command, CancellationToken cancellation) =>
        RecordConsultation(command, it => it.Close(command.By), cancellation);

    public Task<Outcome<ConsultationView>> SetCancelled(
        Command command,
        bool isCancelled,
        CancellationToken cancellation
    ) => RecordConsultation(command, it => it.SetCancelled(command.By, isCancelled), cancellation);

    public Task<Outcome<ConsultationView>> Decline(
        Command command,
        OrganisationId centre,
        CancellationToken cancellation
    ) => RecordConsultation(command, it => it.Decline(command.By, centre), cancellation);

    public Task<Outcome<ConsultationView>> Reconsider(
        Command command,
        OrganisationId centre,
        CancellationToken cancellation
    ) => RecordConsultation(command, it => it.Reconsider(command.By, centre), cancellation);

    public async Task<Outcome<ResponseView>> BeginResponse(
        Command command,
        NewResponse response,
        CancellationToken cancellation
    )
    {
        var facts = await Participants(response, cancellation) with
        {
            Coordinates = await Coordinates(command.By, cancellation),
        };
        var written = new List<(Section? Section, StoredText? Text, Refusal? Refusal)>();
        foreach (var (i, section) in response.Sections.Index())
        {
            written.Add(await Written(i + 1, section, command.By, cancellation));
        }

        var notAllowed = Unknown(command.By) ?? Journal.Durable.State.ForOwner(command.By, facts.Coordinates);
        if ((written.FirstOrDefault(it => it.Refusal is not null).Refusal ?? notAllowed) is { } refusal)
        {
            return refusal;
        }

        var sections = await Task.WhenAll(written.Select(it => findings.In(Id, it.Section!, it.Text!.Body)));
        var closed = await GrainFactory.ClosedAmong([response.Lead, .. response.Centres], command.By, cancellation);
        var foreign = await CheckNetwork(response.Change?.Network, command.By, cancellation);
        return await RecordResponse(
            command,
            consultation =>
                consultation
                    .BeginResponse(command.By, response, facts, [.. sections], Clock.Now())
                    .Unless(foreign)
                    .UnlessClosed(closed, _ => closed),
            AppendExtras.None with
            {
                Texts = [.. written.Select(section => section.Text!).DistinctBy(text => text.Hash)],
            },
            cancellation
        );
    }

    public async Task<Outcome<ResponseView>> Response(Caller by, CancellationToken cancellation) =>
        Hidden(by) is { } hidden ? hidden : await views.View(Id, Journal.Durable, by, cancellation);

    public async Task<Outcome<SectionView>> WriteSection(
        Command command,
        int number,
        int basedOn,
        SectionText text,
        CancellationToken cancellation
    )
    {
        var (section, stored, refusal) = await Written(number, text, command.By, cancellation);
        if ((refusal ?? Hidden(command.By)) is { } no)
        {
            return no;
        }

        // The version before the new one: a command that is based on another one is refused.
        var replaced = text.Replaces
            ? (await SectionHistory.Versions(readModel, Id, number, basedOn - 1, 1, [], cancellation)).FirstOrDefault()
            : null;
        var written = await findings.In(Id, section!, stored!.Body);
        var outcome = await Record(
            command,
            consultation =>
                consultation
                    .Response.Write(
                        command.By,
                        basedOn,
                        written,
                        consultation.NotOpenTo(command.By, Clock.Now()),
                        replaced?.Organisation,
                        text.Confirmed
                    )
                    .Unless(SectionTextFields.All.Check(text)),
            AppendExtras.None with
            {
                Texts = [stored!],
            },
            cancellation
        );
        return outcome switch
        {
            { Succeeded: true } => outcome.Select(current => new SectionView(
                current.State.Response.Sections[number - 1].Summary,
                stored!.Body
            )
            {
                PartyChanges = current.State.Response.PartyChanges,
            }),
            { Refusal: { Kind: RefusalKind.Stale } stale } when basedOn > 0 => await Compared(
                stale,
                number,
                basedOn,
                $"{section!.Title}\n\n{stored!.Body}",
                cancellation
            ),
            _ => outcome.Refusal!,
        };
    }

    public Task<Outcome<ResponseView>> MoveSection(
        Command command,
        int number,
        int? before,
        CancellationToken cancellation
    ) =>
        RecordResponse(
            command,
            it => it.Response.Move(command.By, number, before, it.NotOpenTo(command.By, Clock.Now())),
            AppendExtras.None,
            cancellation
        );

    public Task<Outcome<ResponseView>> DeleteSection(Command command, int number, CancellationToken cancellation) =>
        RecordResponse(
            command,
            it => it.Response.Delete(command.By, number, it.NotOpenTo(command.By, Clock.Now())),
            AppendExtras.None,
            cancellation
        );

    public async Task<Outcome<SectionView>> Section(Caller by, int number, CancellationToken cancellation)
    {
        var found = Hidden(by) ?? Missing(number);
        return found is not null
            ? found
            : await View(Journal.Durable.State.Response.Sections[number - 1], cancellation);
    }

    public async Task<Outcome<ImmutableArray<SectionVersion>>> SectionVersions(
        Caller by,
        int number,
        int after,
        int limit,
        CancellationToken cancellation
    ) =>
        (Hidden(by) ?? Missing(number)) is { } refusal
            ? refusal
            : await SectionHistory.Versions(
                readModel,
                Id,
                number,
                after,
                limit,
                Journal.Durable.State.Response.Redacted,
                cancellation
            );

    public async Task<Outcome<SectionView>> SectionAt(
        Caller by,
        int number,
        int version,
        CancellationToken cancellation
    ) =>
        (Hidden(by) ?? Missing(number)) is { } refusal ? refusal
        : await SectionHistory.At(readModel, Id, number, version, cancellation) is { } section
            ? await View(section, cancellation)
        : ConsultationRefusals.NoSectionVersion;

    public Task<Outcome<ResponseView>> Freeze(Command command, CancellationToken cancellation) =>
        RecordResponse(
            command,
            it => it.Response.Freeze(command.By, it.NotOpenTo(command.By, Clock.Now())),
            AppendExtras.None,
            cancellation
        );

    public Task<Outcome<ResponseView>> BeginSigning(Command command, CancellationToken cancellation) =>
        RecordResponse(
            command,
            consultation =>
                consultation
                    .Response.BeginSigning(
                        command.By,
                        consultation.Plan,
                        consultation.NotOpenTo(command.By, Clock.Now()),
                        Clock.Now()
                    )
                    .Unless(consultation.Response.CannotAskUnreviewed()),
            AppendExtras.None,
            cancellation
        );

    public async Task<Outcome<ResponseView>> Advance(
        Command command,
        ReviewedStep review,
        CancellationToken cancellation
    )
    {
        var outcome = await RecordResponse(
            command,
            it => it.Response.Advance(command.By, review, it.Plan, it.NotOpenTo(command.By, Clock.Now()), Clock.Now()),
            AppendExtras.None,
            cancellation
        );
        var isHeldUp =
            (outcome.Value?.State, review.Step)
            is
                (ResponseState.Drafting, _)
                or
                (ResponseState.Frozen, LockingStep.BeginSigning);
        return isHeldUp ? ConsultationRefusals.FindingsOpen : outcome;
    }

    public Task<Outcome<ResponseView>> EndSigning(Command command, CancellationToken cancellation) =>
        RecordResponse(
            command,
            it => it.Response.EndSigning(command.By, it.NotOpenTo(command.By, Clock.Now()), Clock.Now()),
            AppendExtras.None,
            cancellation
        );

    public Task<Outcome<ResponseView>> Reopen(Command command, string reason, CancellationToken cancellation) =>
        Journal.Durable.State.Response.FixedFile is null
            ? WithWords(command, reason, (it, hash) => it.Reopen(command.By, reason, hash!, Clock.Now()), cancellation)
            : DiscardFile(command, cancellation);

    public Task<Outcome<ResponseView>> Abandon(Command command, string reason, CancellationToken cancellation) =>
        WithWords(command, reason, (it, hash) => it.Response.Abandon(command.By, reason, hash!), cancellation);

    public async Task<Outcome<ResponseView>> Judge(
        Command command,
        OrganisationId centre,
        GivenVerdict verdict,
        CancellationToken cancellation
    )
    {
        var (words, stored, refusal) = ResponseTexts.Words(verdict.Text);
        var read = verdict
            .Hashes.OrderBy(it => it.Number)
            .Select(it => new SignedSection(it.Number, 0, it.Hash))
            .ToImmutableArray();
        if ((refusal ?? Hidden(command.By) ?? Backdated(command.By, verdict.At)) is { } no)
        {
            return no;
        }

        // The same verdict again changes nothing, so it has the same text.
        var before = Journal.Durable.State.Response.Verdicts.FirstOrDefault(it => it.Centre == centre)?.TextHash;
        if (words is not null && before is not null && await texts.Body(before, cancellation) == words)
        {
            stored = [];
        }

        CentreVerdict given = new(
            centre,
            verdict.Verdict,
            [.. verdict.Except.Distinct().Order()],
            words is null ? null : stored.FirstOrDefault()?.Hash ?? before,
            read,
            verdict.At?.ToUniversalTime() ?? Clock.Now()
        )
        {
            IsDated = verdict.At is not null,
            Findings = words is null ? [] : await findings.In(Id, centre, words),
        };

        // An operator can record a signature from before the centre was closed.
        var signs = verdict is { Verdict: Verdict.Sign or Verdict.SignExcept, At: null };
        var closed = await GrainFactory.ClosedAmong(signs ? [centre] : [], command.By, cancellation);
        return await RecordResponse(
            command,
            consultation =>
                consultation
                    .Response.Judge(
                        command.By,
                        given,
                        words,
                        consultation.Plan,
                        consultation.NotOpenTo(command.By, Clock.Now()),
                        Clock.Now()
                    )
                    .Then(events => consultation.With(events).Response.ConfirmEach(command.By, verdict.Confirmed))
                    .Unless(GivenVerdictFields.All.Check(verdict) ?? consultation.CheckHeadline(verdict))
                    .UnlessClosed(closed, _ => closed),
            AppendExtras.None with
            {
                Texts = stored,
            },
            cancellation
        );
    }

    public async Task<Outcome<VersionDifference>> SectionDifference(
        Caller by,
        int number,
        int? from,
        int? to,
        CancellationToken cancellation
    )
    {
        if ((Hidden(by) ?? Missing(number)) is { } refusal)
        {
            return refusal;
        }

        var last = to ?? Journal.Durable.State.Response.Sections[number - 1].Version;
        var first = from ?? Math.Max(1, last - 1);
        var before = await SectionHistory.At(readModel, Id, number, first, cancellation);
        var after = await SectionHistory.At(readModel, Id, number, last, cancellation);
        return before is null || after is null
            ? ConsultationRefusals.NoSectionVersion
            : new VersionDifference(
                first,
                last,
                Difference.Runs(
                    await texts.Body(before.Stored, cancellation),
                    await texts.Body(after.Stored, cancellation)
                )
            );
    }

    public async Task<Outcome<ImmutableArray<SectionDifference>>> DifferenceSinceVerdict(
        Caller by,
        OrganisationId centre,
        CancellationToken cancellation
    )
    {
        var response = Journal.Durable.State.Response;
        var given = response.Verdicts.FirstOrDefault(it => it.Centre == centre);
        if (
            (
                Hidden(by)
                ?? (
                    given is null || !(response.ShowsVerdicts || by.Organisation == centre)
                        ? ConsultationRefusals.NoVerdictGiven
                        : null
                )
            ) is
            { } refusal
        )
        {
            return refusal;
        }

        var differences = ImmutableArray.CreateBuilder<SectionDifference>();
        foreach (var number in response.LapsedOn(given! with { IsForEarlierHeadline = false }))
        {
            var now = response.Sections[number - 1];
            var read = given!.Read.FirstOrDefault(it => it.Number == number) is { } was
                ? await SectionHistory.At(readModel, Id, number, was.Version, cancellation)
                : null;
            var before = read is null ? "" : await Signed(read, cancellation);
            var after = response.IsPart(number) ? await Signed(now, cancellation) : "";
            differences.Add(new(number, Difference.Runs(before, after)));
        }

        return differences.ToImmutable();
    }

    protected override Task HandleDue(CancellationToken cancellation)
    {
        // The outcome follows from the state alone, so a call that comes too early leaves no trace.
        Command command = new(Caller.System, $"{Id}:due@{Journal.Durable.Version}", "");
        return Record(command, it => it.Due(Clock.Now()), AppendExtras.Silent, cancellation);
    }

    /// <summary>For outsiders, a command on a hidden op-ed is decided as if nothing had its id, so that no refusal reveals it.</summary>
    protected override Task<Outcome<Versioned<Consultation>>> Append(
        Command command,
        Func<Consultation, Decision<ConsultationEvent>> decide,
        AppendExtras extras,
        CancellationToken cancellation
    )
    {
        return base.Append(command, Decide, extras, cancellation);

        Decision<ConsultationEvent> Decide(Consultation state) =>
            state.IsHiddenFrom(command.By)
                ? decide(Consultation.None).Unless(ConsultationRefusals.NotFound)
                : state.DiscardingOutdatedFile(decide(state), Journal.Stream, Clock.Now());
    }

    protected override void WhenRecorded(AppendExtras extras)
    {
        texts.Keep(extras.Texts);
        base.WhenRecorded(extras);
    }

    /// <summary>The text that a signature covers: the section's title and body.</summary>
    private async Task<string> Signed(Section section, CancellationToken cancellation) =>
        $"{section.Title}\n\n{await texts.Body(section.Stored, cancellation)}";

    private Task<Outcome<ResponseView>> WithWords(
        Command command,
        string? words,
        Func<Consultation, string?, Decision<ConsultationEvent>> decide,
        CancellationToken cancellation
    )
    {
        var (_, stored, refusal) = ResponseTexts.Words(words);
        return refusal is not null
            ? Task.FromResult<Outcome<ResponseView>>(refusal)
            : RecordResponse(
                command,
                it => decide(it, stored.FirstOrDefault()?.Hash).Unless(CommandTextFields.ResponseReason.Check(words)),
                AppendExtras.None with
                {
                    Texts = stored,
                },
                cancellation
            );
    }

    private async Task<Outcome<ConsultationView>> RecordConsultation(
        Command command,
        Func<Consultation, Decision<ConsultationEvent>> decide,
        CancellationToken cancellation
    ) =>
        await (await Record(command, decide, AppendExtras.None, cancellation)).Then(it =>
            View(it, command.By, cancellation)
        );

    private async Task<ConsultationView> View(Versioned<Consultation> of, Caller by, CancellationToken cancellation) =>
        views.View(Id, of, by, await Coordinates(by, cancellation));

    private async Task<Outcome<ResponseView>> RecordResponse(
        Command command,
        Func<Consultation, Decision<ConsultationEvent>> decide,
        AppendExtras extras,
        CancellationToken cancellation
    ) =>
        await (await Record(command, decide, extras, cancellation)).Then(it =>
            views.View(Id, it, command.By, cancellation)
        );

    /// <summary>Creates a section from the given text, or from a quoted part of an activity's proceedings, and the text to store.</summary>
    private async Task<(Section? Section, StoredText? Text, Refusal? Refusal)> Written(
        int number,
        SectionText text,
        Caller by,
        CancellationToken cancellation
    )
    {
        if (text.Source is not { } source)
        {
            return ResponseTexts.Section(number, text);
        }

        var quoted = await GrainFactory
            .Proceedings(source.Activity)
            .Quote(by, source.Part, source.Version, cancellation);
        return quoted.Succeeded ? ResponseTexts.Section(number, text, quoted.Value) : (null, null, quoted.Refusal);
    }

    private async Task<ConsultationContext> Facts(
        ImmutableArray<OrganisationId> centres,
        CancellationToken cancellation
    ) => new(await GrainFactory.CentreQueries.Missing([.. centres.Distinct()], cancellation));

    /// <summary>True if the caller edits for a centre that coordinates the national network. The owner needs no such right, so it is not looked up.</summary>
    private async Task<bool> Coordinates(Caller by, CancellationToken cancellation) =>
        Journal.Durable.State is { Response.IsBegun: false } consultation
        && consultation.ForOwner(by) is not null
        && await GrainFactory.MayEditForAll(by, cancellation);

    /// <summary>The announcement appears in the network's feed, so a new network has to be one in which the caller could publish.</summary>
    private async Task<Refusal?> CheckNetwork(NetworkId? network, Caller by, CancellationToken cancellation)
    {
        if (network is not { } named || named == Journal.Durable.State.Profile.Network)
        {
            return null;
        }

        var poster = by.Organisation ?? Journal.Durable.State.Owner;
        var isAllowed = await GrainFactory.MayName(by, poster, [named], cancellation);
        return isAllowed ? null : ConsultationRefusals.NotYourNetwork;
    }

    /// <summary>Only a centre can lead. Centres and member organisations can take part.</summary>
    private async Task<ConsultationContext> Participants(NewResponse response, CancellationToken cancellation)
    {
        var notLeading = await GrainFactory.CentreQueries.Missing([response.Lead], cancellation);
        var unknown = await GrainFactory.MemberQueries.Missing([.. response.Centres.Distinct()], cancellation);
        return new([.. notLeading.Union(unknown)]);
    }

    /// <summary>Adds the differences between the versions to the refusal of a conflicting edit. Nothing of the edit is saved.</summary>
    private async Task<Outcome<SectionView>> Compared(
        Refusal stale,
        int number,
        int basedOn,
        string mine,
        CancellationToken cancellation
    )
    {
        var now = Journal.Durable.State.Response.Sections[number - 1];
        var before = await SectionHistory.At(readModel, Id, number, basedOn, cancellation);
        return before is null
            ? stale
            : stale with
            {
                Difference = SectionHistory.Compared(
                    await Signed(before, cancellation),
                    mine,
                    await Signed(now, cancellation)
                ),
            };
    }

    private async Task<SectionView> View(Section section, CancellationToken cancellation) =>
        new(section.Summary, await texts.Body(section.Stored, cancellation))
        {
            PartyChanges = Journal.Durable.State.Response.PartyChanges,
        };

    private Refusal? Hidden(Caller by) =>
        Unknown(by) ?? (Journal.Durable.State.Response.Concerns(by) ? null : ConsultationRefusals.NoResponse);

    private Refusal? Unknown(Caller by)
    {
        ForgetIfUnknown();
        return !Exists || Journal.Durable.State.IsHiddenFrom(by) ? ConsultationRefusals.NotFound : null;
    }

    private Refusal? Missing(int number) =>
        number < 1 || number > Journal.Durable.State.Response.Sections.Length ? ConsultationRefusals.NoSection : null;
}
