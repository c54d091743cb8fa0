namespace NetworkBackend.Offerings;

/// <summary>How <see cref="IOfferingGrain.Edit"/> treats the facts that it gets.</summary>
[Flags]
public enum OfferingEditOptions
{
    /// <summary>All facts are replaced, also the dates that differ. An offering that has ended refuses.</summary>
    None = 0,

    /// <summary>The stored dates that differ stay, whichever the facts have.</summary>
    KeepsDates = 1,

    /// <summary>An offering that has ended accepts the facts too, if only texts differ. It stays ended.</summary>
    CorrectsTextsAfterEnd = 2,
}
