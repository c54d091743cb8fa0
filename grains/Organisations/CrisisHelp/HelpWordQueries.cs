using Orleans.Concurrency;

namespace NetworkBackend.CrisisHelp;

/// <summary>Finds the help that matches the words of a search.</summary>
[GrainType("help-word-queries"), StatelessWorker, Reentrant]
internal sealed class HelpWordQueries : Grain, IHelpWordQueries
{
    public async Task<ImmutableArray<FoundHelp>> ListMatches(
        string typed,
        string language,
        CancellationToken cancellation
    )
    {
        var entries = (await GrainFactory.HelpWords.Get(cancellation)).Value?.Entries ?? DefaultHelpWords.All;
        List<FoundHelp> help = [];
        foreach (
            var target in HelpWordMatches.FindHelpForSearchText(
                typed,
                language == "en" ? entries.AddRange(DefaultHelpWords.English) : entries
            )
        )
        {
            var (title, text, written) = TextsInLanguage(DefaultHelpWords.WithEnglishTexts(target), language);
            if (title.Length == 0 && target.Kind == HelpKind.Centre)
            {
                title = (await GrainFactory.Centre(new OrganisationId(target.Target)).Get(cancellation))
                    .Value
                    ?.Profile
                    .Name
                    ?? target.Target;
            }

            help.Add(new(target.Kind, target.Target, title.Length > 0 ? title : target.Target, text, written));
        }

        return [.. help];
    }

    private static (string Title, string Text, string? Language) TextsInLanguage(HelpTarget target, string language) =>
        language switch
        {
            "nn" => (target.TitleInNynorsk ?? target.Title, target.TextInNynorsk ?? target.Text, null),
            "en" when target.TitleInEnglish is { } title => (title, target.TextInEnglish ?? "", null),
            "en" => (target.Title, target.Text, "nb"),
            _ => (target.Title, target.Text, null),
        };
}
