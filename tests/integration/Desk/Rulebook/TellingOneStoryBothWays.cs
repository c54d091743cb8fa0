using NetworkBackend.Tests.Activities.Access;
using NetworkBackend.Tests.Agendas.Desk;

namespace NetworkBackend.Tests.Desk.Rulebook;

/// <summary>News, a course, a closing and a response, through the desk and through the API. The clock stands still.</summary>
[Collection("staged days")]
[Trait("Size", "rest")]
public class TellingOneStoryBothWays(FailingCommands gateway)
{
    private const string SecondEvening = "2099-03-26";

    private const string WrappedLink =
        "https://eur01.safelinks.protection.outlook.com/?url=https%3A%2F%2Fexample.org%2Ftur&data=05%7Cleser%40example.org";

    private static readonly string[] weekdays = ["mon", "tue", "wed", "thu", "fri"];

    [Fact]
    public async Task a_visitor_a_participant_and_another_centre_read_the_same_after_each_step()
    {
        var throughDesk = await TellStory(
            async (owner, partner) =>
                new StaffAtTheDesk(
                    await Visitor.SignInAt(gateway, owner, "leader"),
                    await Visitor.SignInAt(gateway, partner, "leader")
                )
        );
        var throughApi = await TellStory(
            async (owner, partner) =>
                new ProgramsOfTwoCentres(
                    owner,
                    await gateway.IssueKeyFor(owner, "leader"),
                    partner,
                    await gateway.IssueKeyFor(partner, "leader")
                )
        );

        Assert.Equal(throughDesk.Count, throughApi.Count);
        Assert.All(throughDesk.Zip(throughApi), pair => Assert.Equal(pair.First, pair.Second));
        var everything = string.Join('\n', throughApi);
        string[] landmarks = ["https://example.org/tur", "Vannlekkasje", "Blir noe av likevel", "Alle trenger et hjem"];
        Assert.All(landmarks, words => Assert.Contains(words, everything, StringComparison.Ordinal));
    }

    private async Task<List<string>> TellStory(Func<string, string, Task<IStoryAuthors>> createAuthors)
    {
        var stem = gateway.UniqueName("story") + "x";
        var owner = await CreateCentre($"{stem}-a");
        var partner = await CreateCentre($"{stem}-b");
        using var authors = await createAuthors(owner, partner);
        StoryReaders readers = new(gateway, stem, partner, await gateway.IssueKeyFor(partner, "reader"));
        readers.Pages.Add($"/sentre/{owner}");

        var news = await authors.PublishJointNews("Tur med Ola", $"Ola viste vei. Se [ruta]({WrappedLink}).");
        readers.Pages.Add($"/nyheter/{news}");
        await readers.ReadAfter("news", mailCount: 0);
        await authors.CorrectNews(news, "Tur", $"Vi gikk sammen. Se [ruta]({WrappedLink}).");
        await readers.ReadAfter("correction", mailCount: 0);

        var course = await authors.OpenCourse("Mestring");
        using var participant = await gateway.SignUp(course, "Liv Prøve", readers.Mailbox);
        readers.Pages.AddRange($"/aktiviteter/{course}", await gateway.WaitForMailedLink(readers.Mailbox));
        await readers.ReadAfter("course", mailCount: 1);

        await authors.CloseAndCancel(SecondEvening, course, "Vannlekkasje");
        await readers.ReadAfter("closing", mailCount: 2);
        await authors.ReopenAndRestore(SecondEvening, course);
        await readers.ReadAfter("reopening", mailCount: 3);

        var response = await authors.FinishResponse("Ny lov", "Alle trenger et hjem.");
        readers.Pages.Add($"/horingssvar/{response}");
        await readers.ReadAfter("unsent response", mailCount: 3);
        await authors.MarkResponseAsSent(response);
        await readers.ReadAfter("sent response", mailCount: 3);
        return readers.Readings;
    }

    private async Task<string> CreateCentre(string id)
    {
        var isNew = ("If-None-Match", "*");
        await gateway.Operator.Put($"/v1/centres/{id}", new { kind = "local", name = id }, isNew).IsStatus(201);
        var hours = new
        {
            visits = "walk-in",
            address = "Storgata 1, 2317 Hamar",
            times = new[]
            {
                new
                {
                    days = weekdays,
                    starts = "10:00",
                    ends = "15:00",
                },
            },
        };
        await gateway.Operator.Put($"/v1/centres/{id}/hours", hours, isNew).IsStatus(201);
        return id;
    }
}
