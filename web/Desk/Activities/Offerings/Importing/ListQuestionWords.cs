using NetworkBackend.Lists;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Offerings.Importing;

/// <summary>Asks what a row of a list means. Each question says what to write.</summary>
internal static class ListQuestionWords
{
    extension(DeskWords words)
    {
        public string QuestionTextOf(RowQuestion question)
        {
            var about = question.About;
            var choices = string.Join(words[" eller ", " eller ", " or "], about.Skip(1).Select(words.InQuotationMarks));
            return question.Kind switch
            {
                Unclear.NoDay => words[
                    "Hvilken dag? Skriv for eksempel «mandag 18–20».",
                    "Kva dag? Skriv til dømes «måndag 18–20».",
                    "Which day? Enter it in Norwegian, such as ‘mandag 18–20’."],
                Unclear.NoTime => words[
                    "Når på dagen? Skriv for eksempel «mandag 18–20».",
                    "Når på dagen? Skriv til dømes «måndag 18–20».",
                    "What time of day? Enter it in Norwegian, such as ‘mandag 18–20’."],
                Unclear.NoEnd => words[
                    $"Når slutter det? Skriv begge tidene, ikke bare «{about[0]}».",
                    $"Når sluttar det? Skriv begge tidene, ikkje berre «{about[0]}».",
                    $"When does it end? Enter a start and end time, not just ‘{about[0]}’."],
                Unclear.MorningOrEvening => words[
                    $"Mener dere «{about[1]}»? Skriv det i stedet for «{about[0]}». Tider om natten eller tidlig om morgenen får null foran: «06–08».",
                    $"Meiner de «{about[1]}»? Skriv det i staden for «{about[0]}». Tider om natta eller tidleg om morgonen får null framfor: «06–08».",
                    $"Did you mean ‘{about[1]}’? If so, enter that instead of ‘{about[0]}’. For night-time or early-morning hours, add a leading zero: ‘06–08’."],
                Unclear.TwoTimes => words[
                    $"Er tiden «{about[0]}» eller «{about[1]}»? La bare den riktige stå. Er det andre en alder, så skriv den i navnet.",
                    $"Er tida «{about[0]}» eller «{about[1]}»? La berre den rette stå. Er det andre ein alder, så skriv han i namnet.",
                    $"Is the time ‘{about[0]}’ or ‘{about[1]}’? Keep the correct one. If the other is an age range, move it to the name."],
                Unclear.EndsBeforeItStarts => words[
                    $"«{about[0]}» slutter ikke etter at det begynner. Skriv for eksempel «{about[1]}», eller «{about[0]} neste dag» hvis det varer over natten.",
                    $"«{about[0]}» sluttar ikkje etter at det byrjar. Skriv til dømes «{about[1]}», eller «{about[0]} neste dag» om det varer over natta.",
                    $"‘{about[0]}’ must end after it starts. Try ‘{about[1]}’, or ‘{about[0]} neste dag’ if it runs overnight."],
                Unclear.WhichTimes => words[
                    "Hvilke tider hører til hvilken dag? Skriv for eksempel «mandag 10–12, torsdag 18–20».",
                    "Kva tider høyrer til kva dag? Skriv til dømes «måndag 10–12, torsdag 18–20».",
                    "Which times go with which day? For example, enter ‘mandag 10–12, torsdag 18–20’."],
                Unclear.OneDate => words[
                    $"Er «{about[0]}» første gang, eller eneste? Skriv ukedagen og «fra» foran datoen, eller gi hver dato og tid sin egen rad.",
                    $"Er «{about[0]}» første gong, eller einaste? Skriv vekedagen og «frå» framfor datoen, eller gi kvar dato og tid si eiga rad.",
                    $"Is ‘{about[0]}’ the first date or the only one? Put the weekday and ‘fra’ before it, or give each date and time its own row."],
                Unclear.OtherWeekday => words[
                    $"{about[0]} er en annen ukedag enn det står i raden. Rett datoen eller dagen.",
                    $"{about[0]} er ein annan vekedag enn det står i rada. Rett datoen eller dagen.",
                    $"{about[0]} does not fall on the weekday in this row. Correct the date or the day."],
                Unclear.WhichNamesake => words[
                    "Dere har noe med samme navn fra før. Skal raden endre det, eller er dette noe nytt?",
                    "De har noko med same namn frå før. Skal rada endre det, eller er dette noko nytt?",
                    "You already have something with this name. Should the row change it, or is this something new?"],
                Unclear.ChangeOnItsPage => words[
                    "Dere har noe med samme navn, som denne raden ikke kan flytte eller avlyse. Gjør det på siden til kurset, gruppa eller aktiviteten.",
                    "De har noko med same namn, som denne rada ikkje kan flytte eller avlyse. Gjer det på sida til kurset, gruppa eller aktiviteten.",
                    "You already have something with this name that this row cannot move or cancel. Do that on the page of the course, group or activity."],
                Unclear.TimeAsDate => words[
                    $"Excel har gjort tiden om til en dato. Skal det stå «{about[0]}»?",
                    $"Excel har gjort tida om til ein dato. Skal det stå «{about[0]}»?",
                    $"Excel has turned the time into a date. Should it say ‘{about[0]}’?"],
                Unclear.DatesOrTimes => words[
                    $"Er «{about[0]}» datoer eller klokkeslett? Skriv datoer med årstall, og klokkeslett med kolon: «18:00–20:00».",
                    $"Er «{about[0]}» datoar eller klokkeslett? Skriv datoar med årstal, og klokkeslett med kolon: «18:00–20:00».",
                    $"Does ‘{about[0]}’ mean dates or times? For dates, include the year. For times, use a colon: ‘18:00–20:00’."],
                Unclear.WhichDate => words[
                    $"Hvilken dato er «{about[0]}»? Skriv {choices}.",
                    $"Kva dato er «{about[0]}»? Skriv {choices}.",
                    $"Which date is ‘{about[0]}’? Enter {choices}."],
                Unclear.IsOver => words[
                    $"Siste dag er {about[0]}, så raden blir ikke tatt med. Rett datoen hvis den er feil.",
                    $"Siste dag er {about[0]}, så rada blir ikkje teken med. Rett datoen om han er feil.",
                    $"It ends on {about[0]}, so the row will be left out. Change the date if it is wrong."],
                Unclear.FirstWeek => words[
                    $"Når er neste gang? Skriv «fra {about[0]}» eller «fra {about[1]}» til slutt.",
                    $"Når er neste gong? Skriv «frå {about[0]}» eller «frå {about[1]}» til slutt.",
                    $"When is the next session? Add ‘fra {about[0]}’ or ‘fra {about[1]}’ at the end."],
                Unclear.OtherWeek => words[
                    $"{about[0]} er i uke {about[1]}, og det passer ikke med ukene i raden. Skriv «fra {about[2]}», eller «annenhver uke».",
                    $"{about[0]} er i veke {about[1]}, og det passar ikkje med vekene i rada. Skriv «frå {about[2]}», eller «annakvar veke».",
                    $"{about[0]} is in week {about[1]}, which does not match the weeks in this row. Enter ‘fra {about[2]}’, or ‘annenhver uke’ for every other week."],
                Unclear.Week53 => words[
                    $"{about[0]} har 53 uker, så to oddetallsuker følger etter hverandre. Skriv «fra {about[2]}» for tiden etter nyttår, eller «til {about[1]}» for tiden før.",
                    $"{about[0]} har 53 veker, så to oddetalsveker følgjer etter kvarandre. Skriv «frå {about[2]}» for tida etter nyttår, eller «til {about[1]}» for tida før.",
                    $"{about[0]} has 53 weeks, so there are two odd weeks in a row. Enter ‘fra {about[2]}’ to start after New Year, or ‘til {about[1]}’ to end before it."],
                Unclear.WeekNumbers => words[
                    $"Skriv datoer i stedet for «{about[0]}», for eksempel «fra 5. januar til 30. mars».",
                    $"Skriv datoar i staden for «{about[0]}», til dømes «frå 5. januar til 30. mars».",
                    $"Enter dates instead of ‘{about[0]}’, such as ‘fra 5. januar til 30. mars’."],
                Unclear.OwnRows => words[
                    "Disse tidene begynner eller slutter i ulike uker. Legg dem inn som hvert sitt tilbud.",
                    "Desse tidene byrjar eller sluttar i ulike veker. Legg dei inn som kvart sitt tilbod.",
                    "These times start or end in different weeks. Add them as separate offerings."],
                Unclear.OfMonth => words[
                    "Hvilken uke i måneden er det? Skriv for eksempel «første mandag i måneden 18–20».",
                    "Kva veke i månaden er det? Skriv til dømes «første måndag i månaden 18–20».",
                    "Which week of the month is it? For the first Monday, enter ‘første mandag i måneden 18–20’."],
                Unclear.OtherRhythm => words[
                    $"Vi kan ikke lagre «{about[0]}». Skriv hver uke, annenhver uke eller hvilken uke i måneden.",
                    $"Vi kan ikkje lagre «{about[0]}». Skriv kvar veke, annakvar veke eller kva veke i månaden.",
                    $"‘{about[0]}’ is not supported. Enter ‘hver uke’ (weekly), ‘annenhver uke’ (every other week) or the week of the month."],
                Unclear.RhythmElsewhere => words[
                    $"Det står «{about[0]}» i listen, men ikke ved tiden. Skriv det ved tiden, eller skriv «hver uke» der.",
                    $"Det står «{about[0]}» i lista, men ikkje ved tida. Skriv det ved tida, eller skriv «kvar veke» der.",
                    $"The list says ‘{about[0]}’, but not next to the time. Add it to the time, or add ‘hver uke’ (weekly) instead."],
                Unclear.NoName => words[
                    "Hva heter tilbudet? Navnet kan ha opptil 300 tegn.",
                    "Kva heiter tilbodet? Namnet kan ha opptil 300 teikn.",
                    "Enter a name of up to 300 characters."],
                Unclear.BrokenCharacter => words[
                    $"Et tegn er ødelagt i filen. Skriv det riktig her, eller under «{words.ListAsText}».",
                    $"Eit teikn er øydelagt i fila. Skriv det rett her, eller under «{words.ListAsText}».",
                    $"The file contains an unreadable character. Fix it here or under ‘{words.ListAsText}’."],
                Unclear.DamagedCell => words[
                    $"Regnearket har «{about[0]}» i stedet for en verdi. Skriv verdien her, eller under «{words.ListAsText}».",
                    $"Reknearket har «{about[0]}» i staden for ein verdi. Skriv verdien her, eller under «{words.ListAsText}».",
                    $"The spreadsheet shows ‘{about[0]}’ instead of a value. Enter the value here or under ‘{words.ListAsText}’."],
                Unclear.SeveralInRow => words[
                    "Er dette flere tilbud? Gi dem hver sin rad i listen. Er det ett, så skriv «hver uke» ved tiden, eller rett navnet.",
                    "Er dette fleire tilbod? Gi dei kvar si rad i lista. Er det eitt, så skriv «kvar veke» ved tida, eller rett namnet.",
                    "Is this more than one offering? If so, give each its own row. If not, add ‘hver uke’ (weekly) to the time, or change the name."],
                Unclear.NoTown => words[
                    "Hvor er det? Skriv en by eller kommune.",
                    "Kvar er det? Skriv ein by eller kommune.",
                    "Where is it held? Enter a town or municipality."],
                Unclear.NoSuchTown => words[
                    $"Vi kjenner ikke stedet «{about[0]}». Skriv en by eller kommune i Norge.",
                    $"Vi kjenner ikkje staden «{about[0]}». Skriv ein by eller kommune i Noreg.",
                    $"We could not find ‘{about[0]}’. Enter a town or municipality in Norway."],
                Unclear.WhichTown => words[
                    $"Flere steder heter {about[0]}. Skriv {choices} som by eller kommune.",
                    $"Fleire stader heiter {about[0]}. Skriv {choices} som by eller kommune.",
                    $"There is more than one place called {about[0]}. Enter {choices} as the town or municipality."],
                Unclear.MaybeTown => words[
                    $"Det står «{about[0]}» i listen. Er tilbudet på stedet som heter det? Skriv riktig by eller kommune.",
                    $"Det står «{about[0]}» i lista. Er tilbodet på staden som heiter det? Skriv rett by eller kommune.",
                    $"The list says ‘{about[0]}’, which is also a place name. Enter the town or municipality where the offering is held."],
                Unclear.PriceElsewhere => words[
                    $"Det står «{about[0]}» i listen, men ikke som pris. Skriv hva det koster, eller «gratis».",
                    $"Det står «{about[0]}» i lista, men ikkje som pris. Skriv kva det kostar, eller «gratis».",
                    $"The list mentions ‘{about[0]}’, but not as the price. Enter the price, or ‘gratis’ if it is free."],
                Unclear.StruckPlace => words[
                    "Stedet er overstrøket. Skriv hvor det er nå, for eksempel «Senteret».",
                    "Staden er overstroken. Skriv kvar det er no, til dømes «Senteret».",
                    "The location is struck through. Enter the new one, such as ‘Senteret’ for the centre."],
                Unclear.StruckPrice => words[
                    "Prisen er overstrøket. Skriv hva det koster nå, eller «gratis».",
                    "Prisen er overstroken. Skriv kva det kostar no, eller «gratis».",
                    "The price is struck through. Enter the new one, or ‘gratis’ if it is free."],
                _ => words[
                    $"Vi forstår ikke «{about[0]}». Skriv for eksempel «mandag og torsdag 18–20».",
                    $"Vi forstår ikkje «{about[0]}». Skriv til dømes «måndag og torsdag 18–20».",
                    $"We could not understand ‘{about[0]}’. Enter it in Norwegian, such as ‘mandag og torsdag 18–20’."],
            };
        }
    }
}
