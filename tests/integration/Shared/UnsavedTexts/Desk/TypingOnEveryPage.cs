using NetworkBackend.Tests.Access;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.UnsavedTexts.Desk;

/// <summary>Every page that <c>who-sees-what.md</c> lists. A new one has to stand there.</summary>
[Collection("gateway"), Trait("Size", "long")]
public class TypingOnEveryPage(AccessStory story, RunningGateway gateway) : IClassFixture<AccessStory>
{
    [Fact]
    public async Task every_desk_form_restores_unsaved_text()
    {
        var leader = story.Callers.Single(it => it.Name == "own leader");
        using Visitor kari = new(gateway.Public.Http.BaseAddress!);

        // Some pages are only for member organisations.
        kari.Take($"{leader.Cookies}; {story.Callers.Single(it => it.Name == "partner").Cookies}");
        var pages = AccessTable
            .Read()
            .Rows.Select(it => it.Request)
            .Where(it => it.StartsWith("GET /desk/", StringComparison.Ordinal))
            .Select(it => story.PathOf(leader, it.Split(' ')[1]))
            .Distinct();
        await Typist.WalkThrough(kari, pages);
    }
}
