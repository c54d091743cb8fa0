using System.Collections.Immutable;
using NetworkBackend.Members;
using Orleans.Concurrency;

namespace NetworkBackend.OpenDoors.HelpWords;

[GrainType("help-word-queries"), StatelessWorker, Reentrant]
internal sealed class HelpWordQueries : Grain, IHelpWordQueries
{
    public async Task<ImmutableArray<FoundHelp>> Find(string typed, string language, CancellationToken cancellation)
    {
        var entries = (await GrainFactory.HelpWords.Get(cancellation)).Value?.Entries ?? DefaultHelpWords.All;
        var isNynorsk = language == "nn";
        List<FoundHelp> help = [];
        foreach (var it in HelpWordMatches.Of(typed, entries))
        {
            var title = (isNynorsk ? it.TitleInNynorsk : null) ?? it.Title;
            if (title.Length == 0 && it.Kind == HelpKind.Centre)
            {
                title = (await GrainFactory.Centre(new OrganisationId(it.Target)).Get(cancellation)).Value?.Profile.Name ?? it.Target;
            }

            help.Add(new(it.Kind, it.Target, title.Length > 0 ? title : it.Target, (isNynorsk ? it.TextInNynorsk : null) ?? it.Text));
        }

        return [.. help];
    }
}
