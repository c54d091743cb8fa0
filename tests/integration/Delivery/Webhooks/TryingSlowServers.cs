using NetworkBackend.Tests.Gateway;

namespace NetworkBackend.Tests.Webhooks;

/// <summary>Whose server answers never keeps nobody else from anything.</summary>
[Trait("Size", "rest")]
public sealed class TryingSlowServers(CrowdedGateway gateway) : IClassFixture<CrowdedGateway>
{
    /// <summary>More than are called side by side.</summary>
    private const int Many = 40;

    [Fact]
    public async Task hanging_webhook_tests_do_not_block_another_organisations_test()
    {
        await using Receiver slow = await Receiver.Start(),
            sound = await Receiver.Start();
        TaskCompletionSource<int> never = new();
        slow.Answers = _ => never.Task;
        var editor = await gateway.IssueKeyFor(await gateway.CreateCentre(), "editor");
        var other = await gateway.IssueKeyFor(await gateway.CreateCentre(), "editor");
        var path = await Registered(other, sound);
        List<Task<Reply>> trials = [];
        for (var i = 0; i < Many; i++)
        {
            var webhook = await Registered(editor, slow);
            trials.Add(CrowdedGateway.RetryUntilAdmitted(() => editor.Post($"{webhook}/test", null)));
        }

        var tried = await CrowdedGateway.RetryUntilAdmitted(() => other.Post($"{path}/test", null));
        Assert.Equal("delivered", tried.IsStatus(200).Text("state"));
        Assert.DoesNotContain(trials, it => it.IsCompleted);
        never.SetResult(204);
        Assert.All(await Task.WhenAll(trials), it => it.IsStatus(200));
    }

    [Fact]
    public async Task a_second_concurrent_test_of_a_webhook_gets_409()
    {
        await using var slow = await Receiver.Start();
        TaskCompletionSource<int> never = new();
        slow.Answers = _ => never.Task;
        var editor = await gateway.IssueKeyFor(await gateway.CreateCentre(), "editor");
        var webhook = await Registered(editor, slow);
        Task<Reply>[] both = [editor.Post($"{webhook}/test", null), editor.Post($"{webhook}/test", null)];
        (await await Task.WhenAny(both)).IsProblem(409, "webhook.is_tested");
        never.SetResult(204);
        Assert.Equal([200, 409], (await Task.WhenAll(both)).Select(it => it.Status).Order());
    }

    private static async Task<string> Registered(Client editor, Receiver at)
    {
        var webhook = new { url = at.Address(), types = new[] { "centre.changed" } };
        var registered = await CrowdedGateway.RetryUntilAdmitted(() => editor.Post("/v1/webhooks", webhook));
        return $"/v1/webhooks/{registered.IsStatus(201).Text("id")}";
    }
}
