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
/// <param name="LatestUpdates">The latest updates imported from it.</param>
public sealed record SourceWithStatus(
    SourceView Source,
    SourceHealth? Health,
    ImmutableArray<UpdateSummary> LatestUpdates
);

/// <summary>Manages a centre's external sources.</summary>
internal sealed class SourcePages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    private const int MaxSources = 200;
    private const int LastUpdates = 50;
    private const int UpdatesEach = 3;

    public static DeskMenuEntry MenuEntry { get; } =
        new(5, links => links.Sources, at => at.Words.Sources)
        {
            HelpTopics = words => words.HelpWithSources,
            Part = MenuPart.More,
        };

    public ImmutableArray<DeskPage> Pages =>
        [
            new("sourcesPage", "GET", DeskLinks.Routes.Sources, Role.Reader, List),
            new("addSource", "POST", DeskLinks.Routes.Sources, Role.Editor, Add),
            new(
                "changeSource",
                "POST",
                DeskLinks.Routes.Source(new("{id}")),
                Role.Editor,
                WithRouteItemOrRedirect<SourceId>(RunButtonCommand)
            )
            {
                AllowedButtonValues = SourceButtons.All,
            },
        ];

    private async Task<DeskResponse> List(DeskRequest request, CancellationToken cancellation)
    {
        var sources = await grains.SourceQueries.List(request.By, request.Organisation, null, MaxSources, cancellation);
        if (!sources.Succeeded)
        {
            return await renderer.RenderDeskPage<SourcesPage>(
                request.Context.WithError(sources.Refusal),
                ImmutableArray<SourceWithStatus>.Empty
            );
        }

        var updates = await grains.UpdateQueries.List(
            request.By,
            new UpdateFilter(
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
            sources.Value.Select(async source => new SourceWithStatus(
                source,
                (await grains.Source(source.Id).Health(request.By, cancellation)).Value,
                [.. updates.Where(it => it.Update.Imported?.Source == source.Id).Take(UpdatesEach)]
            ))
        );
        return await renderer.RenderDeskPage<SourcesPage>(request.Context, shown.ToImmutableArray());
    }

    private async Task<DeskResponse> Add(DeskRequest request, CancellationToken cancellation)
    {
        SourceDraft draft = new(
            request.Organisation,
            request.ReadUrl("adresse") ?? "",
            request.ReadLine("navn", 200),
            request.Context.WrittenLanguage,
            request.HasField("vent")
        );
        var registered = await grains
            .Source(request.DeriveId<SourceId>("src"))
            .Register(request.CreateCommand(), draft, cancellation);
        return await RedirectOrShowRefusal(request, registered.Refusal, SourceMessages.Added, cancellation);
    }

    private async Task<DeskResponse> RunButtonCommand(DeskRequest request, SourceId id, CancellationToken cancellation)
    {
        var source = grains.Source(id);
        SourceChange unchanged = new(Address: null, Label: null, Language: null, IsHeld: null, IsStopped: null);
        var refusal = request.PressedButton switch
        {
            SourceButtons.ReadNow => (await source.Poll(request.By, cancellation)).Refusal,
            SourceButtons.Remove => (await source.Remove(request.CreateCommand(), cancellation)).Refusal,
            SourceButtons.Move => await Apply(unchanged with { Address = request.ReadUrl("ny-adresse") ?? "" }),
            SourceButtons.Stop => await Apply(unchanged with { IsStopped = true }),
            SourceButtons.Resume => await Apply(unchanged with { IsStopped = false }),
            _ => request.Context.Words.UnknownButton,
        };
        if (refusal is null && request.PressedButton == SourceButtons.Remove)
        {
            return DeskResponse.Redirect(request.Context.Links.UpdatesFrom(id), SourceMessages.Removed);
        }

        var message = request.PressedButton switch
        {
            SourceButtons.Move => SourceMessages.Moved,
            SourceButtons.Stop => SourceMessages.Stopped,
            SourceButtons.Resume => SourceMessages.Resumed,
            _ => SourceMessages.Checked,
        };
        return await RedirectOrShowRefusal(request, refusal, message, cancellation);

        async Task<Refusal?> Apply(SourceChange change) =>
            (await source.Change(request.CreateCommand(), change, cancellation)).Refusal;
    }

    private async Task<DeskResponse> RedirectOrShowRefusal(
        DeskRequest request,
        Refusal? refusal,
        DeskMessage message,
        CancellationToken cancellation
    ) =>
        refusal is null
            ? DeskResponse.Redirect(request.Context.Links.Sources, message)
            : await List(request.WithError(refusal), cancellation);
}
