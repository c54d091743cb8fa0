using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Updates;

[Collection("gateway")]
public class FindingAnOldStory(RunningGateway gateway)
{
    [Theory]
    [InlineData("from=2019-05-01T00:00:00Z&to=2019-06-01T00:00:00Z", 1)]
    [InlineData("from=2019-06-01T00:00:00Z", 0)]
    [InlineData("to=2019-05-01T00:00:00Z", 0)]
    public async Task the_date_filter_matches_a_published_update_by_its_publication_date(string when, int found)
    {
        var centre = await gateway.CreateCentre();
        var id = new UpdateId($"upd-old{centre.Replace("-", "", StringComparison.Ordinal)}");
        var story = gateway.Services.GetRequiredService<IGrainFactory>().Update(id);
        var content = new UpdateContent([new("nb", "Gammelt", "")], [], [], []);
        var draft = new UpdateDraft(
            new OrganisationId(centre),
            content,
            [],
            new DateTimeOffset(2019, 5, 17, 12, 0, 0, TimeSpan.Zero)
        );
        await story.CreateDraft(new(Caller.System, $"{id}-1", "1"), draft, default).Succeeds();
        await story.Publish(new(Caller.System, $"{id}-2", "2"), default).Succeeds();
        Assert.Equal(found, (await gateway.Public.Get($"/v1/updates?owner={centre}&{when}")).Items.Count());
    }

    [Fact]
    public async Task the_date_filter_matches_a_draft_by_its_creation_date()
    {
        var centre = await gateway.CreateCentre();
        await RunningGateway.Draft(gateway.Operator, centre);
        Assert.Single((await gateway.Operator.Get($"/v1/updates?owner={centre}&from=2019-06-01T00:00:00Z")).Items);
        Assert.Empty((await gateway.Operator.Get($"/v1/updates?owner={centre}&to=2019-06-01T00:00:00Z")).Items);
    }
}
