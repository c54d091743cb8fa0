using NetworkBackend.Offerings;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Activities;

/// <summary>Edits, and the lookups of what they name.</summary>
internal sealed partial class ActivityGrain
{
    public Task<Outcome<ActivityView>> Change(
        Command command,
        long? basedOn,
        ActivityChange change,
        CancellationToken cancellation
    ) =>
        LookUpAndRecordEdit(
            command,
            change,
            (it, edit, context, _) => it.Edit(command.By, basedOn, edit, context, Clock.Now()),
            AppendExtras.None,
            cancellation
        );

    public async Task<Outcome<ActivityView>> Save(
        Command command,
        long? basedOn,
        ActivityChange change,
        ShapeChange shape,
        CancellationToken cancellation
    )
    {
        var (writtenText, refusal) = NormalisedText.Normalise(shape.Reason);
        if (writtenText is null)
        {
            return refusal!;
        }

        var reason = StoredTextFactory.FromBody(writtenText.Text.Trim());
        shape = shape with { Reason = reason.Body };

        // An empty reason is not stored, so it reads as none.
        var extras = reason.Body.Length == 0 ? AppendExtras.None : AppendExtras.None with { Texts = [reason] };
        ImmutableArray<ActivityEvent> recorded = [];
        var saved = await LookUpAndRecordEdit(command, change, Decide, extras, cancellation);
        return await saved.Then(async it => it with { Told = await AffectedParticipants(recorded, cancellation) });

        Decision<ActivityEvent> Decide(
            Activity activity,
            ActivityChange edit,
            ActivityContext context,
            OrganiserCommandChecks checks
        )
        {
            (var decision, recorded) = activity.EditWithShape(
                command.By,
                basedOn,
                edit,
                shape,
                reason.Hash,
                context,
                checks,
                Clock.Now()
            );
            return decision;
        }
    }

    /// <summary>Looks up what an edit names, and records it with its invitations, picture and erasure.</summary>
    private async Task<Outcome<ActivityView>> LookUpAndRecordEdit(
        Command command,
        ActivityChange change,
        Func<Activity, ActivityChange, ActivityContext, OrganiserCommandChecks, Decision<ActivityEvent>> decide,
        AppendExtras extras,
        CancellationToken cancellation
    )
    {
        var picture = change.Fields?.Picture ?? change.Profile?.Picture;
        var offering = change.Fields?.Offering ?? change.Profile?.Offering;
        var references = await LookUpPictureAndOffering(command.By, picture, offering, cancellation);
        if (Activity.CheckPictureAndOfferingExist(references) is { } refusal)
        {
            return refusal;
        }

        var storedProfile = Committed.Facts?.Profile;
        if (change.Profile is { } profile)
        {
            profile = profile with
            {
                Picture = PictureOrNull(profile.Picture ?? storedProfile?.Picture),
                Questions = profile.QuestionsAfter(storedProfile?.Questions),
            };
            change = change with { Profile = profile };
        }

        var (context, checks) = await LoadEditContext(command.By, change, storedProfile, cancellation);
        var outcome = change.ErasesEarlier
            ? await EraseEarlierTexts(command, checks, Decide, ErasedTexts.AfterCorrection, cancellation, extras.Texts)
            : await DispatchOutboxAndBuildView(
                await RecordWithCommandChecks(command, checks, Decide, extras, cancellation),
                command.By,
                cancellation
            );
        await context.PictureAltTextChange.InvalidateCachesIfSaved(outcome.Succeeded);
        return outcome;

        Decision<ActivityEvent> Decide(Activity activity) => decide(activity, change, context, checks);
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
        var openNetworks = await GrainFactory.NetworkQueries.OpenToNews(owner, cancellation);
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

    private async Task<(ActivityContext Context, OrganiserCommandChecks Checks)> LoadEditContext(
        Caller by,
        ActivityChange change,
        ActivityProfile? storedProfile,
        CancellationToken cancellation
    )
    {
        var profile = change.ProfileFrom(storedProfile);
        var context = await LoadContext(profile, change.Organisers ?? [], change.Programme ?? [], cancellation);
        var partners = (profile?.Partners ?? []).Select(it => it.Id);
        var checks = await LoadOrganiserCommandChecks(by, [.. change.Organisers ?? [], .. partners], cancellation);
        var picture = (profile ?? storedProfile)?.Picture;
        context = context with
        {
            Venues = checks.Venues,
            IsVenueMissing = await IsVenueMissing(profile?.Location, cancellation),
            NamedMemberOrganisations = await GrainFactory.MembersAmong(change.InviteMembers, cancellation),
            PictureAltTextChange = await AltTextChange.Prepare(
                GrainFactory,
                by,
                picture,
                change.PictureAlt,
                cancellation
            ),
        };
        return (context, checks with { IsPlaceCorrection = change.IsPlaceCorrection });
    }

    private async Task<ActivityContext> LoadContext(
        ActivityProfile? profile,
        IReadOnlyCollection<OrganisationId> centres,
        IReadOnlyCollection<ProgrammeSession> programme,
        CancellationToken cancellation
    )
    {
        var partners = (profile?.Partners ?? []).Select(it => it.Id);
        var speakers = programme.SelectMany(it => it.Speakers).Select(it => it.Organisation).OfType<OrganisationId>();
        OrganisationId[] namedIds = [.. partners.Union(speakers)];
        return new(
            centres.Count == 0 ? [] : await GrainFactory.CentreQueries.Missing([.. centres.Distinct()], cancellation),
            namedIds.Length == 0 ? [] : await GrainFactory.MemberQueries.Missing([.. namedIds], cancellation),
            profile?.Network is not { } network
                || (await GrainFactory.NetworkQueries.Missing([network], cancellation)).IsEmpty
        );
    }

    /// <summary>An empty id removes the picture.</summary>
    private static PictureId? PictureOrNull(PictureId? picture) => picture is { Value.Length: > 0 } ? picture : null;

    /// <summary>Says which new picture or offering does not exist, or is not for the caller.</summary>
    private async Task<ActivityReferenceLookups> LookUpPictureAndOffering(
        Caller by,
        PictureId? picture,
        OfferingId? offering,
        CancellationToken cancellation
    )
    {
        if (PictureOrNull(picture) is { } pictureId && pictureId != Committed.Facts?.Profile.Picture)
        {
            var found = await GrainFactory.Picture(pictureId).Get(cancellation);
            if (found.Value is null || !by.MayEditFor(found.Value.Owner))
            {
                return new(IsPictureMissing: true);
            }
        }

        if (offering is { } offeringId && offeringId != Committed.Facts?.Profile.Offering)
        {
            var found = await GrainFactory.Offering(offeringId).Get(by, cancellation);
            return new(IsOfferingMissing: !found.Succeeded);
        }

        return new();
    }
}
