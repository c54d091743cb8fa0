using NetworkBackend.Centres;
using NetworkBackend.Networks;

namespace NetworkBackend.Activities;

/// <summary>The plan for the same activity again.</summary>
internal sealed partial class ActivityGrain
{
    public async Task<Outcome<NewActivity>> Again(Caller by, ActivityAgain again, CancellationToken cancellation)
    {
        DeactivateSoonIfUnknown();
        var (plan, refusal) = Committed.PlanCopy(by, again);
        if (plan is null)
        {
            return refusal!;
        }

        var closed = await GrainFactory.ClosedAmong(plan.Profile.Partners.Select(it => it.Id), by, cancellation);
        plan = plan with
        {
            Profile = plan.Profile with { Partners = plan.Profile.Partners.RemoveAll(it => closed.Contains(it.Id)) },
        };

        if (
            plan.Profile.Network is { } network
            && !await GrainFactory.MayAddNetworks(by, plan.Owner, [network], cancellation)
        )
        {
            plan = plan with { Profile = plan.Profile with { Network = null } };
        }

        // Pictures belong to a centre, which may have deleted it.
        if (PictureOrNull(plan.Profile.Picture) is { } id)
        {
            var picture = await GrainFactory.Picture(id).Get(cancellation);
            if (picture.Value?.Owner != plan.Owner)
            {
                plan = plan with { Profile = plan.Profile with { Picture = null } };
            }
        }

        return plan;
    }
}
