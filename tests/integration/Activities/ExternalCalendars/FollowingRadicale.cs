namespace NetworkBackend.Tests.ExternalCalendars;

/// <summary>Staff edit a calendar on a real CalDAV server, which writes the file that the centre follows.</summary>
[Collection("sources"), Trait("Size", "long")]
public class FollowingRadicale(RunningGateway gateway)
{
    [Fact]
    public async Task the_programme_follows_edits_and_survives_deletions()
    {
        await using RealRadicale radicale = new();
        await radicale.Start();
        await using var desk = await CalendarAtDesk.Open(gateway);
        var monday = desk.Monday;
        CalendarEventLines walk = new("walk", "Blåtur", monday, 11);
        CalendarEventLines quiz = new("quiz", "Quiz", monday.AddDays(2), 18);
        await radicale.Put("walk", walk.Weekly().At("Storstua"));
        await radicale.Put("quiz", quiz);
        await desk.Paste(radicale.CalendarAddress.AbsoluteUri);
        await desk.Save(_ => true);
        Assert.Equal(["Blåtur 0 11 on", "Quiz 2 18 on", "Blåtur 7 11 on", "Blåtur 14 11 on"], await desk.ReadAgenda());

        await radicale.Put(
            "walk",
            walk.Weekly().At("Storstua").Except(monday),
            walk.Moving(monday.AddDays(7), monday.AddDays(7), 13)
        );
        await radicale.Delete("quiz");
        await desk.Review();
        Assert.Equal(
            ["Blåtur 0 11 cancelled", "Quiz 2 18 ring-first", "Blåtur 7 13 on", "Blåtur 14 11 on"],
            await desk.ReadAgenda()
        );

        await radicale.Put("again", quiz with { Uid = "again", Hour = 19 });
        await radicale.Put("walk", walk.Weekly().With("CLASS:PRIVATE"));
        await desk.Review();
        Assert.Equal(["Quiz 2 19 on"], await desk.ReadAgenda());
    }
}
