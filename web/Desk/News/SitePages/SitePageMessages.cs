using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.SitePages;

/// <summary>What the desk says about static pages.</summary>
internal sealed class SitePageMessages : IDeskMessages
{
    public static DeskMessage PageRemoved { get; } = new(
        "side-slettet", "Siden er slettet.", "Sida er sletta.", "Page erased.");

    public ImmutableArray<DeskMessage> Refusals =>
    [
        new(
            "page.not_editor",
            "Bare de som koordinerer nettverket, kan endre disse sidene.",
            "Berre dei som koordinerer nettverket, kan endre desse sidene.",
            "Only the network’s coordinators can edit these pages."),
        new("page.no_text", "Skriv litt tekst først.", "Skriv litt tekst først.", "Write some text first."),
    ];
}
