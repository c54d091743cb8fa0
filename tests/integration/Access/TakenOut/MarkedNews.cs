using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Files;
using static NetworkBackend.Tests.Access.TakenOut.Authors;
using static NetworkBackend.Tests.Access.TakenOut.Removal;

namespace NetworkBackend.Tests.Access.TakenOut;

/// <summary>
/// Each method publishes something marked in the news or a page, and returns the ways to take it out.
/// </summary>
internal sealed class MarkedNews(Authors authors)
{
    private const string Save = "Lagre endringen";

    private static readonly object[] cleanTexts = ExampleItems.InBokmal("Nytt", Clean);

    public Func<Task<Removal[]>>[] Kinds =>
        [UpdateText, UpdatePhoto, UpdateFile, MirroredPost, Recommendation, Answer, PageText, PageFile];

    private async Task<Removal[]> UpdateText()
    {
        var id = await Publish(new { texts = cleanTexts });
        var texts = ExampleItems.InBokmal(authors.Mark("update's title"), authors.Mark("update's text"));
        await authors.Patch($"updates/{id}", new { texts });
        (string, object?)[] typed = [("tittel-nb", "Nytt"), ("tekst-nb", Clean)];
        return
        [
            AtDesk("text edited", () => authors.Save($"saker/{id}", Save, typed)),
            AtDesk("text erased", () => authors.Save($"saker/{id}", Save, [.. typed, ("slett-gammelt", "on")])),
            AtDesk("earlier text restored", () => authors.Confirm($"saker/{id}/versjoner/1")),
            ByProgram("text edited", () => authors.Revise(id, Clean)),
            ByProgram("text erased", () =>
                authors.Patch($"updates/{id}", new { texts = cleanTexts, eraseEarlier = true })
            ),
            ByProgram("update withdrawn", () =>
                authors.Send("POST", $"updates/{id}/withdraw", new { reason = "Feil" })
            ),
        ];
    }

    private async Task<Removal[]> UpdatePhoto()
    {
        var photo = await authors.UploadMarkedPhoto("update's photo");
        var id = await Publish(new { picture = photo });
        return
        [
            AtDesk("photo removed", () => authors.Save($"saker/{id}", Save, ("uten-bilde", "on"))),
            AtDesk("photo replaced", () =>
                authors.Save($"saker/{id}", Save, ("bilde", authors.NewPhoto()), ("alt", Clean))
            ),
            AtDesk("photo erased", () => authors.Confirm($"saker/bilder/{photo}")),
            ByProgram("photo removed", () => authors.Patch($"updates/{id}", new { pictures = Array.Empty<object>() })),
            ByProgram("photo replaced", async () =>
                await authors.Patch($"updates/{id}", new { picture = await authors.UploadPhoto() })
            ),
            ByProgram("photo erased", () => authors.Send("DELETE", $"pictures/{photo}")),
        ];
    }

    private async Task<Removal[]> UpdateFile()
    {
        var file = await authors.UploadFile(authors.Mark("update's file"));
        var id = await Publish(new { files = new[] { file } });
        var erasure = new { files = Array.Empty<string>(), eraseOldFiles = true };
        return
        [
            .. RemovalsOfFile(file, $"saker/{id}", Save, $"updates/{id}"),
            AtDesk("file erased", () => authors.Save($"saker/{id}", Save, ("uten-fil", file), ("slett-gammelt", "on"))),
            ByProgram("file erased", () => authors.Patch($"updates/{id}", erasure)),
        ];
    }

    private async Task<Removal[]> MirroredPost()
    {
        var path = $"external-updates/{authors.Centre}/17";
        var marked = new
        {
            texts = ExampleItems.InBokmal("Nytt", authors.Mark("mirrored text")),
            picture = await authors.UploadMarkedPhoto("mirrored photo"),
            files = new[] { await authors.UploadFile(authors.Mark("mirrored file")) },
        };
        var mirrored = await authors.Program.Put($"/v1/{path}", marked).IsStatus(201);
        authors.Routes.Ids.Add(mirrored.Header("Location")?.Split('/')[^1] ?? mirrored.Text("id"));
        var corrected = new
        {
            texts = cleanTexts,
            pictures = Array.Empty<object>(),
            files = Array.Empty<string>(),
        };
        return
        [
            ByProgram("mirrored post corrected", () => authors.Program.Put($"/v1/{path}", corrected).IsStatus(200)),
            ByProgram("mirrored post deleted", () => authors.Program.Delete($"/v1/{path}")),
        ];
    }

    private async Task<Removal[]> Recommendation()
    {
        var report = await PublishReport(authors.Mark("recommendation"));
        var corrected = new
        {
            number = 1,
            text = Clean,
            name = "Klinikken",
        };
        return
        [
            AtDesk("recommendation edited", () =>
                authors.Save($"saker/{report}/anbefalinger", "Lagre", ("tekst-1", Clean))
            ),
            ByProgram("recommendation edited", () =>
                authors.Put($"updates/{report}/recommendations", new { items = new[] { corrected } })
            ),
            ByProgram("recommendation removed", () =>
                authors.Put($"updates/{report}/recommendations", new { items = Array.Empty<object>() })
            ),
        ];
    }

    private async Task<Removal[]> Answer()
    {
        var report = await PublishReport(Clean);
        var page = $"saker/{report}/anbefalinger";
        await authors.Save(page, "Lagre svaret", ("svar-1", "WillNot"), ("ord-1", authors.Mark("answer")));
        var corrected = new { answer = "will-not", text = Clean };
        return
        [
            AtDesk("answer edited", () => authors.Save(page, "Lagre svaret", ("ord-1", Clean))),
            ByProgram("answer edited", () =>
                authors.Send("PUT", $"updates/{report}/recommendations/1/answer", corrected)
            ),
        ];
    }

    private async Task<Removal[]> PageText()
    {
        var id = await PublishPage("Om huset", authors.Mark("page's text"));
        return
        [
            AtDesk("page edited", () => authors.Save($"sider/{id}", "Publiser", ("tekst-side", Clean))),
            ByProgram("page edited", () => authors.Patch($"pages/{id}", new { texts = cleanTexts })),
            ByProgram("page removed", () => authors.Send("DELETE", $"pages/{id}")),
        ];
    }

    private async Task<Removal[]> PageFile()
    {
        var id = await PublishPage("Vedtekter", Clean);
        var file = await authors.UploadFile(authors.Mark("page's file"));
        await authors.Patch($"pages/{id}", new { files = new[] { file } });
        return RemovalsOfFile(file, $"sider/{id}", "Publiser", $"pages/{id}");
    }

    private Removal[] RemovalsOfFile(string file, string page, string button, string path) =>
        [
            AtDesk("file removed", () => authors.Save(page, button, ("uten-fil", file))),
            AtDesk("file replaced", () =>
                authors.Save(page, button, ($"fil-ny-{file}", new NamedFile(Papers.Pdf(Clean), "Program.pdf")))
            ),
            ByProgram("file removed", () => authors.Patch(path, new { files = Array.Empty<string>() })),
            ByProgram("file replaced", async () =>
                await authors.Patch(path, new { files = new[] { await authors.UploadFile(Clean, replaces: file) } })
            ),
        ];

    private async Task<string> Publish(object content)
    {
        var id = await authors.Create("updates", ExampleItems.Update(authors.Centre, body: Clean));
        await authors.Patch($"updates/{id}", content);
        await authors.Send("POST", $"updates/{id}/publish");
        return id;
    }

    private async Task<string> PublishReport(string recommendation)
    {
        var id = await Publish(new { material = new { kind = "report" } });
        var page = $"saker/{id}/anbefalinger";
        await authors.Save(page, "Legg til", ("tekst-ny", recommendation), ("tjeneste-ny", "Klinikken"));
        return id;
    }

    private async Task<string> PublishPage(string title, string text)
    {
        await authors.Save("sider/ny", "Publiser", ("tittel-side", title), ("tekst-side", text));
        var id = authors.Staff.Path.Split('/')[^1];
        authors.Routes.Ids.Add(id);
        return id;
    }
}
