using static NetworkBackend.Bench.Sweeping.SweptNetwork;

namespace NetworkBackend.Bench.Sweeping;

/// <summary>The API's writes to joint responses. Each method can be repeated.</summary>
internal sealed class ResponseWrites(SweptServer server, Prose prose)
{
    private readonly Client _lead = server.Timed(server.Api) with { Key = server.Examples.Keys[MainCentre] };
    private readonly Client _party = server.Timed(server.Api) with { Key = server.Examples.Keys[Coordinator] };

    public Func<Task>[] Scenarios =>
        [
            () => Revise("response"),
            () => Revise("60-pages"),
            () => WriteAndSubmit(SweptResponses.Usual, "5 pages"),
            () => WriteAndSubmit(SweptResponses.SixtyPages, "60 pages"),
        ];

    private async Task Revise(string example)
    {
        var path = SweptResponses.PathOf(server.Examples[example]);
        var sectionPath = $"{path}/sections/5";
        var section = await server.Api.Get(sectionPath);
        var edit = new { title = prose.Title(), text = $"{section.Field("text")}\n\n{prose.Sentence()}" };
        var edited = await _lead.Put(sectionPath, edit, section.Version!);

        var suggestion = new
        {
            basedOn = edited.Json.GetProperty("version"),
            from = edit.text.Length - 1,
            to = edit.text.Length,
            replacement = "!",
        };
        var rejected = await _party.Post($"{sectionPath}/amendments", suggestion);
        await _lead.Post($"{rejected.Location}/reject", new { reason = "Nei" });
        var accepted = await _party.Post($"{sectionPath}/amendments", suggestion);
        await _lead.Post($"{accepted.Location}/accept");

        var comment = await _party.Post($"{sectionPath}/comments", new { text = prose.Sentence() });
        await _lead.Post($"{path}/comments/{comment.Id}/resolve");
        await _lead.Put($"{path}/reply-by", new { replyBy = Day(5 + prose.Below(20)) });
    }

    private Task<string> WriteAndSubmit(ResponseSize size, string variant)
    {
        SweptResponses responses = new(_lead.As(variant), server.Examples, prose);
        return responses.Submit(MainCentre, size);
    }
}
