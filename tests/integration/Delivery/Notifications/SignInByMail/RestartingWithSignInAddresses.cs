using NetworkBackend.Requests;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Restores;
using NetworkBackend.Tests.Silo;

namespace NetworkBackend.Tests.Notifications.SignInByMail;

[Trait("Size", "long")]
public class RestartingWithSignInAddresses
{
    [Theory, OnDatabases]
    public async Task revoked_sign_in_addresses_stay_revoked_after_a_restore_and_others_work(DatabaseKind kind)
    {
        await using var server = await RestartedServer.Start(kind);
        using var kept = await StaffMember.CreateWithAddress(server.Gateway);
        using var revoked = await StaffMember.CreateWithAddress(server.Gateway, kept.Centre);
        using var replaced = await StaffMember.CreateWithAddress(server.Gateway, kept.Centre);
        using var removed = await StaffMember.CreateWithAddress(server.Gateway, kept.Centre);
        using var erased = await StaffMember.CreateWithAddress(server.Gateway, kept.Centre);
        await StaffMember.Use(revoked.Computer, await revoked.RequestLink());
        var unused = await revoked.RequestLink();
        await server.BackUp();
        using var revoking = Reconnect(server, revoked.Computer);
        await revoked.RevokeAddress(revoking);
        using var replacing = Reconnect(server, replaced.Phone);
        await replaced.SetAddress(new(server.Gateway, "ny@example.org"), replacing);
        await server.Do("DELETE", $"/v1/centres/{kept.Centre}/staff/{removed.Person}");
        await server.Do("POST", $"/v1/persons/{erased.Person}/erase");
        Assert.Empty(
            await EveryTable.FindContaining(server.Service<IDatabase>(), removed.Inbox.Address, erased.Inbox.Address)
        );

        await server.Restore();

        foreach (var ended in new[] { revoked, replaced, removed, erased })
        {
            Assert.Empty(await new Inbox(server.Gateway, ended.Inbox.Address).RequestLinks());
            Assert.Empty(await EveryTable.FindContaining(server.Service<IDatabase>(), ended.Inbox.Address));
        }

        using var session = Reconnect(server, revoked.Computer);
        Assert.False(await revoked.IsSignedIn(session));
        Assert.False(await revoked.TryOpen(unused, server.Gateway));
        var links = await new Inbox(server.Gateway, kept.Inbox.Address).RequestLinks();
        Assert.True(await kept.TryOpen(links.Single(), server.Gateway));
        var stored = await server
            .Service<StoredPeople>()
            .AddressesOf(new(kept.Person), onlyOrganisation: null, default);
        Assert.Equal(kept.Inbox.Address, stored.Single(it => it.IsForSignIn).Address);
    }

    [Fact]
    public async Task disabling_mail_sign_in_invalidates_sent_links_and_keeps_sessions()
    {
        await using var server = await RestartedServer.Start(DatabaseKind.Sqlite);
        using var kari = await StaffMember.CreateWithAddress(server.Gateway);
        await StaffMember.Use(kari.Computer, await kari.RequestLink());
        var link = await kari.RequestLink();

        server.NoMailSignIn = true;
        await server.Restart(TimeSpan.Zero);

        Assert.False(await kari.TryOpen(link, server.Gateway));
        server.Clock.Jump(TimeSpan.FromMinutes(16));
        Assert.Empty(await new Inbox(server.Gateway, kari.Inbox.Address).RequestLinks());
        using var computer = Reconnect(server, kari.Computer);
        Assert.True(await kari.IsSignedIn(computer));
        await computer.Open("/logg-inn");
        computer.ShowsNo("Send meg en lenke");
    }

    /// <summary>The same browser at the port that the server has now.</summary>
    private static Visitor Reconnect(RestartedServer server, Visitor earlier)
    {
        Visitor browser = new(server.Gateway.Public.Http.BaseAddress!);
        browser.Take(earlier.Cookies);
        return browser;
    }
}
