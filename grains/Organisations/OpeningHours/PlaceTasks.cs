using NetworkBackend.Centres;
using NetworkBackend.Places;
using NetworkBackend.StaffTasks;

namespace NetworkBackend.OpeningHours;

/// <summary>
/// Asks a centre for its postcode if what it wrote does not say where it is. Until then it has no distance, or that of
/// another place.
/// </summary>
internal static class PlaceTasks
{
    /// <summary>The same in Bokmål and Nynorsk, because it is also in e-mails.</summary>
    private const string Title = "Skriv postnummer i adressa";

    private const string EnglishTitle = "Add the postcode to the address";

    /// <summary>Nothing for a centre that has written neither town nor address, or that cannot be visited.</summary>
    public static IEnumerable<StaffTask> MissingPostcodeTasks(CentreProfile profile, CentreHours? hours)
    {
        var address = hours?.Address ?? profile.Contact?.Address;
        if (hours?.Visits == Visits.NoVisits || (profile.Place is null && address is null))
        {
            return [];
        }

        return PlaceLocator.FindCandidates(profile.Place, address, profile.Region).Length switch
        {
            0 => [new(TaskTypes.PlaceUnknown, Title) { EnglishTitle = EnglishTitle }],
            1 => [],
            _ => [new(TaskTypes.PlaceAmbiguous, Title) { EnglishTitle = EnglishTitle }],
        };
    }
}
