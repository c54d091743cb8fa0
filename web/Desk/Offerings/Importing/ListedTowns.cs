using NetworkBackend.Lists.Rows;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Offerings.Importing;

/// <summary>Asks the register of places about the texts of a list that may name a town.</summary>
internal static class ListedTowns
{
    /// <summary>Each text is a call to a grain. A place in a row gives up to four of them.</summary>
    public const int Most = 1000;

    private const int AtOnce = 8;

    /// <summary>The answers for the texts that are towns; null if there are more than <see cref="Most"/> texts.</summary>
    public static async Task<Dictionary<string, KnownTown>?> Find(
        IGrainFactory grains, DeskRequest request, IEnumerable<string> texts, CancellationToken cancellation)
    {
        string[] distinct = [.. texts.Distinct(StringComparer.OrdinalIgnoreCase)];
        if (distinct.Length > Most)
        {
            return null;
        }

        Dictionary<string, KnownTown> towns = new(StringComparer.OrdinalIgnoreCase);
        foreach (var some in distinct.Chunk(AtOnce))
        {
            foreach (var (text, found) in some.Zip(await Task.WhenAll(some.Select(it => grains.DoorQueries.Near(it, request.At.Site.Now, cancellation)))))
            {
                // The register also guesses: "Kafeen" is no town.
                if (found is { IsGuess: false })
                {
                    towns[text] = new([found.Name, .. found.Others], found.Doors.FirstOrDefault(it => it.Centre == request.Organisation)?.Distance);
                }
            }
        }

        return towns;
    }
}
