using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Centres;

/// <summary>What the desk says about a centre's profile.</summary>
internal sealed class ProfileMessages : IDeskMessages
{
    public ImmutableArray<DeskMessage> Refusals =>
    [
        new("centre.no_name", "Senteret trenger et navn.", "Senteret treng eit namn.", "The centre needs a name."),
        new(
            "centre.site",
            "Nettstedet må være en hel adresse.",
            "Nettstaden må vere ei heil adresse.",
            "The website must be a full address."),
    ];
}
