using NetworkBackend.Agendas;
using NetworkBackend.Offerings;

namespace NetworkBackend.ExternalCalendars;

/// <summary>What became of a link in a poll.</summary>
/// <param name="Link">The link afterwards; null if its item is released.</param>
/// <param name="Proposal">Its row in the preview; null for none.</param>
internal sealed record FollowedLink(string Item, CalendarLink? Link, CalendarProposal? Proposal);

/// <summary>Makes the changes that need no answer from staff, and finds those that do.</summary>
internal sealed class CalendarFollower(CalendarSender sender, CalendarContents contents)
{
    private static readonly ProgrammeComparison noDifference = new(Differences: [], HasSignUps: false);

    public async Task<List<FollowedLink>> FollowAll(IEnumerable<CalendarLink> links)
    {
        List<FollowedLink> followed = [];
        foreach (var link in links)
        {
            followed.Add(await Follow(link));
        }

        return followed;
    }

    /// <summary>Returns the new activity's link; null if it was refused, so that staff are asked.</summary>
    public async Task<CalendarLink?> Add(AddedDate date)
    {
        if (await sender.Get(date.Model) is not { Activity: { } model })
        {
            return null;
        }

        var reading = CalendarSender.WithNewItem(date.Reading);
        var added = await sender.AddLike(reading, model);
        return added.Succeeded ? reading.Link : null;
    }

    /// <summary>Completes the offers for existing items with what a tick would change.</summary>
    public async Task<List<CalendarProposal>> CompareAll(IEnumerable<CalendarProposal> offers)
    {
        List<CalendarProposal> compared = [];
        foreach (var offer in offers)
        {
            var item = offer.Row.Kind == CalendarRowKind.Existing ? await sender.Get(offer.Readings[0].Link) : null;
            compared.Add(item is null ? offer : offer.ComparedWith(item, await sender.Compare(offer.Readings[0])));
        }

        return compared;
    }

    private async Task<FollowedLink> Follow(CalendarLink link)
    {
        var reading = LinkReading.Of(link, contents);
        if (reading.Presence == LinkPresence.Over)
        {
            return new(link.Item, await FollowPast(reading), Proposal: null);
        }

        if (await sender.Get(link) is not { } item)
        {
            return new(link.Item, Link: null, Proposal: null);
        }

        reading = reading.Observing(item);
        return reading.Presence switch
        {
            LinkPresence.Present => await FollowPresent(reading, item),
            LinkPresence.PartlyPrivate when IsRepublished(link, item) => await Follow(
                reading.WithoutPrivateSeries(contents)
            ),
            LinkPresence.Private or LinkPresence.PartlyPrivate => await FollowPrivate(reading, item),
            _ => await FollowAbsent(reading, item),
        };
    }

    /// <summary>True if staff have published an offering that its calendar had hidden.</summary>
    private static bool IsRepublished(CalendarLink link, ProgrammeItem item) =>
        link.IsPrivate && item.Offering is { State: OfferingState.Published };

    /// <summary>A past activity changes no more, but it returns if its entry is public again.</summary>
    private async Task<CalendarLink> FollowPast(LinkReading reading)
    {
        var link = reading.Link;
        if (!link.IsPrivate || !reading.IsPastEntryPublic(contents))
        {
            return link;
        }

        await sender.SetUnconfirmed(link, isUnconfirmed: false);
        return await Reveal(link);
    }

    private async Task<FollowedLink> FollowPresent(LinkReading reading, ProgrammeItem item)
    {
        // A restore hides the item again, but not with its link's note of that.
        if (reading.Link.IsPrivate || item.IsHidden)
        {
            reading = reading with { Link = await Reveal(reading.Link) };
        }

        var followed = await sender.Follow(reading);
        if (!followed.Succeeded)
        {
            await sender.SetUnconfirmed(reading.Link, isUnconfirmed: true);
        }
        else if (followed.Value.Result == ReconcileResult.Changed)
        {
            item = await sender.Get(reading.Link) ?? item;
            reading = reading.Observing(item);
        }

        var isSettled = followed.Value is { Waiting.IsEmpty: true } && !reading.UnansweredTexts.Any();
        if (!isSettled)
        {
            return await ProposeToStaff(reading, item);
        }

        var row = reading.Link.Keys.IsEmpty ? null : CalendarProposal.ForLink(reading, item, noDifference);
        return new(item.Id, reading.Followed().Link, row);
    }

    /// <summary>
    /// Takes the item off the site. If people expect it, if it was held, or if a part of its series is still public, it
    /// is only hidden until staff end it.
    /// </summary>
    private async Task<FollowedLink> FollowPrivate(LinkReading reading, ProgrammeItem item)
    {
        var link = reading.Link;
        if (await MayWithdraw(reading) && await sender.Withdraw(link, item))
        {
            // What was held keeps its listing through a withdrawal, and so do an offering's dates with seats.
            await sender.SetPrivate(link, isPrivate: true);
            return new(item.Id, Link: null, Proposal: null);
        }

        if (!link.IsPrivate)
        {
            var isHidden = await sender.SetPrivate(link, isPrivate: true);
            reading = reading with { Link = link with { IsPrivate = isHidden, IsKept = false } };
        }
        else if (IsRepublished(link, item))
        {
            // Its dates with seats return too.
            await sender.SetPrivate(link, isPrivate: false);
        }

        return await FollowAbsent(reading, item);
    }

    private async Task<bool> MayWithdraw(LinkReading reading)
    {
        var link = reading.Link;
        if (link.IsOff || link.IsPrivate || reading.Presence == LinkPresence.PartlyPrivate)
        {
            return link.IsOff;
        }

        var comparison = await sender.Compare(reading);
        return !comparison.HasSignUps || link.IsOver(contents.Today);
    }

    private async Task<CalendarLink> Reveal(CalendarLink link) =>
        await sender.SetPrivate(link, isPrivate: false) ? link with { IsPrivate = false } : link;

    /// <summary>Absence cancels nothing.</summary>
    private async Task<FollowedLink> FollowAbsent(LinkReading reading, ProgrammeItem item)
    {
        var link = reading.Link;
        if (!link.IsKept && !link.IsOff)
        {
            await sender.SetUnconfirmed(link, isUnconfirmed: true);
        }

        return await ProposeToStaff(reading, item);
    }

    private async Task<FollowedLink> ProposeToStaff(LinkReading reading, ProgrammeItem item)
    {
        var comparison = await sender.Compare(reading.Answered(isTicked: true));
        return new(item.Id, reading.Link, CalendarProposal.ForLink(reading, item, comparison));
    }
}
