using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Monitoring;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Web.Desk.Operation;

namespace NetworkBackend.Tests.Monitoring;

[Trait("Size", "rest")]
public class WarningTheOperator(RunningGateway gateway) : IClassFixture<RunningGateway>
{
    [Fact]
    public async Task the_backup_warning_ends_with_a_recent_backup_or_a_declared_external_backup()
    {
        using var visitor = await SignedInOperator.OpenBrowser(gateway);
        visitor.Shows("Ta den første sikkerhetskopien");
        Assert.Equal("missing", await StateOf("backup"));

        await visitor.Press("Vi tar kopier på en annen måte");
        visitor.Shows("Varsler om manglende kopier er slått av.");
        Assert.Equal("elsewhere", await StateOf("backup"));
        visitor.ShowsNo("Uten sikkerhetskopi");
        await visitor.Press("Si fra når kopier mangler");
        visitor.Shows("Varsler om manglende kopier er slått på.");
        visitor.Shows("Uten sikkerhetskopi");

        foreach (var (days, state) in new[] { (-3, "old"), (365, "old"), (-1, "recent") })
        {
            await BackupTimestamp.LastBackup.WriteTime(
                gateway.Services.GetRequiredService<IDatabase>(),
                TestClock.Now.AddDays(days)
            );
            Assert.Equal(state, await StateOf("backup"));
        }
    }

    [Fact]
    public async Task an_old_copy_is_shown_above_the_checklist_until_the_operator_declares_another_method()
    {
        const string Warning = "ikke kopiert til den andre maskinen";
        DateTimeOffset copied = new(TestClock.Now.UtcDateTime.Date.AddDays(-3));
        await BackupTimestamp.LastCopy.WriteTime(gateway.Services.GetRequiredService<IDatabase>(), copied);

        using var visitor = await SignedInOperator.OpenBrowser(gateway);
        var aboveSections = visitor.Page.QuerySelectorAll(".troubles > li, .panel").TakeWhile(it => it.TagName == "LI");
        Assert.Contains(aboveSections, it => it.TextContent.Contains(Warning, StringComparison.Ordinal));
        var status = (await gateway.Operator.Get("/v1/status")).Json;
        Assert.Equal(copied, status.GetProperty("backup").GetProperty("lastCopy").GetDateTimeOffset());
        Assert.Contains("backup-copy-old", status.GetProperty("troubles").ToString(), StringComparison.Ordinal);

        await visitor.Press("Vi tar kopier på en annen måte");
        visitor.ShowsNo(Warning);
        await visitor.Press("Si fra når kopier mangler");
    }

    [Fact]
    public async Task a_full_disk_fails_the_overall_check_and_leaves_the_server_ready()
    {
        gateway.Services.GetRequiredService<MaintenanceMetrics>().NoteFullDisk();

        using var visitor = await SignedInOperator.OpenBrowser(gateway);
        visitor.Shows("Disken er full");
        Assert.Equal("full", await StateOf("disk"));
        await Waiting.Until(async () => (await gateway.Public.Get("/health/ready")).Status == 200);
        await gateway.Public.Get("/health/overall").IsProblem(503, "service.unavailable");
        var trouble = (await gateway.Operator.Get("/v1/status")).Json.GetProperty("troubles")[0];
        Assert.Equal("disk-full", trouble.GetProperty("kind").GetString());
        Assert.True(trouble.GetProperty("urgent").GetBoolean());
    }

    [Fact]
    public async Task an_operator_without_a_passkey_is_offered_one_and_shown_the_sign_in_link_command()
    {
        using var visitor = await SignedInOperator.OpenBrowser(gateway);
        await visitor.Open("/drift");

        Assert.NotNull(visitor.Page.QuerySelector("form[action^='/drift/passnokkel']"));
        await visitor.Follow("Enhetene dine");
        visitor.Shows("network-backend-admin --sign-in-link");
    }

    [Fact]
    public async Task missing_disk_space_for_backups_shows_at_the_desk_and_in_the_status()
    {
        await BackupShortfall.WriteAfterRegularBackup(gateway.Services.GetRequiredService<IDatabase>(), 2_500_000);

        using var visitor = await SignedInOperator.OpenBrowser(gateway);
        var status = (await gateway.Operator.Get("/v1/status")).Json;

        visitor.Shows("Disken mangler 3 MB til de neste sikkerhetskopiene");
        Assert.Equal(2_500_000, status.GetProperty("backup").GetProperty("shortfallBytes").GetInt64());
        Assert.NotEqual("sufficient", await StateOf("disk"));
    }

    [Fact]
    public async Task every_trouble_links_to_an_existing_section_of_the_manual()
    {
        using var visitor = await SignedInOperator.OpenBrowser(gateway);
        foreach (var trouble in Enum.GetValues<TroubleKind>())
        {
            var address = OperationPaths.ManualFor(trouble).Split('#');
            await visitor.Open(address[0]);

            Assert.True(visitor.Page.GetElementById(address[^1]) is not null, $"{trouble} has no section.");
        }
    }

    private async Task<string?> StateOf(string part) =>
        (await gateway.Operator.Get("/v1/status")).Json.GetProperty(part).GetProperty("state").GetString();
}
