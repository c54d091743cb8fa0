namespace NetworkBackend.Agendas;

/// <summary>Why people may not find the place of an activity.</summary>
public enum PlaceDoubt
{
    /// <summary>It is clear.</summary>
    None,

    /// <summary>It is in no centre's house, and names no town.</summary>
    NoTown,

    /// <summary>It ends with a name that is no known place in Norway. That may be a town abroad.</summary>
    UnknownTown,

    /// <summary>It is said to be in a centre's house, but has another street or town.</summary>
    OutsideHouse,
}
