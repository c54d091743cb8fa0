using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.StaffTasks;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Notifications.Desk;

/// <summary>Opens the links that e-mails give for tasks, and checks where they lead.</summary>
internal sealed class TaskFollower(RunningGateway gateway)
{
    /// <summary>About as much text as a phone shows at once.</summary>
    private const int CharactersPerScreen = 600;

    private readonly HashSet<string> _followedTypes = [];

    /// <summary>Asserts that a task's anchor is outside closed folds, and is closely followed by the subject.</summary>
    public async Task Follow(string centre, string type, string subject, string role = "leader")
    {
        OrganisationId organisation = new(centre);
        var queries = gateway.Services.GetRequiredService<IGrainFactory>().StaffTaskQueries;
        var tasks = await queries.List(TestCaller.Leader(organisation), organisation, after: null, 100, default);
        var task = tasks.Value.FirstOrDefault(it => it.Type == type);
        Assert.True(task is not null, $"No {type} among {string.Join(", ", tasks.Value.Select(it => it.Type))}");
        using var staff = await Visitor.SignInAt(gateway, centre, role);
        var card = staff.Page.GetElementById(TaskAnchors.ForCard(task))!;
        var isMergedCall = card.LocalName != "li";
        var target = isMergedCall ? $"{task.AddressFor(organisation)}#{TaskAnchors.Calls}" : task.LinkFor(organisation);

        // A removed organiser has no page of the activity any more.
        var hasLink = card.Closest("li")!.QuerySelector($"a[href='{target}']") is not null;
        Assert.Equal(type != TaskTypes.OrganiserRemoved, hasLink);

        var link = task.MailedLinkFor(organisation);
        await staff.Open(link);

        Assert.Equal(200, staff.Status);
        var screen = TextFrom(staff, link.Split('#').ElementAtOrDefault(1));
        Assert.True(
            screen.Contains(subject, StringComparison.Ordinal),
            $"{type} does not open at «{subject}»: {screen}"
        );
        _followedTypes.Add(type);
    }

    /// <summary>Fails for a new kind of task in these areas, until a test follows it.</summary>
    public void AssertAllFollowed(params string[] areas) =>
        Assert.Empty(TaskTypes.All.Where(it => areas.Contains(it.Split('.')[0])).Except(_followedTypes));

    private static string TextFrom(Visitor staff, string? anchor)
    {
        const string Marker = "→→→";
        foreach (var hidden in staff.Page.QuerySelectorAll("details:not([open]) > :not(summary), [hidden]"))
        {
            hidden.Remove();
        }

        var targets = staff.Page.QuerySelectorAll(anchor is null ? "main" : $"[id='{anchor}']");
        Assert.True(targets.Length == 1, $"{staff.Path} shows #{anchor} {targets.Length} times.");
        targets[0].Prepend(staff.Page.CreateTextNode(Marker));
        var words = staff.Text.Split(Marker)[1].Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries);
        return string.Concat(string.Join(' ', words).Take(CharactersPerScreen));
    }
}
