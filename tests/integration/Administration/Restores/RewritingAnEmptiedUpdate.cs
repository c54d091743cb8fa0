using Visitor = NetworkBackend.Tests.Desk.Visitor;

namespace NetworkBackend.Tests.Restores;

[Trait("Size", "long")]
public class RewritingAnEmptiedUpdate
{
    [Theory, OnDatabases]
    public async Task the_task_gives_kind_date_and_link_and_the_desk_calls_the_update_removed(DatabaseKind kind)
    {
        await using var server = await RestartedServer.Start(kind);
        var owner = await server.Gateway.CreateCentre();
        var invited = await server.Gateway.CreateCentre();
        var body = ExampleItems.Update(
            owner,
            "Gunnvor på tur",
            "Gunnvor gikk.",
            inviteCentres: [invited],
            publish: true
        );
        var update = await server.Make("/v1/updates", body);
        await server.BackUp();
        var texts = ExampleItems.InBokmal("På tur", "Vi gikk.");
        await server.Do("PATCH", update, new { texts, eraseEarlier = true });

        await server.Restore(TimeSpan.FromHours(3));

        const string task = "Sak datert 3.11.2026: det dere rettet";
        using var editor = await Visitor.SignInAt(server.Gateway, owner);
        editor.ShowsNo("Gunnvor");
        await editor.Follow(task);
        await editor.Follow(task);
        Assert.Equal(update.Split('/')[^1], editor.CurrentId);
        editor.Shows("nettstedet sier at saken er fjernet");
        editor.ShowsNo("Publisert");
        editor.ShowsNo("er publisert");
        editor.Shows("Når du lagrer, ser alle saken på nettstedet igjen.");
        var id = editor.CurrentId;
        await editor.Open($"/desk/{owner}/saker");
        editor.Shows("Det er ingen saker her nå.");
        await editor.Open($"/desk/{owner}/saker?vis=publisert");
        Assert.Null(editor.Page.QuerySelector($"main a[href*='{id}']"));
        await editor.Open($"/desk/{owner}/saker?vis=trukket");
        Assert.NotNull(editor.Page.QuerySelector($"main a[href*='{id}']"));

        using var invitedEditor = await Visitor.SignInAt(server.Gateway, invited);
        await invitedEditor.Open($"/desk/{invited}/saker/{id}");
        invitedEditor.Shows("Teksten i saken er slettet.");
    }
}
