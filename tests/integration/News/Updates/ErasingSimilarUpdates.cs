using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.StaffTasks;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Gateway.Conventions;
using NetworkBackend.Tests.Sources;

namespace NetworkBackend.Tests.Updates;

/// <summary>A centre erases from an update whose text or photo its other updates have too.</summary>
[Trait("Size", "rest")]
public sealed class ErasingSimilarUpdates(RunningGateway gateway) : NewsFromSources(gateway)
{
    private const string WithName = "Tordis forteller om årene før hun kom hit.";

    [Fact]
    public async Task the_question_lists_them_unticked_and_only_the_ticked_ones_are_erased()
    {
        var picture = await Editor.UploadPicture(Centre);
        var original = await Create("Min vei", WithName, picture: picture);
        var draft = await Create("Utkast", WithName, publish: false);
        var withdrawn = await Create("Trukket", WithName);
        await Editor.Post($"/v1/updates/{withdrawn}/withdraw", new { reason = "Tordis ba om det" }, IfMatch.Any);
        var withPhoto = await Create("Med bilde", "Noe annet.", picture: picture);
        await Create("Ulik", "Noe helt annet.");
        var otherCentre = await Gateway.CreateCentre();
        await Gateway.Operator.Post("/v1/updates", ExampleItems.Update(otherCentre, "Min vei", WithName)).IsStatus(201);
        using var staff = await Visitor.SignInAt(Gateway, Centre);

        await staff.Open($"/desk/{Centre}/saker/{original}/fjern");
        Assert.Equal(new[] { draft, withdrawn, withPhoto }.Order(), ReadUnticked(staff).Order());
        await staff.Press("Trekk saken tilbake", ("slett-like", withdrawn));
        staff.Shows("Kryss av for å slette i denne også");
        await staff.Press("Trekk saken tilbake", ("slett", "on"));

        var erased = await Editor.Get($"/v1/updates/{withdrawn}");
        Assert.Empty(erased.Json.GetProperty("texts").EnumerateArray());
        Assert.DoesNotContain("Tordis", erased.Text("reason"), StringComparison.Ordinal);
        Assert.Equal(WithName, Body(await Editor.Get($"/v1/updates/{draft}")));
        await Gateway.Public.Get($"/v1/updates/{withPhoto}").IsStatus(200);
        Assert.Empty(await ReadTasks());
    }

    [Fact]
    public async Task a_correction_that_erases_asks_before_it_saves()
    {
        var original = await Create("Min vei", WithName);
        var copy = await Create("Min vei", WithName);
        using var staff = await Visitor.SignInAt(Gateway, Centre);
        await staff.Open($"/desk/{Centre}/saker/{original}");

        await staff.Press("Lagre endringen", ("tekst-nb", "En gjest forteller."), ("slett-gammelt", "on"));
        Assert.Equal([copy], ReadUnticked(staff));
        Assert.Equal(WithName, Body(await Editor.Get($"/v1/updates/{original}")));
        await staff.Press("Lagre endringen", ("slett-like", copy));

        Assert.Equal("En gjest forteller.", Body(await Gateway.Public.Get($"/v1/updates/{original}")));
        await Gateway.Public.Get($"/v1/updates/{copy}").IsStatus(410);
        Assert.Empty(await ReadTasks());
    }

    [Fact]
    public async Task a_programs_erasure_makes_a_task_without_words_that_staff_can_end()
    {
        var original = await Create("Min vei", WithName);
        var copy = await Create("Min vei", $"{WithName}\n");

        var erased = await Editor.Post($"/v1/updates/{original}/redactions", new { revision = 1, reason = "Et navn" });

        Assert.Equal(copy, Assert.Single(erased.Json.GetProperty("similarUpdates").EnumerateArray()).GetString());
        Assert.DoesNotContain("Min vei", Assert.Single(await ReadTasks()), StringComparison.Ordinal);
        using var staff = await Visitor.SignInAt(Gateway, Centre);
        await staff.Follow("Se gjennom");
        await staff.Press("Slett de avkryssede, og behold resten");
        Assert.Empty(await ReadTasks());
        await Gateway.Public.Get($"/v1/updates/{copy}").IsStatus(200);
    }

    [Fact]
    public async Task a_program_erases_a_copy_of_the_photo_and_nothing_of_another_centre()
    {
        var (picture, upload) = (await Editor.UploadPicture(Centre), await Editor.UploadPicture(Centre));
        var samePixels = Statement.Of(
            $"UPDATE picture SET owner = {Centre}, pixels = 'same' WHERE id IN ({picture}, {upload})"
        );
        await Gateway.Services.GetRequiredService<IEventStore>().Write([samePixels], TestClock.Now, default);
        var path = $"/v1/updates/{await Create("Tur", "Ni på tur.", picture: picture)}";
        var copy = await Create("Fjellet", "Fin dag.", picture: upload);
        var foreign = await Gateway.Operator.Post("/v1/updates", ExampleItems.Update(await Gateway.CreateCentre()));
        await Editor.Patch(path, new { picture = "", eraseEarlier = true }, IfMatch.Any).IsStatus(200);
        Assert.Single(await ReadTasks());

        await Gateway
            .Operator.Post($"{path}/similar", new { erase = new[] { foreign.Text("id") } })
            .IsProblem(422, "update.not_similar");
        await Editor.Post($"{path}/similar", new { erase = new[] { copy } }).IsStatus(200);

        await Editor.Get($"/v1/pictures/{upload}").IsStatus(404);
        Assert.Empty(await ReadTasks());
    }

    private static IEnumerable<string> ReadUnticked(Visitor staff) =>
        staff.Page.QuerySelectorAll("input[name='slett-like']:not([checked])").Select(it => it.GetAttribute("value")!);

    private async Task<string> Create(string title, string body, bool publish = true, string? picture = null)
    {
        var request = new
        {
            owner = Centre,
            texts = ExampleItems.InBokmal(title, body),
            publish,
            picture,
        };
        return (await Editor.Post("/v1/updates", request).IsStatus(201)).Text("id");
    }

    private async Task<List<string>> ReadTasks()
    {
        var tasks = await Editor.Get($"/v1/centres/{Centre}/waiting");
        var similar = tasks.Items.Where(it => it.GetProperty("type").ValueEquals(TaskTypes.SimilarUpdates));
        return [.. similar.Select(it => it.ToString())];
    }
}
