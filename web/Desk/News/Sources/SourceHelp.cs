using NetworkBackend.Web.Desk.Help;
using NetworkBackend.Web.Desk.Updates;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Sources;

/// <summary>The help about sources of news.</summary>
internal static class SourceHelp
{
    extension(DeskWords words)
    {
        public ImmutableArray<HelpTopic> HelpWithSources =>
        [
            new(words[
                "Hente nyheter fra en annen nettside",
                "Hente nyheiter frå ei anna nettside",
                "Import news from another website"],
                words[
                    $"Lim inn adressen til forsiden, nyhetssiden eller en kategori under **{words.News}**, **{words.Sources}**. Nye saker derfra kommer av seg selv.",
                    $"Lim inn adressa til framsida, nyheitssida eller ein kategori under **{words.News}**, **{words.Sources}**. Nye saker derifrå kjem av seg sjølve.",
                    $"Go to **{words.News}**, then **{words.Sources}**, and paste the address of the website’s front page, its news page or a category. New posts will be imported automatically."],
                words[
                    $"Vil dere lese dem først? Kryss av for **{words.HoldUpdates}**.",
                    $"Vil de lese dei først? Kryss av for **{words.HoldUpdates}**.",
                    $"To review them first, tick **{words.HoldUpdates}**."],
                words[
                    $"Har dere tatt bort en sak eller et bilde der? Trykk på **{words.ReadNow}**, og se etter at det er borte her også.",
                    $"Har de teke bort ei sak eller eit bilete der? Trykk på **{words.ReadNow}**, og sjå etter at det er borte her òg.",
                    $"After removing a post or a photo there, press **{words.ReadNow}** and check that it has gone here too."],
                words[
                    $"Har nettsiden flyttet? Velg **{words.ChangeSourceAddress}**, ikke en ny kilde.",
                    $"Har nettsida flytta? Vel **{words.ChangeSourceAddress}**, ikkje ei ny kjelde.",
                    $"If the website moves, choose **{words.ChangeSourceAddress}** instead of adding a new source."]),
            new(words["Rette en sak fra nettsiden", "Rette ei sak frå nettsida", "Correct an imported update"],
                words[
                    $"Velg **{words.CorrectOnWebsite}**. Saken her følger etter. En oversettelse venter da til dere har rettet den.",
                    $"Vel **{words.CorrectOnWebsite}**. Saka her følgjer etter. Ei omsetjing ventar då til de har retta henne.",
                    $"Choose **{words.CorrectOnWebsite}**, and the update here will follow. A translation then waits until you have corrected it."],
                words[
                    $"Skal saken være annerledes her? Kryss av for **{words.TakePostOver}**.",
                    $"Skal saka vere annleis her? Kryss av for **{words.TakePostOver}**.",
                    $"To make it different here, tick **{words.TakePostOver}**."],
                words[
                    $"Dere kan angre med **{words.FollowWebsiteAgain}**, hvis dere ikke har slettet ord for godt.",
                    $"De kan angre med **{words.FollowWebsiteAgain}**, om de ikkje har sletta ord for godt.",
                    $"To undo that, choose **{words.FollowWebsiteAgain}**. You cannot do so once you have permanently erased words."]),
        ];
    }
}
