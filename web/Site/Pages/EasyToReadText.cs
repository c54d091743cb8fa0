namespace NetworkBackend.Web.Pages;

/// <summary>
/// The text of the easy-to-read page until the network has written its own, in Markdown. One thought in each sentence,
/// and no hard words.
/// </summary>
internal static class EasyToReadText
{
    public const string Title = "Lettlest";

    public const string Text = """
        Har du det vanskelig? Da kan du komme til oss.

        ## Trenger du hjelp nå?

        - [113](tel:113) Ring hvis det er fare for liv.
        - [116 117](tel:116117) Ring hvis du trenger lege i dag.
        - [116 123](tel:116123) Ring hvis du vil snakke med noen.

        ## Hva er et senter?

        Et senter er et sted å være. Der møter du andre mennesker. Mange av dem har hatt det vanskelig selv. Du kan snakke med noen. Du kan også bare være der.

        ## Må du ha brev fra legen?

        Nei. Du trenger ikke brev fra legen.

        ## Hvor kan du gå?

        Skriv stedet der du bor. Da ser du senteret som er nærmest. Du kan ringe før du kommer.
        """;
}
