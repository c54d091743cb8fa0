namespace NetworkBackend.Agendas;

/// <summary>Whether something is in a centre's house.</summary>
public enum LocationKind
{
    /// <summary>In the house of a centre, whose address and closings it follows.</summary>
    House,

    /// <summary>At any other place.</summary>
    Elsewhere,
}

/// <summary>What staff have said about where people meet in person.</summary>
/// <param name="Kind">Whether it is a centre's house.</param>
/// <param name="Centre">That centre; null elsewhere.</param>
[GenerateSerializer, Immutable, Alias("location")]
public sealed partial record Location(LocationKind Kind, OrganisationId? Centre)
{
    /// <summary>In no centre's house.</summary>
    public static Location Elsewhere { get; } = new(LocationKind.Elsewhere, Centre: null);

    /// <summary>In the house of a centre.</summary>
    public static Location At(OrganisationId centre) => new(LocationKind.House, centre);
}
