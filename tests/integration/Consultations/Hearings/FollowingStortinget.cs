using System.Text;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Hearings;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Hearings.Desk;

namespace NetworkBackend.Tests.Hearings;

[Trait("Size", "rest")]
public class FollowingStortinget(AnnouncedHearings gateway) : IClassFixture<AnnouncedHearings>
{
    private static readonly DateTimeOffset today = new(TestClock.Now.UtcDateTime.Date, TimeSpan.Zero);

    [Fact]
    public async Task an_oral_and_a_written_hearing_in_one_case_move_separately()
    {
        await Coordinator();
        await Read(Written(1, "Rus A", due: 13), Oral(2, "Rus A", ask: 5, notes: 7));
        await Read(Written(1, "Rus A", due: 15), Oral(2, "Rus A", ask: 5, notes: 9));

        Assert.Equal(15, DaysTo("deadline", Assert.Single(await Found("Rus A"))));
        var oral = Assert.Single(await Found("Rus A", "oral-hearing"));
        Assert.Equal((5, 9), (DaysTo("deadline", oral), DaysTo("notesDue", oral)));
    }

    [Theory, InlineData(3, "Rus B"), InlineData(4, "Egenandeler")]
    public async Task a_manually_registered_consultation_follows_each_moved_deadline(int id, string title)
    {
        var owner = await Coordinator();
        var documents = new[] { new { title, url = $"{HearingReader.Stortinget}{id}" } };
        var entry = new
        {
            owner,
            title,
            issuer = "Komiteen",
            deadline = today.AddDays(20),
            documents,
        };
        Assert.Equal(201, (await gateway.Operator.Post("/v1/consultations", entry)).Status);

        int[] deadlines = [25, 12, 25];
        foreach (var due in deadlines)
        {
            await Read(Written(id, title, due));
            Assert.Equal(due, DaysTo("deadline", Assert.Single(await Found(title))));
        }
    }

    [Fact]
    public async Task a_past_hearing_is_registered_only_when_it_is_extended()
    {
        await Coordinator();
        await Read(Written(5, "Rus C", due: -2));
        Assert.Empty(await Found("Rus C"));

        await Read(Written(5, "Rus C", due: 4));
        Assert.Single(await Found("Rus C"));
    }

    [Fact]
    public async Task an_oral_hearing_found_after_the_request_deadline_uses_the_notes_deadline()
    {
        await Coordinator();
        await Read(Oral(6, "Rus D", ask: -1, notes: 3));
        await Read(Oral(6, "Rus D", ask: -1, notes: 6));

        Assert.Equal(6, DaysTo("deadline", Assert.Single(await Found("Rus D"))));
    }

    [Fact]
    public async Task a_correction_by_staff_stays_when_another_date_moves()
    {
        await Coordinator();
        await Read(Oral(7, "Rus E", ask: 5, notes: 7));
        var hearing = Assert.Single(await Found("Rus E", "oral-hearing"));
        using var editor = await Visitor.SignInAt(gateway, $"{hearing.GetProperty("owner")}");
        await editor.Open($"/desk/{hearing.GetProperty("owner")}/svar/{hearing.GetProperty("id")}/rett");
        await editor.Press("Lagre", ("notatfrist", $"{today.AddDays(10):yyyy-MM-dd}"));

        await Read(Oral(7, "Rus E", ask: 6, notes: 7));

        hearing = Assert.Single(await Found("Rus E", "oral-hearing"));
        Assert.Equal((6, 10), (DaysTo("deadline", hearing), DaysTo("notesDue", hearing)));
    }

    private static int DaysTo(string date, JsonElement of) => (of.GetProperty(date).GetDateTimeOffset() - today).Days;

    private static string Date(int days) => $"/Date({today.AddDays(days).ToUnixTimeMilliseconds()}+0100)/";

    private static Dictionary<string, object> Written(int id, string title, int due) =>
        new()
        {
            ["id"] = id,
            ["skriftlig"] = true,
            ["innspillsfrist"] = Date(due),
            ["horing_sak_info_liste"] = new[] { new { sak_tittel = title, sak_henvisning = $"Prop. {title}" } },
        };

    private static Dictionary<string, object> Oral(int id, string title, int ask, int notes) =>
        new(Written(id, title, notes))
        {
            ["skriftlig"] = false,
            ["anmodningsfrist_dato_tid"] = Date(ask),
            ["start_dato"] = Date(14),
        };

    private async Task<string> Coordinator()
    {
        const string networkPath = "/v1/networks/national";
        var member = await gateway.CreateCentre("regional");
        await gateway.Operator.Put(networkPath, new { kind = "national", name = "Nettverket" }, ("If-None-Match", "*"));
        var members = new[] { new { member, role = "coordinator" } };
        Assert.Equal(200, (await gateway.Operator.Put($"{networkPath}/members:sync", new { members })).Status);
        return member;
    }

    /// <summary>A new activation reads the lists at once.</summary>
    private async Task Read(params Dictionary<string, object>[] hearings)
    {
        var list = Encoding.UTF8.GetBytes(JsonSerializer.Serialize(new { horinger_liste = hearings }));
        gateway.Government.SetAnswer("/eksport/horinger", "200 OK\nContent-Type: application/json", list);
        var watch = gateway.Services.GetRequiredService<IGrainFactory>().HearingWatch;
        await watch.AsReference<Orleans.Core.Internal.IGrainManagementExtension>().DeactivateOnIdle();
        await watch.Start(CancellationToken.None);
    }

    private async Task<IEnumerable<JsonElement>> Found(string title, string kind = "response")
    {
        var all = await gateway.Operator.Get($"/v1/consultations?limit=100&kind={kind}");
        return all.Items.Where(it => it.GetProperty("title").GetString() == title);
    }
}
