using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.VisitCounts;

/// <summary>What the desk says when numbers of visits are refused.</summary>
internal sealed class VisitMessages : IDeskMessages
{
    public ImmutableArray<DeskMessage> Refusals =>
    [
        new(
            "visits.out_of_range",
            "Ingenting er lagret. Skriv et helt tall fra 0 til 100 000, eller la feltet stå tomt.",
            "Ingenting er lagra. Skriv eit heilt tal frå 0 til 100 000, eller lat feltet stå tomt.",
            "Nothing has been saved. Enter a whole number from 0 to 100,000, or leave the field empty."),
        new(
            "visits.too_early",
            "Ingenting er lagret. Dagen må ha begynt, og måneden må være over.",
            "Ingenting er lagra. Dagen må ha byrja, og månaden må vere over.",
            "Nothing has been saved. A day must have begun, and a month must be over."),
        new(
            "visits.too_old",
            "Ingenting er lagret. Dere kan bare endre tall for i år og i fjor.",
            "Ingenting er lagra. De kan berre endre tal for i år og i fjor.",
            "Nothing has been saved. You can only change figures for this year and last year."),
    ];
}
