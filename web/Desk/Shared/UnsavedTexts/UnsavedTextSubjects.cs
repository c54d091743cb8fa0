using NetworkBackend.Consultations;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.UnsavedTexts;

/// <summary>
/// Finds the consultations that unsaved texts are for. Their titles are not stored with the texts, because they can be
/// corrected or erased.
/// </summary>
internal static class UnsavedTextSubjects
{
    /// <summary>The titles by the texts' pages. A consultation that the caller can no longer read has none.</summary>
    public static async Task<ImmutableDictionary<string, string>> Load(
        DeskRequest request,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var titles = ImmutableDictionary<string, string>.Empty;
        foreach (var page in request.Context.UnsavedFormTexts.TextsNotInBin.Select(it => it.Page).Distinct())
        {
            if (FindConsultationIn(page) is not { } id)
            {
                continue;
            }

            var found = await grains.Consultation(id).Get(request.By, cancellation);
            titles = found.Succeeded ? titles.Add(page, found.Value.Profile.Title) : titles;
        }

        return titles;
    }

    private static ConsultationId? FindConsultationIn(string page) =>
        page.Split('/') is [_, _, _, "svar", var item, ..] && ConsultationId.TryParse(item, provider: null, out var id)
            ? id
            : null;
}
