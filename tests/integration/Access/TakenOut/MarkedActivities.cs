using NetworkBackend.Activities;
using static NetworkBackend.Tests.Access.TakenOut.Authors;
using static NetworkBackend.Tests.Access.TakenOut.Removal;

namespace NetworkBackend.Tests.Access.TakenOut;

/// <summary>Each method publishes something marked in the programme, and returns the ways to take it out.</summary>
internal sealed class MarkedActivities(Authors authors)
{
    public Func<Task<Removal[]>>[] Kinds => [ActivityTexts, ActivityPhoto, Reason, Minutes, GroupWork, Offering];

    private async Task<Removal[]> ActivityTexts()
    {
        var id = await Announce(authors.Mark("activity's summary"), authors.Mark("activity's place"));
        await authors.Save($"aktiviteter/{id}", "Lagre", ("program", $"18.00 {authors.Mark("programme")}"));
        await authors.WaitForAnnouncement(id);
        (string, object?)[] typed = [("om", Clean), ("sted", "Hamar"), ("program", "18.00 Kaffe")];
        return
        [
            AtDesk("activity edited", () => Save(id, typed)),
            AtDesk("activity's texts erased", () => Save(id, [.. typed, ("slett-gammelt", "on")])),
            ByProgram("activity edited", () => Patch(id, Corrected(eraseEarlier: false))),
            ByProgram("activity's texts erased", () => Patch(id, Corrected(eraseEarlier: true))),
        ];

        static object Corrected(bool eraseEarlier) =>
            new
            {
                summary = Clean,
                place = "Hamar",
                programme = Array.Empty<object>(),
                eraseEarlier,
            };
    }

    private async Task<Removal[]> ActivityPhoto()
    {
        var photo = await authors.UploadMarkedPhoto("activity's photo");
        var id = await Announce(Clean, "Hamar", photo);
        return
        [
            AtDesk("activity's photo removed", () => Save(id, [("uten-bilde", "on")])),
            AtDesk("activity's photo replaced", () => Save(id, [("bilde", authors.NewPhoto()), ("alt", Clean)])),
            ByProgram("activity's photo replaced", async () =>
                await Patch(id, new { picture = await authors.UploadPhoto() })
            ),
            ByProgram("activity's photo erased", () => authors.Send("DELETE", $"pictures/{photo}")),
        ];
    }

    private async Task<Removal[]> Reason()
    {
        var id = await Announce(Clean, "Hamar");
        await Cancel(id, authors.Mark("reason for a cancellation"));
        return
        [
            AtDesk("reason edited", () => Save(id, [("siste-grunn", Clean)])),
            ByProgram("reason edited", () => Cancel(id, Clean)),
        ];
    }

    private async Task<Removal[]> Minutes()
    {
        var id = await Hold();
        await PublishReport(id, authors.Mark("minutes' heading"), authors.Mark("minutes"));
        (string, object?)[] typed = [("tittel-tekst", Clean), ("tekst-tekst", Clean)];
        return
        [
            AtDesk("minutes edited", () => authors.Save($"aktiviteter/{id}", "Oppdater rapporten", typed)),
            ByProgram("minutes edited", () =>
                authors.Put($"activities/{id}/minutes", new { title = Clean, text = Clean })
            ),
        ];
    }

    private async Task<Removal[]> GroupWork()
    {
        var id = await Hold();
        var question = $"aktiviteter/{id}/referat/1";
        await authors.Save(question, "Lagre", ("tittel-tekst", authors.Mark("question")), ("tekst-tekst", Clean));
        await authors.Save($"{question}-1", "Lagre", ("tekst-tekst", Clean));
        await authors.Save($"{question}-1", "Lagre", ("tekst-tekst", authors.Mark("table's notes")));
        await PublishReport(id, "Referat", Clean);
        return [AtDesk("group work edited", async () =>
            {
                await authors.Save(question, "Lagre", ("tittel-tekst", Clean));
                await authors.Confirm($"versjoner/referat/{id}/1-1/1");
            }), ByProgram("group work edited", async () =>
            {
                var path = $"activities/{id}/groupwork/1";
                await authors.Put(path, new { question = Clean, summary = Clean });
                await authors.Put($"{path}/tables/1", new { name = "Bord 1", notes = Clean });
            })];
    }

    private async Task<Removal[]> Offering()
    {
        var id = await authors.Create("offerings", ExampleItems.Of("offerings", authors.Centre));
        await authors.Save($"tilbud/{id}", "Lagre endringen", ("om-nb", authors.Mark("offering")));
        return
        [
            AtDesk("offering edited", () => authors.Save($"tilbud/{id}", "Lagre endringen", ("om-nb", Clean))),
            ByProgram("offering edited", () =>
                authors.Patch($"offerings/{id}", new { texts = ExampleItems.InBokmal("Kafé", Clean) })
            ),
        ];
    }

    private async Task<string> Announce(string summary, string place, string? picture = null)
    {
        var proposal = ExampleItems.Activity(
            authors.Centre,
            "2099-11-03T18:00",
            "2099-11-03T20:00",
            seats: 5,
            summary: summary,
            place: place,
            picture: picture
        );
        var id = await authors.Create("activities", proposal);
        await authors.Send("POST", $"activities/{id}/confirm");
        await authors.WaitForAnnouncement(id);
        authors.Routes.Ids.Add(ActivityAnnouncement.IdFor(new(id), 0).Value);
        return id;
    }

    private async Task<string> Hold()
    {
        var starts = TestClock.Now.AddDays(-3);
        var activity = ExampleItems.Activity(authors.Centre, starts, starts.AddHours(1), seats: 5);
        var id = await authors.Create("activities", activity);
        await authors.Send("POST", $"activities/{id}/confirm");
        return id;
    }

    private Task PublishReport(string id, string title, string text) =>
        authors.Save($"aktiviteter/{id}/referat", "Publiser rapporten", ("tittel-tekst", title), ("tekst-tekst", text));

    private async Task Cancel(string id, string reason)
    {
        await authors.Send("POST", $"activities/{id}/shape", ExampleItems.Shape("cancelled", reason));
        await authors.WaitForAnnouncement(id);
    }

    private async Task Save(string id, (string Name, object? Value)[] typed)
    {
        await authors.Save($"aktiviteter/{id}", "Lagre", typed);
        await authors.WaitForAnnouncement(id);
    }

    private async Task Patch(string id, object change)
    {
        await authors.Patch($"activities/{id}", change);
        await authors.WaitForAnnouncement(id);
    }
}
