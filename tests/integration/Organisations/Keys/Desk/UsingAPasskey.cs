using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Gateway.Running;

namespace NetworkBackend.Tests.Keys.Desk;

[Collection("desk")]
public class UsingAPasskey(RunningGateway gateway)
{
    [Fact]
    public async Task works_for_an_organisation_with_the_longest_name()
    {
        var centre = gateway.Name("landsforeningen-for-parorende-innen-psykisk-helse").PadRight(64, 'x');
        (
            await gateway.Operator.Put(
                $"/v1/centres/{centre}",
                new { kind = "local", name = "Landsforeningen" },
                ("If-None-Match", "*")
            )
        ).IsStatus(201);
        using PasskeyDevice device = new();
        using var person = await WithPasskey(device, centre);

        await person.Press("Logg ut");
        await device.Complete(person);

        Assert.Equal((200, $"/desk/{centre}?gjort=innlogget"), (person.Status, person.Address));
    }

    [Fact]
    public async Task needs_only_one_on_each_device()
    {
        var centre = await gateway.Centre();
        using PasskeyDevice device = new();
        using PasskeyDevice other = new();
        using var person = await WithPasskey(device, centre);

        await person.Open($"/desk/{centre}/meg");
        await other.Complete(person);

        Assert.Equal(device.Ids, Ids(other, "excludeCredentials"));
        Assert.Contains("Passnøkkelen er lagret", person.Page.Body!.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task says_that_it_was_removed_so_that_the_device_forgets_it()
    {
        var centre = await gateway.Centre();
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
    public async Task says_that_it_took_too_long_without_making_the_device_forget_it()
    {
        using PasskeyDevice device = new();
        using var person = await WithPasskey(device, await gateway.Centre());
        await person.Press("Logg ut");

        await device.Complete(person, late: true);

        person.Shows("Det tok for lang tid");
        Assert.Null(person.Page.QuerySelector("[data-removed]"));
    }

    [Fact]
    public async Task confirms_a_session_of_the_same_organisation_only()
    {
        var (one, two) = (await gateway.Centre(), await gateway.Centre());
        using PasskeyDevice device = new();
        using var person = await WithPasskey(device, one);
        await person.Open($"/logg-inn?kode={await Visitor.Link(gateway, two, "leader")}");
        await person.Press("Logg inn");
        await person.Open($"/desk/{two}/meg");
        await device.Complete(person);
        await person.Open("/logg-inn");

        await device.Complete(person, ("okt", two), ("til", $"/desk/{two}/kolleger"));

        Assert.Equal([device.Ids.Last()], Ids(device, "allowCredentials"));
        Assert.StartsWith($"/desk/{two}/kolleger", person.Address, StringComparison.Ordinal);
    }

    [Fact]
    public async Task leads_to_its_own_organisation_although_another_was_asked_for()
    {
        var (own, other) = (await gateway.Centre(), await gateway.Centre());
        using PasskeyDevice device = new();
        using var person = await WithPasskey(device, own);
        await person.Press("Logg ut");
        await person.Open($"/logg-inn?til=/desk/{other}/saker");

        await device.Complete(person);

        Assert.Equal($"/desk/{own}?gjort=innlogget", person.Address);
    }

    private async Task<Visitor> WithPasskey(PasskeyDevice device, string centre)
    {
        var person = await Visitor.For(gateway, centre, "leader");
        await person.Open($"/desk/{centre}/meg");
        await device.Complete(person);
        Assert.Contains("Passnøkkelen er lagret", person.Page.Body!.TextContent, StringComparison.Ordinal);
        await person.Open($"/desk/{centre}/meg");
        return person;
    }

    private static string[] Ids(PasskeyDevice device, string list) =>
        [.. device.Options.GetProperty(list).EnumerateArray().Select(it => it.GetProperty("id").GetString()!)];
}
