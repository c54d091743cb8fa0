using NetworkBackend.Agendas;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Agendas;

/// <summary>The texts about being named as a partner or a host.</summary>
internal static class MentionWords
{
    extension(DeskWords words)
    {
        public string WhereOthersNameUs => words["Der andre nevner oss", "Der andre nemner oss", "Mentions of your centre"];
        public string NobodyNamesUs => words["Ingen nevner dere nå.", "Ingen nemner dykk no.", "Your centre is not mentioned anywhere at the moment."];
        public string SayingNoMeans => words[
            "Sier dere nei, står dere ikke lenger som partner. Er det i huset deres, ber vi folk ringe arrangøren først.",
            "Seier de nei, står de ikkje lenger som partnar. Er det i huset dykkar, ber vi folk ringje arrangøren først.",
            "If you decline, you will no longer be listed as a partner. If the event is at your centre, we will ask people to call first."];
        public string FineByUs => words["Det er i orden", "Det er i orden", "Accept"];
        public string YesAfterAll => words["Vi sier ja likevel", "Vi seier ja likevel", "Accept instead"];
        public string WeSayNo => words["Vi sier nei", "Vi seier nei", "Decline"];
        public string PrivateEvent => words["Lukket arrangement", "Lukka arrangement", "Private event"];
        public string HostHasDeclined => words[
            "Senteret som har huset, har sagt nei. Folk blir bedt om å ringe først til dere velger et annet sted, eller senteret sier ja.",
            "Senteret som har huset, har sagt nei. Folk blir bedne om å ringje først til de vel ein annan stad, eller senteret seier ja.",
            "The host centre has declined. We will ask people to call first until it accepts or you choose another venue."];
        public string HaveClosedDown => words["Er lagt ned:", "Er lagt ned:", "Closed down:"];
        public string HaveSaidNo => words["Har sagt nei:", "Har sagt nei:", "Declined:"];
        public string DaysHaveChanged => words[
            "Dette er endret siden dere ble spurt. Nå gjelder:",
            "Dette er endra sidan de vart spurde. No gjeld:",
            "The details have changed since you were invited. They are now:"];
        public string ChangedWhileReading => words[
            "Dette ble endret mens du leste. Se over dagene, og svar på nytt.",
            "Dette vart endra medan du las. Sjå over dagane, og svar på nytt.",
            "The details changed while you were viewing this page. Check the dates before you respond."];
        public string NoLongerInOurHouse => words[
            "Det skal ikke lenger være hos dere.",
            "Det skal ikkje lenger vere hos dykk.",
            "This is no longer being held at your centre."];
        public string OnHoldForNow => words["Utsatt inntil videre", "Utsett inntil vidare", "Postponed until further notice"];
        public string AlthoughWeAreClosed => words[
            "Går selv om dere har stengt",
            "Går sjølv om de har stengt",
            "Going ahead while you are closed"];
        public string EarlierNoApplies => words[
            "Dere har sagt nei før. Det gjelder til dere sier ja.",
            "De har sagt nei før. Det gjeld til de seier ja.",
            "You declined earlier, and that decision stands unless you accept now."];
        public string HostsNoMeans => words[
            "Dette er i huset deres. Sier dere nei, ber vi de påmeldte og alle andre ringe arrangøren først.",
            "Dette er i huset dykkar. Seier de nei, ber vi dei påmelde og alle andre ringje arrangøren først.",
            "This is being held at your centre. If you decline, we will ask everyone to call first, including those who have signed up."];
        public string HostedFromText(string day) => words[$"Fra {day}.", $"Frå {day}.", $"From {day}."];
        public string HostedUntilText(string day) => words[$"Til og med {day}.", $"Til og med {day}.", $"Until {day}."];
        public string OthersInOurHouse => words[
            "Andre som låner huset",
            "Andre som låner huset",
            "Other organisers using your centre"];
        public string HasHostAgreedQuestion(string host) => words[
            $"Har {host} sagt ja?",
            $"Har {host} sagt ja?",
            $"Has {host} agreed?"];
        public string HostIsClosed => words[
            "De har stengt da, så snakk med dem først. De får beskjed om svaret ditt, og kan si nei.",
            "Dei har stengt då, så snakk med dei først. Dei får beskjed om svaret ditt, og kan seie nei.",
            "The centre is closed at that time, so check with its staff first. They will be notified and can decline."];
        public string HostHasAgreed => words["Ja, de har sagt ja", "Ja, dei har sagt ja", "Yes, they have agreed"];
        public string HostNotAskedYet => words["Nei, ikke ennå", "Nei, ikkje enno", "Not yet"];
        public string GoesOnInClosedHouse => words[
            "Går selv om huset er stengt:",
            "Går sjølv om huset er stengt:",
            "Going ahead while the centre is closed:"];

        public string DescribeRole(Mention mention) => mention switch
        {
            { State: MentionState.Declined } => words["Dere har sagt nei", "De har sagt nei", "You declined"],
            { IsHost: true } => words["I huset deres", "I huset dykkar", "At your centre"],
            _ => words["Dere står som partner", "De står som partnar", "You are listed as a partner"],
        };
    }
}
