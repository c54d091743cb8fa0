using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Activities;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Minutes.Desk;

/// <summary>Only the list of participants shows that “Cato” is a name.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public sealed class NamingAParticipantInAReport(RunningGateway gateway) : IAsyncLifetime
{
    private const string Participant = "Cato Christiansen";
    private const string Named = "Cato gråt da han snakket om soningen.";

    private string _centre = "";
    private string _id = "";
    private Visitor _staff = null!;

    private string AtDesk => $"/desk/{_centre}/aktiviteter/{_id}";

    private IEnumerable<string> MarkedWords => _staff.Page.QuerySelectorAll("mark").Select(it => it.TextContent);

    public async Task InitializeAsync()
    {
        _centre = await gateway.CreateCentre();
        var day = $"{TestClock.Now.AddDays(-3):yyyy-MM-dd}";
        var gathering = ExampleItems.Activity(_centre, $"{day}T10:00", $"{day}T15:00", seats: 5);
        _id = (await gateway.Operator.Post("/v1/activities", gathering).IsStatus(201)).Text("id");
        await gateway.Operator.Post($"/v1/activities/{_id}/confirm", null, IfMatch.Any).IsStatus(200);
        _staff = await Visitor.SignInAt(gateway, _centre);
        await _staff.Open($"{AtDesk}/folk");
        await _staff.Press("Legg til", ("navn", Participant));
    }

    public Task DisposeAsync()
    {
        _staff.Dispose();
        return Task.CompletedTask;
    }

    [Fact]
    public async Task the_desk_asks_once_about_the_name_in_minutes_and_again_in_group_work()
    {
        await _staff.Open(AtDesk);
        await _staff.Press("Publiser rapporten", ("tekst-tekst", Named));
        Assert.Equal(["Cato"], MarkedWords);
        await _staff.Press("Dette kan stå, publiser");

        await _staff.Press("Oppdater rapporten", ("tekst-tekst", $"{Named} Så spiste vi."));
        _staff.Shows("Rapporten er oppdatert");

        await _staff.Open($"{AtDesk}/referat/1");
        await _staff.Press("Lagre", ("tittel-tekst", "Hva nå?"), ("tekst-tekst", "Takk til cato."));
        Assert.Equal(["cato"], MarkedWords);
    }

    [Fact]
    public async Task only_a_caller_who_may_read_the_list_gets_its_names()
    {
        var activity = gateway.Services.GetRequiredService<IGrainFactory>().Activity(new ActivityId(_id));
        var editor = TestCaller.Editor(new(_centre));
        Caller[] others =
        [
            editor with
            {
                IsOldSession = true,
            },
            editor with
            {
                Scopes = ["activities.write"],
            },
            TestCaller.Reader(new(_centre)),
            TestCaller.Leader(new(await gateway.CreateCentre())),
            Caller.Public,
        ];

        Assert.Equal(Participant, Assert.Single(await activity.ListParticipantNames(editor, CancellationToken.None)));
        foreach (var caller in others)
        {
            Assert.Empty(await activity.ListParticipantNames(caller, CancellationToken.None));
        }
    }
}
