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
        if (await CheckPictureAndOffering(command.By, profile.Picture, profile.Offering, cancellation) is { } refusal)
        {
            return refusal;
        }

        profile = profile with
        {
            Picture = Activity.PictureOrNull(profile.Picture),
            Questions = profile.QuestionsAfter(null),
        };
        activity = activity with { Profile = profile };
        var (context, checks) = await LoadProposalContext(command.By, activity, cancellation);
        var outcome = await ExecuteAsOrganiser(
            command,
            it => it.Propose(command.By, activity, context, Clock.Now()),
            cancellation,
            checks
        );
        await context.PictureAltTextChange.InvalidateCachesIfSaved(outcome.Succeeded);
        return outcome;
    }

    public Task<Outcome<ActivityView>> ConfirmAndPublish(
        Command command,
        ActivityConfirmation confirmation,
        CancellationToken cancellation
    ) =>
        ExecuteAsOrganiser(
            command,
            it => it.ConfirmAndPublish(command.By, confirmation.BasedOn, Clock.Now(), confirmation.IsQuiet),
            cancellation
        );

    public Task<Outcome<ActivityView>> OpenRegistration(
        Command command,
        long? basedOn,
        CancellationToken cancellation
    ) => ExecuteAsOrganiser(command, it => it.OpenRegistration(command.By, basedOn, Clock.Now()), cancellation);

    public async Task<Outcome<NewActivity>> PreviewCopy(
        Caller by,
        ActivityCopyRequest request,
        CancellationToken cancellation
    )
    {
        var current = await Read(cancellation);
        var (plan, refusal) = current.State.PlanCopy(by, request);
        return plan is null ? refusal! : await CreateContextReader(by).RemoveUnusableReferences(plan, cancellation);
    }

    private async Task<(ActivityContext Context, OrganiserCommandChecks Checks)> LoadProposalContext(
        Caller by,
        NewActivity proposal,
        CancellationToken cancellation
    )
    {
        var partners = proposal.Profile.Partners.Select(it => it.Id);
        OrganisationId[] namedIds = [proposal.Owner, .. proposal.Organisers, .. partners];
        var checks = await LoadOrganiserCommandChecks(by, namedIds, cancellation);
        var context = await CreateContextReader(by).ReadForProposal(proposal, checks.Venues, cancellation);
        var openNetworks = await GrainFactory.NetworkQueries.ListOpenForNews(proposal.Owner, cancellation);
        return (context, checks with { NetworksCallerMayName = openNetworks });
    }
}
