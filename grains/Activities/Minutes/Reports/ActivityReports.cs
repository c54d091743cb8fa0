using NetworkBackend.Activities;
using NetworkBackend.Centres;
using NetworkBackend.Shared.Consents;

namespace NetworkBackend.Minutes.Reports;

/// <summary>Collects the results of an activity and renders the report.</summary>
internal sealed class ActivityReports(IGrainFactory grains, PartHistory history) : ISingleton
{
    public async Task<Outcome<ActivityFile>> Render(
        ActivityId id,
        Caller by,
        string stream,
        ActivityMinutes proceedings,
        ActivityFileFormat format,
        CancellationToken cancellation
    )
    {
        var found = await grains.Activity(id).GetWithScheduleHistory(by, cancellation);
        if (!found.Succeeded)
        {
            return found.Refusal;
        }

        var activity = found.Value;
        var results = await grains.Evaluation(id).GetResults(by, cancellation);
        var texts = proceedings.Parts.IsEmpty
            ? ImmutableDictionary<string, StoredText>.Empty
            : await history.LoadTexts(stream, proceedings.Parts, cancellation);
        OrganisationId[] organisers = [activity.Owner, .. activity.Organisers.AcceptedIds];
        ActivityReport report = new(
            activity,
            activity.ScheduleHistory,
            [.. proceedings.Parts.Select(it => ToPartWithBody(it, texts.GetValueOrDefault(it.Stored)))],
            proceedings.Agreed,
            results.Value,
            organisers,
            await grains.NamesByOrganisationId(
                [
                    .. organisers,
                    .. activity.Profile.Partners.Select(it => it.Id),
                    .. activity
                        .Programme.SelectMany(it => it.Speakers)
                        .Select(it => it.Organisation)
                        .OfType<OrganisationId>(),
                ],
                cancellation
            )
        );
        return await ActivityFiles.Render(report.Document, format, cancellation);
    }

    private static PartWithBody ToPartWithBody(MinutesPart part, StoredText? text) =>
        new(part.WithTitleIfMissing(text?.Title), text?.Body ?? "");
}
