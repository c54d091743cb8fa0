using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.VisitCounts;

/// <summary>What the desk says when numbers of visits are refused.</summary>
internal sealed class VisitMessages : IDeskMessages
{
    public ImmutableArray<DeskMessage> Refusals =>
    [
        new(
            "visits.out_of_range",
            "Besøkene er ikke lagret. Skriv et helt tall fra 0 til 100 000, eller la feltet stå tomt.",
            "Besøka er ikkje lagra. Skriv eit heilt tal frå 0 til 100 000, eller lat feltet stå tomt.",
            "The visits have not been saved. Enter a whole number from 0 to 100,000, or leave the field empty."),
        new(
            "visits.too_early",
            "Besøkene er ikke lagret. Dagen må ha begynt, og måneden må være over.",
            "Besøka er ikkje lagra. Dagen må ha byrja, og månaden må vere over.",
            "The visits have not been saved. A day must have begun, and a month must be over."),
        new(
            "visits.too_old",
            "Besøkene er ikke lagret. Dere kan bare endre tall for i år og i fjor.",
            "Besøka er ikkje lagra. De kan berre endre tal for i år og i fjor.",
            "The visits have not been saved. You can only change figures for this year and last year."),
    ];
}
