using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Consultations.Desk;

[Collection("desk")]
[Trait("Size", "rest")]
public class SeeingWhoElseWrites(RunningGateway gateway)
{
    [Theory, InlineData(1, false), InlineData(2, true)]
    public async Task the_concurrent_editing_warning_appears_only_for_a_party_that_can_write_the_section(
        int section,
        bool partyCanWrite
    )
    {
        var lead = await gateway.CreateCentre();
        var party = await gateway.CreateCentre();
        var jointTextId = await new StagedJointText(gateway, new(lead), new(party)).Create(TextStage.Empty);
        using var editorOfLead = await Visitor.SignInAt(gateway, lead, "editor");
        using var editorOfParty = await Visitor.SignInAt(gateway, party, "editor");

        await editorOfParty.Open($"/desk/{party}/svar/{jointTextId}/del/{section}");
        await editorOfLead.Open($"/desk/{lead}/svar/{jointTextId}/del/{section}");

        Assert.Equal(partyCanWrite, editorOfLead.Text.Contains("åpnet denne delen nettopp", StringComparison.Ordinal));
    }
}
