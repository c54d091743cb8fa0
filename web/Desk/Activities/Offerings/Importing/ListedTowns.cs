using NetworkBackend.Lists.Rows;
using NetworkBackend.OpeningHours;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Offerings.Importing;

/// <summary>Asks the register of places about the texts of a list that may name a town.</summary>
internal static class ListedTowns
{
    private const int AtOnce = 8;

    /// <summary>
    /// The answers for the texts that are towns. Each text is a call to a grain; a row has only a few.
    /// </summary>
    public static async Task<Dictionary<string, KnownTown>> LookUpTowns(
        IGrainFactory grains,
        DeskRequest request,
        IEnumerable<string> texts,
        CancellationToken cancellation
    )
    {
        Task<OpeningStatusesNearPlace?> Ask(string text) =>
            grains.OpeningHoursQueries.ListNearPlace(text, request.Context.Site.Now, cancellation);
        int? Distance(OpeningStatusesNearPlace? from) =>
            from?.Doors.FirstOrDefault(it => it.Centre == request.Organisation)?.Distance;

        Dictionary<string, KnownTown> towns = new(StringComparer.OrdinalIgnoreCase);
        foreach (var some in texts.Distinct(StringComparer.OrdinalIgnoreCase).Chunk(AtOnce))
        {
            // The register also guesses: "Kafeen" is no town.
            foreach (
                var (text, doors) in some.Zip(await Task.WhenAll(some.Select(Ask)))
                    .Where(it => it.Second is { IsGuess: false })
            )
            {
                KnownTown town = new([doors!.Name, .. doors.Others], Distance(doors));
                var distances = (await Task.WhenAll(doors.Others.Select(Ask))).Prepend(doors).Select(Distance);
                towns[text] =
                    doors.Others.IsEmpty || town.KilometresToCentre is null
                        ? town
                        : town with
                        {
                            NearestNamesake = town.Names.Zip(distances).MinBy(it => it.Second).First,
                        };
            }
        }

        return towns;
    }
}
