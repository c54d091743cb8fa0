using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Keys;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Programs;

/// <summary>What a leader wants a program to do, and the narrowest scopes for that.</summary>
/// <param name="Value">Its value in the form.</param>
/// <param name="Name">Its text.</param>
/// <param name="Guide">The page of the integrators' manual to begin with.</param>
/// <param name="Scopes">The scopes of its key, which has the role of an editor.</param>
internal sealed record ProgramPurpose(
    string Value,
    Func<DeskWords, string> Name,
    string Guide,
    params ImmutableArray<string> Scopes
)
{
    private static readonly ProgramPurpose offerings = new(
        "tilbud",
        words => words.ToKeepOfferings,
        "offerings",
        "offerings.write"
    );

    private static readonly ImmutableArray<ProgramPurpose> all =
    [
        new(
            "nettsted",
            words => words.ToSendPosts,
            "mirror",
            "updates.write",
            "updates.publish",
            "pictures.write",
            "files.write"
        ),
        new("endringer", words => words.ToHearOfChanges, "webhooks", "webhooks.read", "webhooks.write"),
        new(
            "aktiviteter",
            words => $"{words.ToKeepActivities} ({words.AlsoCoversNews})",
            "activities",
            "activities.write",
            "updates.publish",
            "pictures.write"
        ),
        offerings,
        new("pamelding", words => words.ToRegisterPeople, "activities", "registrations.write"),
        new("deltakere", words => words.ToReadParticipants, "activities", "registrations.write", "registrations.read"),
    ];

    public static ImmutableArray<ProgramPurpose> For(DeskContext at) => at.IsCentre ? all : all.Remove(offerings);

    /// <summary>The purpose with exactly the permissions of a key; null for other keys, which were issued through the API.</summary>
    public static ProgramPurpose? Of(KeyRequest key) =>
        all.FirstOrDefault(it => key.Role == Role.Editor && it.Scopes.ToHashSet().SetEquals(key.Scopes));
}
