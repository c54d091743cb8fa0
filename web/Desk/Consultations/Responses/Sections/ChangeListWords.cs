using NetworkBackend.Consultations;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Responses.Sections;

/// <summary>The texts for choosing among the changes of a whole text.</summary>
internal static class ChangeListWords
{
    extension(DeskWords words)
    {
        public string ReviewChanges => words["Se over endringene", "Sjå over endringane", "Review your changes"];
        public string NothingIsSentYet => words[
            "Ingenting er sendt ennå.",
            "Ingenting er sendt enno.",
            "Nothing has been sent yet."];
        public string NothingIsSavedYet => words[
            "Ingenting er lagret ennå.",
            "Ingenting er lagra enno.",
            "Nothing has been saved yet."];
        public string SaveChosenChanges => words["Lagre endringene", "Lagre endringane", "Save changes"];
        public string TickAllChanges => words["Kryss av for alle", "Kryss av for alle", "Tick all"];
        public string SaveAllChanges => words[
            "Lagre alt slik jeg skrev det",
            "Lagre alt slik eg skreiv det",
            "Save everything as I wrote it"];
        public string SuggestAllChanges => words[
            "Foreslå alt slik jeg skrev det",
            "Føreslå alt slik eg skreiv det",
            "Suggest everything as I wrote it"];
        public string TakingAllMeans => words[
            "Da blir alle endringene med, også de som stryker eller erstatter noe nyere.",
            "Då blir alle endringane med, også dei som stryk eller erstattar noko nyare.",
            "This includes every change, even those that delete or replace newer wording."];
        public string ReplaceOrKeepBothQuestion => words[
            "Det du skrev, ligner på noe som er lagt til eller endret. Hva skal stå?",
            "Det du skreiv, liknar på noko som er lagt til eller endra. Kva skal stå?",
            "Your wording resembles something that was added or changed. Which should stay?"];
        public string ReplaceNewerSentence => words["Erstatt", "Erstatt", "Replace"];
        public string KeepBothSentences => words["Behold begge", "Behald begge", "Keep both"];
        public string LeaveOutOwnSentence => words["Ikke ta med mitt", "Ikkje ta med mitt", "Leave mine out"];
        public string YourChangesLabel(int count) => words[
            $"Dine endringer ({count})",
            $"Dine endringar ({count})",
            $"Your changes ({count})"];
        public string DoubtfulChangesLabel(int count) => words[
            $"Kan gjøre om tidligere endringer ({count})",
            $"Kan gjere om tidlegare endringar ({count})",
            $"May undo earlier changes ({count})"];
        public string DifferencesLabel(int count) => words[
            $"Forskjeller fra dagens tekst ({count})",
            $"Skilnader frå dagens tekst ({count})",
            $"Differences from the current text ({count})"];
        public string DidYouPasteOlderFile => words[
            "Limte du inn en eldre fil? Det som kan gjøre om noe som er endret før, blir bare med om du krysser av.",
            "Limte du inn ei eldre fil? Det som kan gjere om noko som er endra før, blir berre med om du kryssar av.",
            "Did you paste an older file? Anything that may undo an earlier change is only included if you tick it."];
        public string DoubtfulChangesLink(int count) => count == 1
            ? words["Se endringen", "Sjå endringa", "See the change"]
            : words[$"Se de {count} endringene", $"Sjå dei {count} endringane", $"See the {count} changes"];
        public string OneSuggestionForEachParagraph => words[
            "Det blir ett forslag for hvert avsnitt.",
            "Det blir eitt forslag for kvart avsnitt.",
            "Each paragraph will become one suggestion."];
        public string WithoutTickTextStays => words[
            "Uten kryss blir dagens tekst stående.",
            "Utan kryss blir dagens tekst ståande.",
            "Without a tick, the current text stays as it is."];
        public string ErasedHistoryMeans => words[
            "Tidligere versjoner er slettet, så vi ser ikke hva som er dine endringer. Kryss av for dem du har gjort selv.",
            "Tidlegare versjonar er sletta, så vi ser ikkje kva som er dine endringar. Kryss av for dei du har gjort sjølv.",
            "Earlier versions have been erased, so we cannot tell which changes are yours. Tick the ones you made."];
        public string NoChangeIsTicked => words[
            "Ingenting er sendt, for du har ikke krysset av for noen endring.",
            "Ingenting er sendt, for du har ikkje kryssa av for noka endring.",
            "Nothing was sent, because you have not ticked any changes."];
        public string TextChangedWhileListing => words[
            "Teksten ble endret mens du leste, så ingenting er sendt. Se over endringene på nytt.",
            "Teksten vart endra medan du las, så ingenting er sendt. Sjå over endringane på nytt.",
            "The text changed while you were reading, so nothing was sent. Please review the changes again."];

        public string? DescribeDoubt(ChangeDoubt doubt) => doubt switch
        {
            ChangeDoubt.BuildsOnEarlierWording => words[
                "Har nye ord fra deg, men kan også gjøre om noe som er endret før. Uten kryss blir heller ikke det nye med.",
                "Har nye ord frå deg, men kan også gjere om noko som er endra før. Utan kryss blir heller ikkje det nye med.",
                "Has new words of yours, but may also undo an earlier change. Without a tick, your new words are left out too."],
            ChangeDoubt.RestoresEarlierWording => words[
                "Henter tilbake eldre ordlyd.",
                "Hentar tilbake eldre ordlyd.",
                "Brings back older wording."],
            ChangeDoubt.RestoresRemovedText => words[
                "Henter tilbake noe som er strøket.",
                "Hentar tilbake noko som er stroke.",
                "Brings back something that was deleted."],
            ChangeDoubt.RemovesAddition => words[
                "Stryker noe som er lagt til eller endret.",
                "Stryk noko som er lagt til eller endra.",
                "Deletes something that was added or changed."],
            ChangeDoubt.MovesText => words[
                "Flytter tekst, eller deler avsnittene på en annen måte.",
                "Flyttar tekst, eller deler avsnitta på ein annan måte.",
                "Moves text, or divides the paragraphs differently."],
            _ => null,
        };
    }
}
