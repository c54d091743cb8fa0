using System.ComponentModel.DataAnnotations;
using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Serialization;
using NetworkBackend.Activities;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Api.Persons;
using NetworkBackend.Notifications;
using NetworkBackend.Persons;
using NetworkBackend.Web.SignUps;

namespace NetworkBackend.Api.Activities;

/// <summary>
/// A new registration. People register themselves; organisers can also register a person with an account here, or
/// anybody else by name.
/// </summary>
internal sealed record RegistrationRequest
{
    public static Problem PersonOrNameRequired { get; } =
        new(
            422,
            "registration.person_or_name",
            "Send `person` for somebody who is registered here, or `name` for anybody else, but not both."
        );

    public static Problem NameRequired => Explanations.ProblemForCode("registration.no_name");

    /// <summary>How the person attends. Required only if the activity is <c>hybrid</c>.</summary>
    public AttendanceMode? Mode { get; init; }

    /// <summary>The number of people, including the registrant.</summary>
    [Range(1, 100)]
    public int Party { get; init; } = 1;

    /// <summary>
    /// The organisation that the participants come from, for statistics. Defaults to the API key's organisation, or to
    /// none if <c>name</c> is given.
    /// </summary>
    public OrganisationId? Organisation { get; init; }

    /// <summary>The centre whose share of seats the registration uses.</summary>
    public OrganisationId? ShareOf { get; init; }

    /// <summary>The person to register, for organisers. Omit it to register yourself, or somebody by name.</summary>
    public PersonId? Person { get; init; }

    /// <summary>
    /// The name of a participant without an API key, for organisers. It is erased after the number of days in the
    /// activity's rules (<c>retentionDays</c>).
    /// </summary>
    [StringLength(RegistrantDetailsLimits.Name)]
    public string? Name { get; init; }

    /// <summary>
    /// The participant's e-mail address. Empty for none. Forms such as <c>Kari &lt;kari@senteret.example&gt;</c> are
    /// accepted too.
    /// </summary>
    [StringLength(RegistrantDetailsLimits.Email)]
    public string? Email
    {
        get;
        init => field = CleanEmailIfValid(value);
    }

    /// <summary>The participant's telephone number. Empty for none.</summary>
    [StringLength(RegistrantDetailsLimits.Phone)]
    public string? Phone { get; init; }

    /// <summary>
    /// A note for the organisers, for example that the participant uses a wheelchair. Empty for none.
    /// </summary>
    [StringLength(RegistrantDetailsLimits.Note)]
    public string? Note { get; init; }

    /// <summary>Allergies and diet. Empty for no answer.</summary>
    [StringLength(SignUpAnswersLimits.Food)]
    public string? Food { get; init; }

    /// <summary>Whether the participant needs a bed.</summary>
    public bool? Overnight { get; init; }

    /// <summary>What help the participant needs to get there. Empty for no answer.</summary>
    [StringLength(SignUpAnswersLimits.Transport)]
    public string? Transport { get; init; }

    /// <summary>
    /// Your own id for the person, for example a member number: one that always means the same person, never a row
    /// number. Sending it again with the same name corrects what you changed since, and returns 200. With somebody
    /// else's name it is refused (409). Partners have to send it.
    /// </summary>
    [StringLength(RegistrantDetailsLimits.ExternalId, MinimumLength = 1)]
    public string? ExternalId { get; init; }

    /// <summary>
    /// True to register a participant with an <c>externalId</c> who cancelled before. Without it they stay cancelled.
    /// Send it once, not in a list that you send again.
    /// </summary>
    public bool Again { get; init; }

    /// <summary>
    /// True for somebody else than a registered person with the same name and contact, after
    /// <c>registration.other_id</c>.
    /// </summary>
    public bool Namesake { get; init; }

    /// <summary>
    /// An address without what came along when it was pasted. One that would be refused then stays as it was sent.
    /// </summary>
    public static string? CleanEmailIfValid(string? email)
    {
        var cleaned = email is null ? null : EmailAddress.Clean(email);
        return PersonRequest.IsInvalidEmail(cleaned) ? email : cleaned;
    }

    /// <summary>The validation error; null if the request is valid.</summary>
    public Problem? Validate()
    {
        if (string.IsNullOrEmpty(Name))
        {
            var firstText = Name ?? Email ?? Phone ?? Note ?? Food ?? Transport ?? ExternalId;
            var hasDetails = firstText is not null || Overnight is not null;
            return hasDetails ? NameRequired : null;
        }

        if (Person is not null)
        {
            return PersonOrNameRequired;
        }

        if (Email is { Length: > 0 } && PersonRequest.IsInvalidEmail(Email))
        {
            return PersonRequest.InvalidEmail;
        }

        return DamagedSpreadsheetCells.CheckForSpreadsheetDamage(ToRegistration().Details!);
    }

    /// <summary>One registration of a list, or its error. The list itself is not validated beyond its length.</summary>
    public static (RegistrationRequest? Row, string? ExternalId, Problem? Problem) ParseListItem(JsonElement sent)
    {
        // As a request of its own, this would register the caller.
        if (sent.ValueKind == JsonValueKind.Object && sent.GetPropertyCount() == 0)
        {
            return (null, null, GatewayProblems.Shape with { Detail = EmptyRow });
        }

        var read = ParseAndValidateRow(sent);
        if (read.Problem is { } problem && IsEmptyRow(sent))
        {
            return read with { Problem = problem with { Detail = EmptyRow, Errors = null } };
        }

        return read;
    }

    private const string EmptyRow = "This row is empty. Leave it out.";

    /// <summary>The columns of a spreadsheet with texts.</summary>
    private static readonly string[] cells = ["name", "email", "phone", "note", "food", "transport", "externalId"];

    /// <summary>True if a spreadsheet has nothing in the row. The other fields can be the same in all rows.</summary>
    private static bool IsEmptyRow(JsonElement sent) =>
        sent.ValueKind == JsonValueKind.Object
        && cells.Any(it => sent.TryGetProperty(it, out _))
        && cells.All(name =>
            !sent.TryGetProperty(name, out var cell)
            || cell.ValueKind == JsonValueKind.Null
            || (cell.ValueKind == JsonValueKind.String && string.IsNullOrWhiteSpace(cell.GetString()))
        );

    private static (RegistrationRequest? Row, string? ExternalId, Problem? Problem) ParseAndValidateRow(
        JsonElement sent
    )
    {
        if (BodyValidator.Validate(sent, typeof(RegistrationRequest)) is { } problem)
        {
            var isKnown =
                sent.ValueKind == JsonValueKind.Object
                && problem.Errors is { Count: < BodyValidator.MaxErrors } all
                && !all.ContainsKey("$.externalId");
            return (null, isKnown && sent.TryGetProperty("externalId", out var id) ? id.GetString() : null, problem);
        }

        var row = sent.Deserialize<RegistrationRequest>(Json.Options)!;
        return row.Validate() is { } rowProblem ? (null, row.ExternalId, rowProblem) : (row, row.ExternalId, null);
    }

    public NewRegistration ToRegistration() =>
        new(Mode.GetValueOrDefault(), Party, ShareOf, Organisation, Person)
        {
            Details = Name is null
                ? null
                : new(Name, Email, Phone, Note, ExternalId) { Answers = new(Food, Overnight, Transport) },
            IsModeOmitted = Mode is null,
            Again = Again,
            IsNamesake = Namesake,
        };

    /// <summary>Omits personal data, so that it never ends up in logs.</summary>
    public override string ToString() => nameof(RegistrationRequest);
}

/// <summary>Several registrations, for example from a spreadsheet.</summary>
internal sealed record RegistrationListRequest
{
    /// <summary>
    /// The registrations, processed in this order. One with an error is refused, and the others are registered.
    /// </summary>
    [MinLength(1), MaxLength(100), ItemsLike(typeof(RegistrationRequest))]
    public required ImmutableArray<JsonElement> Registrations { get; init; }
}

/// <summary>
/// A correction to a registration that an organiser entered by name. Omitted fields stay the same, and empty strings
/// clear a field.
/// </summary>
[FixedField("state", "use POST …/cancel, …/accept or …/attend")]
[FixedField("mode", "use POST …/choose")]
[FixedField("days", "use POST …/attend")]
[FixedField("organisation", "use POST …/cancel, and register the person again")]
[FixedField("shareOf", "use POST …/cancel, and register the person again")]
[FixedField("person", "use POST …/cancel, and register the person again")]
[FixedField("externalId", "use POST …/cancel, and register the person again")]
[FixedField("again", "use POST …/registrations")]
[FixedField("namesake", "use POST …/registrations")]
internal sealed record RegistrationPatch : IMergePatch
{
    [StringLength(RegistrantDetailsLimits.Name, MinimumLength = 1)]
    public string? Name { get; init; }

    [StringLength(RegistrantDetailsLimits.Email)]
    public string? Email
    {
        get;
        init => field = RegistrationRequest.CleanEmailIfValid(value);
    }

    [StringLength(RegistrantDetailsLimits.Phone)]
    public string? Phone { get; init; }

    [StringLength(RegistrantDetailsLimits.Note)]
    public string? Note { get; init; }

    [StringLength(SignUpAnswersLimits.Food)]
    public string? Food { get; init; }

    public bool? Overnight { get; init; }

    [StringLength(SignUpAnswersLimits.Transport)]
    public string? Transport { get; init; }

    /// <summary>
    /// The number of people, including the registrant. If there are too few free seats, nothing is corrected.
    /// </summary>
    [Range(1, 100)]
    public int? Party { get; init; }

    public RegistrantDetails ToDetails() =>
        new(Name, Email, Phone, Note, null) { Answers = new(Food, Overnight, Transport) };

    /// <summary>Omits personal data, so that it never ends up in logs.</summary>
    public override string ToString() => nameof(RegistrationPatch);
}

/// <summary>The chosen mode of attendance.</summary>
internal sealed record ChoiceRequest
{
    public required AttendanceMode Mode { get; init; }
}

/// <summary>A registration. Visible to the registrant and to organisers.</summary>
/// <param name="Id">The registration's id. It does not identify the person.</param>
/// <param name="State">
/// <c>registered</c> has its seats, and <c>waitlisted</c> waits for them. For <c>offered</c>, seats are held until the
/// offer is accepted or expires.
/// </param>
/// <param name="Mode"><c>physical</c> for on site, <c>digital</c> for online.</param>
/// <param name="Party">The number of people.</param>
/// <param name="ShareOf">The centre whose share of seats it uses.</param>
/// <param name="Place">The position on the waiting list, starting at 1; null if it does not wait.</param>
/// <param name="OfferExpires">When the offer of seats expires; null if there is none.</param>
/// <param name="ChooseUntil">
/// Until when the registrant has to choose again, after a format or schedule change; null if they need not.
/// </param>
/// <param name="Cause">The cause of the last change of state.</param>
/// <param name="Person">The registrant's id. Returned to organisers only, until it is erased.</param>
/// <param name="Organisation">
/// The organisation that the participants come from. Returned to organisers only, until it is erased.
/// </param>
/// <param name="Name">
/// The participant's name. This and the following personal data are returned to organisers only, until they are erased.
/// Partners, and keys without the scope <c>registrations.read</c>, get only what they sent.
/// </param>
/// <param name="Email">The participant's e-mail address.</param>
/// <param name="Phone">The participant's telephone number.</param>
/// <param name="Note">A note for the organisers.</param>
/// <param name="Food">Allergies and diet.</param>
/// <param name="Overnight">Whether the participant needs a bed.</param>
/// <param name="Transport">What help the participant needs to get there.</param>
/// <param name="ExternalId">The participant's id in the system of the organisation that registered them.</param>
/// <param name="MeetingUrl">The URL of the online meeting. Returned for digital participants with a seat.</param>
/// <param name="DetailsUntil">When the name and contact details are erased; null if they are.</param>
/// <param name="SignedUpAgain">
/// Later sign-ups that seem to be the same person's. Contact them before you cancel any. Returned to organisers only,
/// the oldest first.
/// </param>
/// <param name="PrivateLink">
/// The path of a page where the participant sees the seat, answers, signs off and erases without a key. It shows no
/// details, unless they registered with their own key. Only in the response to the request that made it: a
/// registration, a changed address or number, or a replacement. Give it to nobody else.
/// </param>
/// <param name="Days">The days on which the participant was there, of an activity over several.</param>
/// <param name="ActivityState">
/// The state of the activity. A registration keeps its own <c>state</c> when that is cancelled or postponed.
/// </param>
/// <param name="Erased">True if the participant is erased; otherwise absent. Delete your copy of the row.</param>
internal sealed record RegistrationResponse(
    RegistrationId Id,
    RegistrationState State,
    AttendanceMode Mode,
    int Party,
    OrganisationId? ShareOf,
    int? Place,
    DateTimeOffset? OfferExpires,
    DateTimeOffset? ChooseUntil,
    SeatCause Cause,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] PersonId? Person,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] OrganisationId? Organisation,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Name,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Email,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Phone,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Note,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Food,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] bool? Overnight,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Transport,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? ExternalId,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? MeetingUrl,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] DateTimeOffset? DetailsUntil,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        ImmutableArray<SignedUpAgainResponse>? SignedUpAgain,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? PrivateLink,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] ImmutableArray<DateOnly>? Days,
    ActivityState ActivityState,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] bool? Erased
) : IHasEntityTag, ISensitive
{
    [JsonIgnore]
    public EntityTag Tag { get; private init; }

    public static RegistrationResponse From(RegistrationView registration) => From(registration, null);

    /// <summary>201 if the request registered the participant, and 200 if they were registered before.</summary>
    public static int HttpStatusOf(RegistrationView registration) =>
        registration.WasThere ? StatusCodes.Status200OK : StatusCodes.Status201Created;

    /// <param name="activity">The activity, in responses that can have a new private link.</param>
    public static RegistrationResponse From(RegistrationView registration, ActivityId? activity) =>
        new(
            Id: registration.Id,
            State: registration.State,
            Mode: registration.Mode,
            Party: registration.Party,
            ShareOf: registration.ShareOf,
            Place: registration.Place,
            OfferExpires: registration.OfferExpires,
            ChooseUntil: registration.ChooseUntil,
            Cause: registration.Cause,
            Person: registration.Person,
            Organisation: registration.Organisation,
            Name: registration.Details?.Name,
            Email: registration.Details?.Email,
            Phone: registration.Details?.Phone,
            Note: registration.Details?.Note,
            Food: registration.Details?.Answers?.Food,
            Overnight: registration.Details?.Answers?.Overnight,
            Transport: registration.Details?.Answers?.Transport,
            ExternalId: registration.Details?.ExternalId,
            MeetingUrl: registration.Meeting,
            DetailsUntil: registration.DetailsUntil,
            SignedUpAgain: registration.Repeats.IsDefaultOrEmpty
                ? null
                : [.. registration.Repeats.Select(SignedUpAgainResponse.From)],
            PrivateLink: activity is { } id && registration.PrivateCode is { } code
                ? SignUpPaths.OwnRegistration(id, code).Path
                : null,
            Days: registration.Days.IsDefaultOrEmpty ? null : registration.Days,
            ActivityState: registration.ActivityState,
            Erased: registration.IsErased ? true : null
        )
        {
            Tag = EntityTag.Of(registration.Version, EntityTagVariantOf(registration)),
        };

    private static string? EntityTagVariantOf(RegistrationView registration) =>
        registration switch
        {
            { Details: { } details } => $"full.{DigestOfPersonalDetails(details, registration.Repeats)}",
            { Person: not null } => "full",
            { IsErased: true } => "erased",
            _ => null,
        };

    /// <summary>Omits personal data, so that it never ends up in logs.</summary>
    public override string ToString() => $"RegistrationResponse {{ Id = {Id} }}";

    /// <summary>
    /// The ETag includes a digest of the personal data, because corrections do not change the activity's version.
    /// </summary>
    private static string DigestOfPersonalDetails(RegistrantDetails details, ImmutableArray<RepeatedSignUp> repeats) =>
        Convert.ToHexStringLower(
            SHA256.HashData(
                JsonSerializer.SerializeToUtf8Bytes(
                    (string?[])
                        [
                            details.Name,
                            details.Email,
                            details.Phone,
                            details.Note,
                            details.ExternalId,
                            .. DigestFieldsOfAnswers(details.Answers),
                            .. repeats.IsDefault ? [] : repeats.SelectMany(DigestFieldsOfRepeat),
                        ]
                )
            )
        )[..12];

    private static IEnumerable<string?> DigestFieldsOfRepeat(RepeatedSignUp signUp) =>
        [
            signUp.Note,
            .. DigestFieldsOfAnswers(signUp.Answers),
            .. signUp.LeftOver is { } details ? new[] { details.Name, details.Email, details.Phone } : [],
        ];

    private static IEnumerable<string?> DigestFieldsOfAnswers(SignUpAnswers? answers) =>
        [answers?.Food, answers?.Overnight?.ToString(), answers?.Transport];
}

/// <summary>What somebody sent who signed up again.</summary>
/// <param name="Party">The number of people.</param>
/// <param name="Note">The note for the organisers; null for none, and after they cancelled.</param>
/// <param name="Cancelled">True if they cancelled there, and not the first registration. They may not come.</param>
/// <param name="Food">Allergies and diet.</param>
/// <param name="Overnight">Whether the participant needs a bed.</param>
/// <param name="Transport">What help the participant needs to get there.</param>
/// <param name="LeftOver">
/// The person who was named. Only an old repeat without a seat has it, after the first registration has ended.
/// </param>
/// <param name="Registration">
/// Its id, if it has seats of its own or waits. Null for a repeat in an organiser's list, which has neither.
/// </param>
internal sealed record SignedUpAgainResponse(
    int Party,
    string? Note,
    bool Cancelled,
    string? Food,
    bool? Overnight,
    string? Transport,
    LeftOverResponse? LeftOver,
    RegistrationId? Registration
)
{
    public static SignedUpAgainResponse From(RepeatedSignUp signUp) =>
        new(
            signUp.Party,
            signUp.Note,
            signUp.IsCancelled,
            signUp.Answers?.Food,
            signUp.Answers?.Overnight,
            signUp.Answers?.Transport,
            signUp.LeftOver is { } details ? new(details.Name, details.Email, details.Phone) : null,
            signUp.Registration
        );

    /// <summary>Omits personal data, so that it never ends up in logs.</summary>
    public override string ToString() => nameof(SignedUpAgainResponse);
}

/// <summary>What was typed in a repeated sign-up that has outlasted the first one.</summary>
/// <param name="Email">The e-mail address.</param>
/// <param name="Phone">The telephone number.</param>
internal sealed record LeftOverResponse(string? Name, string? Email, string? Phone)
{
    /// <summary>Omits personal data, so that it never ends up in logs.</summary>
    public override string ToString() => nameof(LeftOverResponse);
}

/// <summary>The result for each registration, in the order of the request.</summary>
internal sealed record RegistrationListResponse(ImmutableArray<RegistrationResult> Items) : ISensitive;

/// <summary>The result for one registration.</summary>
/// <param name="Status">
/// The HTTP status that a single request would have returned: 201 if it was registered, 200 if it was registered
/// before, and an error status if it was refused.
/// </param>
/// <param name="ExternalId">The external id in the request.</param>
/// <param name="Registration">
/// The registration. If it was refused, the one that stands in the way; null if there is none.
/// </param>
/// <param name="Code">The problem code of the refusal; null if it succeeded.</param>
/// <param name="Detail">A description of the refusal; null if it succeeded.</param>
internal sealed record RegistrationResult(
    int Status,
    string? ExternalId,
    RegistrationResponse? Registration,
    string? Code,
    string? Detail
)
{
    public static RegistrationResult Of(string? externalId, Outcome<RegistrationView> outcome, ActivityId activity)
    {
        if (!outcome.Succeeded)
        {
            var refused = Of(externalId, outcome.Refusal.ToProblem());
            var conflicting = outcome.Value is { } existing ? RegistrationResponse.From(existing) : null;
            return refused with { Registration = conflicting };
        }

        return new(
            RegistrationResponse.HttpStatusOf(outcome.Value),
            externalId,
            RegistrationResponse.From(outcome.Value, activity),
            Code: null,
            Detail: null
        );
    }

    public static RegistrationResult Of(string? externalId, Problem problem)
    {
        var fieldErrors = problem.Errors?.Select(it =>
            $"`{it.Key.TrimStart('$', '.')}` {string.Join(", ", it.Value)}."
        );
        var detail = fieldErrors is null ? problem.Detail : string.Join(' ', fieldErrors);
        return new(problem.Status, externalId, Registration: null, problem.Code, detail);
    }

    /// <summary>Omits personal data, so that it never ends up in logs.</summary>
    public override string ToString() => $"RegistrationResult {{ Status = {Status} }}";
}

/// <summary>The number of participants from each organisation. Counts people, not registrations.</summary>
internal sealed record OriginsResponse(ImmutableArray<OriginResponse> Items) : ISensitive;

/// <summary>The number of participants from one organisation.</summary>
/// <param name="Organisation">The organisation; null for participants without one.</param>
/// <param name="Seated">The number with a seat.</param>
/// <param name="Waiting">The number on the waiting list or with an open offer.</param>
/// <param name="Attended">The number with recorded attendance.</param>
internal sealed record OriginResponse(OrganisationId? Organisation, int Seated, int Waiting, int Attended)
{
    public static OriginResponse From(OriginCount count) =>
        new(count.Organisation, count.Seated, count.Waiting, count.Attended);
}

/// <summary>The caller's own registrations.</summary>
/// <param name="Items">The registrations, newest first.</param>
internal sealed record OwnRegistrationsResponse(ImmutableArray<RegistrationResponse> Items) : ISensitive;

/// <summary>A change of a registration's state.</summary>
/// <param name="At">The time of the change.</param>
/// <param name="Registration">The id of the registration whose state changed.</param>
/// <param name="State">The new state.</param>
/// <param name="Mode"><c>physical</c> for on site, <c>digital</c> for online.</param>
/// <param name="Party">The number of people.</param>
/// <param name="Cause">The cause of the change.</param>
internal sealed record SeatEntryResponse(
    DateTimeOffset At,
    RegistrationId Registration,
    RegistrationState State,
    AttendanceMode Mode,
    int Party,
    SeatCause Cause
)
{
    public static SeatEntryResponse From(SeatEntry entry) =>
        new(entry.At, entry.Id, entry.State, entry.Mode, entry.Party, entry.Cause);
}

/// <summary>A notification to a registrant.</summary>
/// <param name="Seq">Its position in the event log. Pass the last one to get later notifications.</param>
/// <param name="Type">The type of event.</param>
/// <param name="At">The time of the event.</param>
internal sealed record RegistrationNoticeResponse(long Seq, string Type, DateTimeOffset At)
{
    public static RegistrationNoticeResponse From(RegistrationNotice notice) => new(notice.Seq, notice.Type, notice.At);
}
