using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Updates;

namespace NetworkBackend.Recommendations;

/// <summary>Holds the recommendations of a report, the services' answers, and the observations that follow.</summary>
/// <remarks>Asks the grain of the update first what the caller may see, and whose report it is.</remarks>
[GrainType("recommendations")]
internal sealed class RecommendationsGrain(
    IJournal<ReportRecommendations, RecommendationEvent> journal,
    IEventStore store,
    TimeProvider clock
) : EventSourcedGrain<ReportRecommendations, RecommendationEvent>(journal), IRecommendationsGrain
{
    private UpdateId Id => new(IdText);

    public async Task<Outcome<RecommendationsView>> Get(Caller by, CancellationToken cancellation)
    {
        var report = await GrainFactory.Update(Id).Get(by, cancellation);
        if (ReportRecommendations.CheckCanRead(report) is { } refusal)
        {
            return refusal;
        }

        if (await LoadCurrent(cancellation) is not { State.Items.IsEmpty: false } current)
        {
            return RecommendationRefusals.NotFound;
        }

        var visible = report.Value!.Full ? current.State : current.State.AsSeenBy(by);
        return await BuildView(store, Journal.Stream, Id, current.Version, visible, cancellation);
    }

    public async Task<Outcome<RecommendationsView>> ReplaceRecommendations(
        Command command,
        ImmutableArray<WrittenRecommendation> items,
        CancellationToken cancellation
    )
    {
        var report = await ReadReportFacts(
            command.By,
            [.. items.Select(it => it.Service).OfType<OrganisationId>().Distinct()],
            cancellation
        );
        if (!report.Succeeded)
        {
            return report.Refusal;
        }

        return await RecordAndStoreTexts(
            command,
            it => it.TextsToStore(items),
            (recommendations, texts) => recommendations.Write(command.By, report.Value, items, texts, clock.Now()),
            cancellation
        );
    }

    public Task<Outcome<RecommendationsView>> SaveRecommendation(
        Command command,
        WrittenRecommendation item,
        CancellationToken cancellation
    ) =>
        RewriteList(
            command,
            allRecommendations =>
                allRecommendations.FirstOrDefault(it => it.Number == item.Number) is { } old
                    ? allRecommendations.Replace(old, item)
                    : allRecommendations.Add(item),
            cancellation
        );

    public Task<Outcome<RecommendationsView>> RemoveRecommendation(Command command, int number, CancellationToken cancellation) =>
        RewriteList(
            command,
            allRecommendations => allRecommendations.RemoveAll(it => it.Number == number),
            cancellation
        );

    public async Task<Outcome<RecommendationsView>> RecordAnswer(
        Command command,
        int number,
        RecommendationAnswer answer,
        bool erasesEarlier,
        CancellationToken cancellation
    )
    {
        var report = await ReadReportFacts(command.By, namedIds: [], cancellation);
        if (!report.Succeeded)
        {
            return report.Refusal;
        }

        return await RecordAndStoreTexts(
            command,
            it => TextsToStore(it, number, RecommendationStep.Answered, answer.Text),
            (recommendations, texts) =>
                recommendations.Answer(
                    command.By,
                    report.Value,
                    number,
                    answer,
                    texts.FirstOrDefault()?.Hash,
                    erasesEarlier,
                    clock.Now(),
                    Oslo.DayOf(clock.GetUtcNow())
                ),
            cancellation
        );
    }

    public async Task<Outcome<RecommendationsView>> RecordFollowUp(
        Command command,
        int number,
        string text,
        DateOnly? again,
        bool erasesEarlier,
        CancellationToken cancellation
    )
    {
        var report = await ReadReportFacts(command.By, namedIds: [], cancellation);
        if (!report.Succeeded)
        {
            return report.Refusal;
        }

        return await RecordAndStoreTexts(
            command,
            it => TextsToStore(it, number, RecommendationStep.Seen, text),
            (recommendations, texts) =>
                recommendations.See(
                    command.By,
                    report.Value,
                    number,
                    text,
                    texts.FirstOrDefault()?.Hash,
                    again,
                    erasesEarlier,
                    clock.Now(),
                    Oslo.DayOf(clock.GetUtcNow())
                ),
            cancellation
        );
    }

    public async Task Erase(Command command, CancellationToken cancellation)
    {
        if (await LoadCurrent(cancellation) is { State.Items.IsEmpty: false })
        {
            await RecordAndStoreTexts(command, _ => [], (it, _) => it.EraseAll(clock.Now()), cancellation);
        }
    }

    /// <summary>The recommendations with their texts.</summary>
    public static async Task<RecommendationsView> BuildView(
        IEventStore store,
        string stream,
        UpdateId id,
        long version,
        ReportRecommendations recommendations,
        CancellationToken cancellation
    )
    {
        var texts = await store.ReadTexts(
            stream,
            [.. recommendations.Items.SelectMany(it => it.Entries).Select(it => it.Hash).OfType<string>().Distinct()],
            cancellation
        );
        return new(id, version, recommendations.Owner, [.. recommendations.Items.Select(ViewOf)]);

        RecommendationView ViewOf(Recommendation item) =>
            new(item.Number, item.Service, ServiceNameOf(item), [.. item.Entries.Select(EntryOf)]);

        RecommendationEntry EntryOf(RecommendationHistoryEntry entry) =>
            new(entry.Step, entry.At, entry.By, TextOf(entry), entry.Answer, entry.Again);

        string? ServiceNameOf(Recommendation item) =>
            item.Service is null && Body(item.LastWrittenEntry)?.Split('\n')[0] is { Length: > 0 } name ? name : null;

        string? Body(RecommendationHistoryEntry entry) =>
            entry.Hash is { } hash ? texts.GetValueOrDefault(hash)?.Body : null;

        // The first line of what the centre writes is the name of the service.
        string? TextOf(RecommendationHistoryEntry entry)
        {
            var body = Body(entry);
            if (body is null || entry.Step != RecommendationStep.Written)
            {
                return body;
            }

            return body[(body.IndexOf('\n', StringComparison.Ordinal) + 1)..];
        }
    }

    /// <summary>
    /// The grain is not reentrant, so no other command comes between reading the list and writing it.
    /// </summary>
    private async Task<Outcome<RecommendationsView>> RewriteList(
        Command command,
        Func<ImmutableArray<WrittenRecommendation>, ImmutableArray<WrittenRecommendation>> change,
        CancellationToken cancellation
    )
    {
        var storedRecommendations = (await Get(command.By, cancellation)).Value?.Items ?? [];
        var items = storedRecommendations.Select(recommendation => new WrittenRecommendation(
            recommendation.Number,
            recommendation.Written.Text ?? "",
            recommendation.Service,
            recommendation.Name
        ));
        var conditional = command with { Expected = command.Expected ?? Journal.LastCommit.Version };
        return await ReplaceRecommendations(conditional, change([.. items]), cancellation);
    }

    private static ImmutableArray<StoredText> TextsToStore(
        ReportRecommendations recommendations,
        int number,
        RecommendationStep step,
        string text
    ) => recommendations.TextToStore(number, step, text) is { } storedText ? [storedText] : [];

    /// <summary>
    /// Records a decision with its texts, and erases those that it lists. Both are fixed before it, so they must still
    /// be right with it.
    /// </summary>
    private async Task<Outcome<RecommendationsView>> RecordAndStoreTexts(
        Command command,
        Func<ReportRecommendations, ImmutableArray<StoredText>> textsOf,
        Func<ReportRecommendations, ImmutableArray<StoredText>, Decision<RecommendationEvent>> decide,
        CancellationToken cancellation
    )
    {
        var outcome = await OptimisticWrite.RetryWhileOutdated(TryRecord);
        return await outcome.Then(it =>
            BuildView(store, Journal.Stream, Id, it.Version, it.State.AsSeenBy(command.By), cancellation)
        );

        async Task<WriteAttempt<Versioned<ReportRecommendations>>> TryRecord()
        {
            await Journal.WaitForCommitsInFlight(cancellation);
            var (before, version) = Journal.LastCommit;
            var texts = textsOf(before);
            var erased = decide(before, texts).Events is [.., RecommendationsRedacted redacted] ? redacted.Hashes : [];
            AppendExtras extras = new(
                texts,
                erased.IsEmpty ? [] : [ErasedTexts.EraseStatement(Journal.Stream, erased)]
            );
            var recorded = await Record(
                command,
                it => IsOutdated(it) ? CommonRefusals.StaleVersion(version) : decide(it, texts),
                extras,
                cancellation
            );
            return new(recorded, IsOutdated(Committed));

            bool IsOutdated(ReportRecommendations current) => !ReferenceEquals(current, before);
        }
    }

    private async Task<Outcome<ReportFacts>> ReadReportFacts(
        Caller by,
        ImmutableArray<OrganisationId> namedIds,
        CancellationToken cancellation
    )
    {
        var report = await GrainFactory.Update(Id).Get(by, cancellation);
        if (!report.Succeeded)
        {
            DeactivateSoonIfUnknown();
            return report.Refusal;
        }

        await Journal.WaitForCommitsInFlight(cancellation);
        ImmutableArray<OrganisationId> services =
        [
            .. Committed.Items.Select(it => it.Service).OfType<OrganisationId>().Distinct(),
        ];
        return new ReportFacts(
            report.Value.Owner,
            report.Value.State,
            report.Value.Content.Material is not null,
            report.Value is { State: UpdateState.Published, Content.Audience: Audience.Public },
            namedIds.IsEmpty ? [] : await GrainFactory.MemberQueries.ListUnknownIds(namedIds, cancellation),
            services.IsEmpty ? [] : await GrainFactory.UpdateQueries.ListCentresWithoutStaff(services, cancellation)
        );
    }
}
