using NetworkBackend.Centres;
using NetworkBackend.Networks;
using NetworkBackend.Pictures;

namespace NetworkBackend.Activities;

/// <summary>Proposing, copying and publishing an activity.</summary>
internal sealed partial class ActivityGrain : IActivityPlanning
{
    public async Task<Outcome<ActivityView>> Propose(
        Command command,
        NewActivity activity,
        CancellationToken cancellation
    )
    {
        var profile = activity.Profile;
        var references = await LookUpPictureAndOffering(command.By, profile.Picture, profile.Offering, cancellation);
        if (Activity.CheckPictureAndOfferingExist(references) is { } refusal)
        {
            return refusal;
        }

        profile = profile with { Picture = PictureOrNull(profile.Picture), Questions = profile.QuestionsAfter(null) };
        activity = activity with { Profile = profile };
        var (context, checks) = await LoadProposalContext(command.By, activity, cancellation);
        var outcome = await RecordOrganiserCommand(
            command,
            checks,
            it => it.Propose(command.By, activity, context, Clock.Now()),
            cancellation
        );
        await context.PictureAltTextChange.InvalidateCachesIfSaved(outcome.Succeeded);
        return outcome;
    }

    public Task<Outcome<ActivityView>> ConfirmAndPublish(
        Command command,
        ActivityConfirmation confirmation,
        CancellationToken cancellation
    ) =>
        RecordOrganiserCommand(
            command,
            it => it.Confirm(command.By, confirmation.BasedOn, Clock.Now(), confirmation.IsQuiet),
            cancellation
        );

    public Task<Outcome<ActivityView>> OpenRegistration(
        Command command,
        long? basedOn,
        CancellationToken cancellation
    ) => RecordOrganiserCommand(command, it => it.OpenRegistration(command.By, basedOn, Clock.Now()), cancellation);

    public async Task<Outcome<NewActivity>> PreviewCopy(Caller by, ActivityCopyRequest again, CancellationToken cancellation)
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

    private async Task<(ActivityContext Context, OrganiserCommandChecks Checks)> LoadProposalContext(
        Caller by,
        NewActivity activity,
        CancellationToken cancellation
    )
    {
        var profile = activity.Profile;
        var owner = activity.Owner;
        var context = await LoadContext(profile, [.. activity.Organisers, owner], activity.Programme, cancellation);
        var members = await GrainFactory.MembersAmong([owner, .. activity.InviteMembers], cancellation);
        var openNetworks = await GrainFactory.NetworkQueries.ListOpenForNews(owner, cancellation);
        context = context with
        {
            OrganisersThatAreNotCentres = context.OrganisersThatAreNotCentres.RemoveAll(it =>
                it == owner && members.Contains(it)
            ),
            IsOwnerMemberOrganisation = members.Contains(owner),
            NamedMemberOrganisations = members,
            PictureAltTextChange = await AltTextChange.Prepare(
                GrainFactory,
                by,
                profile.Picture,
                activity.PictureAlt,
                cancellation
            ),
            IsVenueMissing = await IsVenueMissing(profile.Location, cancellation),
        };
        var partners = profile.Partners.Select(it => it.Id);
        var checks = await LoadOrganiserCommandChecks(by, [owner, .. activity.Organisers, .. partners], cancellation);
        return (context, checks with { NetworksCallerMayName = openNetworks });
    }
}
