using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using NetworkBackend.Notifications;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Silo;

namespace NetworkBackend.Tests.Releases;

/// <summary>Release 0.10.0 had other names for the tasks that it had e-mailed, and e-mailed fewer kinds.</summary>
[Trait("Size", "long")]
public class MailingAfterAnUpgrade
{
    private static readonly Release release = new("0.10.0");

    [Theory, OnDatabases]
    public async Task the_upgrade_sends_each_address_at_most_one_email(DatabaseKind kind)
    {
        await using var data = await GoldenData.Load(release, kind == DatabaseKind.Postgres ? "postgres" : "");
        FreshDatabase database = new(kind, data.Home.Folder, data.Home.Connection, server: null)
        {
            Options = new() { DataFolder = data.Home.Folder, PostgresConnectionString = data.Home.Connection },
        };
        await GiveStaffAddresses(database);
        RecordingPost mailRecorder = new();
        SetClock clock = new(GoldenAnswers.TimeOf(release, kind == DatabaseKind.Postgres ? "postgres" : ""));

        await using var silo = await SiloHost.Start(database, with: services =>
        {
            clock.Set(services);
            services.Replace(ServiceDescriptor.Singleton<IMailSender>(mailRecorder));
        });
        await GiveCentresAddresses(database);
        for (var round = 0; round < 5; round++)
        {
            await silo.Grains.Mailer.Start(CancellationToken.None);
            clock.Now += TimeSpan.FromMinutes(1);
        }

        var addresses = mailRecorder.Sent.Select(it => it.RecipientAddress).ToArray();
        Assert.Contains(addresses, it => it.EndsWith("@staff.example", StringComparison.Ordinal));
        Assert.Contains(addresses, it => it.EndsWith("@centre.example", StringComparison.Ordinal));
        Assert.Equal(addresses.Distinct(), addresses);
    }

    /// <summary>The tasks that staff have seen at the desk stand in for those that they were e-mailed.</summary>
    private static async Task GiveStaffAddresses(FreshDatabase database)
    {
        await using var storage = OpenStorage.Connect(database.Options);
        await storage.RunScript(
            $"""
            UPDATE attention SET pace = '{MailFrequencyNames.NameOf(MailPace.AtOnce)}',
              address = person || '@staff.example', told = seen, seen = '';
            """
        );
    }

    /// <summary>Follows the start, because an upgrade can rebuild these rows.</summary>
    private static async Task GiveCentresAddresses(FreshDatabase database)
    {
        await using var storage = OpenStorage.Connect(database.Options);
        await storage.RunScript(
            """
            UPDATE centre_row
            SET profile = replace(profile, '"contact":{', '"contact":{"email":"' || id || '@centre.example",');
            """
        );
    }
}
