using NetworkBackend.Agendas;
using NetworkBackend.CrisisHelp;
using NetworkBackend.Search;
using NetworkBackend.SiteSearch;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Offerings;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Search;

/// <summary>The texts of the search page.</summary>
internal static class FindWords
{
    extension(SiteWords words)
    {
        public string MoreNumbers => words["Flere numre", "Fleire nummer", "More lines"];
        public string MoreNumbersToCall => words["Flere numre du kan ringe", "Fleire nummer du kan ringe", "More lines you can call"];
        public string WhatAreYouLookingFor => words["Hva leter du etter?", "Kva leitar du etter?", "What are you looking for?"];
        public string AskForPlace => words["Hvor er du?", "Kvar er du?", "Where are you?"];
        public string PlaceHint => words["Sted eller postnummer", "Stad eller postnummer", "Town or postcode"];
        public string WhichPlace => words[
            "Hvilket sted mener du? Skriv et postnummer, en by eller en kommune.",
            "Kva stad meiner du? Skriv eit postnummer, ein by eller ein kommune.",
            "Which place do you mean? Enter a postcode, town or municipality."];
        public string SayWhereYouAre => words[
            "Skriv hvor du er, og se alt i nærheten", "Skriv kvar du er, og sjå alt i nærleiken", "Say where you are to see everything nearby"];
        public string WhatThereIsNear => words["Dette finnes nær", "Dette finst nær", "What there is near"];
        public string OpenNow => words["Åpent nå", "Ope no", "Open now"];
        public string ByAppointment => words["Etter avtale", "Etter avtale", "By appointment"];
        public string SearchAsTyped => words["Søk ordrett etter", "Søk ordrett etter", "Search exactly for"];
        public string NewsAndOtherPages => words["Nyheter og andre sider", "Nyheiter og andre sider", "News and other pages"];
        private string ChildrensLine => words[
            "Alarmtelefonen for barn og unge", "Alarmtelefonen for barn og unge", "Helpline for children and young people"];
        public string MoreResults => words["Flere treff", "Fleire treff", "More results"];

        public ImmutableArray<FoundHelp> ViolenceLines() =>
        [
            new(HelpKind.Telephone, "116 006", words["Vold- og overgrepslinjen", "Vald- og overgrepslinja", "Helpline for violence and abuse"], ""),
            new(HelpKind.Telephone, "116 111", words.ChildrensLine, ""),
        ];

        public ImmutableArray<FoundHelp> FurtherLines() =>
        [
            .. words.ViolenceLines(),
            new(HelpKind.Telephone, "22 40 00 40", "Kirkens SOS", words["Noen å snakke med", "Nokon å snakke med", "Someone to talk to"]),
        ];

        /// <summary>It speaks of her word, and never of what the town has.</summary>
        public string WordWasNotFoundNear(string word, string place) => words[
            $"Vi fant ikke ordet {word} i tilbudene nær {place}. Det kan hete noe annet, så se gjerne gjennom listen.",
            $"Vi fann ikkje ordet {word} i tilboda nær {place}. Det kan heite noko anna, så sjå gjerne gjennom lista.",
            $"The word {word} did not come up near {place}. It may go by another name, so have a look through the list."];

        /// <summary>For example "I dag kl. 18" or "Tirsdag 19. januar kl. 12".</summary>
        public string DescribeStart(Occurrence date, SiteContext at)
        {
            var starts = NorwegianDates.ToLocal(date.Starts);
            var day = date.Day.DayNumber - at.Today.DayNumber is 0 or 1
                ? NorwegianDates.Capitalise(NorwegianDates.FormatRelativeDay(starts, words, at.Now))
                : NorwegianDates.FormatDateWithWeekday(starts, words, at.Today);
            return date.Precision == TimePrecision.Exact ? $"{day} {words.AtClock} {NorwegianDates.FormatTime(starts, words)}" : day;
        }

        /// <summary>A heading names the subject, and never says that something fits.</summary>
        public string HeadingOf(HitFit fit, SearchPageModel page) => fit switch
        {
            HitFit.OtherDay => words["Til andre tider", "Til andre tider", "At other times"],
            HitFit.Elsewhere => words["Andre steder", "Andre stader", "In other places"],
            HitFit.Over => words.NoMoreDates,
            _ when page.IsCrisis => words["Tilbud", "Tilbod", "On offer"],
            _ => words.HeadingOfSubject(page.Answer),
        };

        private string HeadingOfSubject(SiteAnswer answer)
        {
            var where = answer.Place is null ? words[" i hele landet", " i heile landet", " across Norway"] : "";
            if (answer.Needs is not [var first, .. var others])
            {
                var subject = words.InQuotationMarks(answer.Words.Replace("*", "", StringComparison.Ordinal));
                return answer.Words is ""
                    ? words["Treff", "Treff", "Results"]
                    : words[$"Treff på {subject}{where}", $"Treff på {subject}{where}", $"Results for {subject}{where}"];
            }

            var name = words[first.Bokmal, first.Nynorsk, first.English] + (others.IsEmpty ? "" : words[" med mer", " med meir", " and more"]);
            return first.IsTopic
                ? words[$"Tilbud om {name}{where}", $"Tilbod om {name}{where}", $"About {name}{where}"]
                : words[$"Tilbud{where}: {name}", $"Tilbod{where}: {name}", $"On offer{where}: {name}"];
        }

        public string DeadlineOfHit(string date) => words[$"frist {date}", $"frist {date}", $"deadline {date}"];

        public string LabelOf(ThingKind kind) => kind switch
        {
            ThingKind.Update => words["Nyhet", "Nyheit", "News"],
            ThingKind.Centre => words["Senter", "Senter", "Centre"],
            ThingKind.Network => words["Nettverk", "Nettverk", "Network"],
            ThingKind.Activity => words["Aktivitet", "Aktivitet", "Activity"],
            ThingKind.Offering => words["Tilbud", "Tilbod", "Offering"],
            ThingKind.Page => words["Side", "Side", "Page"],
            _ => words["Høring", "Høyring", "Consultation"],
        };
    }
}
