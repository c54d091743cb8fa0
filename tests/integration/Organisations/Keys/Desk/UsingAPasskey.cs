using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Keys.Desk;

[Collection("desk")]
[Trait("Size", "rest")]
public class UsingAPasskey(RunningGateway gateway)
{
    [Fact]
    public async Task passkey_sign_in_works_for_an_organisation_with_the_longest_allowed_id()
    {
        var centre = gateway.UniqueName("landsforeningen-for-parorende-innen-psykisk-helse").PadRight(64, 'x');
        await gateway
            .Operator.Put(
                $"/v1/centres/{centre}",
                new { kind = "local", name = "Landsforeningen" },
                ("If-None-Match", "*")
            )
            .IsStatus(201);
        using PasskeyDevice device = new();
        using var person = await WithPasskey(device, centre);

        await person.Press("Logg ut");
        await device.Complete(person);

        Assert.Equal((200, $"/desk/{centre}?gjort=innlogget"), (person.Status, person.Address));
    }

    [Fact]
    public async Task registering_another_passkey_excludes_the_existing_credentials()
    {
        var centre = await gateway.CreateCentre();
        using PasskeyDevice device = new();
        using PasskeyDevice other = new();
        using var person = await WithPasskey(device, centre);

        await person.Open($"/desk/{centre}/meg");
        await other.Complete(person);

        Assert.Equal(device.Ids, Ids(other, "excludeCredentials"));
        Assert.Contains("Passnøkkelen er lagret", person.Page.Body!.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task a_removed_passkey_gets_401_and_the_device_is_signalled_to_forget_the_credential()
    {
        var centre = await gateway.CreateCentre();
        using PasskeyDevice device = new();
        using var person = await WithPasskey(device, centre);
        await person.Open($"/desk/{centre}/meg");
        await person.Press("Fjern");
        await person.Press("Logg ut");

        await device.Complete(person);

        Assert.Equal(401, person.Status);
        person.Shows("Passnøkkelen virker ikke lenger");
        Assert.Equal(device.Ids.Single(), person.Page.QuerySelector("[data-removed]")!.GetAttribute("data-removed"));
    }

    [Fact]
    public async Task a_passkey_timeout_is_reported_without_signalling_removal_to_the_device()
    {
        using PasskeyDevice device = new();
        using var person = await WithPasskey(device, await gateway.CreateCentre());
        await person.Press("Logg ut");

        await device.Complete(person, late: true);

        person.Shows("Det tok for lang tid");
        Assert.Null(person.Page.QuerySelector("[data-removed]"));
    }

    [Fact]
    public async Task reauthentication_allows_only_the_passkey_of_the_same_organisation()
    {
        var (one, two) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        using PasskeyDevice device = new();
        using var person = await WithPasskey(device, one);
        await person.Open($"/logg-inn?kode={await Visitor.IssueLink(gateway, two, "leader")}");
        await person.Press("Logg inn");
        await person.Open($"/desk/{two}/meg");
        await device.Complete(person);
        await person.Open("/logg-inn");

        await device.Complete(person, ("okt", two), ("til", $"/desk/{two}/kolleger"));

        Assert.Equal([device.Ids.Last()], Ids(device, "allowCredentials"));
        Assert.StartsWith($"/desk/{two}/kolleger", person.Address, StringComparison.Ordinal);
    }

    [Fact]
    public async Task a_passkey_opens_its_own_organisations_desk_despite_a_redirect_to_another()
    {
        var (own, other) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        using PasskeyDevice device = new();
        using var person = await WithPasskey(device, own);
        await person.Press("Logg ut");
        await person.Open($"/logg-inn?til=/desk/{other}/saker");

        await device.Complete(person);

        Assert.Equal($"/desk/{own}?gjort=innlogget", person.Address);
    }

    private async Task<Visitor> WithPasskey(PasskeyDevice device, string centre)
    {
        var person = await Visitor.SignInAt(gateway, centre, "leader");
        await person.Open($"/desk/{centre}/meg");
        await device.Complete(person);
        Assert.Contains("Passnøkkelen er lagret", person.Page.Body!.TextContent, StringComparison.Ordinal);
        await person.Open($"/desk/{centre}/meg");
        return person;
    }

    private static string[] Ids(PasskeyDevice device, string list) =>
        [.. device.Options.GetProperty(list).EnumerateArray().Select(it => it.GetProperty("id").GetString()!)];
}
