using NetworkBackend.Centres;
using NetworkBackend.Offerings;
using NetworkBackend.OpeningHours;
using NetworkBackend.Weekly;

namespace NetworkBackend.Agendas;

/// <summary>Reduces centres and offerings to what the dates of others depend on, and back. Pure.</summary>
internal static class WatchedFactsConversion
{
    public static WatchedFacts FactsOf(CentreWithHours centre) =>
        new(
            centre.Id,
            TimesIfExceptionsExist(centre.Hours?.Week),
            centre.Profile.Place,
            centre.Profile.Region,
            centre.Address
        );

    public static WatchedFacts FactsOf(OfferingView offering)
    {
        WatchedFacts facts = new(offering.Owner, WithoutReasons(offering.Facts.Times))
        {
            Price = PriceComparison.KeepOnlyAmounts(offering.Facts.Price),
            IsForMembers = offering.Facts.MembersOf is [_, ..],
        };
        return facts.WithPlace(offering.Facts.Place);
    }

    /// <summary>
    /// The facts of an offering that no longer takes place. It keeps its price, so that a rise is noticed when it returns.
    /// A move waits until then too, but a withheld address does not.
    /// </summary>
    /// <param name="last">The facts that were last passed on.</param>
    /// <param name="place">Its place now; null if unknown.</param>
    public static WatchedFacts FactsWhileOff(WatchedFacts last, OfferingPlace? place)
    {
        var facts = last with { Times = WeeklyTimes.None };
        if (place is null)
        {
            return facts;
        }

        var hasMoved = place.ToWatchedPlace() != last.Place;
        return hasMoved && !place.IsAddressWithheld ? facts : facts.WithPlace(place);
    }

    public static CentreWithHours AsCentreWithHours(this WatchedFacts facts)
    {
        var contact = CentreContact.None with { Address = facts.Address };
        CentreProfile profile = new(
            CentreKind.Local,
            Name: "",
            Summary: null,
            facts.Town,
            facts.Region,
            Site: null,
            Departments: [],
            Values: [],
            Board: null,
            contact
        );
        return new(facts.Centre, profile, facts.Times is { } week ? new(week, Visits.WalkIn) : null);
    }

    public static OfferingView AsOffering(this WatchedFacts facts, OfferingId id)
    {
        OfferingPlace nowhere = new(Town: null, Venue: null, Address: null, Facilities: []);
        OfferingFacts bare = new(
            Kind: default,
            Texts: [],
            Topics: [],
            ForWhom: [],
            Languages: [],
            facts.Price,
            facts.Times!,
            Access: default,
            nowhere,
            FirstTime: null
        );
        return new(
            id,
            Version: 0,
            facts.Centre,
            OfferingState.Published,
            bare,
            Changed: default,
            Years: [],
            Counts: []
        );
    }

    /// <summary>Usual opening hours alone put no activity in doubt.</summary>
    private static WeeklyTimes? TimesIfExceptionsExist(WeeklyTimes? times) =>
        times is null || times.Exceptions.IsEmpty ? null : WithoutReasons(times);

    /// <summary>Reasons must stay erasable.</summary>
    private static WeeklyTimes WithoutReasons(WeeklyTimes times) =>
        times with
        {
            Exceptions = [.. times.Exceptions.Select(it => it with { Reason = null })],
        };
}
