using NetworkBackend.Tests.Sources.Fetching;
using NetworkBackend.Tests.Sources.WordPress;

namespace NetworkBackend.Tests.Releases;

/// <summary>Posts of other websites, which are deleted there.</summary>
internal sealed partial class GoldenStory
{
    private async Task RecordMirroredPost()
    {
        const string address = "/v1/external-updates/kbt/post-17";
        var post = new
        {
            texts = Texts("Speilet"),
            originalUrl = "https://senteret.example/speilet",
            originalDate = "2021-05-17",
        };
        await Send(HttpMethod.Put, address, post);
        await Send(HttpMethod.Delete, address);
        await Send(HttpMethod.Put, address, post);
    }

    /// <summary>One missing post is withdrawn. Six at once are left to staff, who keep them.</summary>
    private async Task RecordPostsThatLeaveWordPress()
    {
        await using var server = ScriptedServer.Start();
        MockWordPress site = new(server) { GivesSummaries = true };
        var posts = Enumerable.Range(1, 8).Select(number => site.Publish($"Innlegg {number}")).ToList();
        posts[7].Featured = site.Photo("huset", 320);
        var settings = new { address = server.At("/feed"), label = "Bloggen" };
        var source = await Send("/v1/centres/kbt/sources", settings);
        await Send(HttpMethod.Post, $"{source}/poll");

        using var staff = await SignInAtDesk("Wenche Nordmann", "editor");
        await staff.Open("/desk/kbt/kilder");
        await staff.Press("Lagre valget", ("hele", "on"));
        posts[0].IsPublic = false;
        await Send(HttpMethod.Post, $"{source}/poll");

        posts[1..7].ForEach(it => it.IsPublic = false);
        await Send(HttpMethod.Post, $"{source}/poll");
        await staff.Open("/desk/kbt/kilder");
        await staff.Press("Behold");
        await Send(HttpMethod.Patch, source, new { stopped = true });
    }
}
