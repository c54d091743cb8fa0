using NetworkBackend.Consultations;
using NetworkBackend.Requests;
using NetworkBackend.Web.Desk.OpeningHours;
using NetworkBackend.Web.Desk.Responses.Erasures;
using NetworkBackend.Web.Desk.Updates;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Requests;

/// <summary>The texts about the places where a search has found somebody's name.</summary>
internal static class TextHitWords
{
    extension(DeskWords words)
    {
        public string TextsHeading => words["Tekster", "Tekstar", "Content"];
        public string NoTextMentionsThem => words[
            "Ingen av tekstene deres har dette.",
            "Ingen av tekstane dykkar har dette.",
            "No matches in your content."];
        public string HowToEraseInTexts => words[
            $"Hvert treff åpnes i en ny fane. Fjern navnet, og kryss av for «{words.EraseOld}» hvis skjemaet har det valget. Søk igjen til slutt.",
            $"Kvart treff blir opna i ei ny fane. Fjern namnet, og kryss av for «{words.EraseOld}» om skjemaet har det valet. Søk igjen til slutt.",
            $"Each result opens in a new tab. Remove the name and tick ‘{words.EraseOld}’ if that option is shown. Search again when you have finished."];
        public string MoreTexts => words[
            "Det er flere treff enn vi kan vise. Skriv mer av navnet, eller rett disse og søk igjen.",
            "Det er fleire treff enn vi kan vise. Skriv meir av namnet, eller rett desse og søk igjen.",
            "There are too many results to show. Narrow your search, or edit these items and search again."];
        public string HitIsPublic => words["Offentlig", "Offentleg", "Public"];
        public string HitIsInternal => words["Internt", "Internt", "Not public"];
        public string HitInEarlierVersion => words["Tidligere versjon", "Tidlegare versjon", "Earlier version"];

        public string HitKindLabel(TextHit hit) => hit.Kind switch
        {
            TextHitKind.Draft => words["Utkast til sak", "Utkast til sak", "Draft update"],
            TextHitKind.RemovedUpdate => words["Fjernet sak", "Fjerna sak", "Removed update"],
            TextHitKind.MergedUpdate => words["Kopi av en sak", "Kopi av ei sak", "Duplicate update"],
            TextHitKind.Announcement => words["Automatisk nyhet", "Automatisk nyheit", "Automatic announcement"],
            TextHitKind.InvitationAnswer => words[
                "Svar på en invitasjon", "Svar på ein invitasjon", "Reply to an invitation"],
            TextHitKind.Recommendation => words["Anbefalinger", "Tilrådingar", "Recommendations"],
            TextHitKind.Picture => words["Beskrivelse av et bilde", "Skildring av eit bilete", "Photo description"],
            TextHitKind.UpdateFile => words["Fil i en sak", "Fil i ei sak", "File attached to an update"],
            TextHitKind.PageFile => words["Fil på en side", "Fil på ei side", "File attached to a page"],
            TextHitKind.PageAddress => words["Adressen til en side", "Adressa til ei side", "Address of a page"],
            TextHitKind.Page => words["Side", "Side", "Page"],
            TextHitKind.Activity => words["Aktivitet", "Aktivitet", "Activity"],
            TextHitKind.ActivityMessage => words[
                "Beskjed til deltakerne, eller grunnen til en endring",
                "Beskjed til deltakarane, eller grunnen til ei endring",
                "Message to participants, or reason for a change"],
            TextHitKind.Proceedings when hit.ProceedingsPart?.Question is null => words["Referat", "Referat", "Minutes"],
            TextHitKind.Proceedings => words["Gruppearbeid", "Gruppearbeid", "Group work"],
            TextHitKind.EvaluationAnswer => words[
                "Svar i en evaluering", "Svar i ei evaluering", "Evaluation answer"],
            TextHitKind.Offering => words["Tilbud", "Tilbod", "Offering"],
            TextHitKind.JointText => words["Felles tekst", "Felles tekst", "Joint text"],
            TextHitKind.CentreProfile => words["Om senteret", "Om senteret", "Centre profile"],
            TextHitKind.OpeningHours => words["Åpningstider", "Opningstider", "Opening hours"],
            TextHitKind.MemberProfile => words["Om organisasjonen", "Om organisasjonen", "Organisation profile"],
            TextHitKind.Network => words["Nettverk", "Nettverk", "Network"],
            TextHitKind.HelpWords => words["Hjelpeord", "Hjelpeord", "Help words"],
            TextHitKind.RemovalReason => words[
                "Grunnen til at noe ble tatt ut av et nettverk",
                "Grunnen til at noko vart teke ut av eit nettverk",
                "Reason for removal from a network"],
            TextHitKind.SignUp => words["Skrevet i en påmelding", "Skrive i ei påmelding", "Written in a sign-up"],
            TextHitKind.Unsaved => words[
                "Tekst som du ikke har lagret", "Tekst som du ikkje har lagra", "Your unsaved text"],
            _ => words["Sak", "Sak", "Update"],
        };

        /// <summary>What to do where <c>HowToEraseInTexts</c> does not apply; else null.</summary>
        public string? SpecialErasureAdviceFor(TextHit hit, SiteContext site) => hit switch
        {
            { OrganisationToAsk: { } other } => words[
                $"Be {site.NameOf(other)} om å slette dette.",
                $"Be {site.NameOf(other)} om å slette dette.",
                $"Ask {site.NameOf(other)} to erase this."],
            { Kind: TextHitKind.Announcement } => words[
                "Nyheten følger aktiviteten eller teksten som den handler om. Slett navnet der.",
                "Nyheita følgjer aktiviteten eller teksten som ho handlar om. Slett namnet der.",
                "This is a copy of an activity or joint text. Erase the name there."],
            { Kind: TextHitKind.MergedUpdate } => words[
                "Kopien blir slettet når du sletter tidligere versjoner av saken som den er slått sammen med.",
                "Kopien blir sletta når du slettar tidlegare versjonar av saka som han er slått saman med.",
                "To erase the duplicate, erase the earlier versions of the update it was merged into."],
            { IsInBin: true } => words[
                "Du har kastet teksten. Knappen sletter hele. Vil du beholde resten, henter du den tilbake først.",
                "Du har kasta teksten. Knappen slettar heile. Vil du ta vare på resten, hentar du han tilbake først.",
                "You have discarded the text. The button erases all of it. To keep the rest, restore it first."],
            { Kind: TextHitKind.Unsaved } => words[
                "Knappen sletter hele teksten. Vil du beholde resten, åpner du teksten og fjerner navnet.",
                "Knappen slettar heile teksten. Vil du ta vare på resten, opnar du teksten og fjernar namnet.",
                "The button erases the whole text. To keep the rest, open the text and remove the name."],
            { Kind: TextHitKind.PageAddress } => words[
                "Adressen kan ikke endres. Slett siden, og skriv en ny.",
                "Adressa kan ikkje endrast. Slett sida, og skriv ei ny.",
                "The address cannot be changed. Erase the page and write a new one."],
            { Kind: TextHitKind.OpeningHours } => words[
                $"Gjelder det en bestemt dag, finner du den nederst, under «{words.OtherDays}».",
                $"Gjeld det ein bestemt dag, finn du han nedst, under «{words.OtherDays}».",
                $"If this is about a particular day, look under ‘{words.OtherDays}’ at the bottom of the page."],
            { Kind: TextHitKind.RemovedUpdate } => words[
                "Slett saken for godt, eller rett grunnen hvis navnet står der.",
                "Slett saka for godt, eller rett grunnen om namnet står der.",
                "Erase the update permanently, or edit the reason if the name appears there."],
            { Kind: TextHitKind.ActivityMessage } => words[
                "Dette blir borte når du lagrer aktiviteten og sletter det som sto før. En beskjed må være sendt først.",
                "Dette blir borte når du lagrar aktiviteten og slettar det som stod før. Ein beskjed må vere send først.",
                "To erase this, save the activity and erase its earlier versions. Messages are kept until they have been sent."],
            { Kind: TextHitKind.UpdateFile or TextHitKind.PageFile } => words[
                "Fjern filen, og slett det som sto før.",
                "Fjern fila, og slett det som stod før.",
                "Remove the file and erase the earlier versions."],
            { JointTextPart.Kind: TextPartKind.Description } => words[
                "En lenke som du fjerner, blir slettet for godt. Resten kan rettes før teksten er sendt, men blir stående i loggen.",
                "Ei lenke som du fjernar, blir sletta for godt. Resten kan rettast før teksten er send, men blir ståande i loggen.",
                "Removing a link erases it permanently. You can edit the rest until the text is sent, but it will remain in the log."],
            { JointTextPart.Erasure: not null } => words[
                $"Velg «{words.MustSomethingGo}» under «{words.MoreChoices}».",
                $"Vel «{words.MustSomethingGo}» under «{words.MoreChoices}».",
                $"Choose ‘{words.MustSomethingGo}’ under ‘{words.MoreChoices}’."],
            _ => null,
        };
    }
}
