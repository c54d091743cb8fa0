using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Centres;

/// <summary>What the desk says about a centre's profile.</summary>
internal sealed class ProfileMessages : IDeskMessages
{
    public static DeskMessage DetailsSaved { get; } =
        new("opplysninger-ok", "Opplysningene er lagret.", "Opplysningane er lagra.", "Details saved.");

    public ImmutableArray<DeskMessage> Refusals =>
    [
        new("centre.no_name", "Senteret trenger et navn.", "Senteret treng eit namn.", "Enter the centre’s name."),
        new(
            "centre.site",
            "Nettstedet må være en hel adresse.",
            "Nettstaden må vere ei heil adresse.",
            "Enter the website’s full address."),
    ];
}
