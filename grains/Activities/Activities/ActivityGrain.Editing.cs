using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Members;
using NetworkBackend.Offerings;
using NetworkBackend.Outcomes;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Journals;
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
        RecordEdit(
            command,
            change,
            (it, edit, context, _) => it.Change(command.By, basedOn, edit, context, Clock.Now()),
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
        var (written, refusal) = NormalisedText.Of(shape.Reason);
        if (written is null)
        {
            return refusal!;
        }

        var reason = WrittenText.Of("", written.Text.Trim());
        shape = shape with { Reason = reason.Body };

        // An empty reason is not stored, so it reads as none.
        var extras = reason.Body.Length == 0 ? AppendExtras.None : AppendExtras.None with { Texts = [reason] };
        ImmutableArray<ActivityEvent> recorded = [];
        var saved = await RecordEdit(command, change, Decide, extras, cancellation);
        return await saved.Then(async it => it with { Told = await AffectedIn(recorded, cancellation) });

        Decision<ActivityEvent> Decide(
            Activity activity,
            ActivityChange edit,
            ActivityContext context,
            CommandChecks checks
        )
        {
            var decision = activity.Save(command.By, basedOn, edit, shape, reason.Hash, context, Clock.Now());
            recorded = checks.Apply(activity, decision, Clock.Now()).Events;
            return decision.Unless(Activity.LacksReason(recorded, reason.Body));
        }
    }

    /// <summary>Looks up what an edit names, and records it with its invitations, picture and erasure.</summary>
    private async Task<Outcome<ActivityView>> RecordEdit(
        Command command,
        ActivityChange change,
        Func<Activity, ActivityChange, ActivityContext, CommandChecks, Decision<ActivityEvent>> decide,
        AppendExtras extras,
        CancellationToken cancellation
    )
    {
        if (
            await Missing(
                command.By,
                change.Fields?.Picture ?? change.Profile?.Picture,
                change.Fields?.Offering ?? change.Profile?.Offering,
                cancellation
            ) is
            { } missing
        )
        {
            return missing;
        }

        var now = Journal.Durable.State.Facts?.Profile;
        if (change.Profile is { } profile)
        {
            change = change with
            {
                Profile = profile with
                {
                    Picture = PictureOf(profile.Picture ?? now?.Picture),
                    Questions = profile.QuestionsAfter(now?.Questions),
                },
            };
        }

        var context = await ContextFor(
            change.ProfileFrom(now),
            change.Organisers ?? [],
            change.Programme ?? [],
            cancellation
        );
        var partners = (change.ProfileFrom(now)?.Partners ?? []).Select(it => it.Id);
        var checks = await ChecksFor(command.By, [.. change.Organisers ?? [], .. partners], cancellation);
        checks = checks with { IsPlaceCorrection = change.IsPlaceCorrection };
        context = context with { Surroundings = checks.Surroundings };
        var noHouse = await MissingHouse(change.ProfileFrom(now)?.Location, cancellation);
        var members = await GrainFactory.MembersAmong(change.InviteMembers, cancellation);
        var picture = (change.ProfileFrom(now) ?? now)?.Picture;
        var alt = await AltTextChange.Find(GrainFactory, command.By, picture, change.PictureAlt, cancellation);
        var outcome = change.ErasesEarlier
            ? await EraseEarlier(command, checks, Decide, ErasedTexts.AfterCorrection, cancellation, extras.Texts)
            : await Shown(await RecordChecked(command, checks, Decide, extras, cancellation), command.By, cancellation);
        await alt.Announce(outcome.Succeeded);
        return outcome;

        Decision<ActivityEvent> Decide(Activity activity)
        {
            var decision = decide(activity, change, context, checks).Unless(noHouse);
            decision = activity.Inviting(decision, change.InviteMembers, members);
            return alt.AddTo(decision, Clock.Now());
        }
    }

    private async Task<ActivityContext> ContextFor(
        ActivityProfile? profile,
        IReadOnlyCollection<OrganisationId> centres,
        IReadOnlyCollection<ProgrammeSession> programme,
        CancellationToken cancellation
    )
    {
        OrganisationId[] named =
        [
            .. (profile?.Partners ?? [])
                .Select(it => it.Id)
                .Concat(programme.SelectMany(it => it.Speakers).Select(it => it.Organisation).OfType<OrganisationId>())
                .Distinct(),
        ];
        return new(
            centres.Count == 0 ? [] : await GrainFactory.CentreQueries.Missing([.. centres.Distinct()], cancellation),
            named.Length == 0 ? [] : await GrainFactory.MemberQueries.Missing([.. named], cancellation),
            profile?.Network is not { } network
                || (await GrainFactory.NetworkQueries.Missing([network], cancellation)).IsEmpty
        );
    }

    /// <summary>An empty id removes the picture.</summary>
    private static PictureId? PictureOf(PictureId? picture) => picture is { Value.Length: > 0 } ? picture : null;

    /// <summary>Says which new picture or offering does not exist, or is not for the caller.</summary>
    private async Task<Refusal?> Missing(
        Caller by,
        PictureId? picture,
        OfferingId? offering,
        CancellationToken cancellation
    )
    {
        if (PictureOf(picture) is { } pictureId && pictureId != Journal.Durable.State.Facts?.Profile.Picture)
        {
            var found = await GrainFactory.Picture(pictureId).Get(cancellation);
            if (found.Value is null || !by.MayEditFor(found.Value.Owner))
            {
                return ActivityRefusals.NoSuchPicture;
            }
        }

        if (offering is { } offeringId && offeringId != Journal.Durable.State.Facts?.Profile.Offering)
        {
            var found = await GrainFactory.Offering(offeringId).Get(by, cancellation);
            return found.Succeeded ? null : ActivityRefusals.NoSuchOffering;
        }

        return null;
    }
}
