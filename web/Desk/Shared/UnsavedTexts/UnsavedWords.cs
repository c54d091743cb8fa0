using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.UnsavedTexts;

/// <summary>The texts about what is not saved yet.</summary>
internal static class UnsavedWords
{
    extension(DeskWords words)
    {
        public string Bin => words["Tekst du har kastet", "Tekst du har kasta", "Discarded text"];
        public string BringTextBack => words["Hent teksten tilbake", "Hent teksten tilbake", "Restore text"];
        public string EraseText => words["Slett den for godt", "Slett han for godt", "Erase permanently"];
        public string ChooseFilesAgain(string files) => words[
            $"Dette ble ikke tatt vare på, så du må velge det på nytt: {files}",
            $"Dette vart ikkje teke vare på, så du må velje det på nytt: {files}",
            $"You will need to choose these files again: {files}"];
        public string NotSavedYet => words[
            "Dette er ikke lagret ennå. Du skrev det",
            "Dette er ikkje lagra enno. Du skreiv det",
            "You have unsaved changes from"];
        public string SavingIncludesChanges => words[
            "Lagrer du nå, blir også disse endringene med:",
            "Lagrar du no, blir også desse endringane med:",
            "If you save now, these changes are included:"];
        public string BothHaveChangedField => words[
            "Dette er endret siden du skrev. Når du lagrer, flettes endringene, eller du får velge.",
            "Dette er endra sidan du skreiv. Når du lagrar, blir endringane fletta, eller du får velje.",
            "This has changed since you edited it. When you save, the changes are merged, or you get to choose."];
        public string Discard => words["Kast", "Kast", "Discard"];
        public string AlsoWrote => words["Du skrev også dette", "Du skreiv også dette", "You also have unsaved text from"];
        public string HasNoField => words[
            "Dette har ikke lenger noe felt på siden:",
            "Dette har ikkje lenger noko felt på sida:",
            "This text was in a field that is no longer on the page:"];
        public string NotSavedTitle => words["Ikke lagret", "Ikkje lagra", "Not saved"];
        public string PageHasChanged => words[
            "Siden som du skrev på, har ikke dette skjemaet lenger. Her er teksten, så du kan kopiere den.",
            "Sida som du skreiv på, har ikkje dette skjemaet lenger. Her er teksten, så du kan kopiere han.",
            "The form you were using is no longer available. You can copy your text from here."];
        public string ToThePage => words["Til siden", "Til sida", "Back to the page"];
        public string WhatTheyTyped => words[
            "Tekst som ikke er lagret ennå", "Tekst som ikkje er lagra enno", "Unsaved text"];

        /// <summary>
        /// What the browser says while somebody types: that the server has the text; that only the browser has it, for
        /// example after the session ended; the same without a connection; that a form was not submitted for that
        /// reason, or because the server does not answer; and that the server is full.
        /// </summary>
        public string StatesOfSaving => words[
            $"Tatt vare på|Tatt vare på her i nettleseren|Ikke nett: tatt vare på her i nettleseren|{words.NotSent}|{words.NotAnswered}|{words.Full}",
            $"Teke vare på|Teke vare på her i nettlesaren|Ikkje nett: teke vare på her i nettlesaren|{words.NotSent}|{words.NotAnswered}|{words.Full}",
            $"Autosaved|Autosaved in this browser|Offline: autosaved in this browser|{words.NotSent}|{words.NotAnswered}|{words.Full}"];

        private string NotSent => words[
            "Ikke sendt, for du har ikke nett. Det du skrev, er tatt vare på. Trykk en gang til når du har nett.",
            "Ikkje sendt, for du har ikkje nett. Det du skreiv, er teke vare på. Trykk ein gong til når du har nett.",
            "Not sent, because you are offline. Your work has been kept. Try again when you are back online."];

        private string NotAnswered => words[
            "Ikke sendt, for serveren svarer ikke. Det du skrev, er tatt vare på. Trykk en gang til om litt.",
            "Ikkje sendt, for serveren svarar ikkje. Det du skreiv, er teke vare på. Trykk ein gong til om litt.",
            "Not sent, because the server is not responding. Your work has been kept. Try again in a moment."];

        private string Full => words[
            $"{words.ServerIsFull}: tatt vare på her i nettleseren. {words.TellTheOperator}",
            $"{words.ServerIsFull}: teke vare på her i nettlesaren. {words.TellTheOperator}",
            $"{words.ServerIsFull}: kept in this browser. {words.TellTheOperator}"];
    }
}
