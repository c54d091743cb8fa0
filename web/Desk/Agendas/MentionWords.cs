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

        public string RoleIn(Mention mention) => mention switch
        {
            { State: MentionState.Declined } => words["Dere har sagt nei", "De har sagt nei", "You have said no"],
            { IsHost: true } => words["I huset deres", "I huset dykkar", "At your centre"],
            _ => words["Dere står som partner", "De står som partnar", "You are named as a partner"],
        };
    }
}
