using NetworkBackend.Web.Desk.Help;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.SitePages;

/// <summary>The help about static pages.</summary>
internal static class SitePageHelp
{
    extension(DeskWords words)
    {
        public ImmutableArray<HelpTopic> HelpWithPages =>
        [
            new(words["Lage en egen side", "Lage ei eiga side", "Add your own page"],
                words[
                    $"Velg **{words.NewPage}**, skriv, og trykk på **{words.Publish}**. Senterets side får en lenke til den.",
                    $"Vel **{words.NewPage}**, skriv, og trykk på **{words.Publish}**. Sida til senteret får ei lenke til henne.",
                    $"Choose **{words.NewPage}**, write the text and press **{words.Publish}**. A link to it will appear on your centre’s page."]),
            new(words["Endre en fast side", "Endre ei fast side", "Edit a shared page"],
                words[
                    $"Åpne siden, rett teksten, og trykk på **{words.Publish}**. Sentrene som koordinerer nettverket, kan gjøre dette.",
                    $"Opne sida, rett teksten, og trykk på **{words.Publish}**. Sentera som koordinerer nettverket, kan gjere dette.",
                    $"Open the page, edit the text and press **{words.Publish}**. Only the network’s coordinators can do this."]),
            new(words["Endre forsiden", "Endre framsida", "Edit the front page"],
                words[
                    $"Ledere hos dem som koordinerer nettverket, velger **{words.FrontPageOfSite}**.",
                    $"Leiarar hos dei som koordinerer nettverket, vel **{words.FrontPageOfSite}**.",
                    $"Choose **{words.FrontPageOfSite}**. You must be a leader at a coordinating centre."]),
        ];
    }
}
