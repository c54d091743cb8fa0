using NetworkBackend.Agendas;
using NetworkBackend.Lists.Rows;
using NetworkBackend.Offerings;

namespace NetworkBackend.Lists.Matching;

/// <summary>Says how weekly rows want a group to be.</summary>
internal static class WantedGroups
{
    public static WantedOffering ForNew(ListMatch match)
    {
        var facts = match.FirstRow.Facts!;
        var text = facts.Texts[0];
        var times = match.Times;
        return new()
        {
            Title = text.Title,
            Description = text.Body,
            Language = text.Language,
            Kind = facts.Kind,
            Times = times.Times,
            Period = (times.From ?? times.Until) is null ? null : new(times.From, times.Until),
            Place = ToWantedPlace(facts.Place),
            Price = facts.Price ?? "",
            Access = facts.Access,
            ForWhom = facts.ForWhom,
        };
    }

    /// <summary>
    /// Has only what the rows say, and what differs. If one row agrees with the group, the others change nothing: a
    /// group has one room, also if its days have several.
    /// </summary>
    /// <param name="timesFrom">The day from which staff want new times to apply.</param>
    public static WantedOffering ForExisting(ListMatch match, DateOnly timesFrom)
    {
        var group = match.Group!;
        var stored = group.Facts;
        if (match.FirstRow.Date is not null)
        {
            return new();
        }

        OfferingFacts? FindDiffering(Func<ImportedRow, bool> isSaid, Func<ImportedRow, bool> isSame)
        {
            ImportedRow[] rows = [.. match.Rows.Where(isSaid)];
            return rows.Any(isSame) ? null : rows.FirstOrDefault()?.Facts;
        }

        var place = FindDiffering(it => it.HasPlace, it => RowComparison.HasSamePlace(it, group));
        var price = FindDiffering(it => it.HasPrice, it => RowComparison.HasSamePrice(it, stored.Price));
        var access = FindDiffering(it => it.HasAccess, it => it.Facts!.Access == stored.Access);
        var audience = FindDiffering(
            it => it.HasAudience,
            it => it.Facts!.ForWhom.ToHashSet().SetEquals(stored.ForWhom)
        );
        var description = FindDiffering(
            it => it.Facts!.Texts[0].Body.Length > 0,
            row => stored.Texts.Any(it => RowComparison.HasSameDescription(row, it.Body))
        );
        return WithNewTimes(match, timesFrom) with
        {
            Place = place is null ? null : ToWantedPlace(WithoutWithheldStreet(place.Place, stored.Place)),
            Price = price is null ? null : price.Price ?? "",
            Access = access?.Access,
            ForWhom = audience?.ForWhom,
            Description = description?.Texts[0].Body,
        };
    }

    /// <summary>
    /// The day from which new times apply unless staff choose one. Correcting a change that is planned must not bring it
    /// forward.
    /// </summary>
    public static DateOnly SuggestFirstDay(IEnumerable<ListMatch> matches, DateOnly today)
    {
        var planned = matches
            .Where(it => it.Group is not null && ForExisting(it, today).Times is not null)
            .Select(it => WeeklySlots.Latest(it.Group!.Facts.Times).From)
            .Where(it => it > today);
        return planned.Min() ?? today;
    }

    /// <summary>True if the group has a last day, and its rows have none. A later first day then continues it.</summary>
    public static bool RunsOut(ListMatch match) =>
        match is { Group: { } group, FirstRow: { Date: null, HasTimes: true } }
        && match.Times.Until is null
        && WeeklySlots.LastDayOf(group.Facts.Times) is not null;

    /// <summary>Wants nothing if the group has the rows' times, or will get them.</summary>
    private static WantedOffering WithNewTimes(ListMatch match, DateOnly timesFrom)
    {
        if (!match.Rows.All(it => it.HasTimes))
        {
            return new();
        }

        var listed = match.Times;
        var stored = WeeklySlots.Latest(match.Group!.Facts.Times);
        var firstDay = listed.From > timesFrom ? listed.From.Value : timesFrom;

        // A list without a last day keeps this term's, and goes on after last term's.
        var lastDay = listed.Until ?? (stored.Until < firstDay ? null : stored.Until);
        var hasOtherStart = stored.From > timesFrom && listed.From > timesFrom && listed.From != stored.From;
        var hasSameSlots = WeeklySlots.Of(listed).SetEquals(WeeklySlots.Of(stored));
        if (hasSameSlots && lastDay == stored.Until && !hasOtherStart)
        {
            return new();
        }

        var keepsPeriod = (listed.From ?? listed.Until) is null;
        return new()
        {
            Times = listed.Times,
            Period = keepsPeriod ? null : new(listed.From ?? match.Group.Facts.Times.From, lastDay),
            TimesFrom = firstDay,
        };
    }

    /// <summary>A withheld address must not become public as the name of the venue.</summary>
    private static OfferingPlace WithoutWithheldStreet(OfferingPlace listed, OfferingPlace stored)
    {
        var withholdsAddress = stored is { Town: not null, Address: null };
        var mayNameStreet = listed.Venue is { } venue && RowPlaceResolver.MayBeStreetAddress(venue);
        return withholdsAddress && mayNameStreet ? listed with { Venue = null } : listed;
    }

    private static WantedPlace ToWantedPlace(OfferingPlace place) =>
        new(place.Town, place.Venue, place.Address, place.Location);
}
