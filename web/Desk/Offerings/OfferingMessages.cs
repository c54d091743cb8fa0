using System.Collections.Immutable;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Offerings;

/// <summary>What the desk says about offerings.</summary>
internal sealed class OfferingMessages : IDeskMessages
{
    public ImmutableArray<DeskMessage> Tasks => [new("offering.unchecked", "Stemmer dette fortsatt?", "Stemmer dette framleis?")];

    public ImmutableArray<DeskMessage> Done =>
    [
        new("tilbud-publisert", "Publisert. Nå kan folk finne det.", "Publisert. No kan folk finne det."),
        new("tilbud-pause", "Tilbudet har pause. Nettsiden sier det.", "Tilbodet har pause. Nettsida seier det."),
        new("tilbud-avsluttet", "Tilbudet er avsluttet.", "Tilbodet er avslutta."),
        new("tilbud-stemmer", "Takk! Nå vet folk at det stemmer.", "Takk! No veit folk at det stemmer."),
        new("avlyst", "Avlyst denne gangen. Alle andre dager er som før.", "Avlyst denne gongen. Alle andre dagar er som før."),
        new("ny-tid", "Tiden er endret for denne ene dagen.", "Tida er endra for denne eine dagen."),
        new("lagret-men-stengt", "Lagret, men senteret har ikke åpent da.", "Lagra, men senteret har ikkje ope då."),
        new("likevel", "Lagret. Nettsiden sier at det går som planlagt.", "Lagra. Nettsida seier at det går som planlagt."),
        new("datoer-ute",
            "Lagret. Datoer med egen tid som ikke passer med de nye dagene, er tatt ut. Legg dem inn igjen hvis de fortsatt gjelder.",
            "Lagra. Datoar med eiga tid som ikkje passar med dei nye dagane, er tekne ut. Legg dei inn igjen om dei framleis gjeld."),
        new("angret", "Angret. Dagen er som vanlig igjen.", "Angra. Dagen er som vanleg igjen."),
    ];

    public ImmutableArray<DeskMessage> Refusals =>
    [
        new("offering.not_found", "Tilbudet finnes ikke lenger.", "Tilbodet finst ikkje lenger."),
        new("offering.ended", "Tilbudet er avsluttet. Lag et nytt.", "Tilbodet er avslutta. Lag eit nytt."),
        new("offering.exists", "Tilbudet er lagret allerede.", "Tilbodet er alt lagra."),
        new("offering.not_editor", "Bare de som skriver for senteret, kan endre tilbudet.", "Berre dei som skriv for senteret, kan endre tilbodet."),
        new("offering.no_text", "Skriv hva det heter.", "Skriv kva det heiter."),
        new("offering.language_twice", "Det er to tekster på samme språk. Ta bort den ene.", "Det er to tekstar på same språk. Ta bort den eine."),
        new("offering.not_one_line", "Navnet må stå på én linje.", "Namnet må stå på éi linje."),
        new("offering.no_such_place",
            "Vi finner ikke stedet. Skriv en by eller kommune i Norge, eller kryss av for nett eller telefon.",
            "Vi finn ikkje staden. Skriv ein by eller kommune i Noreg, eller kryss av for nett eller telefon."),
        new("offering.not_from_here", "Bare det som er publisert, kan ta en pause.", "Berre det som er publisert, kan ta ein pause."),
        new("offering.no_date",
            "Det er ikke noe denne dagen. Skriv når det begynner og slutter.", "Det er ikkje noko denne dagen. Skriv når det byrjar og sluttar."),
        new("offering.counted_early", "Dagen har ikke vært ennå.", "Dagen har ikkje vore enno."),
        new("offering.no_network", "Velg et nettverk som skal se det.", "Vel eit nettverk som skal sjå det."),
        new("offering.not_a_member",
            "Senteret er ikke med i et av nettverkene som skal se dette.", "Senteret er ikkje med i eitt av nettverka som skal sjå dette."),
        new("weekly.period", "Siste gang er før første gang.", "Siste gong er før første gong."),
        new("weekly.no_date",
            "Det blir ingen datoer av dette. Se på dagene, og på første og siste gang.",
            "Det blir ingen datoar av dette. Sjå på dagane, og på første og siste gong."),
    ];
}
