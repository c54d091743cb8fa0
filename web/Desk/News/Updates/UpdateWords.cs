using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Updates;

/// <summary>The texts for writing an update.</summary>
internal static class UpdateWords
{
    extension(DeskWords words)
    {
        public string WriteAnUpdate => words["Skriv en sak", "Skriv ei sak", "Write an update"];
        public string FinishUpdate => words["Skriv ferdig", "Skriv ferdig", "Continue writing"];
        public string CorrectUpdate => words["Rett saken", "Rett saka", "Edit update"];
        public string TitleMayBeEmpty => words["Kan stå tom", "Kan stå tom", "Optional"];
        public string CheckSuggestedTitle => words[
            "Ikke lagret ennå. Vi har satt inn første setning som tittel. Se over den, og trykk en gang til.",
            "Ikkje lagra enno. Vi har sett inn første setning som tittel. Sjå over han, og trykk ein gong til.",
            "Not saved yet. We have used the first sentence as the title. Check it, then press the button again."];
        public string WithoutTitle => words["Uten tittel", "Utan tittel", "Untitled"];
        public string ComesOut => words["Publiseres", "Blir publisert", "Scheduled for"];
        public string Preview => words["Forhåndsvis", "Førehandsvis", "Preview"];
        public string PreviewTitle => words[
            "Forhåndsvisning, ikke publisert", "Førehandsvising, ikkje publisert", "Preview (not published)"];
        public string AskingLead => words[
            "De som sier ja, får navnet sitt på saken. De blir spurt også om du lagrer uten å publisere.",
            "Dei som seier ja, får namnet sitt på saka. Dei blir spurde òg om du lagrar utan å publisere.",
            "Each centre is named once it accepts. Saving a draft also invites them."];
        public string AllRegional => words[
            "Spør alle de regionale sentrene", "Spør alle dei regionale sentera", "Invite all regional centres"];
        public string ChooseCentres => words[
            "Spør andre om de står bak",
            "Spør andre om dei står bak",
            "Co-publishers"];
        public string TranslationsAreUnchanged(string languages) => words[
            $"Du endret originalen, men ikke teksten på {languages}. Se om den fortsatt stemmer.",
            $"Du endra originalen, men ikkje teksten på {languages}. Sjå om han framleis stemmer.",
            $"You changed the original but not the text in {languages}. Check that they still match."];
        public string LanguagesAndMore => words[
            "Emneord, språk og flere valg", "Emneord, språk og fleire val", "Tags, languages and more options"];
        public string PublishLater => words["Publiser senere", "Publiser seinare", "Publish later"];
        public string AnotherLanguage => words["Skriv saken også på:", "Skriv saka òg på:", "Add a translation:"];
        public string WhoSeesIt => words[
            "Når du publiserer, ser alle saken på nettstedet, og de som følger nyhetene, får den.",
            "Når du publiserer, ser alle saka på nettstaden, og dei som følgjer nyheitene, får ho.",
            "Anyone will be able to read it on the site, and it will be sent to everyone who follows the news feed."];
        public string SaveDraft => words["Lagre uten å publisere", "Lagre utan å publisere", "Save draft"];
        public string PublishNow => words["Publiser nå", "Publiser no", "Publish now"];
        public string ChangesShowAtOnce => words[
            "Saken er publisert. Alle ser endringen med en gang.",
            "Saka er publisert. Alle ser endringa med ein gong.",
            "This update is already live, so your changes will appear straight away."];
        public string KeepTheirs => words["Behold den andre teksten", "Behald den andre teksten", "Keep their version"];
        public string YoursIsPutAside => words[
            "Da legges alle endringene dine til side, og du kan hente dem fram senere.",
            "Då blir alle endringane dine lagde til side, og du kan hente dei fram seinare.",
            "Your changes will be kept separately so that you can return to them later."];
        public string GiveTime => words[
            "Skriv tidspunktet som dato og klokkeslett, eller la det stå tomt.",
            "Skriv tidspunktet som dato og klokkeslett, eller lat det stå tomt.",
            "Enter a date and time, or leave it blank."];
        public string TakeBack => words["Trekk saken tilbake", "Trekk saka tilbake", "Withdraw update"];
        public string DeleteDraft => words["Slett utkastet", "Slett utkastet", "Delete draft"];
        public string ForNetworks => words[
            "Vis saken hos disse nettverkene", "Vis saka hos desse nettverka", "Show in these networks"];
    }
}
