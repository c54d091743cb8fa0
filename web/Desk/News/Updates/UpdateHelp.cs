using NetworkBackend.Web.Desk.Help;
using NetworkBackend.Web.Desk.Materials;
using NetworkBackend.Web.Desk.Pictures;
using NetworkBackend.Web.Desk.Tasks;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Updates;

/// <summary>The help about news.</summary>
internal static class UpdateHelp
{
    extension(DeskWords words)
    {
        public ImmutableArray<HelpTopic> HelpWithNews =>
        [
            new(words["Publisere en sak", "Publisere ei sak", "Publish an update"],
                words[
                    $"Velg **{words.WriteAnUpdate}**. Skriv, eller lim inn fra Word eller e-post. Legg til et bilde hvis du har.",
                    $"Vel **{words.WriteAnUpdate}**. Skriv, eller lim inn frå Word eller e-post. Legg til eit bilde om du har.",
                    $"Choose **{words.WriteAnUpdate}**. Type your text, or paste it from Word or an e-mail. Add a photo if you have one."],
                words[
                    $"Trykk på **{words.Publish}**. Saken er på nettstedet med en gang, fra senteret deres alene.",
                    $"Trykk på **{words.Publish}**. Saka er på nettstaden med ein gong, frå senteret dykkar åleine.",
                    $"Press **{words.Publish}**. The update appears on the site straight away, under your centre’s name."],
                words[
                    $"**{words.SaveDraft}** lar den vente. **{words.LanguagesAndMore}** har flere språk, og under **{words.PublishLater}** velger du et tidspunkt.",
                    $"**{words.SaveDraft}** lèt ho vente. **{words.LanguagesAndMore}** har fleire språk, og under **{words.PublishLater}** vel du eit tidspunkt.",
                    $"Choose **{words.SaveDraft}** to finish it later. You can also add translations or set a time to publish."],
                words[
                    $"**{words.Share}** gir deg adressen til Facebook eller e-post.",
                    $"**{words.Share}** gir deg adressa til Facebook eller e-post.",
                    $"**{words.Share}** gives you a link to post on Facebook or send by e-mail."]),
            new(words["Ha bilder i saken", "Ha bilde i saka", "Add photos to an update"],
                words[
                    $"Trykk på **{words.ChoosePictures}**, og velg opptil 30. Skriv hva det første viser, eller en bildetekst.",
                    $"Trykk på **{words.ChoosePictures}**, og vel opptil 30. Skriv kva det første viser, eller ein bildetekst.",
                    $"Press **{words.ChoosePictures}** and choose up to 30. Give the first one a description or a caption."],
                words[
                    $"Du endrer rekkefølgen under **{words.CaptionAndMore}**. **{words.RemovePicture}** gjelder bare denne saken.",
                    $"Du endrar rekkjefølgja under **{words.CaptionAndMore}**. **{words.RemovePicture}** gjeld berre denne saka.",
                    $"Reorder them under **{words.CaptionAndMore}**. **{words.RemovePicture}** only affects this update."],
                words[
                    $"Vil noen ikke være med på et bilde, velg **{words.ErasePictureEverywhere}**.",
                    $"Vil nokon ikkje vere med på eit bilde, vel **{words.ErasePictureEverywhere}**.",
                    $"If someone does not want to appear in a photo, choose **{words.ErasePictureEverywhere}**."]),
            new(words["Få andre sentre med på saken", "Få andre senter med på saka", "Co-publish with other centres"],
                words[
                    $"Kryss av under **{words.ChooseCentres}**. De som svarer ja, får navnet sitt på saken.",
                    $"Kryss av under **{words.ChooseCentres}**. Dei som svarer ja, får namnet sitt på saka.",
                    $"Tick the centres under **{words.ChooseCentres}**. Each one is named on the update once it accepts."],
                words[
                    "Du trenger ikke å vente på svar før du publiserer.",
                    "Du treng ikkje å vente på svar før du publiserer.",
                    "You do not have to wait for them to reply before you publish."],
                words[
                    $"Sa noen nei? Når du har endret teksten, kan du velge **{words.InviteAgain}**.",
                    $"Sa nokon nei? Når du har endra teksten, kan du velje **{words.InviteAgain}**.",
                    $"If a centre declines, you can change the text and choose **{words.InviteAgain}**."]),
            new(words[
                "Svare når et annet senter spør", "Svare når eit anna senter spør", "Respond to an invitation to co-publish"],
                words[
                    $"Les saken under **{words.Waiting}**, og velg **{words.WeStandBehindIt}** eller **{words.DeclineInvitation}**.",
                    $"Les saka under **{words.Waiting}**, og vel **{words.WeStandBehindIt}** eller **{words.DeclineInvitation}**.",
                    $"Open the update from **{words.Waiting}**, then choose **{words.WeStandBehindIt}** or **{words.DeclineInvitation}**."],
                words[
                    $"Dere kan ombestemme dere: **{words.TakeOurNameAway}**.",
                    $"De kan ombestemme dykk: **{words.TakeOurNameAway}**.",
                    $"If you change your mind, choose **{words.TakeOurNameAway}**."]),
            new(words["Rette en feil", "Rette ein feil", "Fix a mistake"],
                words[
                    $"Åpne saken under **{words.News}**, velg **{words.CorrectUpdate}**, og trykk til slutt på **{words.SaveChange}**.",
                    $"Opne saka under **{words.News}**, vel **{words.CorrectUpdate}**, og trykk til slutt på **{words.SaveChange}**.",
                    $"Open the update under **{words.News}**, choose **{words.CorrectUpdate}**, then press **{words.SaveChange}**."],
                words[
                    $"Står andre sentre bak saken? Velg **{words.OnlyCorrection}** for skrivefeil. Navnene deres blir stående.",
                    $"Står andre senter bak saka? Vel **{words.OnlyCorrection}** for skrivefeil. Namna deira blir ståande.",
                    $"If it has co-publishers, choose **{words.OnlyCorrection}** for typos. Their names stay on the update."],
                words[
                    $"Velg **{words.NewContent}** når meningen er en annen. Da blir de spurt igjen.",
                    $"Vel **{words.NewContent}** når meininga er ei anna. Då blir dei spurde igjen.",
                    $"Choose **{words.NewContent}** if the meaning changes. They will be invited again."],
                words.EditingHidesText),
            new(words["Ta bort en sak", "Ta bort ei sak", "Remove an update"],
                words[
                    $"**{words.TakeBack}** fjerner den fra nettstedet. Nettsteder som viser lista deres, kan vise den i opptil ett døgn.",
                    $"**{words.TakeBack}** fjernar ho frå nettstaden. Nettstader som viser lista dykkar, kan vise ho i opptil eitt døgn.",
                    $"**{words.TakeBack}** removes it from the site. Websites that embed your list may still show it for up to a day."],
                words.FeedReadersKeepCopies,
                words.CorrectBeforeWithdrawing,
                words[
                    $"**{words.DeleteDraft}** sletter et utkast. I 30 dager kan dere bruke **{words.Restore}**.",
                    $"**{words.DeleteDraft}** slettar eit utkast. I 30 dagar kan de bruke **{words.Restore}**.",
                    $"**{words.DeleteDraft}** removes a draft. You have 30 days to change your mind and press **{words.Restore}**."]),
            new(words["Slette noe om en person", "Slette noko om ein person", "Erase personal details"],
                words[
                    $"Åpne **{words.WasRemovalRequested}** og kryss av for **{words.EraseOld}** når du retter. {words.EraseWhenAsked}",
                    $"Opne **{words.WasRemovalRequested}** og kryss av for **{words.EraseOld}** når du rettar. {words.EraseWhenAsked}",
                    $"Open **{words.WasRemovalRequested}** and tick **{words.EraseOld}**. {words.EraseWhenAsked}"],
                words[
                    $"Tar du bort hele saken, krysser du av for **{words.EraseTextToo}**.",
                    $"Tek du bort heile saka, kryssar du av for **{words.EraseTextToo}**.",
                    $"If you are removing the whole update, tick **{words.EraseTextToo}**."],
                words[
                    "Har andre saker samme tekst eller bilde, får du se dem først. Kryss av for dem som også skal slettes.",
                    "Har andre saker same tekst eller bilde, får du sjå dei først. Kryss av for dei som òg skal slettast.",
                    "If other updates have the same text or photo, you will see them first. Tick any that should be erased too."],
                words[
                    "Før du publiserer, spør vi om navn og nummer som kan være private. Vi finner ikke alt, så les selv også.",
                    "Før du publiserer, spør vi om namn og nummer som kan vere private. Vi finn ikkje alt, så les sjølv òg.",
                    "Before you publish, we flag names and numbers that may be private. We may miss some, especially in English, so check the text yourself too."]),
            new(words[
                "Legge ut en rapport eller et hefte",
                "Leggje ut ein rapport eller eit hefte",
                "Publish a report or booklet"],
                words[
                    $"Trykk på **{words.AttachFile}**, og velg fila. Den kan være på 100 MB.",
                    $"Trykk på **{words.AttachFile}**, og vel fila. Ho kan vere på 100 MB.",
                    $"Choose **{words.AttachFile}**. Files can be up to 100 MB."],
                words[
                    $"Svar på **{words.IsMaterial}** Da står den også under Ressurser.",
                    $"Svar på **{words.IsMaterial}** Då står ho òg under Ressursar.",
                    $"To list it under Materials too, choose a type under **{words.IsMaterial}**"],
                words[
                    "En ny versjon får samme adresse som den gamle.",
                    "Ein ny versjon får same adresse som den gamle.",
                    "The link stays the same when you upload a new version."]),
            new(words[
                    "Finne igjen en sak",
                    "Finne att ei sak",
                    "Find an update"],
                words[
                    $"Søk under **{words.News}** med ord eller med adressen til saken. Du finner også utkast og det dere har tatt bort.",
                    $"Søk under **{words.News}** med ord eller med adressa til saka. Du finn òg utkast og det de har teke bort.",
                    $"Search **{words.News}** by keyword, or paste the update’s link. The results include drafts and removed updates."],
                words[
                    $"Er saken tatt bort, gir **{words.CopyUpdate}** et nytt utkast. **{words.EraseNow}** sletter den med en gang.",
                    $"Er saka teken bort, gjev **{words.CopyUpdate}** eit nytt utkast. **{words.EraseNow}** slettar henne med ein gong.",
                    $"If it was removed, **{words.CopyUpdate}** creates a new draft, and **{words.EraseNow}** erases it straight away."],
                words[
                    $"**{words.CorrectReason}** endrer det dere skrev om hvorfor den ble tatt bort.",
                    $"**{words.CorrectReason}** endrar det de skreiv om kvifor ho vart teken bort.",
                    $"Choose **{words.CorrectReason}** to change the reason you gave for removing it."]),
            new(words[
                    "Formatere teksten",
                    "Formatere teksten",
                    "Format text"],
                words[
                    "Overskrifter, lister, lenker og tabeller blir med når du limer inn. Shift+Tab går fra teksten til knappene over den.",
                    "Overskrifter, lister, lenker og tabellar blir med når du limer inn. Shift+Tab går frå teksten til knappane over han.",
                    "Headings, lists, links and tables are kept when you paste. Press Shift+Tab to move from the text to the toolbar."]),
        ];
    }
}
