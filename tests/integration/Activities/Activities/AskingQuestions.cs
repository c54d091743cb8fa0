using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Silo;

namespace NetworkBackend.Tests.Activities;

/// <summary>
/// A gathering over two days: what people cannot eat, whether they need a bed, and how they get there.
/// </summary>
[Collection("site")]
public class AskingQuestions(RunningGateway gateway)
{
    private static string[] Questions(Reply activity) =>
        [.. activity.IsStatus(200).Json.GetProperty("questions").EnumerateArray().Select(it => it.GetString()!)];

    [Fact]
    public async Task a_patch_that_omits_the_sign_up_questions_keeps_the_questions()
    {
        var (editor, _, there) = await RegisteringByName.Open(gateway, 5);
        Assert.Empty(Questions(await gateway.Public.Get(there)));
        Task<Reply> Change(object profile) => editor.Patch(there, new { profile }, IfMatch.Any);
        Assert.Equal(
            ["food", "overnight"],
            Questions(
                await Change(
                    new
                    {
                        kind = "course",
                        title = "Kurs",
                        questions = new[] { "overnight", "food" },
                    }
                )
            )
        );

        Assert.Equal(["food", "overnight"], Questions(await Change(new { kind = "course", title = "Samling" })));
        Assert.Equal(["food", "overnight"], Questions(await gateway.Public.Get(there)));

        Assert.Equal(
            ["transport"],
            Questions(await editor.Patch(there, new { questions = new[] { "transport" } }, IfMatch.Any))
        );
        Assert.Equal(["transport"], Questions(await editor.Patch(there, new { place = "Hamar" }, IfMatch.Any)));
        Assert.Empty(Questions(await editor.Patch(there, new { questions = Array.Empty<string>() }, IfMatch.Any)));
    }

    [Fact]
    public async Task organisers_see_sign_up_answers_until_a_cancellation_erases_the_answers()
    {
        var (editor, _, path) = await RegisteringByName.Open(gateway, 5);
        var (food, ride) = (gateway.UniqueName("Glutenfritt"), gateway.UniqueName("Toget"));
        var made = await editor.Post(
            $"{path}/registrations",
            new
            {
                mode = "physical",
                name = "Kari",
                food,
                overnight = true,
                transport = ride,
            }
        );
        var itemPath = $"{path}/registrations/{made.IsStatus(201).Text("id")}";
        Assert.Equal(
            ["registrant"],
            await EveryTable.FindContaining(gateway.Services.GetRequiredService<IDatabase>(), food, ride)
        );
        Assert.Contains(
            $",\"{food}\",\"yes\",\"{ride}\"",
            System.Text.Encoding.UTF8.GetString((await editor.Get($"{path}/registrations.csv")).Body),
            StringComparison.Ordinal
        );

        var before = (await editor.Get(itemPath)).Tag;
        var corrected = await editor.Patch(itemPath, new { overnight = false, transport = "" });
        Assert.Equal(
            (food, false),
            (corrected.IsStatus(200).Text("food"), corrected.Json.GetProperty("overnight").GetBoolean())
        );
        Assert.False(corrected.Json.TryGetProperty("transport", out _));
        Assert.NotEqual(before, (await editor.Get(itemPath)).Tag);

        await editor.Post($"{itemPath}/cancel", null).IsStatus(200);
        var cancelled = await editor.Get(itemPath).IsStatus(200);
        Assert.Equal("Kari", cancelled.Text("name"));
        Assert.False(
            cancelled.Json.TryGetProperty("food", out _) || cancelled.Json.TryGetProperty("overnight", out _),
            cancelled.Json.ToString()
        );
        Assert.Empty(await EveryTable.FindContaining(gateway.Services.GetRequiredService<IDatabase>(), food, ride));
    }

    [Fact]
    public async Task a_resent_list_overwrites_only_the_answers_that_changed_in_the_list()
    {
        var (editor, _, path) = await RegisteringByName.Open(gateway, 5);
        async Task<string> Send(object row) =>
            (await editor.Post($"{path}/registrations/list", new { registrations = new[] { row } }))
                .IsStatus(200)
                .Items.Single()
                .GetProperty("registration")
                .GetProperty("id")
                .GetString()!;
        var place =
            $"{path}/registrations/{await Send(new { mode = "physical", name = "Kari", externalId = "1", food = "Vegetar", overnight = true })}";
        await editor.Patch(place, new { food = "Vegan" }).IsStatus(200);

        await Send(
            new
            {
                mode = "physical",
                name = "Kari",
                externalId = "1",
                food = "Vegetar",
                overnight = false,
            }
        );
        await Send(
            new
            {
                mode = "physical",
                name = "Kari",
                externalId = "1",
            }
        );

        var current = await editor.Get(place);
        Assert.Equal(("Vegan", false), (current.Text("food"), current.Json.GetProperty("overnight").GetBoolean()));
    }

    [Fact]
    public async Task a_partner_sees_only_the_sign_up_answers_that_the_partner_sent()
    {
        var partner = await gateway.CreateMember();
        var (editor, _, path) = await RegisteringByName.Open(gateway, 5, new { id = partner, role = "co-organiser" });
        var municipality = await gateway.IssueKeyFor(partner, "editor");
        var row = new
        {
            mode = "physical",
            name = "Bjørn",
            externalId = "1",
            overnight = true,
        };
        var place =
            $"{path}/registrations/{(await municipality.Post($"{path}/registrations", row)).IsStatus(201).Text("id")}";
        await editor.Patch(place, new { food = "Nøtteallergi" }).IsStatus(200);

        var again = await municipality.Post($"{path}/registrations", row).IsStatus(200);
        Assert.True(again.Json.GetProperty("overnight").GetBoolean());
        Assert.All(
            new[] { again, await municipality.Patch(place, new { transport = "Tog" }), await municipality.Get(place) },
            it => Assert.False(it.IsStatus(200).Json.TryGetProperty("food", out _))
        );
        Assert.Equal("Nøtteallergi", (await editor.Get(place)).Text("food"));
    }
}
