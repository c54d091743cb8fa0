using NetworkBackend.Activities.Seating;

namespace NetworkBackend.Activities;

/// <summary>The organisations that have ever been able to read a registration, and so may have a copy.</summary>
/// <remarks>It follows the activity's states, so it does not matter how an organiser came or left.</remarks>
internal sealed class RegistrationReaders
{
    private readonly Dictionary<OrganisationId, Seats> _lastSeatsByOrganiser = [];
    private readonly Dictionary<RegistrationId, OrganisationId> _partnerByRegistration = [];

    public static async Task<RegistrationReaders> FromHistory(
        IAsyncEnumerable<(RecordedEvent Event, Activity After)> history
    )
    {
        RegistrationReaders readers = new();
        await foreach (var (recorded, activity) in history)
        {
            readers.Add(recorded, activity);
        }

        return readers;
    }

    /// <summary>The partners that register people themselves, and read only those.</summary>
    public static IEnumerable<OrganisationId> CoOrganisingPartnersOf(Activity activity) =>
        activity.Facts!.Profile.Partners.Where(it => it.Role == PartnerRole.CoOrganiser).Select(it => it.Id);

    public IEnumerable<OrganisationId> ListFor(RegistrationId registration)
    {
        var organisers = _lastSeatsByOrganiser
            .Where(it => it.Value.FindRegistration(registration) is not null)
            .Select(it => it.Key);
        return _partnerByRegistration.TryGetValue(registration, out var partner)
            ? organisers.Union([partner])
            : organisers;
    }

    private void Add(RecordedEvent recorded, Activity activity)
    {
        foreach (var organiser in activity.OwnerAndAcceptedCentres)
        {
            _lastSeatsByOrganiser[organiser] = activity.Seats;
        }

        var isByPartner = CoOrganisingPartnersOf(activity).Any(it => it.Value == recorded.Organisation);
        if (isByPartner && EventJson<ActivityEvent>.Read(recorded.Type, recorded.Payload) is Registered registered)
        {
            _partnerByRegistration[registered.Registration] = new(recorded.Organisation!);
        }
    }
}
