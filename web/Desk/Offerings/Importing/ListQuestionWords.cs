using NetworkBackend.Lists;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Offerings.Importing;

/// <summary>Asks what a row of a list means. Each question says what to write.</summary>
internal static class ListQuestionWords
{
    extension(DeskWords words)
    {
        public string Of(RowQuestion question)
        {
            var about = question.About;
            var choices = string.Join(" eller ", about.Skip(1).Select(it => $"«{it}»"));
            return question.Kind switch
            {
                Unclear.NoDay => words["Hvilken dag? Skriv for eksempel «mandag 18–20».", "Kva dag? Skriv til dømes «måndag 18–20»."],
                Unclear.NoTime => words["Når på dagen? Skriv for eksempel «mandag 18–20».", "Når på dagen? Skriv til dømes «måndag 18–20»."],
                Unclear.NoEnd => words[
                    $"Når slutter det? Skriv begge tidene, ikke bare «{about[0]}».",
                    $"Når sluttar det? Skriv begge tidene, ikkje berre «{about[0]}»."],
                Unclear.MorningOrEvening => words[
                    $"Mener dere «{about[1]}»? Skriv det i stedet for «{about[0]}». Tider om natten eller tidlig om morgenen får null foran: «06–08».",
                    $"Meiner de «{about[1]}»? Skriv det i staden for «{about[0]}». Tider om natta eller tidleg om morgonen får null framfor: «06–08»."],
                Unclear.TwoTimes => words[
                    $"Er tiden «{about[0]}» eller «{about[1]}»? La bare den riktige stå. Er det andre en alder, så skriv den i navnet.",
                    $"Er tida «{about[0]}» eller «{about[1]}»? La berre den rette stå. Er det andre ein alder, så skriv han i namnet."],
                Unclear.EndsBeforeItStarts => words[
                    $"«{about[0]}» slutter ikke etter at det begynner. Skriv for eksempel «{about[1]}», eller «{about[0]} neste dag» hvis det varer over natten.",
                    $"«{about[0]}» sluttar ikkje etter at det byrjar. Skriv til dømes «{about[1]}», eller «{about[0]} neste dag» om det varer over natta."],
                Unclear.WhichTimes => words[
                    "Hvilke tider hører til hvilken dag? Skriv for eksempel «mandag 10–12, torsdag 18–20».",
                    "Kva tider høyrer til kva dag? Skriv til dømes «måndag 10–12, torsdag 18–20»."],
                Unclear.OneDate => words[
                    $"«{about[0]}» er én dato. Er det hver uke, så skriv ukedagen og «fra» foran datoen. Ellers er det en aktivitet.",
                    $"«{about[0]}» er éin dato. Er det kvar veke, så skriv vekedagen og «frå» framfor datoen. Elles er det ein aktivitet."],
                Unclear.TimeAsDate => words[
                    $"Excel har gjort tiden om til en dato. Skal det stå «{about[0]}»?",
                    $"Excel har gjort tida om til ein dato. Skal det stå «{about[0]}»?"],
                Unclear.DatesOrTimes => words[
                    $"Er «{about[0]}» datoer eller klokkeslett? Skriv datoer med årstall, og klokkeslett med kolon: «18:00–20:00».",
                    $"Er «{about[0]}» datoar eller klokkeslett? Skriv datoar med årstal, og klokkeslett med kolon: «18:00–20:00»."],
                Unclear.WhichDate => words[$"Hvilken dato er «{about[0]}»? Skriv {choices}.", $"Kva dato er «{about[0]}»? Skriv {choices}."],
                Unclear.IsOver => words[
                    $"Siste dag er {about[0]}, så det blir ingen flere ganger. Rett datoen, eller ikke ta med raden.",
                    $"Siste dag er {about[0]}, så det blir ikkje fleire gonger. Rett datoen, eller ikkje ta med rada."],
                Unclear.FirstWeek => words[
                    $"Når er neste gang? Skriv «fra {about[0]}» eller «fra {about[1]}» til slutt.",
                    $"Når er neste gong? Skriv «frå {about[0]}» eller «frå {about[1]}» til slutt."],
                Unclear.OtherWeek => words[
                    $"{about[0]} er i uke {about[1]}, og det passer ikke med ukene i raden. Skriv «fra {about[2]}», eller «annenhver uke».",
                    $"{about[0]} er i veke {about[1]}, og det passar ikkje med vekene i rada. Skriv «frå {about[2]}», eller «annakvar veke»."],
                Unclear.Week53 => words[
                    $"{about[0]} har 53 uker, så to oddetallsuker følger etter hverandre. Skriv «fra {about[2]}» for tiden etter nyttår, eller «til {about[1]}» for tiden før.",
                    $"{about[0]} har 53 veker, så to oddetalsveker følgjer etter kvarandre. Skriv «frå {about[2]}» for tida etter nyttår, eller «til {about[1]}» for tida før."],
                Unclear.WeekNumbers => words[
                    $"Skriv datoer i stedet for «{about[0]}», for eksempel «fra 5. januar til 30. mars».",
                    $"Skriv datoar i staden for «{about[0]}», til dømes «frå 5. januar til 30. mars»."],
                Unclear.OwnRows => words[
                    "Disse tidene begynner eller slutter i ulike uker. Legg dem inn som hvert sitt tilbud.",
                    "Desse tidene byrjar eller sluttar i ulike veker. Legg dei inn som kvart sitt tilbod."],
                Unclear.OfMonth => words[
                    "Hvilken uke i måneden er det? Skriv for eksempel «første mandag i måneden 18–20».",
                    "Kva veke i månaden er det? Skriv til dømes «første måndag i månaden 18–20»."],
                Unclear.OtherRhythm => words[
                    $"Vi kan ikke lagre «{about[0]}». Skriv hver uke, annenhver uke eller hvilken uke i måneden.",
                    $"Vi kan ikkje lagre «{about[0]}». Skriv kvar veke, annakvar veke eller kva veke i månaden."],
                Unclear.RhythmElsewhere => words[
                    $"Det står «{about[0]}» i listen, men ikke ved tiden. Skriv det ved tiden, eller skriv «hver uke» der.",
                    $"Det står «{about[0]}» i lista, men ikkje ved tida. Skriv det ved tida, eller skriv «kvar veke» der."],
                Unclear.NoName => words["Hva heter tilbudet? Navnet kan ha opptil 300 tegn.", "Kva heiter tilbodet? Namnet kan ha opptil 300 teikn."],
                Unclear.BrokenCharacter => words[
                    $"Et tegn er ødelagt i filen. Skriv det riktig her, eller under «{words.ListAsText}».",
                    $"Eit teikn er øydelagt i fila. Skriv det rett her, eller under «{words.ListAsText}»."],
                Unclear.DamagedCell => words[
                    $"Regnearket har «{about[0]}» i stedet for en verdi. Skriv verdien her, eller under «{words.ListAsText}».",
                    $"Reknearket har «{about[0]}» i staden for ein verdi. Skriv verdien her, eller under «{words.ListAsText}»."],
                Unclear.SeveralInRow => words[
                    "Er dette flere tilbud? Gi dem hver sin rad i listen. Er det ett, så skriv «hver uke» ved tiden, eller rett navnet.",
                    "Er dette fleire tilbod? Gi dei kvar si rad i lista. Er det eitt, så skriv «kvar veke» ved tida, eller rett namnet."],
                Unclear.NoTown => words["Hvor er det? Skriv en by eller kommune.", "Kvar er det? Skriv ein by eller kommune."],
                Unclear.NoSuchTown => words[
                    $"Vi kjenner ikke stedet «{about[0]}». Skriv en by eller kommune i Norge.",
                    $"Vi kjenner ikkje staden «{about[0]}». Skriv ein by eller kommune i Noreg."],
                Unclear.WhichTown => words[
                    $"Flere steder heter {about[0]}. Skriv {choices} som by eller kommune.",
                    $"Fleire stader heiter {about[0]}. Skriv {choices} som by eller kommune."],
                Unclear.MaybeTown => words[
                    $"Det står «{about[0]}» i listen. Er tilbudet på stedet som heter det? Skriv riktig by eller kommune.",
                    $"Det står «{about[0]}» i lista. Er tilbodet på staden som heiter det? Skriv rett by eller kommune."],
                Unclear.PriceElsewhere => words[
                    $"Det står «{about[0]}» i listen, men ikke som pris. Skriv hva det koster, eller «gratis».",
                    $"Det står «{about[0]}» i lista, men ikkje som pris. Skriv kva det kostar, eller «gratis»."],
                Unclear.StruckPlace => words[
                    "Stedet er overstrøket. Skriv hvor det er nå, for eksempel «Senteret».",
                    "Staden er overstroken. Skriv kvar det er no, til dømes «Senteret»."],
                Unclear.StruckPrice => words[
                    "Prisen er overstrøket. Skriv hva det koster nå, eller «gratis».",
                    "Prisen er overstroken. Skriv kva det kostar no, eller «gratis»."],
                _ => words[
                    $"Vi forstår ikke «{about[0]}». Skriv for eksempel «mandag og torsdag 18–20».",
                    $"Vi forstår ikkje «{about[0]}». Skriv til dømes «måndag og torsdag 18–20»."],
            };
        }
    }
}
