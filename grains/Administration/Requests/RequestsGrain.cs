using NetworkBackend.Evaluations;
using NetworkBackend.Persons;
using NetworkBackend.Requests.Hits;

namespace NetworkBackend.Requests;

/// <summary>Finds, shows and erases a person's data on request, and records that for the audit log.</summary>
[GrainType("request")]
internal sealed class RequestsGrain(
    IJournal<RequestLog, RequestEvent> journal,
    StoredPeople people,
    TextFinder finder,
    HiddenNameEraser hiddenNames
) : EventSourcedGrain<RequestLog, RequestEvent>(journal), IRequestsGrain
{
    private const int MaxResults = 50;

    /// <summary>The organisation that was asked; null for the installation.</summary>
    private OrganisationId? AskedOrganisation =>
        OrganisationId.TryFrom(IdText, out var organisation) ? organisation : null;

    public async Task<Outcome<FoundPeople>> SearchPeople(Command command, string words, CancellationToken cancellation)
    {
        if (RequestLog.CheckIsLeaderOrOperator(command.By, AskedOrganisation) is { } refusal)
        {
            return refusal;
        }

        PersonSearchTerm search = new(words, needsFullName: AskedOrganisation is null);
        var entries = search.IsEmpty
            ? []
            : (await people.FindParticipants(AskedOrganisation, search, cancellation)).Concat(
                await people.FindColleagues(AskedOrganisation, search, cancellation)
            );
        List<FoundPerson> persons = [];
        foreach (
            var group in entries.GroupBy(SamePersonKeyOf).OrderBy(it => it.First().Name, StringComparer.CurrentCulture)
        )
        {
            // One more than fits, to know that there are more.
            if (
                persons.Count <= MaxResults
                && await FilterVisibleEntries(command.By, search, [.. group], cancellation) is { } person
            )
            {
                persons.Add(person);
            }
        }

        var texts = AskedOrganisation is { } organisation
            ? await finder.Find(command.By, organisation, words, cancellation)
            : null;
        FoundPeople result = new([.. persons.Take(MaxResults)], persons.Count > MaxResults) { Texts = texts };
        return await Execute(command, _ => new PeopleSearched(persons.Count), _ => result, cancellation);
    }

    public async Task<Outcome<StoredData>> DiscloseSubjectData(
        Command command,
        DataSubject subject,
        CancellationToken cancellation
    )
    {
        if (RequestLog.CheckIsLeaderOrOperator(command.By, AskedOrganisation) is { } refusal)
        {
            return refusal;
        }

        var data = await ReadStoredData(command.By, subject, cancellation);
        return await Execute(command, _ => new DataShown(data.Registrations.Length), _ => data, cancellation);
    }

    public async Task<Outcome<DataSubject>> EraseSubjectData(
        Command command,
        DataSubject subject,
        CancellationToken cancellation
    )
    {
        var refusal = RequestLog.CheckIsLeaderOrOperator(command.By, AskedOrganisation)
            ?? await CheckMayEraseLastLeader(command.By, subject.Person, cancellation);
        if (refusal is not null)
        {
            return refusal;
        }

        // Before her name is gone, so that a repeated request still knows it after a crash.
        await EraseNamesInHiddenAnswers(command, subject, cancellation);

        // The person first: that erases the registrations which they made with their account.
        RegistrationPlace[] registrations = [.. await RegistrationsToShow(subject, cancellation)];
        var isErased = subject.Person is not { } person || await Erase(command, person, cancellation);
        List<RegistrationPlace> left = [];
        foreach (var place in registrations)
        {
            var erased = await GrainFactory
                .Activity(place.Activity)
                .EraseParticipantDetails(CommandForStep(command, place.Id.Value), place.Id, cancellation);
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

        return await Execute(command, _ => new DataErased(registrations.Length - left.Count), _ => rest, cancellation);
    }

    public async Task<Refusal?> EraseNameInHiddenAnswers(Command command, string name, CancellationToken cancellation)
    {
        if (AskedOrganisation is not { } organisation || !command.By.MayLead(organisation))
        {
            return RequestRefusals.NotALeader;
        }

        if (!AnswerRedaction.IsFullName(name))
        {
            return RequestRefusals.NoFullName;
        }

        await hiddenNames.Erase(command, [organisation], [name], cancellation);
        return null;
    }

    /// <summary>For the installation: at the centres where the person has signed up or has a role.</summary>
    private async Task EraseNamesInHiddenAnswers(Command command, DataSubject subject, CancellationToken cancellation)
    {
        var data = await ReadStoredData(command.By, subject, cancellation);
        var names = data.Registrations.Select(it => it.Registration.Details?.Name).Append(data.Person?.Details?.Name);
        var owners = data.Registrations.Select(it => it.Activity.Owner);
        var employers = (data.Person?.Authorities ?? []).Select(it => it.Organisation);
        OrganisationId[] organisations = AskedOrganisation is { } asked ? [asked] : [.. owners, .. employers];
        await hiddenNames.Erase(command, organisations, names.OfType<string>(), cancellation);
    }

    private async Task<StoredData> ReadStoredData(Caller by, DataSubject subject, CancellationToken cancellation)
    {
        var person = subject.Person is { } id ? (await GrainFactory.Person(id).Get(by, cancellation)).Value : null;
        var registrations = await ReadRegistrations(by, await RegistrationsToShow(subject, cancellation), cancellation);
        if (person is not null && AskedOrganisation is { } ownOrganisation)
        {
            person = person with
            {
                Authorities = [.. person.Authorities.Where(it => it.Organisation == ownOrganisation)],
            };
        }

        return new(
            person,
            registrations,
            person is null ? [] : await people.KeysOf(person.Id, AskedOrganisation, cancellation),
            person is null ? [] : await people.AddressesOf(person.Id, AskedOrganisation, cancellation)
        )
        {
            Unsaved = person is null ? [] : await people.UnsavedTextsOf(person.Id, AskedOrganisation, cancellation),
        };
    }

    private async Task<Refusal?> CheckMayEraseLastLeader(Caller by, PersonId? person, CancellationToken cancellation)
    {
        var isLastLeader =
            person is { } id
            && AskedOrganisation is { } organisation
            && !by.IsOperator
            && await people.IsLastLeader(id, organisation, cancellation);
        return RequestLog.CheckMayEraseLastLeader(by, isLastLeader);
    }

    /// <summary>True if the person was erased. A colleague whom others know too stays, with their role.</summary>
    private async Task<bool> Erase(Command command, PersonId id, CancellationToken cancellation)
    {
        var person = GrainFactory.Person(id);
        if (!command.By.IsOperator && AskedOrganisation is { } organisation)
        {
            if (!await people.BelongsOnlyTo(id, organisation, cancellation))
            {
                return false;
            }

            await person.RevokeRole(CommandForStep(command, "role"), organisation, cancellation);
        }

        return (await person.Erase(CommandForStep(command, "person"), cancellation)).Succeeded;
    }

    /// <summary>
    /// An operator also sees what was not searched for: the registrations that a person made with their account.
    /// </summary>
    private async Task<IEnumerable<RegistrationPlace>> RegistrationsToShow(
        DataSubject subject,
        CancellationToken cancellation
    ) =>
        AskedOrganisation is null && subject.Person is { } person
            ? subject.Registrations.Union(await people.RegistrationsOf(person, cancellation))
            : subject.Registrations;

    private async Task<ImmutableArray<StoredRegistration>> ReadRegistrations(
        Caller by,
        IEnumerable<RegistrationPlace> places,
        CancellationToken cancellation
    )
    {
        List<StoredRegistration> registrations = [];
        foreach (var place in places)
        {
            var activity = await GrainFactory.Activity(place.Activity).Get(by, cancellation);
            var registration = await GrainFactory.Activity(place.Activity).GetRegistration(by, place.Id, cancellation);

            // Somebody who takes part may see a registration too, but without the details.
            if (activity.Succeeded && registration is { Succeeded: true, Value.Details: not null })
            {
                registrations.Add(new StoredRegistration(activity.Value, registration.Value));
            }
        }

        return [.. registrations.OrderByDescending(it => it.Activity.Starts)];
    }

    /// <summary>The part of a person's entries that the caller may see; null if there is none.</summary>
    private async Task<FoundPerson?> FilterVisibleEntries(
        Caller by,
        PersonSearchTerm search,
        ImmutableArray<PersonEntry> entries,
        CancellationToken cancellation
    )
    {
        var places = entries.Select(it => it.Registration).OfType<RegistrationPlace>();
        var visible = await ReadRegistrations(by, places, cancellation);
        var registrations = visible
            .Where(it =>
                it.Registration.Details is { } details && search.Matches(details.Name, details.Email, details.Phone)
            )
            .ToArray();
        var person = entries.FirstOrDefault(it => it.Registration is null)?.Person is { } id
            ? (await GrainFactory.Person(id).Get(by, cancellation)).Value
            : null;
        var knownDetails = registrations.FirstOrDefault()?.Registration.Details;
        var name = person?.Details?.Name ?? knownDetails?.Name;
        if (name is null)
        {
            return null;
        }

        var matches = registrations.Select(it => new RegistrationPlace(it.Activity.Id, it.Registration.Id));
        return new(
            name,
            person?.Details?.Email ?? knownDetails?.Email,
            knownDetails?.Phone,
            new DataSubject(person?.Id, [.. matches])
        );
    }

    /// <summary>
    /// Entries of one human being: with the same account, or with the same name and contact. People of one household
    /// can share an address, and entries without any contact can be of two people with the same name.
    /// </summary>
    private static string SamePersonKeyOf(PersonEntry entry)
    {
        if (entry.Person?.Value is { } account)
        {
            return account;
        }

        var contact = entry switch
        {
            { Email: { } email } => email.ToLowerInvariant(),
            { Phone: { } phone } => string.Join(' ', PersonSearchTerm.PhoneNumbersIn(phone)),
            _ => entry.Registration?.Id.Value,
        };
        return $"{PersonSearchTerm.NormaliseName(entry.Name ?? "")}\n{contact}";
    }

    private static Command CommandForStep(Command command, string step) => command with { Id = $"{command.Id}:{step}" };
}
