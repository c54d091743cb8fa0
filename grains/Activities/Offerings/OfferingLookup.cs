using NetworkBackend.Agendas;
using NetworkBackend.Centres;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Networks;
using NetworkBackend.OpeningHours;
using NetworkBackend.Shared.Deadlines;

namespace NetworkBackend.Offerings;

/// <summary>Reads what an offering's rules and view need from storage and from other grains.</summary>
internal sealed class OfferingLookup(
    IGrainFactory grains,
    IEventStore store,
    AgendaRows agenda,
    ClockWatch clockWatch,
    TimeProvider clock
) : ISingleton
{
    private DateOnly Today => Oslo.DayOf(clock.GetUtcNow());

    /// <summary>For the organisation that is to own a new offering.</summary>
    public async Task<Refusal?> CheckOwnerIsActiveCentre(OrganisationId owner, CancellationToken cancellation)
    {
        var notCentres = await grains.CentreQueries.ListUnknownIds([owner], cancellation);
        var isClosed = notCentres.IsEmpty && await grains.IsClosed(owner, cancellation);
        return Offering.CheckOwnerIsActiveCentre(new OfferingOwnerContext(IsCentre: notCentres.IsEmpty, isClosed));
    }

    /// <summary>For the owner of an existing offering, which is always a centre.</summary>
    public async Task<Refusal?> CheckOwnerIsOpen(Offering offering, CancellationToken cancellation)
    {
        var isClosed = offering.Facts is not null && await grains.IsClosed(offering.Owner, cancellation);
        return Offering.CheckOwnerIsActiveCentre(new OfferingOwnerContext(IsCentre: true, isClosed));
    }

    /// <summary>Validates facts, and fills in what was omitted.</summary>
    public async Task<Outcome<PreparedOffering>> PrepareFacts(Caller by, SentFacts sent, CancellationToken cancellation)
    {
        if (sent.Facts.CheckValid(Today) is { } refusal)
        {
            return refusal;
        }

        var context = await LoadContext(by, sent, cancellation);
        return Offering.ValidateAndCompleteFacts(sent.Facts, context, Oslo.DayOf(clockWatch.NowOrLastTrustedTime));
    }

    public async Task<bool> IsVisibleTo(Offering offering, Caller by, CancellationToken cancellation) =>
        offering.IsVisibleTo(by) || offering.IsVisibleTo(by, await IsInMembersOnlyAudience(offering, by, cancellation));

    /// <summary>The opening hours of the centre on whose premises it is; null if there are none.</summary>
    public async Task<CentreHours?> LoadVenueHours(Offering offering, CancellationToken cancellation)
    {
        if (offering.Facts?.Place.Location?.Centre is not { } centre)
        {
            return null;
        }

        var view = await grains.Hours(centre).Get(cancellation);
        return view.Value?.Hours;
    }

    public async Task<OfferingView> LoadView(
        OfferingId id,
        string stream,
        Versioned<Offering> current,
        Caller by,
        CancellationToken cancellation
    )
    {
        var offering = current.State;
        var texts = await store.ReadTexts(stream, [.. OfferingTexts.HashesIn(offering.Facts!)], cancellation);
        return new(
            id,
            current.Version,
            offering.Owner,
            offering.State,
            OfferingTexts.WithTexts(offering.Facts!, hash => texts.GetValueOrDefault(hash)),
            offering.Changed,
            OfferingCounts.PastYearTotals(offering.Counts, Today),
            OfferingCounts.VisibleTo(by, offering.Owner, offering.Counts)
        )
        {
            IsHouseDeclined = offering.DeclinedHost is not null,
            IsUnconfirmed = offering.IsUnconfirmed,
            IsPrivate = offering is { State: OfferingState.Draft, StateBeforePrivate: not null },
        };
    }

    private async Task<OfferingContext> LoadContext(Caller by, SentFacts sent, CancellationToken cancellation)
    {
        if (!await grains.MayAddNetworks(by, sent.Owner, sent.AddedNetworks, cancellation))
        {
            return new(sent.StoredFacts, MayNameNetworks: false, VenueCentre: null);
        }

        var centres = sent.VenueCentre is { } centre ? await agenda.LoadCentres([centre.Value], cancellation) : [];
        var owners = sent.MayMoveCancellations ? await agenda.LoadCentres([sent.Owner.Value], cancellation) : [];
        return new(sent.StoredFacts, MayNameNetworks: true, centres.FirstOrDefault())
        {
            SendersDates = sent.SendersDates,
            Centres = [.. owners, .. centres],
        };
    }

    private async Task<bool> IsInMembersOnlyAudience(Offering offering, Caller by, CancellationToken cancellation) =>
        !offering.MembersOf.IsEmpty
        && by is { Organisation: { } organisation, Role: >= Role.Reader }
        && await grains.NetworkQueries.IsMember(offering.MembersOf, organisation, cancellation);
}
