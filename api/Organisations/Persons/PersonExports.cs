using System.Globalization;
using NetworkBackend.Activities;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Keys;
using NetworkBackend.Persons;
using NetworkBackend.UnsavedTexts;

namespace NetworkBackend.Api.Persons;

/// <summary>An event caused by a person, or concerning them.</summary>
/// <param name="Position">The position in the event log.</param>
/// <param name="At">The time of the event.</param>
/// <param name="Type">The type of event, for example <c>update.published</c>.</param>
/// <param name="Of">The resource concerned.</param>
/// <param name="Person">The person who caused it; null for a machine client or the server itself.</param>
/// <param name="Organisation">The organisation for which they acted.</param>
/// <param name="Role">The role in which they acted.</param>
internal sealed record ActResponse(
    long Position,
    DateTimeOffset At,
    string Type,
    string Of,
    PersonId? Person,
    OrganisationId? Organisation,
    string Role
)
{
    public static ActResponse From(PersonAct act) =>
        new(act.Position, act.At, act.Type, act.Of, act.Person, act.Organisation, act.Role);
}

/// <summary>A registration for an activity.</summary>
internal sealed record PersonRegistrationResponse(
    ActivityId Activity,
    RegistrationId Registration,
    OrganisationId? Organisation
)
{
    public static PersonRegistrationResponse From(PersonRegistration registration) =>
        new(registration.Activity, registration.Registration, registration.Organisation);
}

/// <summary>A field of a form.</summary>
internal sealed record TypedFieldResponse(string Name, ImmutableArray<string> Values);

/// <summary>What a person typed into a form of the desk and has not saved.</summary>
/// <param name="Organisation">The organisation at whose desk it was; null for the installation.</param>
/// <param name="Page">The path of the page.</param>
/// <param name="At">The time of the last change.</param>
/// <param name="Fields">The fields of the form.</param>
internal sealed record UnsavedTextResponse(
    OrganisationId? Organisation,
    string Page,
    DateTimeOffset At,
    ImmutableArray<TypedFieldResponse> Fields
)
{
    public static UnsavedTextResponse From(UnsavedText text) =>
        new(
            text.Organisation,
            text.Page,
            text.At,
            [.. text.Fields.Select(field => new TypedFieldResponse(field.Name, field.Values))]
        );
}

/// <summary>An e-mail address for signing in at the desk.</summary>
/// <param name="Organisation">The organisation at which it signs the person in.</param>
/// <param name="Email">The address, in lower case.</param>
internal sealed record SignInAddressResponse(OrganisationId Organisation, string Email);

/// <summary>All data about a person (GDPR, article 15). Events are returned page by page.</summary>
internal sealed record PersonExportResponse(
    PersonResponse Person,
    ImmutableArray<KeyResponse> Keys,
    ImmutableArray<PersonRegistrationResponse> Registrations,
    ImmutableArray<ActResponse> Items,
    string? Next
) : IPaged, ISensitive
{
    /// <summary>Text of the desk that the person has not saved.</summary>
    public ImmutableArray<UnsavedTextResponse> UnsavedTexts { get; init; } = [];

    /// <summary>The person's stored sign-in addresses, including unconfirmed ones.</summary>
    public ImmutableArray<SignInAddressResponse> SignInAddresses { get; init; } = [];

    public static PersonExportResponse From(PersonExport export, Page page)
    {
        var acts = page.ToListResponse(
            export.Acts,
            act => act.Position.ToString(CultureInfo.InvariantCulture),
            ActResponse.From
        );
        return new(
            PersonResponse.From(export.Person),
            [.. export.Keys.Select(KeyResponse.From)],
            [.. export.Registrations.Select(PersonRegistrationResponse.From)],
            acts.Items,
            acts.Next
        )
        {
            UnsavedTexts = [.. export.Unsaved.Select(UnsavedTextResponse.From)],
            SignInAddresses =
            [
                .. export.SignInAddresses.Select(it => new SignInAddressResponse(it.Organisation, it.Address)),
            ],
        };
    }
}
