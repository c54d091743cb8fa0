using NetworkBackend.Outcomes;
using NetworkBackend.Tests.Gateway.Running;

namespace NetworkBackend.Tests;

/// <summary>Assertions that await a call, so that a test needs no parentheses around it.</summary>
internal static class TaskAssertions
{
    /// <inheritdoc cref="Reply.IsStatus"/>
    public static async Task<Reply> IsStatus(this Task<Reply> request, int status)
    {
        var reply = await request;
        return reply.IsStatus(status);
    }

    /// <inheritdoc cref="Reply.IsProblem"/>
    public static async Task<Reply> IsProblem(this Task<Reply> request, int status, string code)
    {
        var reply = await request;
        return reply.IsProblem(status, code);
    }

    /// <summary>Fails with the refusal's code and detail if the command is refused.</summary>
    public static async Task Succeeds<T>(this Task<Outcome<T>> command)
    {
        var outcome = await command;
        Assert.True(outcome.Succeeded, $"Refused with {outcome.Refusal?.Code}: {outcome.Refusal?.Detail}");
    }
}
