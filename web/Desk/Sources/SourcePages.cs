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

        var items = await grains.UpdateQueries.List(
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
            LastItems,
            cancellation
        );
        var shown = await Task.WhenAll(
            sources.Value.Select(async source => new ShownSource(
                source,
                (await grains.Source(source.Id).Health(request.By, cancellation)).Value,
                [.. items.Where(item => item.Update.Imported?.Source == source.Id).Take(ItemsEach)]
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
        return await Answer(
            request,
            (
                await grains.Source(request.Made<SourceId>("src")).Register(request.Command(), draft, cancellation)
            ).Refusal,
            cancellation
        );
    }

    private async Task<DeskResponse> Change(DeskRequest request, SourceId id, CancellationToken cancellation)
    {
        var source = grains.Source(id);
        SourceChange unchanged = new(Address: null, Label: null, Language: null, IsHeld: null, IsStopped: null);
        var refusal = request.Button switch
        {
            "les" => (await source.Poll(request.By, cancellation)).Refusal,
            "fjern" => (await source.Remove(request.Command(), cancellation)).Refusal,
            "flytt" => (
                await source.Change(
                    request.Command(),
                    unchanged with
                    {
                        Address = request.Address("ny-adresse") ?? "",
                    },
                    cancellation
                )
            ).Refusal,
            "stopp" or "fortsett" => (
                await source.Change(
                    request.Command(),
                    unchanged with
                    {
                        IsStopped = request.Button == "stopp",
                    },
                    cancellation
                )
            ).Refusal,
            _ => request.At.Words.UnknownButton,
        };
        if (refusal is null && request.Button == "fjern")
        {
            return DeskResponse.To($"{request.At.Home}/saker?kilde={id}", "kilde-fjernet");
        }

        if (refusal is null && request.Button == "flytt")
        {
            return DeskResponse.To($"{request.At.Home}/kilder", "kilde-flyttet");
        }

        return await Answer(request, refusal, cancellation);
    }

    private async Task<DeskResponse> Answer(DeskRequest request, Refusal? refusal, CancellationToken cancellation) =>
        refusal is null
            ? DeskResponse.To($"{request.At.Home}/kilder", "lagret")
            : await List(request.With(refusal), cancellation);
}
