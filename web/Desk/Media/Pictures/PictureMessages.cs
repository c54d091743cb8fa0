using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Pictures;

/// <summary>What the desk says about pictures.</summary>
internal sealed class PictureMessages : IDeskMessages
{
    public ImmutableArray<DeskMessage> Refusals =>
    [
        new(
            "picture.copy_in_use",
            "Ikke slettet ennå. Noen har nettopp tatt bildet i bruk. Se over lista først.",
            "Ikkje sletta enno. Nokon har nett teke bildet i bruk. Sjå over lista først.",
            "Not erased yet. Someone has just started using this photo. Check the list first."),
    ];
}
