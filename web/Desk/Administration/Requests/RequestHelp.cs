using NetworkBackend.Web.Desk.Help;
using NetworkBackend.Web.Desk.Responses.Erasures;
using NetworkBackend.Web.Desk.Updates;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Requests;

/// <summary>The help about requests from people about their data.</summary>
internal static class RequestHelp
{
    extension(DeskWords words)
    {
        public ImmutableArray<HelpTopic> HelpWithRequests =>
        [
            new(words[
                "Svare når noen spør hva dere har om dem",
                "Svare når nokon spør kva de har om dei",
                "Respond to a request for personal data"],
                words[
                    "Svar innen en måned. Vær sikker på at det er rett person: Spør etter e-postadressen eller telefonnummeret fra påmeldingen.",
                    "Svar innan ein månad. Ver sikker på at det er rett person: Spør etter e-postadressa eller telefonnummeret frå påmeldinga.",
                    "Reply within a month. To confirm their identity, ask for the e-mail address or phone number they signed up with."],
                words[
                    "Søk etter hele navnet. Søk også etter fornavnet, etternavnet, e-postadressen og telefonnummeret hver for seg.",
                    "Søk etter heile namnet. Søk òg etter førenamnet, etternamnet, e-postadressa og telefonnummeret kvar for seg.",
                    "Search for their full name. Then try their first name, surname, e-mail address and phone number separately."],
                words[
                    $"Velg **{words.ShowEverything}** for å se påmeldinger og tilgang. Skriv ut siden, eller lagre den som PDF, og gi den til personen.",
                    $"Vel **{words.ShowEverything}** for å sjå påmeldingar og tilgang. Skriv ut sida, eller lagre ho som PDF, og gi ho til personen.",
                    $"Choose **{words.ShowEverything}** to see their sign-ups and account details. Print the page or save it as a PDF, and give it to them."],
                words[
                    $"Kopier det som handler om personen under **{words.TextsHeading}**. Ta bort det som handler om andre.",
                    $"Kopier det som handlar om personen under **{words.TextsHeading}**. Ta bort det som handlar om andre.",
                    $"Copy any passages about them from the results under **{words.TextsHeading}**. Leave out anything about other people."],
                words[
                    "Se gjennom bildene selv. Søket ser ikke hvem som er på dem.",
                    "Sjå gjennom bileta sjølv. Søket ser ikkje kven som er på dei.",
                    "Check your photos manually, as the search cannot recognise people in them."]),
            new(words["Slette det dere har om noen", "Slette det de har om nokon", "Erase someone’s personal data"],
                words[
                    $"Søk, velg **{words.ShowEverything}**, og så **{words.EraseAll}**. Det sletter påmeldinger og tilgang for godt.",
                    $"Søk, vel **{words.ShowEverything}**, og så **{words.EraseAll}**. Det slettar påmeldingar og tilgang for godt.",
                    $"Search for the person, choose **{words.ShowEverything}**, then **{words.EraseAll}**. This permanently erases their sign-ups and account."],
                words[
                    $"Åpne hvert treff under **{words.TextsHeading}**. Fjern navnet, og kryss av for **{words.EraseOld}**. Uten krysset står navnet igjen i en tidligere versjon, som kollegene dine kan lese.",
                    $"Opne kvart treff under **{words.TextsHeading}**. Fjern namnet, og kryss av for **{words.EraseOld}**. Utan krysset står namnet att i ein tidlegare versjon, som kollegaene dine kan lese.",
                    $"Open each result under **{words.TextsHeading}**. Remove the name and tick **{words.EraseOld}**, or it will remain in an earlier version, which your colleagues can read."],
                words[
                    $"Søk etter hele navnet, og velg **{words.RemoveFromHiddenAnswers}**. Gjør det også om søket ikke finner noe.",
                    $"Søk etter heile namnet, og vel **{words.RemoveFromHiddenAnswers}**. Gjer det òg om søket ikkje finn noko.",
                    $"Search for their full name and choose **{words.RemoveFromHiddenAnswers}**, even if the search finds nothing."],
                words[
                    "Er saken hentet fra nettstedet deres, må navnet bort der også, både i teksten og i adressen.",
                    "Er saka henta frå nettstaden dykkar, må namnet bort der òg, både i teksten og i adressa.",
                    "If an update was imported from your website, remove the name there too, in both the text and the URL."],
                words[
                    "Søk igjen til du ikke finner noe.",
                    "Søk igjen til du ikkje finn noko.",
                    "Repeat the search until there are no results."],
                words[
                    "Si fra til personen om det som blir igjen: sikkerhetskopier en tid, kopier som andre har tatt, og loggen over steder og titler på felles tekster.",
                    "Sei frå til personen om det som blir att: tryggingskopiar ei tid, kopiar som andre har teke, og loggen over stader og titlar på felles tekstar.",
                    "Tell them what you cannot erase: backups (until they expire), copies made by others, and the log of locations and joint text titles."]),
            new(words["Slette et navn i en felles tekst", "Slette eit namn i ein felles tekst", "Erase a name from a joint text"],
                words[
                    $"I en felles tekst sletter senteret som leder arbeidet, med **{words.MustSomethingGo}** under **{words.MoreChoices}**. Er teksten sendt, må dere også be mottakeren om å slette den.",
                    $"I ein felles tekst slettar senteret som leier arbeidet, med **{words.MustSomethingGo}** under **{words.MoreChoices}**. Er teksten send, må de òg be mottakaren om å slette han.",
                    $"The lead centre uses **{words.MustSomethingGo}** under **{words.MoreChoices}**. If the text has been sent, ask the recipient to erase their copy too."],
                words[
                    "Mens dere arbeider med teksten, retter dere avsnittet først, og sletter så de tidligere versjonene.",
                    "Medan de arbeider med teksten, rettar de avsnittet først, og slettar så dei tidlegare versjonane.",
                    "If the text is still in progress, edit the section first, then erase its earlier versions."],
                words[
                    "Er teksten sendt eller gitt opp, sletter dere hele avsnittet, med versjoner og forslag. Står det i filen som ble sendt, slettes filen også.",
                    "Er teksten send eller gitt opp, slettar de heile avsnittet, med versjonar og forslag. Står det i fila som vart send, blir fila òg sletta.",
                    "If it has been sent or abandoned, erase the whole section, including its versions and suggestions. If the section is in the file you sent, the file is erased too."],
                words[
                    "Er teksten ferdig, men ikke sendt, forsvinner filen og kontaktpersonen uansett hva dere sletter. Da må dere gjøre teksten ferdig på nytt.",
                    "Er teksten ferdig, men ikkje send, forsvinn fila og kontaktpersonen same kva de slettar. Då må de gjere teksten ferdig på nytt.",
                    "If it has been finalised but not sent, erasing anything discards the final file and its contact details. You will need to finalise the text again."],
                words[
                    "Sletter dere et forbehold før arbeidet er avsluttet, må de som skrev det, svare på nytt.",
                    "Slettar de eit atterhald før arbeidet er avslutta, må dei som skreiv det, svare på nytt.",
                    "If you erase an organisation’s reservations while work is still in progress, it will need to resubmit its answer."]),
        ];
    }
}
