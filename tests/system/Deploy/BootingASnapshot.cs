using System.Text.Json;

namespace NetworkBackend.Tests.Deploy;

/// <summary>The snapshot has an unsent e-mail for each of two participants. One of them is erased after it.</summary>
[Trait("Size", "packages")]
[Collection(nameof(DebianMachine))]
public sealed class BootingASnapshot : DebianCopyTest
{
    private const string Folders =
        "/var/lib/private/network-backend* /var/cache/network-backend-copy /var/lib/postgresql";
    private const string StopAll = "systemctl stop network-backend 'postgresql*'";
    private const string IsHeld = "test -e /run/network-backend-hold";

    /// <summary>It starts before the server at each boot, and writes the recipients to a file.</summary>
    private const string SetUpMailServer = """
        install -m 755 /dev/stdin /usr/bin/mailbox <<'END'
        #!/bin/bash
        printf '220 mailbox\r\n'
        while read -r line; do
          case "$line" in
            RCPT*) echo "$line" >>/root/recipients ;;
            DATA*) printf '354 go on\r\n'; while read -r line && [ "$line" != $'.\r' ]; do :; done ;;
          esac
          printf '250 ok\r\n'
        done
        END
        cd /etc/systemd/system
        printf '%s\n' '[Socket]' ListenStream=127.0.0.1:2525 Accept=yes '[Install]' WantedBy=sockets.target >mailbox.socket
        printf '%s\n' '[Service]' ExecStart=-/usr/bin/mailbox StandardInput=socket >mailbox@.service
        systemctl enable mailbox.socket
        """;

    /// <summary>The receiver is on the same machine, but stands for one that is up all the time.</summary>
    private const string StartReceiverFirst = """
        mkdir /etc/systemd/system/ssh.service.d
        printf '[Unit]\nBefore=network-backend-copy.service\n' >/etc/systemd/system/ssh.service.d/receiver.conf
        """;

    private string _registration = "";
    private string _story = "";

    [DebianFact]
    public Task no_erased_person_is_mailed_or_shown_on_sqlite() => BootThreeTimes();

    [DebianFact]
    public async Task no_erased_person_is_mailed_or_shown_on_postgres()
    {
        await SetUpPostgres();
        await BootThreeTimes();
    }

    [DebianFact]
    public async Task nothing_waits_without_a_receiver()
    {
        await InstallWithCentre();

        await Machine.Reboot();

        await Machine.WaitUntilReady();
        await Fail(IsHeld, "");
    }

    private async Task BootThreeTimes()
    {
        await TakeSnapshotAndErase();

        await PutBackAndBoot();
        await AssertErasuresAreRepeated();

        await PutBackAndBoot("systemctl mask ssh.service ssh.socket");
        await AssertHeldBack();
        await Machine.Do($"systemctl unmask ssh.service ssh.socket\nsystemctl start ssh\n{CopyNow}");
        await AssertErasuresAreRepeated();

        await PutBackAndBoot("umount /etc/machine-id || true\nopenssl rand -hex 16 >/etc/machine-id");
        await AssertErasuresAreRepeated();
        Assert.Equal(2, (await ListSubfolders()).Length);
        await SignInAtDesk();
        Assert.Matches("(?s)newer=.*backup=", await ReadVariablesAtDesk());

        await Machine.Do($"{PackageManual.KeepPresentData}\n{PackageManual.BackUpNow}\n{CopyNow}");
        Assert.Empty(await ReadTroubles());
        await Restart();
        await Fail(IsHeld, "");
    }

    private async Task TakeSnapshotAndErase()
    {
        await InstallWithCopy();
        await Restart(
            "NETWORK_SMTP=smtp://127.0.0.1:2525?from=nettverk@example.org\nNETWORK_PUBLIC_ADDRESS=http://localhost:8080"
        );
        var activity = await OpenActivity();
        _registration = await Create($"{activity}/registrations", Participant("hege"));
        await Create($"{activity}/registrations", Participant("kari"));
        _story = await Create("updates", ExampleItems.Update("solsiden", "Heges historie"));
        await Send("POST", $"{_story}/publish");
        await Machine.Do($"{CopyNow}\n{StopAll}\ntar -Pcf /root/snapshot.tar {Folders}\nsystemctl start postgresql");

        await Restart();
        await Send("DELETE", _registration);
        await Machine.Do(
            $"{AsOperator} {Api}/{_story}/withdraw -H 'If-Match: *' --json @-",
            """{ "reason": "Angret" }"""
        );
        await Restart();
        await Machine.Do($"{PackageManual.BackUpNow}\n{CopyNow}\n{StartReceiverFirst}\n{SetUpMailServer}");
    }

    private async Task PutBackAndBoot(string change = "")
    {
        await Machine.Do($"{StopAll}\nrm -r {Folders}\ntar -Pxf /root/snapshot.tar\n: >/root/recipients\n{change}");
        await Machine.Reboot();
    }

    private async Task AssertHeldBack()
    {
        await WaitFor("systemctl show -p SubState network-backend-copy | grep auto-restart");
        await Machine.WaitUntilReady();
        await WaitFor("curl -fsS http://127.0.0.1:8080/");
        await Machine.Do(IsHeld);
        Assert.Contains("service.unavailable", await Machine.Do($"curl -s {Api}/{_story}"), StringComparison.Ordinal);

        // A start sends what is due before the server is ready.
        Assert.Equal("", await Machine.Do("cat /root/recipients"));
    }

    private async Task AssertErasuresAreRepeated()
    {
        await WaitFor("grep kari /root/recipients");
        await WaitFor("systemctl show -p ActiveState network-backend-copy | grep inactive");

        Assert.Equal(["machine-went-back"], await ReadTroubles());
        Assert.DoesNotContain("hege", await Machine.Do("cat /root/recipients"), StringComparison.Ordinal);
        var shown = await Machine.Do($"{AsOperator} {Api}/{_registration} || true\ncurl -s {Api}/{_story}");
        Assert.DoesNotContain("hege", shown, StringComparison.OrdinalIgnoreCase);
    }

    private Task<string> WaitFor(string condition) =>
        Machine.Do(
            $"""
            until {condition}; do
              [ $SECONDS -lt 90 ] || ! journalctl -n 40 -u 'network-backend*'
              [ $SECONDS -lt 90 ]
              sleep 0.5
            done
            """
        );

    private async Task<string> OpenActivity()
    {
        var day = (await Machine.Do("date -d '+30 days' +%F")).Trim();
        var request = ExampleItems.Activity(
            "solsiden",
            $"{day}T14:00",
            $"{day}T16:00",
            kind: "seminar",
            seats: 9,
            place: "Hamar"
        );
        var activity = await Create("activities", request);
        await Send("POST", $"{activity}/confirm");
        await Send("POST", $"{activity}/open");
        return activity;
    }

    private static object Participant(string name) =>
        new
        {
            mode = "physical",
            name,
            email = $"{name}@example.org",
        };

    /// <summary>Returns the new item's path.</summary>
    private async Task<string> Create(string list, object body)
    {
        var created = await Machine.Do($"{AsOperator} {Api}/{list} --json @-", JsonSerializer.Serialize(body));
        return $"{list}/{JsonElement.Parse(created).GetProperty("id").GetString()}";
    }

    private Task<string> Send(string method, string path) =>
        Machine.Do($"{AsOperator} -X {method} {Api}/{path} -H 'If-Match: *'");
}
