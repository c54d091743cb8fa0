using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Updates;

/// <summary>The texts of the filters and rows in the list of updates.</summary>
internal static class UpdateRowWords
{
    /// <summary>More organisations are counted instead of named.</summary>
    private const int MaxNames = 3;

    extension(DeskWords words)
    {
        public string SearchOrPasteLink => words["Søk eller lim inn en lenke", "Søk eller lim inn ei lenke", "Search or paste a link"];
        public string DraftsFilter => words["Utkast", "Utkast", "Drafts"];
        public string RemovedFilter => words["Fjernet", "Fjerna", "Removed"];
        public string UpdatedToday => words["I dag", "I dag", "Today"];
        public string WriterCredit(string name) => words[$"Skrevet av {name}", $"Skriven av {name}", $"Written by {name}"];
        public string PublishedAloneBy(string name) => words[$"Bare {name}", $"Berre {name}", $"{name} only"];

        public string ShowAllWithStatus(UpdateStatus status) => status switch
        {
            UpdateStatus.Draft => words["Vis alle utkast", "Vis alle utkast", "Show all drafts"],
            UpdateStatus.Planned => words["Vis alle planlagte saker", "Vis alle planlagde saker", "Show all scheduled updates"],
            UpdateStatus.Published => words["Vis alle publiserte saker", "Vis alle publiserte saker", "Show all published updates"],
            UpdateStatus.Deleted => words["Vis alle slettede utkast", "Vis alle sletta utkast", "Show all deleted drafts"],
            _ => words["Vis alle som er trukket tilbake", "Vis alle som er trekte tilbake", "Show all withdrawn updates"],
        };
    }

    extension(DeskContext at)
    {
        /// <summary>Who else has an update, and whose answer it waits for; empty if nobody was invited.</summary>
        public IEnumerable<string> DescribeCoPublishers(OrganisationId ownerId, ImmutableArray<CentreConsent> centres)
        {
            var words = at.Words;
            if (ownerId != at.Organisation)
            {
                var owner = at.ShortNameOf(ownerId);
                yield return NamesWithConsentState(at, centres, ConsentState.Accepted) is { } others
                    ? words[$"Av {owner}, med {others}", $"Av {owner}, med {others}", $"By {owner}, with {others}"]
                    : words[$"Av {owner}", $"Av {owner}", $"By {owner}"];
                yield break;
            }

            if (NamesWithConsentState(at, centres, ConsentState.Accepted) is { } accepted)
            {
                yield return words[$"Sammen med {accepted}", $"Saman med {accepted}", $"With {accepted}"];
            }

            if (NamesWithConsentState(at, centres, ConsentState.Invited) is { } invited)
            {
                yield return words[$"Venter på {invited}", $"Ventar på {invited}", $"Waiting for {invited}"];
            }

            if (NamesWithConsentState(at, centres, ConsentState.Declined) is { } declined)
            {
                yield return words[$"{declined} sa nei", $"{declined} sa nei", $"{declined} declined"];
            }
        }
    }

    private static string? NamesWithConsentState(DeskContext at, ImmutableArray<CentreConsent> centres, ConsentState answer)
    {
        var names = centres.Where(it => it.Consent == answer).Select(it => at.ShortNameOf(it.Id)).ToArray();
        return names.Length switch
        {
            0 => null,
            <= MaxNames => at.Words.JoinWithAnd([.. names]),
            var count => at.Words[$"{count} organisasjoner", $"{count} organisasjonar", $"{count} organisations"],
        };
    }
}
