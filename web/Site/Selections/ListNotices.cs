using NetworkBackend.Centres;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Selections;

/// <summary>
/// Items that say something about a list itself, for people who only see it on another website or in a feed reader.
/// </summary>
internal static class ListNotices
{
    /// <summary>It has no date of publication, so that readers which go by dates do not announce it.</summary>
    public static ListedItem EmptyListPlaceholder(SiteContext at)
    {
        var title = at.Words[
            "Ingenting her akkurat nå. Se mer fra sentrene",
            "Ingenting her akkurat no. Sjå meir frå sentera",
            "Nothing here at the moment. See more from the centres"
        ];
        return new("placeholder", title, Text: "", at.Links.FrontPagePath)
        {
            Authors = [at.SiteName],
            Changed = DateTimeOffset.UnixEpoch,
        };
    }

    /// <summary>Many websites show only titles, so the title names the successor.</summary>
    public static ListedItem ClosedCentreNotice(CentreView centre, SiteContext at)
    {
        var words = at.Words;
        var (successor, since) = FindOpenSuccessor(centre, at);
        var closed = $"{centre.Profile.Name} {words["er lagt ned", "er lagt ned", "has closed down"]}";
        var advice = successor is null
            ? words["Finn et annet senter", "Finn eit anna senter", "Find another centre"]
            : $"{words["Følg", "Følg", "Follow"]} {successor.Profile.Name} {words["i stedet", "i staden", "instead"]}";
        var address = successor is null ? at.Links.Centres : at.Links.PathOf(successor.Id);
        return new($"centres/{centre.Id}/closed/{successor?.Id}", $"{closed}. {advice}", $"{advice}.", address)
        {
            Written = (centre.Profile.Name, words.Language),
            Authors = [centre.Profile.Name],
            Published = since,
            Changed = since,
        };
    }

    /// <summary>
    /// The successor may have closed too. The loop is bounded, in case two centres named each other at the same moment.
    /// </summary>
    private static (CentreView? Open, DateTimeOffset Since) FindOpenSuccessor(CentreView centre, SiteContext at)
    {
        var closing = centre.Closing!;
        for (var step = 0; step < at.ClosedCentres.Length; step++)
        {
            closing = at.ClosedCentres.FirstOrDefault(it => it.Id == closing.Successor)?.Closing ?? closing;
        }

        return (at.Centres.FirstOrDefault(it => it.Id == closing.Successor), closing.At);
    }
}
