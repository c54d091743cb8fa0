using NetworkBackend.Agendas;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Agendas;

/// <summary>The texts about being named as a partner or a host.</summary>
internal static class MentionWords
{
    extension(DeskWords words)
    {
        public string WhereOthersNameUs => words["Der andre nevner oss", "Der andre nemner oss", "Where others name us"];
        public string NobodyNamesUs => words["Ingen nevner dere nå.", "Ingen nemner dykk no.", "Nobody names you now."];
        public string SayingNoMeans => words[
            "Sier dere nei, står dere ikke lenger som partner. Er det i huset deres, ber vi folk ringe arrangøren først.",
            "Seier de nei, står de ikkje lenger som partnar. Er det i huset dykkar, ber vi folk ringje arrangøren først.",
            "If you say no, you are no longer shown as a partner. If it is at your centre, we ask people to ring first."];
        public string FineByUs => words["Det er i orden", "Det er i orden", "That is fine"];
        public string YesAfterAll => words["Vi sier ja likevel", "Vi seier ja likevel", "We agree after all"];
        public string WeSayNo => words["Vi sier nei", "Vi seier nei", "We say no"];
        public string PrivateEvent => words["Lukket arrangement", "Lukka arrangement", "Private event"];
        public string HostHasDeclined => words[
            "Senteret som har huset, har sagt nei. Folk blir bedt om å ringe først til dere velger et annet sted, eller senteret sier ja.",
            "Senteret som har huset, har sagt nei. Folk blir bedne om å ringje først til de vel ein annan stad, eller senteret seier ja.",
            "The host centre has said no. People are asked to ring first until you choose another place, or the centre agrees."];
        public string HaveSaidNo => words["Har sagt nei:", "Har sagt nei:", "Said no:"];
        public string DaysHaveChanged => words[
            "Dette er endret siden dere ble spurt. Nå gjelder:",
            "Dette er endra sidan de vart spurde. No gjeld:",
            "This has changed since you were asked. It is now:"];
        public string ChangedWhileReading => words[
            "Dette ble endret mens du leste. Se over dagene, og svar på nytt.",
            "Dette vart endra medan du las. Sjå over dagane, og svar på nytt.",
            "This changed while you were reading. Check the days, and answer again."];
        public string NoLongerInOurHouse => words[
            "Det skal ikke lenger være hos dere.",
            "Det skal ikkje lenger vere hos dykk.",
            "It is no longer at your centre."];
        public string OnHoldForNow => words["Utsatt inntil videre", "Utsett inntil vidare", "On hold for now"];
        public string AlthoughWeAreClosed => words[
            "Går selv om dere har stengt",
            "Går sjølv om de har stengt",
            "Goes ahead although you are closed"];
        public string EarlierNoApplies => words[
            "Dere har sagt nei før. Det gjelder til dere sier ja.",
            "De har sagt nei før. Det gjeld til de seier ja.",
            "You have said no before. That applies until you agree."];
        public string HostsNoMeans => words[
            "Dette er i huset deres. Sier dere nei, ber vi de påmeldte og alle andre ringe arrangøren først.",
            "Dette er i huset dykkar. Seier de nei, ber vi dei påmelde og alle andre ringje arrangøren først.",
            "This is at your centre. If you say no, we ask participants and everyone else to ring first."];
        public string FirstHostedDay(string day) => words[$"Fra {day}.", $"Frå {day}.", $"From {day}."];
        public string LastHostedDay(string day) => words[$"Til og med {day}.", $"Til og med {day}.", $"Until {day}."];
        public string OthersInOurHouse => words[
            "Andre som låner huset",
            "Andre som låner huset",
            "Others who use your centre"];
        public string HasHostAgreed(string host) => words[
            $"Har {host} sagt ja?",
            $"Har {host} sagt ja?",
            $"Has {host} agreed?"];
        public string HostIsClosed => words[
            "De har stengt da, så snakk med dem først. De får beskjed om svaret ditt, og kan si nei.",
            "Dei har stengt då, så snakk med dei først. Dei får beskjed om svaret ditt, og kan seie nei.",
            "They are closed then, so talk to them first. They are told of your answer, and can say no."];
        public string HostHasAgreed => words["Ja, de har sagt ja", "Ja, dei har sagt ja", "Yes, they have agreed"];
        public string HostNotAskedYet => words["Nei, ikke ennå", "Nei, ikkje enno", "No, not yet"];
        public string GoesOnInClosedHouse => words[
            "Går selv om huset er stengt:",
            "Går sjølv om huset er stengt:",
            "Goes ahead although the centre is closed:"];

        public string DescribeRole(Mention mention) => mention switch
        {
            { State: MentionState.Declined } => words["Dere har sagt nei", "De har sagt nei", "You have said no"],
            { IsHost: true } => words["I huset deres", "I huset dykkar", "At your centre"],
            _ => words["Dere står som partner", "De står som partnar", "You are named as a partner"],
        };
    }
}
