using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Activities.Attendance;

/// <summary>The texts of the list of calls.</summary>
internal static class CallWords
{
    extension(DeskWords words)
    {
        public string SayCancelled => words[
            "Si at det er avlyst",
            "Sei at det er avlyst",
            "Tell them it has been cancelled"];

        public string SayPostponed => words[
            "Si at det er utsatt",
            "Sei at det er utsett",
            "Tell them it has been postponed"];

        public string SayDaysAreOff(string days) => words[
            $"Si at det utgår {days}",
            $"Sei at det går ut {days}",
            $"Tell them there is no session {days}"];

        public string SayRingFirst => words[
            "Si at de må ringe før de kommer",
            "Sei at dei må ringje før dei kjem",
            "Ask them to call before they come"];

        public string SayGoesAhead => words[
            "Si at det blir noe av likevel",
            "Sei at det blir noko av likevel",
            "Tell them it is going ahead after all"];

        public string NoCallIsNeeded => words[
            "Disse trenger ingen ny beskjed",
            "Desse treng inga ny beskjed",
            "These people do not need a call"];

        public string CallOnlyIfTheyHeard => words[
            "Det går som planlagt, og de ble ikke krysset av da det var avlyst eller usikkert. Har noen hørt det likevel, så si at det blir noe av.",
            "Det går som planlagt, og dei vart ikkje kryssa av då det var avlyst eller usikkert. Har nokon høyrt det likevel, så sei at det blir noko av.",
            "It goes ahead as planned, and they were not ticked off while it was cancelled or in doubt. If anyone did hear about that, tell them it is going ahead."];

        public string SayChanged(string aspects) => words[
            $"Si at dette er endret: {aspects}",
            $"Sei at dette er endra: {aspects}",
            $"Tell them what has changed: {aspects}"];

        public string TimeIsNow => words["Det er", "Det er", "It is on"];

        public string NoSessionsRemain => words[
            "Det er ingen flere ganger.",
            "Det er ingen fleire gonger.",
            "There are no more sessions."];

        public string TheseMustAlsoHear => words[
            "Disse må også få vite:",
            "Desse må også få vite:",
            "These people also need to hear:"];

        public string CallsLeft(int count) => words[$"{count} igjen", $"{count} att", $"{count} left"];

        public string ToldColumn => words["Har fått beskjed", "Har fått beskjed", "Notified"];

        public string HasNoTelephone => words["Har ikke telefon", "Har ikkje telefon", "No phone number"];

        public string CallShort => words["Ring", "Ring", "Call"];

        public string SmsShort => words["SMS", "SMS", "Text"];

        public string WhatSmsSays => words["Hva står i SMS-en?", "Kva står i SMS-en?", "What does the text say?"];

        public string SmsIsDiscreet => words[
            "Den nevner ikke senteret, aktiviteten eller beskjeden, for andre kan se skjermen. Du sender den fra din egen telefon, til én om gangen, og krysser av selv.",
            "Han nemner ikkje senteret, aktiviteten eller beskjeden, for andre kan sjå skjermen. Du sender han frå din eigen telefon, til éin om gongen, og kryssar av sjølv.",
            "It names no centre, activity or message, because others may see the screen. You send it from your own phone, to one person at a time, and tick them off yourself."];
    }
}
