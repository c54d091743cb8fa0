using NetworkBackend.Formats.OsloTime;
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

    private DateOnly Today => Oslo.DayOf(clock.GetUtcNow());

    public async Task<Outcome<RecommendationsView>> Get(Caller by, CancellationToken cancellation)
    {
        var report = await GrainFactory.Update(Id).Get(by, cancellation);
        if (ReportRecommendations.CheckCanRead(report) is { } refusal)
        {
            return refusal;
        }

        var (recommendations, version) = await Read(cancellation);
        if (recommendations.Items.IsEmpty)
        {
            return RecommendationRefusals.NotFound;
        }

        var visible = report.Value!.Full ? recommendations : recommendations.AsSeenBy(by);
        return await RecommendationViews.Load(store, Journal.Stream, Id, version, visible, cancellation);
    }

    public Task<Outcome<RecommendationsView>> ReplaceRecommendations(
        Command command,
        ImmutableArray<WrittenRecommendation> items,
        CancellationToken cancellation
    ) =>
        Execute(
            command,
            namedServices: [.. items.Select(it => it.Service).OfType<OrganisationId>().Distinct()],
            (recommendations, report) => recommendations.Write(command.By, report, items, clock.Now()),
            cancellation
        );

    public Task<Outcome<RecommendationsView>> SaveRecommendation(
        Command command,
        WrittenRecommendation item,
        CancellationToken cancellation
    )
    {
        return RewriteList(command, ReplaceOrAdd, cancellation);

        ImmutableArray<WrittenRecommendation> ReplaceOrAdd(ImmutableArray<WrittenRecommendation> items) =>
            items.FirstOrDefault(it => it.Number == item.Number) is { } old
                ? items.Replace(old, item)
                : items.Add(item);
    }

    public Task<Outcome<RecommendationsView>> RemoveRecommendation(
        Command command,
        int number,
        CancellationToken cancellation
    ) => RewriteList(command, items => items.RemoveAll(it => it.Number == number), cancellation);

    public Task<Outcome<RecommendationsView>> RecordAnswer(
        Command command,
        int number,
        RecommendationAnswer answer,
        bool erasesEarlier,
        CancellationToken cancellation
    ) =>
        Execute(
            command,
            namedServices: [],
            (it, report) => it.Answer(command.By, report, number, answer, erasesEarlier, clock.Now(), Today),
            cancellation
        );

    public Task<Outcome<RecommendationsView>> RecordFollowUp(
        Command command,
        int number,
        string text,
        DateOnly? again,
        bool erasesEarlier,
        CancellationToken cancellation
    ) =>
        Execute(
            command,
            namedServices: [],
            (it, report) => it.See(command.By, report, number, text, again, erasesEarlier, clock.Now(), Today),
            cancellation
        );

    public Task Erase(Command command, CancellationToken cancellation) =>
        Execute(command, it => it.EraseAll(clock.Now()), cancellation, CommandOptions.SkipsEmptyCommand);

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

    /// <summary>Carries out a command with the facts of the report, if the caller can see that.</summary>
    private async Task<Outcome<RecommendationsView>> Execute(
        Command command,
        ImmutableArray<OrganisationId> namedServices,
        Func<ReportRecommendations, ReportFacts, Decision<RecommendationEvent>> decide,
        CancellationToken cancellation
    )
    {
        var report = await LoadReportFacts(command.By, namedServices, cancellation);
        return report.Succeeded
            ? await Execute(command, it => decide(it, report.Value), BuildView, cancellation)
            : report.Refusal;
    }

    private Task<RecommendationsView> BuildView(
        Versioned<ReportRecommendations> current,
        Caller by,
        CancellationToken cancellation
    ) => RecommendationViews.Load(store, Journal.Stream, Id, current.Version, current.State.AsSeenBy(by), cancellation);

    private async Task<Outcome<ReportFacts>> LoadReportFacts(
        Caller by,
        ImmutableArray<OrganisationId> namedIds,
        CancellationToken cancellation
    )
    {
        var (recommendations, _) = await Read(cancellation);
        var report = await GrainFactory.Update(Id).Get(by, cancellation);
        if (!report.Succeeded)
        {
            return report.Refusal;
        }

        ImmutableArray<OrganisationId> services =
        [
            .. recommendations.Items.Select(it => it.Service).OfType<OrganisationId>().Distinct(),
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
