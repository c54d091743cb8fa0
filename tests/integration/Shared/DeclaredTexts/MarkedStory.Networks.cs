using NetworkBackend.Activities;
using NetworkBackend.Networks;
using NetworkBackend.Updates;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.DeclaredTexts;

internal sealed partial class MarkedStory
{
    private async Task<Func<Task>> WriteNetwork()
    {
        NetworkId id = new("merket-nettverk");
        OrganisationId member = new("merket-kommune");
        UpdateId update = new("upd-nnnnnnnnnnnn");
        var network = markers.Fill(
            NetworkProfileFields.All,
            new NetworkProfile(NetworkKind.Regional, "Merket", [], From: null, To: null)
        );
        var profile = markers.Fill(
            MemberProfileFields.All,
            new MemberProfile("ngo", "Laget", OrganisationNumber: null, Municipality: null)
        );
        await AssertSucceeded(Grains.Network(id).SaveProfile(By(), network, default));
        await AssertSucceeded(Grains.Member(member).SaveProfile(By(Caller.System), profile, default));
        await AssertSucceeded(
            Grains
                .Update(update)
                .CreateDraft(By(), new(Sagatun, new([clean], [], [], [id]), [], Publish: true), default)
        );
        await AssertSucceeded(
            Grains.Update(update).RemoveNetwork(By(), new(id, markers.For(NetworkRemovalFields.Reason)), default)
        );
        ActivityId activity = new("act-nnnnnnnnnnnn");
        var plan = Tomorrow();
        await AssertSucceeded(
            Grains.Activity(activity).Propose(By(), plan with { Profile = plan.Profile with { Network = id } }, default)
        );
        await AssertSucceeded(
            Grains.Activity(activity).RemoveNetwork(By(), new(id, markers.For(NetworkRemovalFields.Reason)), default)
        );
        await Type($"/desk/sagatun/nettverk/{id}/rett", network.Contact);
        await Type($"/desk/{member}/organisasjonen", profile.RecoveryContacts);

        return async () =>
        {
            await AssertSucceeded(
                Grains.Network(id).SaveProfile(By(), Cleared(NetworkProfileFields.All, network), default)
            );
            await AssertSucceeded(
                Grains.Member(member).SaveProfile(By(Caller.System), Cleared(MemberProfileFields.All, profile), default)
            );
            await AssertSucceeded(Grains.Update(update).RedactComments(By(), Sagatun, default));
            await AssertSucceeded(Grains.Activity(activity).RedactEarlierTexts(By(), Why, default));
        };
    }
}
