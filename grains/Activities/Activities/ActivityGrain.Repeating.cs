using NetworkBackend.Activities.Seating;
using NetworkBackend.Callers;

namespace NetworkBackend.Activities;

/// <summary>
/// People who are unsure whether it worked, and sign up again. Anybody can type their name, so each sign-up counts like a new
/// one, and only organisers learn that two seem to be one person's.
/// </summary>
internal sealed partial class ActivityGrain
{
    /// <summary>The registration that somebody has who signs up now; null if they have none.</summary>
    private async Task<FirstRegistration?> FirstOf(RegistrationId made, RegistrantDetails details, CancellationToken cancellation)
    {
        var same = (await registrants.ReachedBy(Id, details, cancellation))
            .Where(it => it.Registration != made && Contact.IsSamePerson(it.Details!, details));
        return await FirstAmong(same.Select(it => it.Registration), Caller.Public, cancellation);
    }

    /// <summary>The registration with the seat, given those of one person; null if all have ended.</summary>
    private async Task<FirstRegistration?> FirstAmong(IEnumerable<RegistrationId> ofPerson, Caller by, CancellationToken cancellation) =>
        ofPerson.Select(Journal.Durable.State.Seats.First).FirstOrDefault(it => it is { State: not RegistrationState.Cancelled }) is { } first
            ? new(first.Id, ReadsParticipants(by) && !(await BeforeJoining(by, cancellation)).Contains(first.Id)) : null;

    /// <summary>A centre that joined later does not see what people wrote before.</summary>
    private static RegistrationView WithRepeats(RegistrationView first, ILookup<RegistrationId, RepeatedSignUp> repeats) =>
        first.IsFromBefore ? first : first with { Repeats = [.. repeats[first.Id]] };

    /// <summary>What people sent who signed up again, by their first registration. For organisers.</summary>
    private async Task<ILookup<RegistrationId, RepeatedSignUp>> Repeats(Caller by, IReadOnlyCollection<RegistrationId> of, CancellationToken cancellation)
    {
        var (seats, before) = (Journal.Durable.State.Seats, await BeforeJoining(by, cancellation));
        var again = of.SelectMany(seats.LaterSignUps).Where(it => !before.Contains(it.Id)).ToArray();
        var known = await registrants.Of([.. again.Select(it => it.Id)], cancellation);
        Registration First(Registration later) => seats.Find((later.RepeatOf ?? later.DuplicateOf)!.Value)!;
        return again.ToLookup(it => First(it).Id, it => Repeated(it, First(it), known.GetValueOrDefault(it.Id)?.Details));
    }

    private static RepeatedSignUp Repeated(Registration again, Registration first, RegistrantDetails? details)
    {
        var (hasEnded, hasFirstEnded) = (again.State == RegistrationState.Cancelled, first.State == RegistrationState.Cancelled);
        return new(again.Party, details?.Note, IsCancelled: hasEnded && !hasFirstEnded)
        {
            Answers = details?.Answers,
            LeftOver = again.RepeatOf is not null && hasFirstEnded && !hasEnded ? details : null,
            Registration = again.RepeatOf is null ? again.Id : null,
        };
    }
}
