using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Members;
using NetworkBackend.Networks;
using NetworkBackend.Recommendations;
using NetworkBackend.Updates;

namespace NetworkBackend.Silo.Demo;

/// <summary>Creates the demo network's updates, in two steps: only publishing has to happen in order.</summary>
internal sealed class DemoUpdates(IGrainFactory grains, DemoPictures pictures, DemoFiles files, TimeProvider clock)
{
    public DateTimeOffset PublicationTimeOf(DemoFile.Update update) =>
        update.Published ?? DemoDates.MorningDaysAgo(clock.GetUtcNow(), update.DaysAgo);

    /// <summary>
    /// Drafts all updates. Those of one centre take turns, because they can share a picture or a file.
    /// </summary>
    public Task DraftUpdates(DemoFile demo, string folder, CancellationToken cancellation) =>
        Task.WhenAll(
            demo.Updates.GroupBy(it => it.Owner)
                .Select(async ofCentre =>
                {
                    foreach (var update in ofCentre)
                    {
                        await DraftUpdates(demo, update, folder, cancellation);
                    }
                })
        );

    public async Task PublishWithRecommendations(DemoFile.Update update, CancellationToken cancellation)
    {
        var id = IdOf(update);
        DemoSteps.ThrowIfRefused(
            await grains.Update(id).Publish(DemoSteps.CommandFor("publish", id.Value), cancellation)
        );
        await WriteRecommendations(id, update.Recommendations ?? [], cancellation);
    }

    private static UpdateId IdOf(DemoFile.Update update) =>
        new($"upd-{Digest.Of($"{update.Owner}\n{update.Title}", 20)}");

    private async Task DraftUpdates(
        DemoFile demo,
        DemoFile.Update update,
        string folder,
        CancellationToken cancellation
    )
    {
        var id = IdOf(update);
        var owner = new OrganisationId(update.Owner);
        UpdateContent content = new(
            demo.TextsWithExampleNotice(
                update.Owner,
                new(update.Language, update.Title, update.Summary),
                update.English
            ),
            [.. update.Topics ?? []],
            [.. update.Tags ?? []],
            [.. (update.Networks ?? []).Select(it => new NetworkId(it))],
            Picture: await pictures.StorePicture(owner, update.Picture, Path.Combine(folder, "pictures"), cancellation)
        )
        {
            Material = update.Material is { } kind ? new(kind, [.. update.ForWhom ?? []]) : null,
        };
        var accepting = DemoSteps.ToOrganisationIds(update.JointWith);
        UpdateDraft draft = new(
            owner,
            content,
            [.. accepting, .. DemoSteps.ToOrganisationIds(update.Invited)],
            PublicationTimeOf(update)
        )
        {
            Files = await files.StoreFiles(owner, update.Files ?? [], Path.Combine(folder, "files"), cancellation),
        };
        var grain = grains.Update(id);
        DemoSteps.ThrowIfRefused(await grain.CreateDraft(DemoSteps.CommandFor("draft", id.Value), draft, cancellation));
        foreach (var centre in accepting)
        {
            var command = DemoSteps.CommandFor("answer", $"{id}/{centre}");
            DemoSteps.ThrowIfRefused(
                await grain.AnswerInvitation(command, new(centre, ConsentAnswer.Accept), cancellation)
            );
        }
    }

    private async Task WriteRecommendations(
        UpdateId report,
        IReadOnlyList<DemoFile.Recommendation> allRecommendations,
        CancellationToken cancellation
    )
    {
        if (allRecommendations.Count == 0)
        {
            return;
        }

        var grain = grains.Recommendations(report);
        DemoSteps.ThrowIfRefused(
            await grain.ReplaceRecommendations(
                DemoSteps.CommandFor("recommend", report.Value),
                [
                    .. allRecommendations.Select(it => new WrittenRecommendation(
                        Number: null,
                        it.Text,
                        Service: null,
                        it.Service
                    )),
                ],
                cancellation
            )
        );
        foreach (var (i, recommendation) in allRecommendations.Index().Where(it => it.Item.Answer is not null))
        {
            DateOnly? again = recommendation.DaysAhead is { } days ? Oslo.DayOf(clock.GetUtcNow()).AddDays(days) : null;
            DemoSteps.ThrowIfRefused(
                await grain.RecordAnswer(
                    DemoSteps.CommandFor("answer-recommendation", $"{report}/{i + 1}"),
                    i + 1,
                    new(recommendation.Answer!.Value, recommendation.Said!, again),
                    false,
                    cancellation
                )
            );
        }
    }
}
