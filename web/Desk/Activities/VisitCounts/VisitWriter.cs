using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.VisitCounts;

/// <summary>Saves the numbers of visits that were edited in a form.</summary>
internal static class VisitWriter
{
    /// <summary>Returns why none was saved; null if all were.</summary>
    public static async Task<string?> Save(DeskRequest request, CancellationToken cancellation)
    {
        var words = request.Context.Words;
        var changes = VisitFields.ReadChanges(request);
        var visits = request.Context.Grains.VisitCounts(request.Organisation);
        var outcome = await visits.RecordCounts(request.CreateCommand(), changes, cancellation);
        if (outcome.Refusal is not { Kind: RefusalKind.Conflict, Elements: { } overtaken })
        {
            return outcome.Succeeded ? null : words.RefusalMessageFor(outcome.Refusal);
        }

        var tallies = overtaken.Select(it => changes[it].Tally).ToArray();
        var year = await visits.Get(request.By, tallies[0].First.Year, cancellation);
        var saved = tallies.Select(it => words.VisitsWereSavedMeanwhile(it, year.Value?.Find(it)));
        return string.Join(' ', saved.Append(words.SaveVisitsAgain));
    }
}
