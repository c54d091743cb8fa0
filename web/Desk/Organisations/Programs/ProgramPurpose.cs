using NetworkBackend.Keys;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Programs;

/// <summary>What a leader wants a program to do, and the narrowest scopes for that.</summary>
/// <param name="Label">Its text.</param>
/// <param name="PermissionsText">What the program can then do, in plain words.</param>
/// <param name="ManualPageSlug">The page of the integrators' manual to begin with.</param>
/// <param name="Scopes">The scopes of its key, which has the role of an editor.</param>
internal sealed record ProgramPurpose(
    string FormValue,
    Func<DeskWords, string> Label,
    Func<DeskWords, string> PermissionsText,
    string ManualPageSlug,
    params ImmutableArray<string> Scopes
)
{
    private static readonly ProgramPurpose offerings = new(
        "tilbud",
        words => words.ToKeepOfferings,
        words => words.RightsToOfferings,
        "programme",
        "offerings.write"
    );

    private static readonly ProgramPurpose openingHours = new(
        "apningstider",
        words => words.ToSetHours,
        words => words.RightsToHours,
        "closings",
        "hours.write"
    );

    public static ImmutableArray<ProgramPurpose> All { get; } =
    [
        new(
            "nettsted",
            words => words.ToSendPosts,
            words => words.RightsToPosts,
            "mirror",
            "updates.write",
            "updates.publish",
            "pictures.write",
            "files.write"
        ),
        new(
            "invitasjoner",
            words => words.ToAnswerInvitations,
            words => words.RightsToInvitations,
            "quickstart",
            "consents.write",
            "notices.read"
        ),
        new(
            "svar",
            words => words.ToWorkOnResponses,
            words => words.RightsToResponses,
            "consultations",
            "consultations.write",
            "responses.read",
            "responses.write",
            "responses.submit",
            "notices.read"
        ),
        new(
            "aktiviteter",
            words => words.ToKeepActivities,
            words => words.RightsToActivities,
            "activities",
            "activities.write",
            "updates.publish",
            "pictures.write"
        ),
        offerings,
        openingHours,
        new(
            "pamelding",
            words => words.ToRegisterPeople,
            words => words.RightsToOwnRegistrations,
            "activities",
            "registrations.write"
        ),
        new(
            "deltakere",
            words => words.ToReadParticipants,
            words => words.RightsToParticipants,
            "activities",
            "registrations.write",
            "registrations.read"
        ),
        new(
            "endringer",
            words => words.ToHearOfChanges,
            words => words.RightsToWebhooks,
            "changes#webhooks",
            "webhooks.read",
            "webhooks.write"
        ),
    ];

    public static ImmutableArray<ProgramPurpose> AvailableFor(DeskContext at) =>
        at.IsCentre ? All : All.RemoveRange([offerings, openingHours]);

    public static ImmutableArray<string> ScopesOf(IEnumerable<ProgramPurpose> purposes) =>
        [.. purposes.SelectMany(it => it.Scopes).Distinct()];

    /// <summary>
    /// The purposes that add up to exactly the permissions of a key; none for other keys, which were issued through the
    /// API.
    /// </summary>
    public static ImmutableArray<ProgramPurpose> PurposesOfKey(KeyRequest key)
    {
        var scopes = key.Scopes.ToHashSet();
        var granted = All.Where(it => scopes.IsSupersetOf(it.Scopes)).ToArray();
        if (key.Role != Role.Editor || !scopes.SetEquals(ScopesOf(granted)))
        {
            return [];
        }

        return [.. granted.Where(it => !granted.Any(it.IsScopeSubsetOf))];
    }

    private bool IsScopeSubsetOf(ProgramPurpose other) => Scopes.ToHashSet().IsProperSubsetOf(other.Scopes);
}
