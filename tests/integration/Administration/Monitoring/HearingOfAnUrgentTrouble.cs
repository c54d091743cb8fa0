using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Shared.Installations;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.StaffTasks;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Notifications;

namespace NetworkBackend.Tests.Monitoring;

[Trait("Size", "rest")]
public sealed class HearingOfAnUrgentTrouble(RunningGateway gateway) : IClassFixture<RunningGateway>
{
    private const string Heading = "Serveren trenger tilsyn. Kontakt den som drifter den";

    [Fact]
    public async Task the_checklist_asks_for_an_uptime_service_until_a_program_polls()
    {
        const string Step = "Sett opp en oppetidstjeneste";
        await gateway.Public.Get("/health/overall", ("Sec-Fetch-Mode", "navigate"));
        using var visitor = await SignedInOperator.OpenBrowser(gateway);
        visitor.Shows(Step);

        await gateway.Public.Get("/health/overall");

        await visitor.Open("/drift");
        visitor.ShowsNo(Step);
    }

    [Theory, OnDatabases]
    public Task the_coordinators_leaders_have_one_task_from_the_third_day_until_the_trouble_ends(DatabaseKind kind) =>
        GatewayOnDatabase.Run(kind, gateway, async own =>
        {
            var database = own.Services.GetRequiredService<IDatabase>();
            var maintenance = own.Services.GetRequiredService<IGrainFactory>().Maintenance;
            var regional = await MailedCentre.CreateWithStaff(own, "Varden", "AtOnce");
            var national = await MailedCentre.CreateWithStaff(own, "Fyret", "AtOnce");
            using var leader = await Visitor.SignInAt(own, regional.Id, "leader");
            await leader.Open($"/desk/{regional.Id}/meg");
            await leader.Press("Lagre", ("epost", $"leder@{regional.Id}.example"), ("epostvalg", "AtOnce"));
            await Coordinate(own, await own.CreateNetwork(), regional.Id);
            await Coordinate(own, await own.CreateNetwork(), regional.Id);

            await BackupTimestamp.LastBackup.WriteTime(database, TestClock.Now.AddDays(-5));
            await maintenance.RecordUrgentTrouble(default);
            Assert.Equal(0, await CountTasks(regional));

            await BeginTroubleTwoDaysEarlier(own);
            await maintenance.RecordUrgentTrouble(default);
            Assert.Equal(1, await CountTasks(regional));
            Assert.Equal(0, await CountTasks(national));
            await regional.WaitForMail();
            var mail = Assert.Single(own.MailRecorder.Sent, it => it.Subject == Heading);
            Assert.Equal($"leder@{regional.Id}.example", mail.RecipientAddress);
            await leader.Open($"/desk/{regional.Id}");
            leader.Shows(Heading);
            using var editor = await Visitor.SignInAt(own, regional.Id);
            editor.ShowsNo(Heading);

            var network = new { kind = "national", name = "Landet" };
            await own.Operator.Put("/v1/networks/landet", network, ("If-None-Match", "*")).IsStatus(201);
            await Coordinate(own, "landet", national.Id);
            Assert.Equal(0, await CountTasks(regional));
            Assert.Equal(1, await CountTasks(national));

            // Only an editor has notifications there.
            await national.WaitForMail();
            Assert.Contains(Heading, national.Subjects);

            await BackupTimestamp.LastBackup.WriteTime(database, TestClock.Now);
            await maintenance.RecordUrgentTrouble(default);
            Assert.Equal(0, await CountTasks(national));
        });

    private static async Task BeginTroubleTwoDaysEarlier(RunningGateway own)
    {
        var readModel = own.Services.GetRequiredService<IReadModel>();
        var since = await InstallationTimes.Read(readModel, ServerTroubleTasks.UrgentSince, default);
        var earlier = InstallationTimes.SetStatement(ServerTroubleTasks.UrgentSince, since!.Value.AddDays(-2));
        await own.Services.GetRequiredService<IEventStore>().Write([earlier], TestClock.Now, default);
    }

    private static async Task Coordinate(RunningGateway own, string network, string member)
    {
        var members = new[] { new { member, role = "coordinator" } };
        await own.Operator.Put($"/v1/networks/{network}/members:sync", new { members }).IsStatus(200);
    }

    private static async Task<int> CountTasks(MailedCentre centre)
    {
        var tasks = await centre.Key.Get($"/v1/centres/{centre.Id}/waiting").IsStatus(200);
        return tasks.Items.Count(it => it.GetProperty("type").GetString() == TaskTypes.ServerTrouble);
    }
}
