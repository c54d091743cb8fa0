using NetworkBackend.Agendas;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Updates;
using NetworkBackend.Weekly;
using static NetworkBackend.Agendas.WantedFields;

namespace NetworkBackend.Offerings;

/// <summary>The fields of a wanted offering, apart from its times, dates and state. Pure.</summary>
internal static class WantedOfferingFields
{
    public static OfferingFacts Defaults { get; } =
        new(
            OfferingKind.OpenGroup,
            Texts: [],
            Topics: [],
            ForWhom: [],
            Languages: [],
            Price: null,
            WeeklyTimes.None,
            OfferingAccess.WalkIn,
            new OfferingPlace(Town: null, Venue: null, Address: null, Facilities: []),
            FirstTime: null
        );

    public static ImmutableArray<WantedField<WantedOffering, OfferingFacts>> All { get; } =
    [
        new(ProgrammeField.Language, it => it.Language, WithLanguage),
        new(ProgrammeField.Title, it => it.Title, WithTitle),
        new(ProgrammeField.Description, it => it.Description, WithDescription),
        new(ProgrammeField.Translations, it => it.Translations, WithTranslations),
        new(ProgrammeField.Kind, it => it.Kind, (facts, wanted) => facts with { Kind = wanted.Kind!.Value }),
        new(ProgrammeField.Holidays, it => it.OnHolidays, WithHolidays),
        new(ProgrammeField.Place, it => it.Place is null ? null : new { it.Place, it.RevealsAddress }, WithPlace),
        new(ProgrammeField.Facilities, it => it.Facilities, WithFacilities),
        new(ProgrammeField.Price, it => it.Price, (facts, wanted) => facts with { Price = NullIfEmpty(wanted.Price) }),
        new(ProgrammeField.Access, it => it.Access, (facts, wanted) => facts with { Access = wanted.Access!.Value }),
        new(
            ProgrammeField.ForWhom,
            it => it.ForWhom,
            (facts, wanted) => facts with { ForWhom = KeepOrder(facts.ForWhom, wanted.ForWhom) }
        ),
        new(
            ProgrammeField.SpokenLanguages,
            it => it.SpokenLanguages,
            (facts, wanted) => facts with { Languages = KeepOrder(facts.Languages, wanted.SpokenLanguages) }
        ),
        new(
            ProgrammeField.FirstTime,
            it => it.FirstTime,
            (facts, wanted) => facts with { FirstTime = NullIfEmpty(wanted.FirstTime) }
        ),
        new(
            ProgrammeField.Topics,
            it => it.Topics,
            (facts, wanted) => facts with { Topics = KeepOrder(facts.Topics, wanted.Topics) }
        ),
        new(
            ProgrammeField.Tags,
            it => it.Tags,
            (facts, wanted) =>
                OfferingFactsFields.All.KeepOmitted(
                    facts with
                    {
                        Tags = KeepOrder(facts.Tags ?? [], wanted.Tags),
                    },
                    facts
                )
        ),
        new(
            ProgrammeField.Networks,
            it => it.ShownIn,
            (facts, wanted) => facts with { ShownIn = NullIfEmpty(KeepOrder(facts.ShownIn ?? [], wanted.ShownIn)) }
        ),
        new(
            ProgrammeField.Audience,
            it => it.MembersOf,
            (facts, wanted) =>
                facts with
                {
                    MembersOf = NullIfEmpty(KeepOrder(facts.MembersOf ?? [], wanted.MembersOf)),
                }
        ),
    ];

    /// <summary>True if the offering withholds its address, and so a part of the wanted place.</summary>
    public static bool WithholdsPartOfPlace(OfferingPlace stored, WantedOffering wanted)
    {
        var withholdsAddress = wanted.Place?.Address is { Length: > 0 } && WithholdsAddress(stored, wanted);
        return withholdsAddress || WithholdsVenue(stored, wanted) || WithholdsHouse(stored, wanted);
    }

    /// <summary>True if people get the stored address on contact, and the sender has not asked to change that.</summary>
    private static bool WithholdsAddress(OfferingPlace stored, WantedOffering wanted) =>
        stored.IsAddressWithheld && !wanted.RevealsAddress;

    private static bool WithholdsVenue(OfferingPlace stored, WantedOffering wanted) =>
        wanted.Place is { IsUnreviewed: true, Venue.Length: > 0 }
        && stored.Venue is null
        && WithholdsAddress(stored, wanted);

    private static bool WithholdsHouse(OfferingPlace stored, WantedOffering wanted) =>
        wanted.Place is { IsUnreviewed: true, Location.Kind: LocationKind.House }
        && wanted.Place.Location != stored.Location
        && WithholdsAddress(stored, wanted);

    /// <summary>The first text gets the language, unless the offering has a text in it.</summary>
    private static OfferingFacts WithLanguage(OfferingFacts facts, WantedOffering wanted) =>
        WithMainText(facts, wanted, it => it with { Language = wanted.Language! });

    private static OfferingFacts WithTitle(OfferingFacts facts, WantedOffering wanted) =>
        WithMainText(facts, wanted, it => it with { Title = wanted.Title! });

    private static OfferingFacts WithDescription(OfferingFacts facts, WantedOffering wanted) =>
        WithMainText(facts, wanted, it => it with { Body = wanted.Description! });

    private static OfferingFacts WithMainText(
        OfferingFacts facts,
        WantedOffering wanted,
        Func<UpdateText, UpdateText> change
    )
    {
        ImmutableArray<UpdateText> texts = facts.Texts.IsEmpty ? [new("nb", Title: "", Body: "")] : facts.Texts;
        var main = texts.FirstOrDefault(it => it.Language == wanted.Language) ?? texts[0];
        return facts with { Texts = texts.Replace(main, change(main)) };
    }

    private static OfferingFacts WithTranslations(OfferingFacts facts, WantedOffering wanted)
    {
        var translations = wanted.Translations!.Value;
        var replaced = facts.Texts.Select(text =>
            translations.FirstOrDefault(it => it.Language == text.Language) ?? text
        );
        return facts with { Texts = [.. replaced.UnionBy(translations, it => it.Language)] };
    }

    private static OfferingFacts WithHolidays(OfferingFacts facts, WantedOffering wanted) =>
        facts with
        {
            Times = facts.Times with { OnHolidays = wanted.OnHolidays!.Value },
        };

    private static OfferingFacts WithFacilities(OfferingFacts facts, WantedOffering wanted) =>
        facts with
        {
            Place = facts.Place with { Facilities = KeepOrder(facts.Place.Facilities, wanted.Facilities) },
        };

    /// <summary>An address that people get on contact stays withheld, wherever the offering moves.</summary>
    private static OfferingFacts WithPlace(OfferingFacts facts, WantedOffering wanted)
    {
        var stored = facts.Place;
        var (town, venue, address, location) = wanted.Place!;
        if (wanted.Place.KeepsOmitted && town == stored.Town)
        {
            venue ??= stored.Venue;
            address ??= stored.Address;
        }

        if (WithholdsHouse(stored, wanted))
        {
            location = null;
        }

        var place = stored with
        {
            Town = NullIfEmpty(town),
            Venue = WithholdsVenue(stored, wanted) ? null : NullIfEmpty(venue),
            Address = WithholdsAddress(stored, wanted) ? null : NullIfEmpty(address),
        };

        // Naming the house of an address that stays moves nobody.
        var isSamePlace = place == stored && stored.Location is null;
        return isSamePlace ? facts : facts with { Place = place with { Location = location ?? stored.Location } };
    }
}
