using System.Text.Json.Nodes;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Offerings;

/// <summary>
/// A group on Tuesdays, which goes on in a closed centre on 3 February 2099 and begins later on the 10th.
/// </summary>
[Collection("gateway")]
[Trait("Size", "rest")]
public class ReplacingAnOffering(RunningGateway gateway)
{
    [Fact]
    public async Task a_put_accepts_the_unchanged_get_response_but_a_changed_state_gets_400()
    {
        var (_, path) = await Created();
        var read = await gateway.Operator.Get(path);
        Assert.Equal(
            read.Tag,
            (await gateway.Operator.Put(path, read.Json, ("If-Match", read.Tag!))).IsStatus(200).Tag
        );

        var paused = JsonNode.Parse(read.Body)!;
        paused["state"] = "paused";
        Assert.Equal(
            "$.state",
            Assert
                .Single(
                    (await gateway.Operator.Put(path, paused, IfMatch.Any))
                        .IsStatus(400)
                        .Json.GetProperty("errors")
                        .EnumerateObject()
                )
                .Name
        );
    }

    [Fact]
    public async Task a_put_keeps_the_date_exceptions_unless_the_body_has_the_field()
    {
        var (_, path) = await Created();
        var body = JsonNode.Parse((await gateway.Operator.Get(path)).Body)!.AsObject();
        var exceptions = body["exceptions"]!.ToJsonString();
        body.Remove("exceptions");
        body["price"] = "20 kroner";
        Assert.Equal(
            exceptions,
            JsonNode.Parse((await gateway.Operator.Put(path, body, IfMatch.Any)).IsStatus(200).Body)![
                "exceptions"
            ]!.ToJsonString()
        );

        body["exceptions"] = new JsonArray();
        Assert.Equal(
            0,
            (await gateway.Operator.Put(path, body, IfMatch.Any))
                .IsStatus(200)
                .Json.GetProperty("exceptions")
                .GetArrayLength()
        );
    }

    [Fact]
    public async Task changing_the_weekday_warns_that_dates_with_their_own_time_were_removed()
    {
        var (centre, path) = await Created();
        using var kari = await Visitor.SignInAt(gateway, centre);
        await kari.Open($"/desk/{centre}/tilbud/{path.Split('/')[^1]}");

        await kari.Press("Lagre", ("dag-0", "onsdag"));

        kari.Shows("er tatt ut");
        var exceptions = (await gateway.Operator.Get(path)).Json.GetProperty("exceptions");
        Assert.Equal(
            (true, false),
            (
                exceptions[0].GetProperty("despiteClosing").GetBoolean(),
                exceptions[1].GetProperty("onClosedDays").GetBoolean()
            )
        );
    }

    private async Task<(string Centre, string Path)> Created()
    {
        var centre = await gateway.CreateCentre();
        var made = await gateway.Operator.Send(
            "POST",
            "/v1/offerings",
            Client.Raw(
                $$"""
                { "owner": "{{centre}}", "kind": "drop-in", "access": "walk-in", "town": "Hamar", "texts": [{ "language": "nb", "title": "Kafé", "body": "" }],
                  "times": [{ "days": ["tue"], "starts": "18:00", "ends": "20:00" }],
                  "exceptions": [
                    { "date": "2099-02-03", "asUsual": true, "despiteClosing": true },
                    { "date": "2099-02-10", "times": [{ "starts": "19:00", "ends": "24:00" }], "reason": "Sent" }] }
                """
            )
        );
        return (centre, $"/v1/offerings/{made.IsStatus(201).Text("id")}");
    }
}
