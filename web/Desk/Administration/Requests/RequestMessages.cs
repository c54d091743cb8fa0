using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Requests;

/// <summary>What the desk says after a request for erasure.</summary>
internal sealed class RequestMessages : IDeskMessages
{
    public static DeskMessage PersonErased { get; } = new(
        "person-slettet",
        "Slettet. Tekster som nevner personen, er ikke endret. Søk igjen, for personen kan ha flere treff.",
        "Sletta. Tekstar som nemner personen, er ikkje endra. Søk igjen, for personen kan ha fleire treff.",
        "Personal details erased. Any content that mentions this person has not been changed. Search again, as there may be more results.");

    public ImmutableArray<DeskMessage> Refusals => [];
}
