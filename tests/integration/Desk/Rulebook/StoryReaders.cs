using System.Text.RegularExpressions;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Activities.Access;

namespace NetworkBackend.Tests.Desk.Rulebook;

/// <summary>Writes down what a visitor, a participant and the partner centre read, without this run's own ids.</summary>
/// <param name="stem">What the ids of this run's centres begin with.</param>
internal sealed partial class StoryReaders(RunningGateway gateway, string stem, string partner, Client partnersKey)
{
    public List<string> Readings { get; } = [];

    public string Mailbox => $"{stem}@senteret.example";

    /// <summary>The pages that the visitor and the participant open after each step.</summary>
    public List<string> Pages { get; } = [];

    public async Task ReadAfter(string step, int mailCount)
    {
        await Tests.Waiting.Until(IsOutboxEmpty);
        await gateway.Services.GetRequiredService<IGrainFactory>().VenueChangeRelay.RelayPendingChanges(default);
        foreach (var path in Pages)
        {
            using var visitor = await gateway.Visit(path);
            var links = visitor.Page.QuerySelectorAll("main a[href^=http]").Select(it => it.GetAttribute("href"));
            Note($"{step}, page: {visitor.Status} {visitor.Text} {string.Join(' ', links)}");
        }

        if (mailCount > 0)
        {
            await gateway.WaitForMail(Mailbox, mailCount);
        }

        var mails = gateway.MailRecorder.Sent.Where(it => it.RecipientAddress == Mailbox);
        Note($"{step}, e-mail: {string.Join(" | ", mails.Select(it => $"{it.Subject} {it.Text}"))}");

        var tasks = await partnersKey.Get($"/v1/centres/{partner}/waiting").IsStatus(200);
        var types = tasks.Items.Select(it => it.GetProperty("type").GetString()).Order(StringComparer.Ordinal);
        Note($"{step}, partner's tasks: {string.Join(' ', types)}");

        var feed = await partnersKey.Get($"/v1/feeds/centres/{partner}").IsStatus(200);
        var titles = feed.Items.Select(it => it.GetProperty("title").GetString()).Order(StringComparer.Ordinal);
        Note($"{step}, partner's feed: {string.Join(" | ", titles)}");
    }

    private async Task<bool> IsOutboxEmpty()
    {
        var database = gateway.Services.GetRequiredService<IDatabase>();
        var streams = await database.Read(
            Statement.Of($"SELECT stream FROM untold"),
            row => row.Text("stream"),
            default
        );
        return streams is [];
    }

    private void Note(string reading)
    {
        var withoutIds = Ids().Replace(reading.Replace(stem, "senter", StringComparison.Ordinal), "…");
        Readings.Add(Spaces().Replace(withoutIds, " "));
    }

    // A document holds its ids, so its compressed size differs too.
    [GeneratedRegex(@"\b(upd|act|con)-[a-z0-9-]{10,}|\b[0-9a-f]{32,}\b|\d+\skB")]
    private static partial Regex Ids();

    [GeneratedRegex(@"\s+")]
    private static partial Regex Spaces();
}
