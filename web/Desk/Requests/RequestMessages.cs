using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Requests;

/// <summary>What the desk says after a request for erasure.</summary>
internal sealed class RequestMessages : IDeskMessages
{
    public static DeskMessage PersonErased { get; } = new(
        "person-slettet",
        "Slettet. Tekster som nevner personen, er ikke endret.",
        "Sletta. Tekstar som nemner personen, er ikkje endra.",
        "Personal details erased. Any content that mentions this person has not been changed.");

    public ImmutableArray<DeskMessage> Refusals => [];
}
