using NetworkBackend.Activities;
using NetworkBackend.Keys;
using NetworkBackend.Persons;
using NetworkBackend.UnsavedTexts;

namespace NetworkBackend.Requests;

/// <summary>A registration with its activity.</summary>
[GenerateSerializer, Immutable, Alias("registration-place")]
public sealed partial record RegistrationPlace(ActivityId Activity, RegistrationId Id);

/// <summary>
/// The ids under which data about one human being is stored. Each registration of a participant without an account has
/// an id of its own.
/// </summary>
/// <param name="Person">The person, if they have or had a role.</param>
[GenerateSerializer, Immutable, Alias("data-subject")]
public sealed partial record DataSubject(PersonId? Person, ImmutableArray<RegistrationPlace> Registrations);

/// <summary>Somebody who was found.</summary>
/// <param name="Email">An e-mail address.</param>
/// <param name="Phone">A telephone number, as it was typed.</param>
/// <param name="Subject">What is stored about them.</param>
[GenerateSerializer, Immutable, Alias("found-person")]
public sealed partial record FoundPerson(string Name, string? Email, string? Phone, DataSubject Subject);

/// <summary>The result of a search.</summary>
/// <param name="People">By name.</param>
/// <param name="HasMore">True if there are more than the result can have.</param>
[GenerateSerializer, Immutable, Alias("found-people")]
public sealed partial record FoundPeople(ImmutableArray<FoundPerson> People, bool HasMore)
{
    /// <summary>The texts that mention them; null for the installation, whose search covers no texts.</summary>
    [Id(0)]
    public FoundTexts? Texts { get; init; }
}

/// <summary>A registration with everything that organisers may see.</summary>
[GenerateSerializer, Immutable, Alias("stored-registration")]
public sealed partial record StoredRegistration(ActivityView Activity, RegistrationView Registration);

/// <summary>An e-mail address for notifications.</summary>
/// <param name="Organisation">Whose tasks the notifications are about.</param>
[GenerateSerializer, Immutable, Alias("notification-address")]
public sealed partial record NotificationAddress(OrganisationId Organisation, string Address)
{
    /// <summary>True if the address gets sign-in links instead.</summary>
    [Id(0)]
    public bool IsForSignIn { get; init; }
}

/// <summary>Everything that is stored about somebody and that the caller may see.</summary>
/// <param name="Person">Name, e-mail address and roles; null for somebody without an account.</param>
/// <param name="Keys">Their keys, sign-in links, sessions and passkeys, also the expired ones.</param>
/// <param name="Addresses">Their addresses for notifications.</param>
[GenerateSerializer, Immutable, Alias("stored-data")]
public sealed partial record StoredData(
    PersonView? Person,
    ImmutableArray<StoredRegistration> Registrations,
    ImmutableArray<KeyView> Keys,
    ImmutableArray<NotificationAddress> Addresses
)
{
    /// <summary>What they typed at the desk and have not saved.</summary>
    [Id(0)]
    public ImmutableArray<UnsavedText> Unsaved { get; init; } = [];
}
