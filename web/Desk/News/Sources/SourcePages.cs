using Microsoft.AspNetCore.Http;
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
/// <param name="PostsToReview">Its posts that staff must withdraw or keep.</param>
public sealed record SourceWithStatus(
    SourceView Source,
    SourceHealth? Health,
    ImmutableArray<UpdateSummary> LatestUpdates,
    ImmutableArray<PostToReview> PostsToReview
);

/// <summary>The page of a centre's sources.</summary>
/// <param name="Sources">All of them.</param>
/// <param name="Question">The feed that the submitted form must confirm; null for none.</param>
/// <param name="MovedSource">The source whose new address that is; null for a new source.</param>
public sealed record SourcesModel(
    ImmutableArray<SourceWithStatus> Sources,
    FoundFeed? Question = null,
    SourceId? MovedSource = null
);

/// <summary>Manages a centre's external sources.</summary>
internal sealed class SourcePages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    /// <summary>The hidden field with the address of the feed whose titles the form showed.</summary>
    public const string ConfirmedFeedField = "bekreftet";

    public const string PostsField = "sak";
    public const string WholePostsField = "hele";

    private const int MaxSources = 200;
    private const int LastUpdates = 50;
    private const int UpdatesEach = 3;

    private static readonly SourceChange unchanged = new(
        Address: null,
        Label: null,
        Language: null,
        IsHeld: null,
        IsStopped: null
    );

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

    private Task<DeskResponse> List(DeskRequest request, CancellationToken cancellation) =>
        Render(request, question: null, cancellation);

    private async Task<DeskResponse> Render(DeskRequest request, FoundFeed? question, CancellationToken cancellation)
    {
        var sources = await grains.SourceQueries.List(request.By, request.Organisation, null, MaxSources, cancellation);
        if (!sources.Succeeded)
        {
            return await renderer.RenderDeskPage<SourcesPage>(
                request.Context.WithError(sources.Refusal),
                new SourcesModel(Sources: [])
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
                (await grains.Source(source.Id).GetHealth(request.By, cancellation)).Value,
                [.. updates.Where(it => it.Update.Imported?.Source == source.Id).Take(UpdatesEach)],
                source.ReviewNumber is null
                    ? []
                    : await grains.SourceQueries.ListPostsToReview(request.By, source.Id, cancellation)
            ))
        );
        SourcesModel model = new([.. shown], question, request.RouteId<SourceId>());
        return await renderer.RenderDeskPage<SourcesPage>(request.Context, model);
    }

    private Task<DeskResponse> Add(DeskRequest request, CancellationToken cancellation)
    {
        return SaveWithFoundFeed(request, "adresse", Register, SourceMessages.Added, cancellation);

        Task<Outcome<SourceView>> Register(string feed)
        {
            SourceDraft draft = new(
                request.Organisation,
                feed,
                request.ReadLine("navn", 200),
                request.Context.WrittenLanguage,
                request.HasField("vent")
            );
            return grains
                .Source(request.DeriveId<SourceId>("src"))
                .Register(request.CreateCommand(), draft, cancellation);
        }
    }

    /// <summary>A source that the server has stopped starts again, because its address was the reason.</summary>
    private async Task<DeskResponse> Move(DeskRequest request, SourceId id, CancellationToken cancellation)
    {
        var source = await grains.Source(id).Get(request.By, cancellation);
        if (!source.Succeeded)
        {
            return await List(request.WithError(source.Refusal), cancellation);
        }

        bool? isStopped = source.Value is { State: SourceState.Stopped, Reason: not null } ? false : null;
        return await SaveWithFoundFeed(request, "ny-adresse", ChangeAddress, SourceMessages.Moved, cancellation);

        Task<Outcome<SourceView>> ChangeAddress(string feed)
        {
            var change = unchanged with { Address = feed, IsStopped = isStopped };
            return grains.Source(id).Edit(request.CreateCommand(), change, cancellation);
        }
    }

    /// <summary>Finds the feed of the address in a field. An ordinary page's must first be confirmed.</summary>
    private async Task<DeskResponse> SaveWithFoundFeed(
        DeskRequest request,
        string field,
        Func<string, Task<Outcome<SourceView>>> save,
        DeskMessage message,
        CancellationToken cancellation
    )
    {
        FeedSearch search = new(request.Organisation, request.ReadUrl(field) ?? "");
        var found = await grains.SourceQueries.GetDiscoveredFeed(request.By, search, cancellation);
        if (!found.Succeeded)
        {
            return await List(request.WithError(found.Refusal), cancellation);
        }

        var feed = found.Value;
        if (feed.NeedsConfirmation && request.ReadText(ConfirmedFeedField) != feed.Address)
        {
            var question = await Render(request, feed, cancellation);
            return question with { StatusCode = StatusCodes.Status422UnprocessableEntity };
        }

        var saved = await save(feed.Address);
        return await RedirectOrShowRefusal(request, saved.Refusal, message, cancellation);
    }

    private async Task<DeskResponse> RunButtonCommand(DeskRequest request, SourceId id, CancellationToken cancellation)
    {
        if (request.PressedButton == SourceButtons.Move)
        {
            return await Move(request, id, cancellation);
        }

        var source = grains.Source(id);
        var refusal = request.PressedButton switch
        {
            SourceButtons.ReadNow => (await source.Poll(request.By, cancellation)).Refusal,
            SourceButtons.Remove => (await source.Remove(request.CreateCommand(), cancellation)).Refusal,
            SourceButtons.Stop => await Apply(unchanged with { IsStopped = true }),
            SourceButtons.Resume => await Apply(unchanged with { IsStopped = false }),
            SourceButtons.ChooseExtent => await Apply(
                unchanged with
                {
                    TakesWholePosts = request.HasField(WholePostsField),
                }
            ),
            SourceButtons.WithdrawPosts => await Review(withdraws: true),
            SourceButtons.KeepPosts => await Review(withdraws: false),
            _ => request.Context.Words.UnknownButton,
        };
        if (refusal is null && request.PressedButton == SourceButtons.Remove)
        {
            return DeskResponse.Redirect(request.Context.Links.UpdatesFrom(id), SourceMessages.Removed);
        }

        var message = request.PressedButton switch
        {
            SourceButtons.Stop => SourceMessages.Stopped,
            SourceButtons.Resume => SourceMessages.Resumed,
            SourceButtons.ChooseExtent => SourceMessages.ExtentChosen,
            SourceButtons.WithdrawPosts => SourceMessages.PostsWithdrawn,
            SourceButtons.KeepPosts => SourceMessages.PostsKept,
            _ => SourceMessages.Checked,
        };
        return await RedirectOrShowRefusal(request, refusal, message, cancellation);

        async Task<Refusal?> Apply(SourceChange change) =>
            (await source.Edit(request.CreateCommand(), change, cancellation)).Refusal;

        async Task<Refusal?> Review(bool withdraws)
        {
            ImmutableArray<UpdateId> ticked =
            [
                .. request.SubmittedFields[PostsField].Select(it => new UpdateId(it ?? "")),
            ];
            return ticked.IsEmpty
                ? DeskWords.InvalidInputRefusal(request.Context.Words.TickAPost)
                : (await source.ReviewPosts(request.CreateCommand(), new(ticked, withdraws), cancellation)).Refusal;
        }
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
