using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Requests;

/// <summary>What the desk says after a request for erasure.</summary>
internal sealed class RequestMessages : IDeskMessages
{
    public static DeskMessage PersonErased { get; } = new(
        "person-slettet",
        "Slettet. Tekster som søket finner, er ikke endret. Søk igjen, for personen kan ha flere treff.",
        "Sletta. Tekstar som søket finn, er ikkje endra. Søk igjen, for personen kan ha fleire treff.",
        "Personal details erased. Any content that the search finds has not been changed. Search again, as there may be more results.");

    public static DeskMessage HiddenNameErased { get; } = new(
        "skjult-navn-fjernet",
        "Sto navnet i et skjult svar, er det fjernet nå.",
        "Stod namnet i eit skjult svar, er det fjerna no.",
        "If any hidden answer contained the name, it has been removed.");

    public ImmutableArray<DeskMessage> Refusals =>
    [
        new(
            "request.no_full_name",
            "Ingenting er fjernet. Skriv både fornavn og etternavn.",
            "Ingenting er fjerna. Skriv både førenamn og etternamn.",
            "Nothing was removed. Enter both a first name and a surname."),
    ];
}
