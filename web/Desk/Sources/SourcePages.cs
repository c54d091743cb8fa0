using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Outcomes;
using NetworkBackend.Sources;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Updates;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Sources;

/// <summary>A source with its status.</summary>
/// <param name="Health">The polling status.</param>
/// <param name="Last">The latest updates imported from it.</param>
public sealed record ShownSource(SourceView Source, SourceHealth? Health, ImmutableArray<UpdateSummary> Last);

/// <summary>Manages a centre's external sources.</summary>
internal sealed class SourcePages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    private const int Most = 200;
    private const int LastUpdates = 50;
    private const int UpdatesEach = 3;

    public ImmutableArray<DeskPage> Pages =>
        [
            new("sourcesPage", "GET", DeskLinks.Routes.Sources, Role.Reader, List),
            new("addSource", "POST", DeskLinks.Routes.Sources, Role.Editor, Add),
            new("changeSource", "POST", DeskLinks.Routes.Source(new("{id}")), Role.Editor, With<SourceId>(Change))
            {
                Buttons = SourceButtons.All,
            },
        ];

    private async Task<DeskResponse> List(DeskRequest request, CancellationToken cancellation)
    {
        var sources = await grains.SourceQueries.List(request.By, request.Organisation, null, Most, cancellation);
        if (!sources.Succeeded)
        {
            return await renderer.Desk<SourcesPage>(
                request.At.With(sources.Refusal),
                ImmutableArray<ShownSource>.Empty
            );
        }

        var updates = await grains.UpdateQueries.List(
            request.By,
            new(
                request.Organisation,
                Centre: null,
                Network: null,
                Topic: null,
                Tag: null,
                State: null,
                From: null,
                To: null
            ),
            null,
            LastUpdates,
            cancellation
        );
        var shown = await Task.WhenAll(
            sources.Value.Select(async source => new ShownSource(
                source,
                (await grains.Source(source.Id).Health(request.By, cancellation)).Value,
                [.. updates.Where(it => it.Update.Imported?.Source == source.Id).Take(UpdatesEach)]
            ))
        );
        return await renderer.Desk<SourcesPage>(request.At, shown.ToImmutableArray());
    }

    private async Task<DeskResponse> Add(DeskRequest request, CancellationToken cancellation)
    {
        SourceDraft draft = new(
            request.Organisation,
            request.Address("adresse") ?? "",
            request.Line("navn", 200),
            request.At.WrittenLanguage,
            request.Has("vent")
        );
        var registered = await grains
            .Source(request.Made<SourceId>("src"))
            .Register(request.Command(), draft, cancellation);
        return await Answer(request, registered.Refusal, cancellation);
    }

    private async Task<DeskResponse> Change(DeskRequest request, SourceId id, CancellationToken cancellation)
    {
        var source = grains.Source(id);
        SourceChange unchanged = new(Address: null, Label: null, Language: null, IsHeld: null, IsStopped: null);
        var refusal = request.Button switch
        {
            SourceButtons.ReadNow => (await source.Poll(request.By, cancellation)).Refusal,
            SourceButtons.Remove => (await source.Remove(request.Command(), cancellation)).Refusal,
            SourceButtons.Move => await Apply(unchanged with { Address = request.Address("ny-adresse") ?? "" }),
            SourceButtons.Stop => await Apply(unchanged with { IsStopped = true }),
            SourceButtons.Resume => await Apply(unchanged with { IsStopped = false }),
            _ => request.At.Words.UnknownButton,
        };
        if (refusal is null && request.Button == SourceButtons.Remove)
        {
            return DeskResponse.To(request.At.Links.UpdatesFrom(id), SourceMessages.Removed);
        }

        if (refusal is null && request.Button == SourceButtons.Move)
        {
            return DeskResponse.To(request.At.Links.Sources, SourceMessages.Moved);
        }

        return await Answer(request, refusal, cancellation);

        async Task<Refusal?> Apply(SourceChange change) =>
            (await source.Change(request.Command(), change, cancellation)).Refusal;
    }

    private async Task<DeskResponse> Answer(DeskRequest request, Refusal? refusal, CancellationToken cancellation) =>
        refusal is null
            ? DeskResponse.To(request.At.Links.Sources, SharedMessages.Saved)
            : await List(request.With(refusal), cancellation);
}
