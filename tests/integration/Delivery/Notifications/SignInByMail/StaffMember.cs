using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Notifications.SignInByMail;

/// <summary>
/// A person with a role, a phone that is signed in with a leader's link, a computer that is not, and a mailbox.
/// </summary>
internal sealed class StaffMember(RunningGateway gateway, string centre, string person) : IDisposable
{
    public string Centre => centre;

    public string Person => person;

    public string Home => $"/desk/{centre}";

    public Visitor Phone { get; } = new(gateway.Public.Http.BaseAddress!);

    public Visitor Computer { get; } = new(gateway.Public.Http.BaseAddress!);

    public Inbox Inbox { get; } = new(gateway, $"{gateway.UniqueName("kari")}@{centre}.example");

    public static async Task<StaffMember> CreateSignedIn(
        RunningGateway gateway,
        string? centre = null,
        string role = "leader",
        string? person = null
    )
    {
        centre ??= await gateway.CreateCentre();
        person ??= (await gateway.Operator.Post("/v1/persons", new { name = gateway.UniqueName("Kari") })).Text("id");
        await gateway.Operator.Put($"/v1/centres/{centre}/staff/{person}", new { role }).IsStatus(200);
        var leader = await gateway.IssueKeyFor(centre, "leader");
        var link = await leader.Post(
            "/v1/keys",
            new
            {
                label = "link",
                organisation = centre,
                role,
                person,
                purpose = "sign-in-link",
            }
        );
        StaffMember staff = new(gateway, centre, person);
        await Use(staff.Phone, $"/logg-inn?kode={link.Text("key")}");
        return staff;
    }

    public static async Task<StaffMember> CreateWithAddress(
        RunningGateway gateway,
        string? centre = null,
        string role = "leader"
    )
    {
        var staff = await CreateSignedIn(gateway, centre, role);
        await staff.SetAddress(staff.Inbox);
        return staff;
    }

    /// <summary>Pastes a link on the sign-in page, which also sends one whose own page shows no button.</summary>
    public static async Task Use(Visitor browser, string link)
    {
        await browser.Open("/logg-inn");
        await browser.Press("Logg inn", ("kode", link));
    }

    public async Task Propose(string address, Visitor? browser = null)
    {
        browser ??= Phone;
        await browser.Open($"{Home}/innlogging");
        await browser.Press("Bruk e-post", ("innloggingsadresse", address));
    }

    /// <summary>Sends the form of a link for confirmation, whether or not its page offers it.</summary>
    public static Task Confirm(Visitor browser, string link)
    {
        var parts = link.Split("?kode=");
        return browser.Send(
            new(HttpMethod.Post, parts[0]) { Content = new FormUrlEncodedContent([new("kode", parts[1])]) }
        );
    }

    public async Task SetAddress(Inbox inbox, Visitor? browser = null)
    {
        browser ??= Phone;
        await Propose(inbox.Address, browser);
        await Confirm(browser, await inbox.WaitForNextLink());
        Assert.Contains("gjort=innloggingsadresse", browser.Address, StringComparison.Ordinal);
    }

    public async Task<string> RequestLink() => Assert.Single(await Inbox.RequestLinks());

    public async Task RevokeAddress(Visitor browser)
    {
        await browser.Open($"{Home}/meg");
        await browser.Press("Fjern innloggingsadressen");
    }

    public async Task<bool> IsSignedIn(Visitor browser)
    {
        await browser.Open(Home);
        return browser.Address == Home;
    }

    /// <summary>True if the link opens this desk in a new browser.</summary>
    public async Task<bool> TryOpen(string link, RunningGateway? restarted = null)
    {
        using Visitor browser = new((restarted ?? gateway).Public.Http.BaseAddress!);
        await Use(browser, link);
        return await IsSignedIn(browser);
    }

    public void Dispose()
    {
        Phone.Dispose();
        Computer.Dispose();
    }
}
