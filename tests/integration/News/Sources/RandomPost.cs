using System.Text;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Imports;
using NetworkBackend.Tests.Faults;

namespace NetworkBackend.Tests.Sources;

internal enum PostStep
{
    NewText,
    NewLink,
    NewTextAndLink,
    Publish,
    Tag,
    Edit,
    EraseFirstRevision,
    Withdraw,
}

/// <summary>
/// An imported post that its website and the staff change in turn. Every fourth begins as a held draft.
/// </summary>
internal sealed class RandomPost(RunningGateway gateway, string centre, int number)
{
    private readonly List<PostStep> _history = [];
    private readonly DateTimeOffset _published = TestClock.OrdinaryDay.AddDays(-1).AddMinutes(number);
    private int _text;
    private int _link;
    private string? _id;

    /// <summary>The website's steps are the most frequent, because most steps of the staff end its influence.</summary>
    public static PostStep[] WeightedSteps { get; } =
    [
        .. Enum.GetValues<PostStep>(),
        .. Enumerable.Repeat(PostStep.NewText, 3),
        .. Enumerable.Repeat(PostStep.NewLink, 3),
        PostStep.Publish,
    ];

    private string Path => $"/v1/updates/{_id}";

    private string Title => $"Innlegg {number} fra nettsiden";

    public async Task Import()
    {
        IncomingItem item = new(
            new("src-randomposts0"),
            [$"guid:{number}"],
            new("nb", Title, $"Utgave {_text} av innlegg {number + 1000}."),
            $"https://senteret.example/{number}/{_link}",
            _published,
            IsHeld: number % 4 == 3
        );
        await gateway.Services.GetRequiredService<IGrainFactory>().NewsImport(new(centre)).ImportItem(item, default);
        var known = await gateway
            .Services.GetRequiredService<KnownItems>()
            .UpdateIdsByKey(new(centre), item.Keys, default);
        _id = known.Values.Single().Value;
    }

    /// <summary>A step that the post's state does not allow is refused, and changes nothing.</summary>
    public Task Take(PostStep step)
    {
        _history.Add(step);
        _text += step is PostStep.NewText or PostStep.NewTextAndLink ? 1 : 0;
        _link += step is PostStep.NewLink or PostStep.NewTextAndLink ? 1 : 0;
        var word = $"steg{_history.Count}";
        var staff = gateway.Operator;
        return step switch
        {
            PostStep.Publish => staff.Post($"{Path}/publish", null, IfMatch.Any),
            PostStep.Tag => staff.Patch(Path, new { tags = new[] { word } }, IfMatch.Any),
            PostStep.Edit => staff.Patch(Path, new { texts = ExampleItems.InBokmal(Title, word) }, IfMatch.Any),
            PostStep.EraseFirstRevision => staff.Post($"{Path}/redactions", new { revision = 1, reason = "Navn" }),
            PostStep.Withdraw => staff.Post($"{Path}/withdraw", new { reason = "Etter ønske" }, IfMatch.Any),
            _ => Import(),
        };
    }

    /// <summary>No page fails, and each has the post's title exactly while the post is published with a text.</summary>
    public async Task AssertPagesAnswer()
    {
        var update = await gateway.Operator.Get(Path).IsStatus(200);
        var isPublic = update.Text("state") == "published" && HasTitle(update);
        string[] pages =
        [
            Path,
            $"/updates/{_id}.html",
            $"/nyheter/{_id}",
            $"/v1/updates?centre={centre}",
            $"/v1/feeds/centres/{centre}",
            $"/feeds/centres/{centre}.rss",
            $"/feeds/centres/{centre}.html",
        ];
        foreach (var page in pages)
        {
            var reply = await gateway.Public.Get(page);
            if (reply.Header("Location") is { } target)
            {
                reply = await gateway.Public.Get(target);
            }

            Assert.True(
                reply.Status < 500 && HasTitle(reply) == isPublic,
                $"Seed {Trials.Seed}, post {number}, after {string.Join(", ", _history)}: {page} answers {reply.Status}."
            );
        }
    }

    private bool HasTitle(Reply reply) => Encoding.UTF8.GetString(reply.Body).Contains(Title, StringComparison.Ordinal);
}
