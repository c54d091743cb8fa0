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
            new(words["Lage en egen side", "Lage ei eiga side", "Write a page of your own"],
                words[
                    $"Velg **{words.NewPage}**, skriv, og trykk på **{words.Publish}**. Senterets side får en lenke til den.",
                    $"Vel **{words.NewPage}**, skriv, og trykk på **{words.Publish}**. Sida til senteret får ei lenke til henne.",
                    $"Choose **{words.NewPage}**, write, and press **{words.Publish}**. The centre’s page gets a link to it."]),
            new(words["Endre en fast side", "Endre ei fast side", "Change a standard page"],
                words[
                    $"Åpne siden, rett teksten, og trykk på **{words.Publish}**. Sentrene som koordinerer nettverket, kan gjøre dette.",
                    $"Opne sida, rett teksten, og trykk på **{words.Publish}**. Sentera som koordinerer nettverket, kan gjere dette.",
                    $"Open the page, edit the text, and press **{words.Publish}**. The centres that coordinate the network can do this."]),
            new(words["Endre forsiden", "Endre framsida", "Change the front page"],
                words[
                    $"Ledere hos dem som koordinerer nettverket, velger **{words.FrontPageOfSite}**.",
                    $"Leiarar hos dei som koordinerer nettverket, vel **{words.FrontPageOfSite}**.",
                    $"Leaders of the network’s coordinators choose **{words.FrontPageOfSite}**."]),
        ];
    }
}
