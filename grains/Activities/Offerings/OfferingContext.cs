using NetworkBackend.DeclaredTexts;
using NetworkBackend.OpenDoors;
using NetworkBackend.Outcomes;

namespace NetworkBackend.Offerings;

/// <summary>Facts from storage and other grains that the writing of an offering needs.</summary>
/// <param name="Stored">The current facts with their texts; null if there are none that the caller may see.</param>
/// <param name="MayNameNetworks">True if the caller may name all networks that are added.</param>
/// <param name="House">The house that the place names; null if there is none.</param>
internal sealed record OfferingContext(OfferingFacts? Stored, bool MayNameNetworks, CentreWithHours? House);

/// <summary>The centre for which an offering is created or published.</summary>
internal sealed record OfferingOwnerContext(bool IsCentre, bool IsClosed);

/// <summary>Facts that <see cref="Offering.Prepare"/> has completed.</summary>
/// <param name="Facts">The new facts with their texts.</param>
/// <param name="Hashed">The same with hashes instead of texts, for the event.</param>
/// <param name="Stored">The current facts with their texts; null for a new offering.</param>
internal sealed record PreparedOffering(OfferingFacts Facts, OfferingFacts Hashed, OfferingFacts? Stored)
{
    /// <summary>Refuses new texts that are too long.</summary>
    public Refusal? CheckLimits() => OfferingFactsFields.All.Check(Facts, Stored);
}
