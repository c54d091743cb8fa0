using NetworkBackend.Networks;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Networks;

/// <summary>The texts about whether centres keep their information up.</summary>
internal static class SignsOfLifeWords
{
    extension(DeskWords words)
    {
        public string SignsOfLifeHeading => words["Hvem er stille?", "Kven er stille?", "Which centres are quiet?"];
        public string SignsOfLifeLead => words[
            "De stilleste står først. Bare koordinatorene og drift ser dette.",
            "Dei stillaste står først. Berre koordinatorane og drift ser dette.",
            "The quietest centres come first. Only coordinators and operators can see this."];
        public string NobodyHasSignedIn => words["Ingen har logget inn ennå.", "Ingen har logga inn enno.", "No one has signed in yet."];
        public string HoursHaveLapsed => words[
            "Nettsiden viser ikke åpningstidene lenger, men sier «Ring før du kommer».",
            "Nettsida viser ikkje opningstidene lenger, men seier «Ring før du kjem».",
            "The site no longer shows the opening hours, and says ‘Call before you come’."];

        public string DescribeLastPost(SignsOfLife signs, SiteContext site)
        {
            if (signs.LastPost is not { } posted)
            {
                return words["Ingen offentlige saker ennå.", "Ingen offentlege saker enno.", "No public updates yet."];
            }

            var day = NorwegianDates.FormatDate(posted, words, site.Now);
            return words[$"Siste offentlige sak: {day}.", $"Siste offentlege sak: {day}.", $"Latest public update: {day}."];
        }

        public string DescribeLastHoursCheck(SignsOfLife signs, SiteContext site)
        {
            if (signs.HoursChecked is not { } date)
            {
                return words["Åpningstidene er aldri bekreftet.", "Opningstidene er aldri stadfesta.", "Opening hours never confirmed."];
            }

            var day = NorwegianDates.FormatDateRange(date, date, words, site.Today);
            return words[$"Åpningstidene ble bekreftet {day}.", $"Opningstidene vart stadfesta {day}.", $"Opening hours confirmed on {day}."];
        }
    }
}
