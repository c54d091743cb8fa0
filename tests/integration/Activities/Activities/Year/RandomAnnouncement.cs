using System.Globalization;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Activities;
using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Activities.Year;

/// <summary>The announcement of a course, to which staff, a member and networks do random things.</summary>
internal sealed class RandomAnnouncement(RunningGateway gateway, RandomCourse course, Random random)
{
    private readonly string _member = gateway.UniqueName("lag");
    private readonly List<string> _addedNetworks = [];
    private readonly List<string> _erased = [];
    private Queue<Func<Task>> _steps = [];
    private string _centreName = "";
    private string _memberName = "";
    private string _speaker = "";
    private string? _network;
    private bool _hasMember;

    /// <summary>What was true when staff edited the text; null if they have not.</summary>
    private CoursePlan? _editedAt;

    private UpdateId Id => ActivityAnnouncement.IdFor(new(course.Id));

    private IGrainFactory Grains => gateway.Services.GetRequiredService<IGrainFactory>();

    public async Task Open()
    {
        _memberName = NewWord();
        await Create($"/v1/members/{_member}", new { kind = "ngo", name = _memberName });
        await RenameCentre();
        await JoinOrLeave();
        await ChangeNetwork();
        await ReplaceSpeaker();
    }

    /// <summary>Takes every kind of step before any comes again, so that a short run has them all.</summary>
    public Task Step()
    {
        if (_steps.Count == 0)
        {
            Func<Task>[] all =
            [
                RenameCentre,
                RenameMember,
                JoinOrLeave,
                ChangeNetwork,
                RemoveFromNetwork,
                ReplaceSpeaker,
                AddLabels,
                Edit,
            ];
            random.Shuffle(all);
            _steps = new(all);
        }

        return course.Plan.IsCancelled ? RenameCentre() : _steps.Dequeue()();
    }

    public async Task Check(DateOnly today)
    {
        var update = (await Grains.Update(Id).Get(Caller.Public, default)).Value!;
        string?[] networks = [_network, .. _addedNetworks];
        Assert.Equal(networks.OfType<string>().Order(), update.Content.Networks.Select(it => it.Value).Order());
        Assert.Equal(_addedNetworks.Count > 0, update.Content.Topics.Contains("hope"));
        Assert.Equal(_hasMember, update.Centres.Any(it => it.Id.Value == _member));

        var stream = $"update/u:{Id}";
        var stored = await gateway
            .Services.GetRequiredService<IReadModel>()
            .Query($"SELECT body FROM content WHERE stream = {stream}", row => row.Text("body"), default);
        Assert.DoesNotContain(stored, body => _erased.Any(body.Contains));

        var text = Assert.Single(update.Content.Texts);
        if (text.Title == "Egne ord")
        {
            Assert.NotNull(_editedAt);
            Assert.Equal(Outline(_editedAt), Outline(course.Plan));
            Assert.Empty(course.Plan.InDoubt(today).Except(_editedAt.InDoubt(today)));
            return;
        }

        CheckText(text, course.Plan, today);
    }

    private static object Outline(CoursePlan plan) =>
        (plan.IsCancelled, plan.IsOnline, plan.Elsewhere, plan.Days.Min, plan.Days.Max);

    private static string Written(DateOnly day)
    {
        var months = "januar februar mars april mai juni juli august september oktober november desember".Split(' ');
        return string.Create(CultureInfo.InvariantCulture, $" {day.Day}. {months[day.Month - 1]} {day.Year}");
    }

    private void CheckText(UpdateText text, CoursePlan plan, DateOnly today)
    {
        string Line(string label) =>
            text.Body.Split('\n').FirstOrDefault(it => it.StartsWith(label, StringComparison.Ordinal)) ?? "";

        Assert.Equal(plan.IsCancelled ? "Avlyst: Kurs" : "Kurs", text.Title);
        Assert.Equal($"Sted: {(plan.IsOnline ? "digitalt" : plan.Elsewhere ?? _centreName)}.", Line("Sted:"));
        Assert.Equal(
            _hasMember ? $"Arrangører: {_centreName} og {_memberName}." : $"Arrangør: {_centreName}.",
            Line("Arrangør")
        );
        Assert.Matches($"{Written(plan.Days.Min)}.*{Written(plan.Days.Max)}", Line("Tid:"));
        Assert.Equal(
            plan.InDoubt(today),
            plan.Days.Where(it => it >= today && Line("Ring først:").Contains(Written(it)))
        );
        if (!plan.IsCancelled && plan.Days.Count > 1)
        {
            var named = Line("Dager:").Split(':', ';').Skip(1).Select(it => it.Split(" kl.")[0]);
            Assert.Equal(plan.Days.Select(Written), named);
        }

        Assert.Contains(_speaker, text.Body, StringComparison.Ordinal);
    }

    private string NewWord() => $"Navn{random.Next():D10}";

    private Command NewCommand() => new(Caller.System, gateway.UniqueName("step"), "");

    private async Task Create(string path, object body) =>
        await gateway.Operator.Put(path, body, ("If-None-Match", "*")).IsStatus(201);

    private async Task Patch(string path, object body) =>
        await gateway.Operator.Patch(path, body, IfMatch.Any).IsStatus(200);

    private Task RenameCentre()
    {
        _centreName = NewWord();
        return Patch($"/v1/centres/{course.Centre}", new { name = _centreName });
    }

    private async Task RenameMember()
    {
        _memberName = NewWord();
        var profile = new { kind = "ngo", name = _memberName };
        await gateway.Operator.Put($"/v1/members/{_member}", profile, IfMatch.Any).IsStatus(200);
    }

    private async Task JoinOrLeave()
    {
        _editedAt = null;
        _hasMember = !_hasMember;
        if (!_hasMember)
        {
            Assert.Null(
                (await course.Grain.AnswerInvitation(NewCommand(), new(_member), accepts: false, default)).Refusal
            );
            return;
        }

        var invitation = ActivityChange.None with { InviteMembers = [new(_member)] };
        Assert.Null((await course.Grain.Edit(NewCommand(), null, invitation, default)).Refusal);
        Assert.Null((await course.Grain.AnswerInvitation(NewCommand(), new(_member), accepts: true, default)).Refusal);
    }

    private async Task<string> NewNetwork()
    {
        var id = gateway.UniqueName("nett");
        await Create($"/v1/networks/{id}", new { kind = "regional", name = id });
        var membership = Grains.Membership(new(id), new(course.Centre));
        Assert.Null((await membership.InviteOrganisation(NewCommand(), "member", default)).Refusal);
        Assert.Null((await membership.Accept(NewCommand(), null, default)).Refusal);
        return id;
    }

    private async Task ChangeNetwork()
    {
        _editedAt = null;
        _network = await NewNetwork();
        await Patch(course.Path, new { network = _network });
    }

    private async Task RemoveFromNetwork()
    {
        if (_network is not null)
        {
            var path = $"/v1/networks/{_network}/activities/{course.Id}/remove";
            Assert.InRange((await gateway.Operator.Post(path, new { reason = "Passer ikke" })).Status, 200, 204);
            _network = null;
        }
    }

    private Task ReplaceSpeaker()
    {
        if (_speaker.Length > 0)
        {
            _erased.Add(_speaker);
        }

        _speaker = NewWord();
        return Patch(course.Path, new { summary = $"{_speaker} forteller.", eraseEarlier = true });
    }

    private async Task AddLabels()
    {
        _addedNetworks.Add(await NewNetwork());
        var networks = _addedNetworks.Append(_network).OfType<string>();
        await Patch($"/v1/updates/{Id}", new { networks, topics = new[] { "hope" } });
    }

    private Task Edit()
    {
        _editedAt = course.Plan;
        var text = new
        {
            language = "nb",
            title = "Egne ord",
            body = $"Hør på {_speaker}.",
        };
        return Patch($"/v1/updates/{Id}", new { texts = new[] { text } });
    }
}
