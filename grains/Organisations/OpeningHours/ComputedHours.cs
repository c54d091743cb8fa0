using NetworkBackend.Centres;

namespace NetworkBackend.OpeningHours;

/// <summary>Shows opening hours in the contact details of centres that have no text of their own there.</summary>
internal static class ComputedHours
{
    /// <summary>
    /// The same centre with its opening hours as one line, from <see cref="IOpeningHoursQueries.ListSummaries"/>.
    /// </summary>
    public static CentreView WithComputedHours(this CentreView centre, ImmutableArray<HoursLine> hours)
    {
        var contact = centre.Profile.Contact ?? CentreContact.None;
        var hasOwnText = contact.OpeningHours is { Length: > 0 };
        if (hasOwnText || hours.FirstOrDefault(it => it.Centre == centre.Id) is not { } computed)
        {
            return centre;
        }

        contact = contact with { OpeningHours = computed.Text };
        return centre with { Profile = centre.Profile with { Contact = contact } };
    }
}
