using NetworkBackend.Agendas;
using NetworkBackend.Consultations;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Selections;

namespace NetworkBackend.Webhooks;

/// <summary>Says which resources a selection has now, by the queries that its feeds use.</summary>
internal sealed class SelectedResources(
    Selector selector,
    AgendaSelector agenda,
    SubmittedResponses responses,
    CurrentConsultations consultations,
    TimeProvider clock
) : ISingleton
{
    /// <summary>True if a change of this type of resource can change a list.</summary>
    public static bool IsAffectedByResource(SelectedList selected, string resource) =>
        resource switch
        {
            "update" => selected.List.Feed is not null,
            "offering" or "activity" => selected.List == PublicList.Agenda,
            "consultation" => selected.List == PublicList.Responses || selected.List == PublicList.Consultations,
            "centre" => selected.List == PublicList.Agenda || selected.Selection.IsByLocation,
            _ => false,
        };

    /// <summary>
    /// The items, and the centres whose changes can change the list. Updates are left out: they can be too many.
    /// </summary>
    public async Task<HashSet<(string Resource, string Id)>> ListResources(
        SelectedList selected,
        CancellationToken cancellation
    )
    {
        var (list, selection) = selected;
        if (list == PublicList.Agenda)
        {
            // Dates enter a rolling period without any change, so the changes of later ones matter too.
            var upcoming = await agenda.Select(
                AgendaSelection.ForFeed(selection with { Days = null }, Oslo.DayOf(clock.GetUtcNow())),
                cancellation
            );
            return [.. upcoming.SelectedResourceIds()];
        }

        if (list == PublicList.Consultations)
        {
            var open = await consultations.ListSelected(selection, after: null, cancellation);
            return [.. open.Select(it => ("consultation", it.Consultation.Id.Value))];
        }

        var submitted =
            list == PublicList.Responses
                ? await responses.ListSelected(selection, before: null, cancellation).ToListAsync(cancellation)
                : [];
        var located = await selector.LocationCriteria(selection, cancellation);
        return
        [
            .. submitted.Select(it => ("consultation", it.Consultation.Value)),
            .. located.SelectMany(it => it.LabelValues).Select(it => ("centre", it)),
        ];
    }
}
