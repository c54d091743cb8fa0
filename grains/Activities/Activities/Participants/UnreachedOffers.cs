namespace NetworkBackend.Activities.Participants;

/// <summary>Finds the offers of which no e-mail tells, and gives their views the deadline that applies.</summary>
/// <remarks>
/// Addresses are outside the event log, and can change. So an offer is recorded with the usual deadline, and extended
/// only when that has come, which is also when staff are reminded.
/// </remarks>
internal sealed class UnreachedOffers(ActivityRecorder activity, FollowUpRows rows, MailAvailability mail)
{
    private const int MaxIdsPerQuery = 500;

    public async Task<HashSet<RegistrationId>> FindAmong(
        IEnumerable<RegistrationId> ids,
        CancellationToken cancellation
    )
    {
        var seats = activity.State.Seats;
        var offered = ids.Where(it => seats.FindRegistration(it)?.State == RegistrationState.Offered);
        if (!mail.HasMailServer)
        {
            return [.. offered];
        }

        HashSet<RegistrationId> unreached = [];
        foreach (var chunk in offered.Chunk(MaxIdsPerQuery))
        {
            unreached.UnionWith(await rows.FindUnreachable(chunk, cancellation));
        }

        return unreached;
    }

    public async Task<Outcome<RegistrationView>> MarkIfUnreached(
        Outcome<RegistrationView> outcome,
        CancellationToken cancellation
    )
    {
        if (outcome.Value is not { State: RegistrationState.Offered } view)
        {
            return outcome;
        }

        var unreached = await FindAmong([view.Id], cancellation);
        return outcome with { Value = MarkIfUnreached(view, unreached) };
    }

    public async Task<Outcome<ImmutableArray<RegistrationView>>> MarkIfUnreached(
        Outcome<ImmutableArray<RegistrationView>> outcome,
        CancellationToken cancellation
    )
    {
        if (!outcome.Succeeded)
        {
            return outcome;
        }

        var unreached = await FindAmong(outcome.Value.Select(it => it.Id), cancellation);
        return outcome with { Value = [.. outcome.Value.Select(it => MarkIfUnreached(it, unreached))] };
    }

    private RegistrationView MarkIfUnreached(RegistrationView view, HashSet<RegistrationId> unreached)
    {
        if (view.OfferExpires is null || !unreached.Contains(view.Id))
        {
            return view;
        }

        // The offer can have been answered during the query, and the view must still agree with itself.
        var offer = activity.State.Seats.FindRegistration(view.Id)! with { OfferUntil = view.OfferExpires };
        var deadline = activity.State.UnreachedOfferDeadline(offer);
        return view with
        {
            IsOfferUnreached = true,
            IsCallOverdue = offer.IsFromForm && deadline == offer.OfferUntil,
            OfferExpires = deadline,
        };
    }
}
