namespace NetworkBackend.Activities.Participants;

/// <summary>Finds the offers of which no e-mail tells, and gives their views the deadline that applies.</summary>
/// <remarks>
/// Addresses are outside the event log, and can change. So an offer is recorded with the usual deadline, and extended
/// only when that has come, which is also when staff are reminded.
/// </remarks>
internal sealed class UnreachedOffers(ActivityRecorder activity, FollowUpRows rows, MailAvailability mail)
{
    private const int MaxIdsPerQuery = 500;

    /// <summary>The unreached offers with a number to call. Without one, waiting would only block the seat.</summary>
    public async Task<HashSet<RegistrationId>> FindWaitingForCall(
        IEnumerable<RegistrationId> ids,
        CancellationToken cancellation
    ) => await FindWithPhone(await FindUnreached(ids, cancellation), cancellation);

    public async Task<Outcome<RegistrationView>> MarkIfUnreached(
        Outcome<RegistrationView> outcome,
        CancellationToken cancellation
    )
    {
        if (outcome.Value is not { State: RegistrationState.Offered } view)
        {
            return outcome;
        }

        var marked = await MarkUnreached([view], cancellation);
        return outcome with { Value = marked[0] };
    }

    public async Task<Outcome<ImmutableArray<RegistrationView>>> MarkIfUnreached(
        Outcome<ImmutableArray<RegistrationView>> outcome,
        CancellationToken cancellation
    ) => outcome.Succeeded ? outcome with { Value = await MarkUnreached(outcome.Value, cancellation) } : outcome;

    private async Task<ImmutableArray<RegistrationView>> MarkUnreached(
        ImmutableArray<RegistrationView> views,
        CancellationToken cancellation
    )
    {
        var offers = views.Where(it => it.OfferExpires is not null).Select(it => it.Id);
        var unreached = await FindUnreached(offers, cancellation);
        var withPhone = await FindWithPhone(unreached, cancellation);
        return [.. views.Select(it => unreached.Contains(it.Id) ? AsUnreached(it, withPhone.Contains(it.Id)) : it)];
    }

    private RegistrationView AsUnreached(RegistrationView view, bool hasPhone)
    {
        if (!hasPhone)
        {
            return view with { IsOfferUnreached = true };
        }

        // The offer can have been answered during the query, and the view must still agree with itself.
        var offer = activity.State.Seats.FindRegistration(view.Id)! with { OfferUntil = view.OfferExpires };
        var deadline = activity.State.Waitlist.UnreachedOfferDeadline(offer);
        return view with
        {
            IsOfferUnreached = true,
            WaitsForCall = true,
            IsCallOverdue = deadline == offer.OfferUntil,
            OfferExpires = deadline,
        };
    }

    private async Task<HashSet<RegistrationId>> FindUnreached(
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

    /// <summary>The owner's staff see every participant's number.</summary>
    private async Task<HashSet<RegistrationId>> FindWithPhone(
        HashSet<RegistrationId> ids,
        CancellationToken cancellation
    )
    {
        HashSet<RegistrationId> withPhone = [];
        foreach (var chunk in ids.Chunk(MaxIdsPerQuery))
        {
            var phones = await rows.FindPhones(chunk, cancellation);
            withPhone.UnionWith(phones.Where(it => RegistrantDetailsEdits.IsUsablePhone(it.Phone)).Select(it => it.Id));
        }

        return withPhone;
    }
}
