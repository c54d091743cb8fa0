using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Persons;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Requests;

[GrainType("request")]
internal sealed class RequestsGrain(IJournal<RequestLog, RequestEvent> journal, StoredPeople people)
    : EventSourcedGrain<RequestLog, RequestEvent>(journal),
        IRequestsGrain
{
    private const int Most = 50;

    /// <summary>The organisation that was asked; null for the installation.</summary>
    private OrganisationId? Asked => OrganisationId.TryFrom(IdText, out var organisation) ? organisation : null;

    public async Task<Outcome<FoundPeople>> Find(Command command, string words, CancellationToken cancellation)
    {
        if (Refused(command.By) is { } refusal)
        {
            return refusal;
        }

        SearchedPerson search = new(words, needsFullName: Asked is null);
        var entries = search.IsEmpty
            ? []
            : (await people.Participants(Asked, search, cancellation)).Concat(
                await people.Colleagues(Asked, search, cancellation)
            );
        List<FoundPerson> found = [];
        foreach (var group in entries.GroupBy(IdentityOf).OrderBy(it => it.First().Name, StringComparer.CurrentCulture))
        {
            // One more than fits, to know that there are more.
            if (found.Count <= Most && await Visible(command.By, search, [.. group], cancellation) is { } person)
            {
                found.Add(person);
            }
        }

        var outcome = await Record(command, _ => new PeopleSearched(found.Count), AppendExtras.None, cancellation);
        return outcome.Select(_ => new FoundPeople([.. found.Take(Most)], found.Count > Most));
    }

    public async Task<Outcome<StoredData>> Show(Command command, DataSubject subject, CancellationToken cancellation)
    {
        if (Refused(command.By) is { } refusal)
        {
            return refusal;
        }

        var person = subject.Person is { } id
            ? (await GrainFactory.Person(id).Get(command.By, cancellation)).Value
            : null;
        var registrations = await Registrations(command.By, await Complete(subject, cancellation), cancellation);
        StoredData data = new(
            person is not null && Asked is { } own
                ? person with
                {
                    Authorities = [.. person.Authorities.Where(it => it.Organisation == own)],
                }
                : person,
            registrations,
            person is null ? [] : await people.Keys(person.Id, Asked, cancellation),
            person is null ? [] : await people.Addresses(person.Id, Asked, cancellation)
        )
        {
            Unsaved = person is null ? [] : await people.UnsavedTexts(person.Id, Asked, cancellation),
        };
        var outcome = await Record(command, _ => new DataShown(registrations.Length), AppendExtras.None, cancellation);
        return outcome.Select(_ => data);
    }

    public async Task<Outcome<DataSubject>> Erase(Command command, DataSubject subject, CancellationToken cancellation)
    {
        if ((Refused(command.By) ?? await RefusedForLeader(command.By, subject.Person, cancellation)) is { } refusal)
        {
            return refusal;
        }

        // The person first: that erases the registrations which they made with their account.
        RegistrationPlace[] registrations = [.. await Complete(subject, cancellation)];
        var isErased = subject.Person is not { } person || await Erase(command, person, cancellation);
        List<RegistrationPlace> left = [];
        foreach (var place in registrations)
        {
            var erased = await GrainFactory
                .Activity(place.Activity)
                .EraseEntry(Step(command, place.Id.Value), place.Id, cancellation);
            if (!erased.Succeeded)
            {
                left.Add(place);
            }
        }

        DataSubject rest = new(isErased ? null : subject.Person, [.. left]);
        if (rest.Person == subject.Person && left.Count == registrations.Length)
        {
            return rest; // nothing was erased, and the audit log must not say so
        }

        var outcome = await Record(
            command,
            _ => new DataErased(registrations.Length - left.Count),
            AppendExtras.None,
            cancellation
        );
        return outcome.Select(_ => rest);
    }

    private Refusal? Refused(Caller by) =>
        (Asked is { } organisation ? by.MayLead(organisation) : by.IsOperator) ? null : RequestRefusals.NotALeader;

    private async Task<Refusal?> RefusedForLeader(Caller by, PersonId? person, CancellationToken cancellation) =>
        person is { } id
        && Asked is { } organisation
        && !by.IsOperator
        && await people.IsLastLeader(id, organisation, cancellation)
            ? RequestRefusals.LastLeader
            : null;

    /// <summary>True if the person was erased. A colleague whom others know too stays, with their role.</summary>
    private async Task<bool> Erase(Command command, PersonId id, CancellationToken cancellation)
    {
        var person = GrainFactory.Person(id);
        if (!command.By.IsOperator && Asked is { } organisation)
        {
            if (!await people.IsOnlyOf(id, organisation, cancellation))
            {
                return false;
            }

            await person.Revoke(Step(command, "role"), organisation, cancellation);
        }

        return (await person.Erase(Step(command, "person"), cancellation)).Succeeded;
    }

    /// <summary>An operator also sees what was not searched for: the registrations that a person made with their account.</summary>
    private async Task<IEnumerable<RegistrationPlace>> Complete(DataSubject subject, CancellationToken cancellation) =>
        Asked is null && subject.Person is { } person
            ? subject.Registrations.Union(await people.Registrations(person, cancellation))
            : subject.Registrations;

    private async Task<ImmutableArray<StoredRegistration>> Registrations(
        Caller by,
        IEnumerable<RegistrationPlace> places,
        CancellationToken cancellation
    )
    {
        List<StoredRegistration> found = [];
        foreach (var place in places)
        {
            var activity = await GrainFactory.Activity(place.Activity).Get(by, cancellation);
            var registration = await GrainFactory.Activity(place.Activity).Registration(by, place.Id, cancellation);

            // Somebody who takes part may see a registration too, but without the details.
            if (activity.Succeeded && registration is { Succeeded: true, Value.Details: not null })
            {
                found.Add(new(activity.Value, registration.Value));
            }
        }

        return [.. found.OrderByDescending(it => it.Activity.Starts)];
    }

    /// <summary>What of somebody the caller may see; null for nothing.</summary>
    private async Task<FoundPerson?> Visible(
        Caller by,
        SearchedPerson search,
        ImmutableArray<PersonEntry> entries,
        CancellationToken cancellation
    )
    {
        var registrations = (
            await Registrations(by, entries.Select(it => it.Registration).OfType<RegistrationPlace>(), cancellation)
        )
            .Where(it =>
                it.Registration.Details is { } details && search.Fits(details.Name, details.Email, details.Phone)
            )
            .ToArray();
        var person = entries.FirstOrDefault(it => it.Registration is null)?.Person is { } id
            ? (await GrainFactory.Person(id).Get(by, cancellation)).Value
            : null;
        var known = registrations.FirstOrDefault()?.Registration.Details;
        return (person?.Details?.Name ?? known?.Name) is not { } name
            ? null
            : new(
                name,
                person?.Details?.Email ?? known?.Email,
                known?.Phone,
                new(
                    person?.Id,
                    [.. registrations.Select(it => new RegistrationPlace(it.Activity.Id, it.Registration.Id))]
                )
            );
    }

    /// <summary>
    /// Entries of one human being: with the same account, or with the same name and contact. People of one household can share an address, and entries without
    /// any contact can be of two people with the same name.
    /// </summary>
    private static string IdentityOf(PersonEntry entry) =>
        entry.Person?.Value
        ?? $"{SearchedPerson.Folded(entry.Name ?? "")}\n{(entry.Email?.ToLowerInvariant() ?? (entry.Phone is { } phone ? string.Join(' ', SearchedPerson.NumbersIn(phone)) : entry.Registration?.Id.Value))}";

    private static Command Step(Command command, string step) => command with { Id = $"{command.Id}:{step}" };
}
