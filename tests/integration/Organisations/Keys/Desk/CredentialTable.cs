using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Activities;
using NetworkBackend.Keys;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Notifications.SignInByMail;

namespace NetworkBackend.Tests.Keys.Desk;

/// <summary>Each kind of credential of a leader, made from each kind of session.</summary>
/// <param name="server">The running server, which is another one after a restart.</param>
internal sealed class CredentialTable(Func<RunningGateway> server, StaffMember staff) : IDisposable
{
    private readonly List<(string Name, Func<Task<bool>> Works)> _rows = [];
    private readonly List<IDisposable> _devices = [];

    public StaffMember Staff => staff;

    /// <summary>The cookies of the sessions, by how they began: "link", "mail" and "passkey".</summary>
    public Dictionary<string, string> Sessions { get; } = [];

    public IEnumerable<string> Names => _rows.Select(it => it.Name);

    private IGrainFactory Grains => server().Services.GetRequiredService<IGrainFactory>();

    public static async Task<CredentialTable> Make(Func<RunningGateway> server, StaffMember? staff = null)
    {
        CredentialTable table = new(server, staff ?? await StaffMember.CreateSignedIn(server()));
        await table.Fill();
        return table;
    }

    public Visitor OpenBrowser(string? session = null)
    {
        Visitor browser = new(server().Public.Http.BaseAddress!);
        _devices.Add(browser);
        if (session is not null)
        {
            browser.Take(Sessions[session]);
        }

        return browser;
    }

    public async Task<Caller> CallerOf(string session)
    {
        var secret = SecretOf(session);
        return (await Grains.ApiKey(KeyId.In(secret)!.Value).Authenticate(secret, default)).Value!;
    }

    public async Task SignOutEverywhere(Visitor browser)
    {
        await browser.Open($"{staff.Home}/kolleger/{staff.Person}/logg-ut-overalt");
        await browser.Press("Logg ut overalt");
    }

    public async Task EndAndReturnRole()
    {
        var rolePath = $"/v1/centres/{staff.Centre}/staff/{staff.Person}";
        await server().Operator.Delete(rolePath).IsStatus(204);
        await server().Operator.Put(rolePath, new { role = "leader" }).IsStatus(200);
    }

    public async Task LowerAndReturnRole()
    {
        var rolePath = $"/v1/centres/{staff.Centre}/staff/{staff.Person}";
        await server().Operator.Put(rolePath, new { role = "reader" }).IsStatus(200);
        await server().Operator.Put(rolePath, new { role = "leader" }).IsStatus(200);
    }

    /// <summary>Tries each credential, which uses up the links, and returns the names of those that work.</summary>
    public async Task<List<string>> TryEachCredential()
    {
        List<string> working = [];
        foreach (var (name, works) in _rows)
        {
            if (await works())
            {
                working.Add(name);
            }
        }

        return working;
    }

    public void Dispose()
    {
        _devices.ForEach(it => it.Dispose());
        staff.Dispose();
    }

    private async Task Fill()
    {
        await staff.SetAddress(staff.Inbox);
        await StaffMember.Use(staff.Computer, await staff.RequestLink());
        Sessions["link"] = staff.Phone.Cookies;
        Sessions["mail"] = staff.Computer.Cookies;
        Sessions["passkey"] = (await SignInWith(await Passkey("mail"))).Cookies;
        foreach (var session in Sessions.Keys)
        {
            await AddMadeFrom(session);
        }

        await AddLink("mail");
        var mailed = await staff.RequestLink();
        _rows.Add(("mailed link", () => staff.TryOpen(mailed, server())));
        _rows.Add(("address", HasAddress));
        await AddIdentity("identity of operator", Caller.System);
    }

    private async Task AddMadeFrom(string session)
    {
        _rows.Add(($"session of {session}", () => staff.IsSignedIn(OpenBrowser(session))));

        var passkey = await Passkey(session);
        _rows.Add(($"passkey of {session}", async () => await staff.IsSignedIn(await SignInWith(passkey))));

        await AddKeys(session);
        await AddDoorLink(session);
        await AddIdentity($"identity of {session}", await CallerOf(session));
    }

    /// <summary>Only one, because a new link ends the earlier one.</summary>
    private async Task AddLink(string session)
    {
        var browser = OpenBrowser(session);
        await browser.Open($"{staff.Home}/kolleger");
        await browser.Press("Ny lenke");
        var link = browser.Page.QuerySelector("input[readonly]")!.GetAttribute("value")!;
        _rows.Add(($"link of {session}", () => staff.TryOpen(link, server())));
    }

    private async Task AddKeys(string session)
    {
        var request = new
        {
            label = "Skript",
            organisation = staff.Centre,
            role = "leader",
            person = staff.Person,
        };
        var issued = await server().Public.With(SecretOf(session)).Post("/v1/keys", request);
        var key = issued.IsStatus(201).Text("key");
        var rotated = await server().Public.With(key).Post($"/v1/keys/{KeyId.In(key)}/rotate", new { });
        _rows.Add(($"key of {session}", () => Authenticates(key)));
        _rows.Add(($"key's successor of {session}", () => Authenticates(rotated.Text("key"))));
    }

    private async Task AddDoorLink(string session)
    {
        var api = server().Public.With(SecretOf(session));
        var proposal = ExampleItems.Activity(staff.Centre, "2099-11-01T18:00", "2099-11-01T20:00", seats: 5);
        var activity = (await api.Post("/v1/activities", proposal)).IsStatus(201).Text("id");
        var link = (await api.Post($"/v1/activities/{activity}/door-link", null)).IsStatus(201).Text("link");
        _rows.Add(($"door link of {session}", Works));

        async Task<bool> Works() =>
            (
                await Grains.Activity(new(activity)).GetCheckInList(new CheckInQuery(link.Split('/')[^1]), default)
            ).Succeeded;
    }

    private async Task AddIdentity(string name, Caller by)
    {
        if (by.IsOperator)
        {
            // Operators link identities only for people who work in several places.
            var secondJob = $"/v1/centres/{await server().CreateCentre()}/staff/{staff.Person}";
            await server().Operator.Put(secondJob, new { role = "reader" }).IsStatus(200);
        }

        var identity = $"{staff.Person} {name}";
        Command command = new(by, identity, Fingerprint: "");
        Assert.Null((await Grains.Person(new(staff.Person)).LinkIdentity(command, "entra", identity, default)).Refusal);
        _rows.Add((name, async () => await Grains.PersonQueries.GetIdentityLink(identity, default) is not null));
    }

    private async Task<PasskeyDevice> Passkey(string session)
    {
        PasskeyDevice device = new();
        _devices.Add(device);
        var browser = OpenBrowser(session);
        await browser.Open($"{staff.Home}/meg");
        await device.Complete(browser);
        return device;
    }

    private async Task<Visitor> SignInWith(PasskeyDevice device)
    {
        var browser = OpenBrowser();
        await browser.Open("/logg-inn");
        await device.Complete(browser);
        return browser;
    }

    private async Task<bool> HasAddress() =>
        await Grains.SignInAddresses.List(Caller.System, new(staff.Centre), default) is not [];

    private async Task<bool> Authenticates(string key) =>
        (await server().Public.With(key).Get("/v1/keys/current")).Status == 200;

    private string SecretOf(string session) => Sessions[session].Split('=', ';').Single(it => KeyId.In(it) is not null);
}
