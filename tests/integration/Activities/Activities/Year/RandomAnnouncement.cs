using System.Globalization;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Activities;
using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Activities.Year;

/// <summary>The announcement of a course, to which staff, a member and networks do random things.</summary>
internal sealed class RandomAnnouncement(RunningGateway gateway, RandomCourse course, Random random)
{
    private readonly string member = gateway.Name("lag");
    private readonly List<string> addedNetworks = [];
    private readonly List<string> erased = [];
    private Queue<Func<Task>> steps = [];
    private string centreName = "";
    private string memberName = "";
    private string speaker = "";
    private string? network;
    private bool hasMember;

    /// <summary>What was true when staff edited the text; null if they have not.</summary>
    private CoursePlan? editedAt;

    private UpdateId Id => ActivityAnnouncement.IdFor(new(course.Id));

    private IGrainFactory Grains => gateway.Services.GetRequiredService<IGrainFactory>();

    public async Task Open()
    {
        memberName = NewWord();
        await Create($"/v1/members/{member}", new { kind = "ngo", name = memberName });
        await RenameCentre();
        await JoinOrLeave();
        await ChangeNetwork();
        await ReplaceSpeaker();
    }

    /// <summary>Takes every kind of step before any comes again, so that a short run has them all.</summary>
    public Task Step()
    {
        if (steps.Count == 0)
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
            steps = new(all);
        }

        return course.Plan.IsCancelled ? RenameCentre() : steps.Dequeue()();
    }

    public async Task Check(DateOnly today)
    {
        var update = (await Grains.Update(Id).Get(Caller.Public, default)).Value!;
        string?[] networks = [network, .. addedNetworks];
        Assert.Equal(networks.OfType<string>().Order(), update.Content.Networks.Select(it => it.Value).Order());
        Assert.Equal(addedNetworks.Count > 0, update.Content.Topics.Contains("hope"));
        Assert.Equal(hasMember, update.Centres.Any(it => it.Id.Value == member));

        var stream = $"update/u:{Id}";
        var stored = await gateway
            .Services.GetRequiredService<IReadModel>()
            .Query($"SELECT body FROM content WHERE stream = {stream}", row => row.Text("body"), default);
        Assert.DoesNotContain(stored, body => erased.Any(body.Contains));

        var text = Assert.Single(update.Content.Texts);
        if (text.Title == "Egne ord")
        {
            Assert.NotNull(editedAt);
            Assert.Equal(Outline(editedAt), Outline(course.Plan));
            Assert.Empty(course.Plan.InDoubt(today).Except(editedAt.InDoubt(today)));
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
        Assert.Equal($"Sted: {(plan.IsOnline ? "digitalt" : plan.Elsewhere ?? centreName)}.", Line("Sted:"));
        Assert.Equal(
            hasMember ? $"Arrangører: {centreName} og {memberName}." : $"Arrangør: {centreName}.",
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

        Assert.Contains(speaker, text.Body, StringComparison.Ordinal);
    }

    private string NewWord() => $"Navn{random.Next():D10}";

    private Command NewCommand() => new(Caller.System, gateway.Name("step"), "");

    private async Task Create(string path, object body) =>
        await gateway.Operator.Put(path, body, ("If-None-Match", "*")).IsStatus(201);

    private async Task Patch(string path, object body) =>
        await gateway.Operator.Patch(path, body, IfMatch.Any).IsStatus(200);

    private Task RenameCentre()
    {
        centreName = NewWord();
        return Patch($"/v1/centres/{course.Centre}", new { name = centreName });
    }

    private async Task RenameMember()
    {
        memberName = NewWord();
        var profile = new { kind = "ngo", name = memberName };
        await gateway.Operator.Put($"/v1/members/{member}", profile, IfMatch.Any).IsStatus(200);
    }

    private async Task JoinOrLeave()
    {
        editedAt = null;
        hasMember = !hasMember;
        if (!hasMember)
        {
            Assert.Null((await course.Grain.Leave(NewCommand(), new(member), default)).Refusal);
            return;
        }

        var invitation = ActivityChange.None with { InviteMembers = [new(member)] };
        Assert.Null((await course.Grain.Change(NewCommand(), null, invitation, default)).Refusal);
        Assert.Null((await course.Grain.Accept(NewCommand(), new(member), default)).Refusal);
    }

    private async Task<string> NewNetwork()
    {
        var id = gateway.Name("nett");
        await Create($"/v1/networks/{id}", new { kind = "regional", name = id });
        var membership = Grains.Membership(new(id), new(course.Centre));
        Assert.Null((await membership.Invite(NewCommand(), "member", default)).Refusal);
        Assert.Null((await membership.Accept(NewCommand(), null, default)).Refusal);
        return id;
    }

    private async Task ChangeNetwork()
    {
        editedAt = null;
        network = await NewNetwork();
        await Patch(course.Path, new { network });
    }

    private async Task RemoveFromNetwork()
    {
        if (network is not null)
        {
            var path = $"/v1/networks/{network}/activities/{course.Id}/remove";
            Assert.InRange((await gateway.Operator.Post(path, new { reason = "Passer ikke" })).Status, 200, 204);
            network = null;
        }
    }

    private Task ReplaceSpeaker()
    {
        if (speaker.Length > 0)
        {
            erased.Add(speaker);
        }

        speaker = NewWord();
        return Patch(course.Path, new { summary = $"{speaker} forteller.", eraseEarlier = true });
    }

    private async Task AddLabels()
    {
        addedNetworks.Add(await NewNetwork());
        var networks = addedNetworks.Append(network).OfType<string>();
        await Patch($"/v1/updates/{Id}", new { networks, topics = new[] { "hope" } });
    }

    private Task Edit()
    {
        editedAt = course.Plan;
        var text = new
        {
            language = "nb",
            title = "Egne ord",
            body = $"Hør på {speaker}.",
        };
        return Patch($"/v1/updates/{Id}", new { texts = new[] { text } });
    }
}
