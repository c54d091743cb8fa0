using NetworkBackend.Agendas;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Networks;
using NetworkBackend.OpeningHours;
using NetworkBackend.Weekly;

namespace NetworkBackend.Offerings;

/// <summary>Facts that a caller wants to save, before they are validated.</summary>
/// <param name="StoredFacts">
/// The current facts with their texts; null if there are none that the caller may see.
/// </param>
internal sealed record SentFacts(OrganisationId Owner, OfferingFacts Facts, OfferingFacts? StoredFacts)
{
    /// <summary>The stored exceptions that came from the program or calendar that sends these facts.</summary>
    public ImmutableArray<WeeklyException> SendersDates { get; init; } = [];

    /// <summary>True if a stored exception may have to follow other weekly times.</summary>
    public bool MayMoveCancellations =>
        StoredFacts is { Times: { Exceptions.IsEmpty: false } stored }
        && stored with { Exceptions = Facts.Times.Exceptions } != Facts.Times;

    /// <summary>The networks that the stored facts do not name yet. Only these need the caller's right.</summary>
    public ImmutableArray<NetworkId> AddedNetworks
    {
        get
        {
            var storedShownIn = StoredFacts?.ShownIn ?? [];
            var shownIn = (Facts.ShownIn ?? storedShownIn).RemoveRange(storedShownIn);
            var membersOf = (Facts.MembersOf ?? []).Except(StoredFacts?.MembersOf ?? []);
            return shownIn.AddRange(membersOf);
        }
    }

    /// <summary>The centre whose premises the place names; an omitted location is the stored one.</summary>
    public OrganisationId? VenueCentre => (Facts.Place.Location ?? StoredFacts?.Place.Location)?.Centre;
}

/// <summary>Facts from storage and other grains that the writing of an offering needs.</summary>
/// <param name="StoredFacts">
/// The current facts with their texts; null if there are none that the caller may see.
/// </param>
/// <param name="MayNameNetworks">True if the caller may name all networks that are added.</param>
/// <param name="VenueCentre">The centre whose premises the place names; null if there is none.</param>
internal sealed record OfferingContext(OfferingFacts? StoredFacts, bool MayNameNetworks, CentreWithHours? VenueCentre)
{
    /// <inheritdoc cref="SentFacts.SendersDates"/>
    public ImmutableArray<WeeklyException> SendersDates { get; init; } = [];

    /// <summary>The centre of its premises, and its own if a cancellation may move.</summary>
    public ImmutableArray<CentreWithHours> Centres { get; init; } = [];

    /// <summary>A sender lists all its own cancellations, and a centre's closing is about that day alone.</summary>
    public bool KeepsCancellationOn(DateOnly day) =>
        SendersDates.Any(it => it.Covers(day)) || Centres.Any(it => HasClosingOn(it, day));

    private bool HasClosingOn(CentreWithHours centre, DateOnly day) =>
        StoredFacts!
            .Times.UsualTimesOn(day)
            .Select(it => WeeklyDates.StartAndEndInstants(day, it))
            .Any(it => VenueClosings.FindFor(centre, day, it.Starts, it.Ends) is not null);
}

/// <summary>The centre for which an offering is created or published.</summary>
internal sealed record OfferingOwnerContext(bool IsCentre, bool IsClosed);

/// <summary>Facts that <see cref="Offering.ValidateAndCompleteFacts"/> has completed.</summary>
/// <param name="Facts">The new facts with their texts.</param>
/// <param name="HashedFacts">The same with hashes instead of texts, for the event.</param>
/// <param name="StoredFacts">The current facts with their texts; null for a new offering.</param>
internal sealed record PreparedOffering(OfferingFacts Facts, OfferingFacts HashedFacts, OfferingFacts? StoredFacts)
{
    /// <summary>Made once, because a decision can run several times, and search terms are costly.</summary>
    public ImmutableArray<StoredText> Texts { get; } = OfferingTexts.ToStoredTexts(Facts);

    /// <summary>Refuses new texts that are too long.</summary>
    public Refusal? CheckTextLimits() => OfferingFactsFields.All.Check(Facts, StoredFacts);
}
