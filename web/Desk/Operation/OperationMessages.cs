using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Operation;

/// <summary>What the desk says about networks, and about opening and closing centres.</summary>
internal sealed class OperationMessages : IDeskMessages
{
    public static DeskMessage CentreClosed { get; } =
        new("lagt-ned", "Senteret er lagt ned.", "Senteret er lagt ned.", "The centre is closed down.");

    public static DeskMessage CentreReopened { get; } =
        new("aapnet-igjen", "Senteret er med igjen.", "Senteret er med att.", "The centre is back.");

    public ImmutableArray<DeskMessage> Refusals =>
    [
        new(
            "centre.expects_people",
            "Folk ville ha kommet forgjeves. Åpne senteret, avlys aktivitetene og avslutt tilbudene. Legg det så ned.",
            "Folk ville ha kome forgjeves. Opne senteret, avlys aktivitetane og avslutt tilboda. Legg det så ned.",
            "People would come in vain. Open the centre’s desk, cancel its activities and end its offerings. Then close it down."),
        new(
            "centre.has_sources",
            "Senteret henter fortsatt nyheter. Åpne senteret og stopp kildene. Legg det så ned.",
            "Senteret hentar framleis nyhende. Opne senteret og stopp kjeldene. Legg det så ned.",
            "The centre still imports news. Open its desk and stop the sources. Then close it down."),
        new("network.no_name", "Nettverket trenger et navn.", "Nettverket treng eit namn.", "The network needs a name."),
        new(
            "centre.successor",
            "Velg et annet senter som tar over, eller ingen.",
            "Vel eit anna senter som tek over, eller ingen.",
            "Choose another centre to take over, or none."),
        new(
            "centre.closed",
            "Et senter som er lagt ned, kan ikke begynne på eller bli med på noe nytt.",
            "Eit senter som er lagt ned, kan ikkje byrje på eller bli med på noko nytt.",
            "A centre that is closed down cannot start or join anything new."),
    ];
}
