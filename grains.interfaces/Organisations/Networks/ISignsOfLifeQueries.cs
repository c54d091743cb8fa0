namespace NetworkBackend.Networks;

/// <summary>Whether a centre keeps its information up. It names no person.</summary>
/// <param name="LastPost">The date of its newest public update; null if it has none.</param>
/// <param name="HoursChecked">When its opening hours were last confirmed; null for never.</param>
/// <param name="HaveHoursLapsed">True if the site has stopped showing its hours, and says to ring first.</param>
/// <param name="HasSignedIn">True if any of its staff has ever signed in at the desk.</param>
[GenerateSerializer, Immutable, Alias("signs-of-life")]
public sealed partial record SignsOfLife(
    OrganisationId Centre,
    DateTimeOffset? LastPost,
    DateOnly? HoursChecked,
    bool HaveHoursLapsed,
    bool HasSignedIn
);

/// <summary>Answers which centres are silent. Stateless; any key works.</summary>
[Alias("signs-of-life-queries"), GrainKey('q', "signs-of-life")]
public interface ISignsOfLifeQueries : IGrainWithStringKey
{
    /// <summary>Returns all centres that have not closed down, for operators; empty for others.</summary>
    [Alias("of-all")]
    Task<ImmutableArray<SignsOfLife>> ListForAllCentres(Caller by, CancellationToken cancellation);

    /// <summary>Returns a network's active centres, for its coordinators' staff and operators; empty for others.</summary>
    [Alias("of-network")]
    Task<ImmutableArray<SignsOfLife>> ListForNetwork(Caller by, NetworkId network, CancellationToken cancellation);
}
