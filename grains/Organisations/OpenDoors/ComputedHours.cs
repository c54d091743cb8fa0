using System.Collections.Immutable;
using NetworkBackend.Centres;

namespace NetworkBackend.OpenDoors;

/// <summary>Shows opening hours in the contact details of centres that have no text of their own there.</summary>
internal static class ComputedHours
{
    /// <summary>The same centre with its opening hours as one line, from <see cref="IDoorQueries.Summaries"/>.</summary>
    public static CentreView With(this CentreView centre, ImmutableArray<HoursLine> hours) =>
        centre.Profile.Contact?.OpeningHours is { Length: > 0 }
        || hours.FirstOrDefault(it => it.Centre == centre.Id) is not { } computed
            ? centre
            : centre with
            {
                Profile = centre.Profile with
                {
                    Contact = (centre.Profile.Contact ?? CentreContact.None) with { OpeningHours = computed.Text },
                },
            };
}
