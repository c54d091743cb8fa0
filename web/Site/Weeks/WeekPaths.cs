using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Weeks;

/// <summary>The addresses of a centre's weeks.</summary>
internal static class WeekPaths
{
    public const string Root = "uke";

    extension(SiteLinks links)
    {
        /// <summary>Always the week that is current, for print.</summary>
        public string CurrentWeekOf(OrganisationId centre) => $"{links.LanguagePrefix}/{Root}/{centre}";

        /// <summary>The week of a day. Previews are cached by address, so each week has its own.</summary>
        public string WeekOf(OrganisationId centre, DateOnly day) =>
            $"{links.CurrentWeekOf(centre)}?uke={PageQuery.ToQueryValue(day)}";

        /// <summary>The week of the first of some days, with their changes on top and in its preview.</summary>
        public string ChangesOf(OrganisationId centre, ChangeScope scope) =>
            $"{links.CurrentWeekOf(centre)}?{scope.ToQuery()}";
    }
}
