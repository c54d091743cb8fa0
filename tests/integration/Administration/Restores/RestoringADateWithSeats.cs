namespace NetworkBackend.Tests.Restores;

/// <summary>Kari has a seat on one date of a daily drop-in that costs 20 kroner.</summary>
[Trait("Size", "rest")]
public class RestoringADateWithSeats
{
    [Theory, OnDatabases]
    public async Task a_higher_price_is_mailed_and_the_end_of_the_offering_cancels_the_date_also_after_a_restore(
        DatabaseKind kind
    )
    {
        await using var server = await RestartedServer.Start(kind);
        var owner = await server.Gateway.CreateCentre();
        var offering = await server.CreateOffering(owner);
        var activity = await server.CreateActivity(owner, days: 10);
        await server.Do("PATCH", activity, new { offering = offering.Split('/')[^1] });
        await server.Enter(activity, "kari");
        var mailsBefore = await server.SendMailAndReadSubjects("kari");

        await server.Do("PATCH", offering, new { price = "90 kroner" });
        Assert.Equal(mailsBefore.Length + 1, (await server.SendMailAndReadSubjects("kari")).Length);

        await server.BackUp();
        await server.Do("POST", $"{offering}/end");
        await server.Restore();

        Assert.Equal("cancelled", await server.ReadState(activity));
        Assert.Empty(await server.SendMailAndReadSubjects("kari"));
    }
}
