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

    public static WatchedFacts FactsOf(OfferingView offering) =>
        new(offering.Owner, WithoutReasons(offering.Facts.Times))
        {
            Price = PriceComparison.KeepOnlyAmounts(offering.Facts.Price),
            IsForMembers = offering.Facts.MembersOf is [_, ..],
            Place = offering.Facts.Place.ToWatchedPlace(),
        };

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
