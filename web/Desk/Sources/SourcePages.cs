using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Outcomes;
using NetworkBackend.Sources;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Layout;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Sources;

/// <summary>A source with its status.</summary>
/// <param name="Source">The source.</param>
/// <param name="Health">The polling status.</param>
/// <param name="Last">The latest updates imported from it.</param>
public sealed record ShownSource(SourceView Source, SourceHealth? Health, ImmutableArray<UpdateSummary> Last);

/// <summary>Manages a centre's external sources.</summary>
internal sealed class SourcePages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    private const int Most = 200;
    private const int LastItems = 50;
    private const int ItemsEach = 3;

    public ImmutableArray<DeskPage> Pages =>
        [
            new("sourcesPage", "GET", "/desk/{organisation}/kilder", Role.Reader, List),
            new("addSource", "POST", "/desk/{organisation}/kilder", Role.Editor, Add),
            new("changeSource", "POST", "/desk/{organisation}/kilder/{id}", Role.Editor, With<SourceId>(Change))
            {
                Buttons = ["les", "fjern", "stopp", "fortsett", "flytt"],
            },
        ];

    private async Task<DeskResponse> List(DeskRequest it, CancellationToken cancellation)
    {
        var sources = await grains.SourceQueries.List(it.By, it.Organisation, null, Most, cancellation);
        if (!sources.Succeeded)
        {
            return await renderer.Desk<SourcesPage>(it.At.With(sources.Refusal), ImmutableArray<ShownSource>.Empty);
        }

        var items = await grains.UpdateQueries.List(
            it.By,
            new(it.Organisation, null, null, null, null, null, null, null),
            null,
            LastItems,
            cancellation
        );
        var shown = await Task.WhenAll(
            sources.Value.Select(async source => new ShownSource(
                source,
                (await grains.Source(source.Id).Health(it.By, cancellation)).Value,
                [.. items.Where(item => item.Update.Imported?.Source == source.Id).Take(ItemsEach)]
            ))
        );
        return await renderer.Desk<SourcesPage>(it.At, shown.ToImmutableArray());
    }

    private async Task<DeskResponse> Add(DeskRequest it, CancellationToken cancellation)
    {
        SourceDraft draft = new(
            it.Organisation,
            it.Address("adresse") ?? "",
            it.Line("navn", 200),
            it.At.WrittenLanguage,
            it.Has("vent")
        );
        return await Answer(
            it,
            (await grains.Source(it.Made<SourceId>("src")).Register(it.Command(), draft, cancellation)).Refusal,
            cancellation
        );
    }

    private async Task<DeskResponse> Change(DeskRequest it, SourceId id, CancellationToken cancellation)
    {
        var source = grains.Source(id);
        SourceChange unchanged = new(Address: null, Label: null, Language: null, IsHeld: null, IsStopped: null);
        var refusal = it.Button switch
        {
            "les" => (await source.Poll(it.By, cancellation)).Refusal,
            "fjern" => (await source.Remove(it.Command(), cancellation)).Refusal,
            "flytt" => (
                await source.Change(
                    it.Command(),
                    unchanged with
                    {
                        Address = it.Address("ny-adresse") ?? "",
                    },
                    cancellation
                )
            ).Refusal,
            "stopp" or "fortsett" => (
                await source.Change(it.Command(), unchanged with { IsStopped = it.Button == "stopp" }, cancellation)
            ).Refusal,
            _ => it.At.Words.UnknownButton,
        };
        if (refusal is null && it.Button == "fjern")
        {
            return DeskResponse.To($"{it.At.Home}/saker?kilde={id}", "kilde-fjernet");
        }

        if (refusal is null && it.Button == "flytt")
        {
            return DeskResponse.To($"{it.At.Home}/kilder", "kilde-flyttet");
        }

        return await Answer(it, refusal, cancellation);
    }

    private async Task<DeskResponse> Answer(DeskRequest it, Refusal? refusal, CancellationToken cancellation) =>
        refusal is null
            ? DeskResponse.To($"{it.At.Home}/kilder", "lagret")
            : await List(it.With(refusal), cancellation);
}
