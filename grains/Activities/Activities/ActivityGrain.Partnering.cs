using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using NetworkBackend.Activities.Seating;
using NetworkBackend.Callers;
using NetworkBackend.Outcomes;
using NetworkBackend.Updates;

namespace NetworkBackend.Activities;

/// <summary>
/// Partners that co-organise, such as a municipality, and keys that only write. They know the people whom they registered, and see what they sent. What the
/// person or the organisers wrote is between those two.
/// </summary>
internal sealed partial class ActivityGrain
{
    public async Task<Outcome<ImmutableArray<RegistrationView>>> VisibleRegistrations(
        Caller by, RegistrationState? state, RegistrationId? after, int limit, CancellationToken cancellation)
    {
        ForgetIfUnknown();
        var (of, durable) = (Journal.Durable.State, Journal.Durable);
        if (IsOrganiser(by) || !of.IsCoOrganiser(by) || of.HidesParticipants(by) is not null)
        {
            return await Registrations(by, state, after, limit, cancellation);
        }

        var own = (await registrants.Entered(Id, cancellation)).Where(it => registrants.IsBy(by, it)).ToDictionary(it => it.Registration);
        var last = after is { } id && of.Seats.Find(id) is { } there ? there.Order : 0;
        return own.Keys.Select(of.Seats.Find).OfType<Registration>().Where(it => it.Order > last && (state is null || it.State == state))
            .OrderBy(it => it.Order).Take(limit).Select(it => View(durable, it) with { Details = AsSent(own[it.Id]) }).ToImmutableArray();
    }

    private bool ReadsParticipants(Caller by) => ActivityViews.ReadsParticipants(by, Journal.Durable.State.Organisers);

    /// <summary>True if the caller is a partner that co-organises, and its organisation registered the person.</summary>
    private bool IsPartnerOf(Caller by, [NotNullWhen(true)] Registrant? who) =>
        who is not null && Journal.Durable.State.IsCoOrganiser(by) && registrants.IsBy(by, who);

    /// <summary>Those of the registrations that the scopes of the caller's key let it know of: all, or without the permission to read those it made.</summary>
    private async Task<ImmutableArray<RegistrationId>> WithinScopes(Caller by, IEnumerable<RegistrationId> ids, CancellationToken cancellation) =>
        by.MayReadRegistrations() ? [.. ids]
            : await registrants.EnteredBy(by, Journal.Stream, [.. ids.Select(Journal.Durable.State.Seats.Find).OfType<Registration>()], cancellation);

    /// <summary>A registration with nothing about the person but <paramref name="sent"/>.</summary>
    private static RegistrationView ForSender(Caller by, RegistrationView view, RegistrantDetails? sent) =>
        view with { Details = sent, Organisation = by.MayReadRegistrations() ? view.Organisation : null };

    /// <summary>The details that nobody has changed since the partner sent them.</summary>
    private RegistrantDetails? AsSent(Registrant who) => who.Details is not { } it ? null
        : who.Sent?.Unchanged(it, registrants.Sent(new(default, 1, null, null, null, it))) ?? new(null, null, null, null, it.ExternalId);

    /// <summary>The result of registering somebody by name. Organisers see the person's first registration, which has the seat.</summary>
    private async Task<Outcome<RegistrationView>> AsSeenBy(
        Caller by, NewRegistration sent, Outcome<RegistrationView> outcome, CancellationToken cancellation)
    {
        if (outcome.Value is not { } it)
        {
            return outcome;
        }

        if (!ReadsParticipants(by))
        {
            var known = it.Details is null ? null : outcome.Succeeded ? sent.Details
                : by.MayReadRegistrations() && await registrants.Of(it.Id, cancellation) is { } who ? AsSent(who) : null;
            return outcome with { Value = ForSender(by, it, known) };
        }

        return outcome.Succeeded && Journal.Durable.State.Seats.First(it.Id) is { State: not RegistrationState.Cancelled } first && first.Id != it.Id
            && !(await BeforeJoining(by, cancellation)).Contains(first.Id)
            ? outcome with
            {
                Value = WithRepeats(View(Journal.Durable, first, await registrants.Of(first.Id, cancellation)), await Repeats(by, [first.Id], cancellation))
                    with { WasThere = true },
            }
            : outcome;
    }
}
