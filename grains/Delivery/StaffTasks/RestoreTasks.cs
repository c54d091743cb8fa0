using NetworkBackend.Restores;
using NetworkBackend.Updates;

namespace NetworkBackend.StaffTasks;

/// <summary>An organisation's tasks after a restore: at most one of each type.</summary>
internal static class RestoreTasks
{
    private const int MaxNamedTitles = 5;

    public static async Task<IEnumerable<StaffTask>> ListFor(
        IGrainFactory grains,
        Caller by,
        OrganisationId organisation,
        CancellationToken cancellation
    )
    {
        var notes = await grains.Restores.ListNotes(by, organisation, "nb", cancellation);
        if (notes.IsEmpty)
        {
            return [];
        }

        var english = (await grains.Restores.ListNotes(by, organisation, "en", cancellation)).ToLookup(it => it.Type);
        return notes
            .GroupBy(it => it.Type)
            .Select(it => new StaffTask(it.Key, Title(it)) { EnglishTitle = Title(english[it.Key]) });

        string Title(IEnumerable<RestoreNote> ofType)
        {
            var titles = ofType
                .Where(it => it.Activity is null || by.MayReadActivities())
                .Select(it => it.Title)
                .Distinct()
                .Order(StringComparer.Ordinal)
                .ToArray();
            var more = titles.Length > MaxNamedTitles ? $" (+{titles.Length - MaxNamedTitles})" : "";
            return string.Join("; ", titles.Take(MaxNamedTitles)) + more;
        }
    }
}
