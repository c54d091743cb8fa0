using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Tests.Desk.Walks;

/// <summary>An item of a walk.</summary>
/// <param name="Path">Its page, below an organisation's desk.</param>
/// <param name="Moments">The times at which its rules change, in order.</param>
/// <param name="Wake">Does what the clock has made due.</param>
internal sealed record WalkedItem(string Path, DateTimeOffset[] Moments, Func<Task> Wake);

/// <summary>Staff of several centres press the buttons that an item's pages show them, while time passes.</summary>
internal sealed class FormWalk(AgeingSessions gateway, WalkingStaff staff, Random random)
{
    /// <summary>A form can lead to a question, and its answer to another.</summary>
    private const int MaxQuestions = 3;

    private const int StepsPerMoment = 6;

    /// <summary>The first is only on the forms of public items.</summary>
    private static readonly string[] conflictWarnings = ["eller du får velge", "Noen andre har endret teksten"];

    private readonly Dictionary<string, int> _pressesByButton = [];
    private readonly List<string> _history = [];

    /// <summary>Each refusal, after the steps that led to it.</summary>
    public List<string> Refusals { get; } = [];

    public int DistinctButtons => _pressesByButton.Count;

    /// <summary>The owner presses each button outside the folds, each on a new item.</summary>
    public async Task PressUnfoldedButtons(string stage, Func<Task<WalkedItem>> create)
    {
        var first = await create();
        var offered = await FindButtons(await staff.SignIn(staff.Owner, "editor"), staff.Owner, first);
        foreach (var key in offered.Where(it => it.Closest("details:not([open])") is null).Select(KeyOf).Distinct())
        {
            var item = await create();
            var editor = await staff.SignIn(staff.Owner, "editor");
            var buttons = await FindButtons(editor, staff.Owner, item);
            _history.Clear();
            _history.Add(stage);
            await PressAndAnswer(editor, buttons.First(it => KeyOf(it) == key), "owner's editor");
        }
    }

    public async Task Walk(string stage, WalkedItem item, int steps)
    {
        _history.Clear();
        _history.Add(stage);
        for (var step = 0; step < steps; step++)
        {
            if (random.Next(StepsPerMoment) == 0)
            {
                await AdvanceToNextMoment(item);
            }

            var (centre, role, name) = staff.Choose(random);
            var visitor = await staff.SignIn(centre, role);
            var buttons = await FindButtons(visitor, centre, item);
            var leastPressed = buttons.MinBy(it => _pressesByButton.GetValueOrDefault(KeyOf(it)) + random.NextDouble());
            if (leastPressed is not null)
            {
                await PressAndAnswer(visitor, leastPressed, name);
            }
        }
    }

    private async Task AdvanceToNextMoment(WalkedItem item)
    {
        var index = Array.FindIndex(item.Moments, it => it > gateway.Clock.Now);
        if (index >= 0)
        {
            gateway.Clock.Now = item.Moments[index];
            await item.Wake();
            _history.Add($"moment {index}");
        }
    }

    /// <summary>The buttons on the item's page, on the pages below it, and on each participant's.</summary>
    private static async Task<List<IHtmlButtonElement>> FindButtons(Visitor visitor, string centre, WalkedItem item)
    {
        var path = $"/desk/{centre}/{item.Path}";
        await visitor.Open(path);
        if (!visitor.Path.StartsWith(path, StringComparison.Ordinal))
        {
            return [];
        }

        var buttons = ButtonsOn(visitor).ToList();
        var links = LinksBelow(path, visitor).ToList();
        for (var index = 0; index < links.Count; index++)
        {
            await visitor.Open(links[index]);
            Assert.True(visitor.Status == 200, $"The link to {links[index]} answers {visitor.Status}: {visitor.Text}");
            buttons.AddRange(ButtonsOn(visitor));
            var participants = LinksBelow(path, visitor).Where(it => it.Contains("hvem=", StringComparison.Ordinal));
            links = [.. links.Union(participants)];
        }

        return buttons.FindAll(it => it.Form!.GetAttribute("action")!.StartsWith(path, StringComparison.Ordinal));
    }

    private static IEnumerable<string> LinksBelow(string path, Visitor visitor) =>
        visitor
            .Page.QuerySelectorAll($"main a[href^='{path}/']:not([href*='.'])")
            .Select(it => it.GetAttribute("href")!.Split('#')[0])
            .Distinct();

    private static IEnumerable<IHtmlButtonElement> ButtonsOn(Visitor visitor) =>
        visitor
            .Page.QuerySelectorAll<IHtmlButtonElement>("main button:not([aria-hidden], [type=button])")
            .Where(it => it.Form?.Method == "post" && it.Closest("[hidden], [disabled]") is null);

    /// <summary>Without digits, because labels can have dates.</summary>
    private static string KeyOf(IHtmlButtonElement button) =>
        string.Concat(button.TextContent.Trim().TakeWhile(it => !char.IsDigit(it)));

    private async Task PressAndAnswer(Visitor visitor, IHtmlButtonElement pressed, string actor)
    {
        var button = pressed;
        for (var questions = 0; button is not null && questions <= MaxQuestions; questions++)
        {
            _history.Add($"{actor} «{button.TextContent.Trim()}»");
            _pressesByButton[KeyOf(button)] = _pressesByButton.GetValueOrDefault(KeyOf(button)) + 1;
            await visitor.Press(button, new ValidInput(gateway.Clock.Now, staff).For(button));
            if (RefusalOn(visitor) is { } refusal && !ConcernsOnlyTheText(button, refusal))
            {
                Refusals.Add($"{string.Join(" → ", _history)}: {refusal}");
                return;
            }

            var isQuestion = visitor.Status != 200 || visitor.Page.QuerySelector("button[name=varsle]") is not null;
            button = isQuestion ? ButtonsOn(visitor).FirstOrDefault(it => it.ClassList.Length == 0) : null;
        }
    }

    /// <summary>A form may ask to check a suggested title, or to choose between two versions if its page said so.</summary>
    private static bool ConcernsOnlyTheText(IHtmlButtonElement pressed, string alert)
    {
        var suggestsTitle = alert.Contains("første setning som tittel", StringComparison.Ordinal);
        var showsConflict = alert.Contains("lagret her", StringComparison.Ordinal);
        var page = pressed.Owner!.Body!.TextContent;
        var foretoldConflict = conflictWarnings.Any(it => page.Contains(it, StringComparison.Ordinal));
        return suggestsTitle || (showsConflict && foretoldConflict);
    }

    private static string? RefusalOn(Visitor visitor)
    {
        if (visitor.Address.Contains($"gjort={SharedMessages.TooLateToAnswer.Key}", StringComparison.Ordinal))
        {
            return "too late to answer";
        }

        var alert = visitor.Page.QuerySelector("[role=alert]")?.TextContent;
        return alert ?? (visitor.Status is 200 or 422 ? null : $"{visitor.Status} {visitor.Text}");
    }
}
