namespace NetworkBackend.Consultations;

/// <summary>The text of a party's verdict, ready to be stored.</summary>
/// <param name="Words">Normalised.</param>
/// <param name="NewText">Null if the party's earlier verdict has the same words, which are stored already.</param>
internal sealed record VerdictStatement(
    string Words,
    string Hash,
    ImmutableArray<KnownFinding> Findings,
    StoredText? NewText
);
