using NetworkBackend.Offerings;
using NetworkBackend.Updates;
using NetworkBackend.Web.Activities;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Offerings;

/// <summary>What pages say about an offering.</summary>
internal static class OfferingPresentation
{
    /// <summary>
    /// The path of its page. It names the centre, not the topic, because others may see it in the browser's history.
    /// </summary>
    public static string OfferingPathOf(this SiteContext at, OfferingView offering) =>
        at.Links.PathOf(offering.Id, at.NameOf(offering.Owner));

    /// <summary>
    /// The text in the language of the page, else a Norwegian one. If all were erased, its title says what it is.
    /// </summary>
    public static UpdateText TextInLanguage(this OfferingView offering, SiteWords words) =>
        offering.Facts.Texts.TextInLanguage(words) ?? new(words.Language, words.LabelOf(offering.Facts.Kind), "");

    public static UpdateText? TextInLanguage(this ImmutableArray<UpdateText> texts, SiteWords words) =>
        texts.FirstOrDefault(it => it.Language == words.Language)
        ?? texts.FirstOrDefault(it => it.Language is "nb" or "nn")
        ?? texts.FirstOrDefault();

    /// <summary>
    /// Where to go in one line: the centre and the town, or the venue if it is in another town than the centre. On the
    /// centre's own page its name would say nothing.
    /// </summary>
    public static string? DescribeLocation(this OfferingView offering, SiteContext at, OrganisationId? here = null)
    {
        var centre = at.NameOf(offering.Owner);
        var place = offering.Facts.Place;
        if (place.Town is not { } town)
        {
            var way = place.Venue ?? at.Words.OnlineOrByTelephone;
            return offering.Owner == here ? way : $"{centre}, {way}";
        }

        if (place.Location?.Centre is { } host && host != offering.Owner)
        {
            return at.DescribeCentreVenue(host, place.Venue);
        }

        var isAtHome = town.Equals(
            at.Centres.FirstOrDefault(other => other.Id == offering.Owner)?.Profile.Place,
            StringComparison.OrdinalIgnoreCase
        );
        if (!isAtHome && place.Venue is { } venue)
        {
            return $"{venue}, {town}";
        }

        if (offering.Owner == here)
        {
            return isAtHome ? place.Venue : town;
        }

        return centre.Contains(town, StringComparison.OrdinalIgnoreCase) ? centre : $"{centre}, {town}";
    }
}
