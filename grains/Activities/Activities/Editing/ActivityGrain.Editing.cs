using NetworkBackend.Offerings;
using NetworkBackend.Pictures;

namespace NetworkBackend.Activities;

/// <summary>Changes of an activity's texts, format and schedule.</summary>
internal sealed partial class ActivityGrain : IActivityEditing
{
    public async Task<Outcome<ActivityView>> Edit(
        Command command,
        long? basedOn,
        ActivityChange change,
        CancellationToken cancellation
    )
    {
        var reason = await ChooseReason(change.Shape?.Reason ?? "", change.Shape?.ReasonIsPublic, cancellation);
        var prepared = await PrepareEdit(command, basedOn, change, reason, cancellation);
        if (!prepared.Succeeded)
        {
            return prepared.Refusal;
        }

        var edit = prepared.Value;
        var erasure = ErasurePlanner.ForEdit(change, cancellation);
        DecisionWithResult<ImmutableArray<ActivityEvent>> withNotices = new(
            it => edit.DecideWithNotices(it, Clock.Now()),
            resultIfRepeated: []
        );
        var outcome = await ExecuteAsOrganiser(
            command,
            withNotices.Decide,
            cancellation,
            edit.Checks,
            erasure: erasure
        );
        await edit.Context.PictureAltTextChange.InvalidateCachesIfSaved(outcome.Succeeded);
        return await outcome.Then(async view =>
        {
            var told = await Messaging.ListAffectedParticipants(withNotices.Result, cancellation);
            return view with { Told = told };
        });
    }

    public async Task<Outcome<ActivityView>> EditAndReschedule(
        Command command,
        long? basedOn,
        ActivityEdit request,
        CancellationToken cancellation
    )
    {
        var mayKeepReason = request is { IsSentBack: true, ReasonIsPublic: not false };
        var isEarlierReason = mayKeepReason && request.Reason == await LoadReasonText(Committed, cancellation);
        var reason = isEarlierReason ? "" : await ChooseReason(request.Reason, request.ReasonIsPublic, cancellation);
        var prepared = await PrepareEdit(command, basedOn, request.Change, reason, cancellation);
        if (!prepared.Succeeded)
        {
            return prepared.Refusal;
        }

        var edit = prepared.Value;
        var outcome = await ExecuteAsOrganiser(
            command,
            it => edit.DecideAndReschedule(it, request.Format, Clock.Now()),
            cancellation,
            edit.Checks,
            erasure: ErasurePlanner.ForEdit(edit.Change, cancellation)
        );
        await edit.Context.PictureAltTextChange.InvalidateCachesIfSaved(outcome.Succeeded);
        return outcome;
    }

    public async Task<Outcome<ScheduleChangeResult>> ChangeFormatScheduleOrCancel(
        Command command,
        long? basedOn,
        ScheduleChange change,
        bool isDryRun,
        CancellationToken cancellation
    )
    {
        var publicReason = await ChooseReason(change.Reason, change.ReasonIsPublic, cancellation);
        var reason = ChangeReasons.Prepare(publicReason);
        if (!reason.Succeeded)
        {
            return reason.Refusal;
        }

        var checks = await LoadOrganiserCommandChecks(command.By, [], cancellation);
        PreparedScheduleChange prepared = new(basedOn, change, reason.Value, checks);
        return isDryRun
            ? await PreviewScheduleChange(command.By, prepared, cancellation)
            : await CommitScheduleChange(command, prepared, cancellation);
    }

    public async Task<Outcome<ScheduleChangeResult>> PreviewEdit(
        Caller by,
        ActivityChange change,
        CancellationToken cancellation
    )
    {
        var (activity, _) = await Read(cancellation);
        var checks = await LoadOrganiserCommandChecks(by, [], cancellation);
        checks = checks with { IsPlaceCorrection = change.IsPlaceCorrection };
        var now = Clock.Now();
        var edit = activity.PreviewEdit(by, change, checks.Venues, now);
        var decision = checks.EnforceAndAddNotifications(activity, edit, now);
        return await PreviewConsequences(activity, decision, change.Shape?.Reason ?? "", by, cancellation);
    }

    private Task<Outcome<ScheduleChangeResult>> PreviewScheduleChange(
        Caller by,
        PreparedScheduleChange change,
        CancellationToken cancellation
    )
    {
        var activity = Committed;
        var decision = change.Decide(activity, Clock.Now());
        return PreviewConsequences(activity, decision, change.Reason.Body, by, cancellation);
    }

    /// <summary>Not through <see cref="ExecuteAsOrganiser"/>: the answer compares the states before and after.</summary>
    private async Task<Outcome<ScheduleChangeResult>> CommitScheduleChange(
        Command command,
        PreparedScheduleChange change,
        CancellationToken cancellation
    )
    {
        DecisionWithResult<Activity> withStateBefore = new(
            it => (change.Decide(it, Clock.Now()), Result: it),
            resultIfRepeated: Committed
        );
        var outcome = await Execute(command, withStateBefore.Decide, cancellation, CommandOptions.WaitsForOutbox);
        return outcome.Select(after =>
        {
            var before = outcome.Replayed ? after.State : withStateBefore.Result;
            return ScheduleChangeResults.Compare(Id, before, after.State, change.Reason.Body, command.By);
        });
    }

    private async Task<string> ChooseReason(string typed, bool? isPublic, CancellationToken cancellation)
    {
        if (typed.Length == 0)
        {
            return typed;
        }

        var stored = await LoadReasonText(Committed, cancellation);
        return ChangeReasons.Choose(typed, isPublic, stored, Committed.Facts?.Profile.Language);
    }

    /// <summary>Looks up what an edit names. Its refusals also meet a repeated command.</summary>
    private async Task<Outcome<PreparedEdit>> PrepareEdit(
        Command command,
        long? basedOn,
        ActivityChange change,
        string publicReason,
        CancellationToken cancellation
    )
    {
        var reason = ChangeReasons.Prepare(publicReason);
        var picture = change.Fields?.Picture ?? change.Profile?.Picture;
        var offering = change.Fields?.Offering ?? change.Profile?.Offering;
        var refusal = reason.Refusal ?? await CheckPictureAndOffering(command.By, picture, offering, cancellation);
        if (refusal is not null)
        {
            return refusal;
        }

        change = PreparedEdit.FillOmitted(change, Committed.Facts?.Profile);
        var (context, checks) = await LoadEditContext(command.By, change, cancellation);
        return new PreparedEdit(basedOn, change, reason.Value!, context, checks);
    }

    private async Task<Refusal?> CheckPictureAndOffering(
        Caller by,
        PictureId? picture,
        OfferingId? offering,
        CancellationToken cancellation
    )
    {
        var references = await CreateContextReader(by).LookUpPictureAndOffering(picture, offering, cancellation);
        return Activity.CheckPictureAndOfferingExist(references);
    }

    private async Task<(ActivityContext Context, OrganiserCommandChecks Checks)> LoadEditContext(
        Caller by,
        ActivityChange change,
        CancellationToken cancellation
    )
    {
        var partners = change.ProfileFrom(Committed.Facts?.Profile)?.Partners ?? [];
        OrganisationId[] namedIds = [.. change.Organisers ?? [], .. partners.Select(it => it.Id)];
        var checks = await LoadOrganiserCommandChecks(by, namedIds, cancellation);
        var context = await CreateContextReader(by).ReadForEdit(change, checks.Venues, cancellation);
        return (context, checks with { IsPlaceCorrection = change.IsPlaceCorrection });
    }

    private ActivityContextReader CreateContextReader(Caller by) => new(GrainFactory, Committed, by);

    private async Task<Outcome<ScheduleChangeResult>> PreviewConsequences(
        Activity before,
        Decision<ActivityEvent> decision,
        string reason,
        Caller by,
        CancellationToken cancellation
    )
    {
        if (decision.Refusal is not null)
        {
            return decision.Refusal;
        }

        var result = ScheduleChangeResults.Compare(Id, before, before.With(decision.Events), reason, by);
        var affected = await Messaging.ListAffectedParticipants(decision.Events, cancellation);
        return result with { IsDryRun = true, Affected = affected };
    }
}
