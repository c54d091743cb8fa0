namespace NetworkBackend.Web.Pages;

/// <summary>
/// The text of the page in Northern Sámi until the network has written its own, in Markdown. It is short on purpose: a
/// few plain words that are right help more than a translation that is not. Mental Helse's name is the one that it uses
/// itself.
/// </summary>
internal static class SamiText
{
    public const string Title = "Davvisámegiella";

    /// <summary>The heading above the centres.</summary>
    public const string Centres = "Guovddážat";

    public const string Text = """
        Bures boahtin! Dat lea nuvttá. Don it dárbbaš čujuhusa.

        ## Telefovdna

        - [113](tel:113) Ambulánsa
        - [116 117](tel:116117) Doavttir
        - [116 123](tel:116123) Mentála Dearvvašvuohta
        """;
}
