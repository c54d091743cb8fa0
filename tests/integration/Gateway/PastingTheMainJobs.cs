using System.Diagnostics;
using System.Text.Json;
using System.Text.RegularExpressions;
using AngleSharp.Html.Parser;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Webhooks;
using NetworkBackend.Web.Desk.Programs;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Tests.Gateway;

/// <summary>
/// A newcomer gets the keys that the reference's front page names, and pastes its commands into a shell with other ids.
/// </summary>
[Collection("desk")]
[Trait("Size", "rest")]
public sealed partial class PastingTheMainJobs(RunningGateway gateway) : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory();
    private readonly List<string> _commands = [];

    [Fact]
    public async Task the_examples_for_showing_news_and_activities_need_no_key()
    {
        await PasteJob("show-news-and-activities");

        Assert.NotEmpty(_commands);
        Assert.DoesNotContain(_commands, it => it.Contains("Authorization", StringComparison.Ordinal));
    }

    [Fact]
    public async Task the_examples_for_keeping_a_copy_register_a_webhook_for_registrations()
    {
        var (id, _) = await PasteJob("keep-a-copy");

        var webhook = await gateway.Operator.Get($"/v1/webhooks/{id}").IsStatus(200);
        await gateway.Operator.Delete($"/v1/webhooks/{id}", IfMatch.Any).IsStatus(204);
        Assert.Contains(webhook.Json.GetProperty("types").EnumerateArray(), it =>
            it.ValueEquals("registration.changed")
        );
    }

    [Fact]
    public async Task the_news_examples_publish_and_correct_a_joint_update()
    {
        var (id, invited) = await PasteJob("publish-joint-news");

        var entry = Assert.Single((await gateway.Public.Get($"/v1/feeds/centres/{invited}")).Items);
        Assert.Equal((id, 2), (entry.GetProperty("update").GetString(), entry.GetProperty("revision").GetInt32()));
    }

    [Fact]
    public async Task the_consultation_examples_submit_and_download_a_letter_that_leaders_signed_at_the_desk()
    {
        var (id, _) = await PasteJob("answer-a-consultation-together");

        var submission = await gateway.Public.Get($"/v1/consultations/{id}/submission").IsStatus(200);
        Assert.Equal(2, submission.Json.GetProperty("supporters").GetArrayLength());
        var letter = await gateway.Public.Get($"/v1/consultations/{id}/submission/file");
        Assert.Equal(letter.Body, await File.ReadAllBytesAsync(Assert.Single(_folder.GetFiles()).FullName));
    }

    [Fact]
    public async Task the_activity_examples_open_and_move_a_joint_activity_with_a_participant()
    {
        var (id, invited) = await PasteJob("sign-people-up");

        var activity = Assert.Single((await gateway.Public.Get($"/v1/activities?centre={invited}")).Items);
        Assert.Equal("open", activity.GetProperty("state").GetString());
        Assert.Contains("2099-09-22T", activity.GetRawText(), StringComparison.Ordinal);
        Assert.Single((await gateway.Operator.Get($"/v1/activities/{id}/registrations")).Items);
    }

    [Fact]
    public async Task the_programme_examples_publish_a_group_and_cancel_an_event()
    {
        await PasteJob("send-your-programme");

        var owner = _commands[0].Split('/').SkipWhile(it => it != "external-offerings").ElementAt(1);
        var activity = Assert.Single((await gateway.Public.Get($"/v1/activities?centre={owner}")).Items);
        Assert.Equal("cancelled", activity.GetProperty("state").GetString());
        Assert.Single((await gateway.Public.Get($"/v1/offerings?centre={owner}")).Items);
    }

    public void Dispose() => _folder.Delete(recursive: true);

    /// <returns>The id of the first item that the job creates, and the invited centre.</returns>
    private async Task<(string? Id, string Invited)> PasteJob(string anchor)
    {
        var html = await gateway.Public.Http.GetStringAsync("/docs");
        var steps = new HtmlParser().ParseDocument(html).QuerySelector($"#{anchor} + ol.steps")!;
        var purposes = steps
            .QuerySelectorAll("small")
            .Select(it => it.TextContent)
            .ToLookup(it => it.StartsWith("Your key", StringComparison.Ordinal));
        var owner = await gateway.CreateCentre();
        var invited = await gateway.CreateCentre();
        var key = purposes.Contains(true) ? await MakeKeyAtDesk(owner, string.Concat(purposes[true])) : "";
        var otherKey = purposes.Contains(false) ? await MakeKeyAtDesk(invited, string.Concat(purposes[false])) : "";
        await using var receiver = await Receiver.Start();

        string? id = null;
        foreach (var step in steps.Children)
        {
            if (step.TextContent.Contains("signed at the desk", StringComparison.Ordinal))
            {
                await SignAtDesk(owner, id!);
                await SignAtDesk(invited, id!);
            }

            var command = ExampleId()
                .Replace(step.QuerySelector(".request")!.TextContent, match => match.Value switch
                    {
                        "sagatun" => owner,
                        "kbt" => invited,
                        "https://example.org/hook" => receiver.Address(),
                        _ => id!,
                    });
            _commands.Add(command);
            var response = await RunInShell(command, key, otherKey);
            if (command.StartsWith("curl -X POST", StringComparison.Ordinal))
            {
                id ??= JsonElement.Parse(response).GetProperty("id").GetString();
            }
        }

        return (id, invited);
    }

    /// <summary>Ticks the purposes that a sentence names.</summary>
    private async Task<string> MakeKeyAtDesk(string centre, string sentence)
    {
        var english = DeskWords.ForLanguage("en");
        var named = ProgramPurpose.All.Where(it => sentence.Contains(it.Label(english), StringComparison.Ordinal));
        using var leader = await Visitor.SignInAt(gateway, centre, "leader");
        await leader.Open($"/desk/{centre}/programmer");
        await leader.Press("Lag nøkkel", ("navn", "Prøve"), ("formal", named.Select(it => it.FormValue).ToArray()));
        return leader.Page.QuerySelector("input[data-copy]")!.GetAttribute("value")!;
    }

    private async Task SignAtDesk(string centre, string consultation)
    {
        using var leader = await Visitor.SignInAt(gateway, centre, "leader");
        await leader.Open($"/desk/{centre}/svar/{consultation}/signer");
        await leader.Press("Gi svar", ("svar", "Sign"));
    }

    private async Task<string> RunInShell(string command, string key, string otherKey)
    {
        ProcessStartInfo start = new("bash", ["-c", $"{command} --silent --fail-with-body --noproxy '*'"])
        {
            WorkingDirectory = _folder.FullName,
            RedirectStandardOutput = true,
            Environment =
            {
                ["api"] = gateway.Public.Http.BaseAddress!.GetLeftPart(UriPartial.Authority),
                ["key"] = key,
                ["other_key"] = otherKey,
            },
        };
        using var shell = Process.Start(start)!;
        var output = await shell.StandardOutput.ReadToEndAsync();
        await shell.WaitForExitAsync();
        Assert.True(shell.ExitCode == 0, $"{command}\n{output}");
        return output;
    }

    [GeneratedRegex(@"\b(?:sagatun|kbt|https://example\.org/hook|[a-z]{3}-k3v9x2m7q4w8)\b")]
    private static partial Regex ExampleId();
}
