using NetworkBackend.Activities;
using NetworkBackend.Minutes;
using NetworkBackend.Updates;

namespace NetworkBackend.Web.Activities;

/// <summary>Reads the parts of an activity's report, for its public page and for the desk.</summary>
internal static class ReportContents
{
    private const int MaxUpdates = 20;

    /// <summary>Each question, followed by the notes of its tables.</summary>
    public static async Task<ImmutableArray<PartView>> ReadGroupWork(
        this IMinutesGrain proceedings,
        Caller by,
        CancellationToken cancellation
    )
    {
        var parts = await proceedings.ListGroupWork(by, cancellation);
        List<PartView?> texts = [];
        foreach (var part in parts.Succeeded ? parts.Value : [])
        {
            var text = await proceedings.GetPart(by, part.Id, version: null, cancellation);
            texts.Add(text.Value);
        }

        return [.. texts.OfType<PartView>()];
    }

    /// <summary>The organisers' public updates that were made from the report. Anybody else can quote it too.</summary>
    public static async Task<ImmutableArray<UpdateSummary>> ReadNewsMadeFrom(
        this IUpdateQueries updates,
        ActivityView activity,
        CancellationToken cancellation
    )
    {
        var filter = UpdateFilter.Published with { MadeFrom = activity.Id };
        var summaries = await updates.List(Caller.Public, filter, before: null, MaxUpdates, cancellation);
        var organisers = activity
            .OrganisersAndMembers()
            .Where(it => it.Consent is ConsentState.Owner or ConsentState.Accepted)
            .Select(it => it.Id)
            .ToHashSet();
        return [.. summaries.Where(it => organisers.Contains(it.Update.Owner) && !it.Texts.IsEmpty)];
    }
}
