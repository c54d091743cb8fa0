using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Offerings;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.ExternalCalendars;

/// <summary>Sends what a calendar wants to a centre's offerings and activities.</summary>
/// <remarks>
/// Nothing can be cancelled, and each command has a new id: they all say a state, so repeating is harmless.
/// </remarks>
internal sealed class CalendarSender(IGrainFactory grains, OrganisationId centre, Caller by)
{
    private const string PrivateReason = "Dette er tatt av programmet.";
    private const int IdLength = 24;
    private const int ActivitiesAtOnce = 100;

    private readonly Reconciliation _unasked = new(centre, ProgrammeSender.Calendar);

    public static Command NewCommand(Caller caller) => new(caller, $"calendar:{Guid.NewGuid():N}", "");

    /// <summary>
    /// The reading with an id for a new item. After a crash, that item is offered as an existing one.
    /// </summary>
    public static LinkReading WithNewItem(LinkReading reading)
    {
        var prefix = reading.Link.Shape == EntryShape.Weekly ? "off" : "act";
        return reading with
        {
            Link = reading.Link with { Item = $"{prefix}-{Digest.Of($"{Guid.NewGuid()}", IdLength)}" },
        };
    }

    /// <summary>Returns null if the item does not exist.</summary>
    public async Task<ProgrammeItem?> Get(CalendarLink link)
    {
        if (link.Shape == EntryShape.Weekly)
        {
            var offering = await Offering(link).Get(by, CancellationToken.None);
            return offering.Succeeded ? ProgrammeItem.Of(offering.Value) : null;
        }

        var activity = await Activity(link).Get(by, CancellationToken.None);
        return activity.Succeeded ? ProgrammeItem.Of(activity.Value) : null;
    }

    /// <summary>
    /// Times that the item would refuse count as a change, so that staff see them and hear the reason.
    /// </summary>
    public async Task<ProgrammeComparison> Compare(LinkReading reading)
    {
        // What returns after a tick can change its times too.
        var reconciliation = _unasked with { Ticked = [ProgrammeField.State] };
        var link = reading.Link;
        Outcome<ProgrammeComparison> comparison;
        if (link.Shape == EntryShape.Weekly)
        {
            var wanted = WantedItems.ToOffering(reading, TickedTexts.None);
            comparison = await Offering(link).PreviewReconciliation(by, reconciliation, wanted, CancellationToken.None);
        }
        else
        {
            var wanted = WantedItems.ToActivity(reading, TickedTexts.None);
            comparison = await Activity(link).PreviewReconciliation(by, reconciliation, wanted, CancellationToken.None);
        }

        return comparison.Value ?? new([new(ProgrammeField.Times, IsNew: true, CanChange: true)], HasSignUps: false);
    }

    /// <summary>Sends the times, which follow by themselves unless somebody has signed up.</summary>
    public Task<Outcome<Reconciled>> Follow(LinkReading reading) =>
        Send(reading, _unasked with { IsUnconfirmed = reading.UnansweredTexts.Any() }, TickedTexts.None);

    /// <summary>Changes the ticked fields, or creates the item.</summary>
    public Task<Outcome<Reconciled>> Answer(
        LinkReading reading,
        ImmutableArray<ProgrammeField> ticked,
        TickedTexts texts
    ) => Send(reading, _unasked with { Ticked = ticked }, texts);

    public Task<Outcome<Reconciled>> AddLike(LinkReading reading, ActivityView model) =>
        Send(reading.Link, _unasked, WantedItems.ToActivityLike(model, reading.Date!));

    /// <summary>Says whether the item's dates ask visitors to ring first, and changes nothing else.</summary>
    public Task<Outcome<Reconciled>> SetUnconfirmed(CalendarLink link, bool isUnconfirmed)
    {
        var reconciliation = _unasked with { IsUnconfirmed = isUnconfirmed };
        return link.Shape == EntryShape.Weekly
            ? Send(link, reconciliation, new WantedOffering())
            : Send(link, reconciliation, new WantedActivity());
    }

    public Task<Outcome<Reconciled>> End(CalendarLink link)
    {
        var reconciliation = _unasked with { Ticked = [ProgrammeField.State] };
        return link.Shape == EntryShape.Weekly
            ? Send(link, reconciliation, new WantedOffering { State = WantedState.Ended })
            : Send(link, reconciliation, new WantedActivity { State = WantedState.Ended });
    }

    /// <summary>
    /// Takes the item of a private entry off the site, and erases its title and place. What staff have written
    /// themselves stays. Returns false if the title could not be erased.
    /// </summary>
    public async Task<bool> Withdraw(CalendarLink link, ProgrammeItem item)
    {
        var refusal = item.Offering is { } offering
            ? await WithdrawOffering(link, offering)
            : await WithdrawActivity(link);
        return refusal is null && await Get(link) is { Facts.Title: ErasedTexts.Untitled };
    }

    /// <summary>Takes an item out of all public lists, or puts it back. An offering takes its dates with seats along.</summary>
    /// <returns>False if the item has refused.</returns>
    public async Task<bool> SetPrivate(CalendarLink link, bool isPrivate)
    {
        if (link.Shape != EntryShape.Weekly)
        {
            return await Activity(link).SetPrivate(NewCommand(by), isPrivate, CancellationToken.None) is null;
        }

        // An activity refuses only if the centre is merely invited to it.
        foreach (var id in await ListActivitiesOf(new OfferingId(link.Item)))
        {
            await grains.Activity(id).SetPrivate(NewCommand(by), isPrivate, CancellationToken.None);
        }

        return await Offering(link).SetPrivate(NewCommand(by), isPrivate, CancellationToken.None) is null;
    }

    private async Task<List<ActivityId>> ListActivitiesOf(OfferingId offering)
    {
        ActivityFilter filter = new(centre, Network: null, Kind: null, State: null, From: null, To: null)
        {
            Offering = offering,
        };
        List<ActivityId> ids = [];
        ActivityCursor? cursor = null;
        do
        {
            var page = await grains.ActivityQueries.List(by, filter, cursor, ActivitiesAtOnce, CancellationToken.None);
            ids.AddRange(page.Select(it => it.Id));
            cursor = page.Length == ActivitiesAtOnce ? new(page[^1].Dated, page[^1].Id) : null;
        } while (cursor is not null);

        return ids;
    }

    private async Task<Refusal?> WithdrawOffering(CalendarLink link, OfferingView offering)
    {
        if (offering.State == OfferingState.Ended)
        {
            var isErased = offering.Facts.Texts[0].Title == ErasedTexts.Untitled;
            return isErased
                ? null
                : (await Offering(link).Redact(NewCommand(by), PrivateReason, CancellationToken.None)).Refusal;
        }

        var place = offering.Facts.Place;
        WantedOffering wanted = new()
        {
            Title = ErasedTexts.Untitled,
            Place = new(place.Town, Venue: null, place.Address, place.Location),
            Dates = [],
            State = WantedState.Ended,
        };
        var ended = await Send(link, _unasked with { Ticked = [.. Enum.GetValues<ProgrammeField>()] }, wanted);
        return ended.Refusal;
    }

    private async Task<Refusal?> WithdrawActivity(CalendarLink link)
    {
        WantedActivity wanted = new()
        {
            Title = ErasedTexts.Untitled,
            Place = "",
            Location = Location.At(centre),
            IsUnlisted = true,
            State = WantedState.Ended,
            Reason = PrivateReason,
            ReasonIsPublic = true,
        };
        var ended = await Send(link, _unasked with { Ticked = [.. Enum.GetValues<ProgrammeField>()] }, wanted);
        if (!ended.Succeeded || await Get(link) is not { Facts.Title: ErasedTexts.Untitled })
        {
            return ended.Refusal;
        }

        var erased = await Activity(link).RedactEarlierTexts(NewCommand(by), PrivateReason, CancellationToken.None);
        return erased.Refusal;
    }

    private Task<Outcome<Reconciled>> Send(LinkReading reading, Reconciliation reconciliation, TickedTexts texts) =>
        reading.Link.Shape == EntryShape.Weekly
            ? Send(reading.Link, reconciliation, WantedItems.ToOffering(reading, texts))
            : Send(reading.Link, reconciliation, WantedItems.ToActivity(reading, texts));

    private Task<Outcome<Reconciled>> Send(CalendarLink link, Reconciliation reconciliation, WantedOffering wanted) =>
        Offering(link).Reconcile(NewCommand(by), reconciliation, wanted, CancellationToken.None);

    private Task<Outcome<Reconciled>> Send(CalendarLink link, Reconciliation reconciliation, WantedActivity wanted) =>
        Activity(link).Reconcile(NewCommand(by), reconciliation, wanted, CancellationToken.None);

    private IOfferingGrain Offering(CalendarLink link) => grains.Offering(new OfferingId(link.Item));

    private IActivityGrain Activity(CalendarLink link) => grains.Activity(new ActivityId(link.Item));
}
