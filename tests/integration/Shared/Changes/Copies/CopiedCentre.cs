using NetworkBackend.Tests.Activities.Access;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Pictures;

namespace NetworkBackend.Tests.Changes.Copies;

/// <summary>A centre whose news, activity and participants change at the desk, on the site and by the API.</summary>
internal sealed class CopiedCentre(RunningGateway gateway, string centre, Client key, Visitor staff, Random random)
{
    private readonly Dictionary<string, Queue<string>> _photosByUpdate = [];
    private readonly List<(string Path, string Link)> _participants = [];
    private int _titles;

    public Dictionary<string, string> TitlesByUpdate { get; } = [];

    public List<string> WithdrawnUpdates { get; } = [];

    public string ActivityPath { get; private set; } = "";

    public string ActivityTitle { get; private set; } = "";

    /// <summary>Fills the activity, with more people waiting than the steps take away.</summary>
    public async Task Open()
    {
        ActivityTitle = NextTitle();
        var request = ExampleItems.Activity(
            centre,
            "2099-03-02T10:00",
            "2099-03-02T12:00",
            ActivityTitle,
            seats: 3,
            format: "digital"
        );
        var proposed = await key.Post("/v1/activities", request).IsStatus(201);
        ActivityPath = proposed.Header("Location")!;
        await Post($"{ActivityPath}/confirm", new { announce = false });
        await Post($"{ActivityPath}/open", null);
        for (var i = 0; i < 8; i++)
        {
            await Register();
        }

        for (var i = 0; i < 3; i++)
        {
            await Publish();
        }
    }

    /// <summary>Every kind of step once, in a random order. The activity is cancelled last.</summary>
    public IEnumerable<Func<Task>> PlanSteps()
    {
        Func<Task>[] steps =
        [
            Publish,
            CorrectUpdate,
            EraseWordsAtDesk,
            ErasePhoto,
            ErasePhoto,
            Withdraw,
            EraseUpdate,
            CorrectActivity,
            CorrectActivityAtDesk,
            Move,
            Register,
            SignUp,
            CorrectParticipant,
            CancelParticipant,
            EraseParticipant,
            EraseOnPrivatePage,
        ];
        random.Shuffle(steps);
        return [.. steps, () => Post($"{ActivityPath}/shape", new { to = "cancelled", reason = "Sykdom" })];
    }

    private async Task Publish()
    {
        var title = NextTitle();
        string[] photos = [await key.UploadPhoto(centre), await key.UploadPhoto(centre)];
        var pictures = photos.Select(id => new { id });
        var request = new
        {
            owner = centre,
            texts = ExampleItems.InBokmal(title, "Med Gunnvor."),
            pictures,
            publish = true,
        };
        var published = await key.Post("/v1/updates", request).IsStatus(201);
        random.Shuffle(photos);
        _photosByUpdate[published.Text("id")] = new(photos);
        TitlesByUpdate[published.Text("id")] = title;
    }

    private Task CorrectUpdate()
    {
        var id = PickUpdate();
        TitlesByUpdate[id] = NextTitle();
        return Patch($"/v1/updates/{id}", new { texts = ExampleItems.InBokmal(TitlesByUpdate[id], "Rettet.") });
    }

    private async Task EraseWordsAtDesk()
    {
        var id = PickUpdate();
        TitlesByUpdate[id] = NextTitle();
        await staff.Open($"/desk/{centre}/saker/{id}");
        await staff.Press("Lagre endringen", ("tittel-nb", TitlesByUpdate[id]), ("slett-gammelt", "on"));
        var isAskedAboutSimilar = staff.Page.QuerySelector("input[name='slett-like']") is not null;
        if (isAskedAboutSimilar)
        {
            await staff.Press("Lagre endringen");
        }
    }

    /// <summary>The oldest update's, so that it often loses first one of two photos, and then its only one.</summary>
    private async Task ErasePhoto()
    {
        var photo = _photosByUpdate[TitlesByUpdate.Keys.First()].Dequeue();
        await key.Delete($"/v1/pictures/{photo}", IfMatch.Any).IsStatus(204);
    }

    private Task Withdraw() => Post($"{TakeUpdate()}/withdraw", new { reason = "Feil" });

    private async Task EraseUpdate()
    {
        var path = TakeUpdate();
        var update = await key.Get(path);
        await Post($"{path}/redactions", new { revision = update.Json.GetProperty("revision"), reason = "Et navn" });
    }

    private Task CorrectActivity()
    {
        ActivityTitle = NextTitle();
        return Patch(ActivityPath, new { title = ActivityTitle, eraseEarlier = random.Next(2) == 0 });
    }

    private async Task CorrectActivityAtDesk()
    {
        ActivityTitle = NextTitle();
        await staff.Open($"/desk/{centre}/aktiviteter/{ActivityPath.Split('/')[^1]}");
        await staff.Press("Lagre", ("tittel", ActivityTitle));
    }

    private Task Move() =>
        Post(
            $"{ActivityPath}/shape",
            new
            {
                to = "digital",
                starts = $"2099-06-{random.Next(10, 29)}T10:00",
                reason = "Ny dag",
            }
        );

    private async Task Register()
    {
        var registered = await key.Post($"{ActivityPath}/registrations", new { name = gateway.UniqueName("Deltaker") })
            .IsStatus(201);
        _participants.Add((registered.Header("Location")!, registered.Text("privateLink")));
    }

    private async Task SignUp()
    {
        using var visitor = await gateway.SignUp(ActivityPath, "Hanne Prøve", "912 00 001");
        visitor.Shows("Slett meg");
    }

    private Task CorrectParticipant() => Patch(TakeParticipant().Path, new { note = "Rullestol" });

    private Task CancelParticipant() => Post($"{TakeParticipant().Path}/cancel", null);

    private async Task EraseParticipant() => await key.Delete(TakeParticipant().Path).IsStatus(204);

    private async Task EraseOnPrivatePage()
    {
        using var visitor = await gateway.Visit(TakeParticipant().Link);
        await visitor.Press("Slett meg");
    }

    private string NextTitle() => $"Tittel {++_titles:D3}";

    private string PickUpdate() => TitlesByUpdate.Keys.ElementAt(random.Next(TitlesByUpdate.Count));

    /// <summary>Returns the path of an update that is no longer expected in any copy.</summary>
    private string TakeUpdate()
    {
        var id = PickUpdate();
        TitlesByUpdate.Remove(id);
        WithdrawnUpdates.Add(id);
        return $"/v1/updates/{id}";
    }

    private (string Path, string Link) TakeParticipant()
    {
        var participant = _participants[random.Next(_participants.Count)];
        _participants.Remove(participant);
        return participant;
    }

    private async Task Post(string path, object? body) => await key.Post(path, body, IfMatch.Any).IsStatus(200);

    private async Task Patch(string path, object body) => await key.Patch(path, body, IfMatch.Any).IsStatus(200);
}
