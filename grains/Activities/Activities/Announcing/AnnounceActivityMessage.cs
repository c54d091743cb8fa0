using System.Text.Json.Serialization;
using NetworkBackend.Networks;
using NetworkBackend.Updates;

namespace NetworkBackend.Activities;

/// <summary>The outbox message that updates an activity's announcement to its current state.</summary>
/// <param name="Joined">The new organisers, without the owner.</param>
/// <param name="Left">The former organisers.</param>
internal sealed record AnnounceActivityMessage(
    ImmutableArray<OrganisationId> Joined,
    ImmutableArray<OrganisationId> Left
)
{
    /// <summary>
    /// True if earlier texts of the activity were erased, which earlier versions of the announcement repeat.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool ErasesEarlier { get; init; }

    /// <summary>The labels that the activity has given up; null in messages from before 0.7.0.</summary>
    public SourceLabels? Dropped { get; init; }

    public static SourceLabels LabelsOf(Activity activity)
    {
        if (activity.Facts?.Profile is not { } profile)
        {
            return SourceLabels.None;
        }

        return new(profile.Topics, profile.Tags ?? [], profile.Network is { } network ? [network] : []);
    }

    /// <summary>
    /// The message for a change; null if the announcement's readers see no difference, as after a registration.
    /// </summary>
    public static AnnounceActivityMessage? ForChange(Activity before, Activity after)
    {
        var erases = after.RedactionCount > before.RedactionCount;
        if (!after.IsAnnounced || (before.Revision == after.Revision && !erases))
        {
            return null;
        }

        OrganisationId[] previousIds = before.IsAnnounced ? [.. before.PubliclyShownOrganisers] : [after.Owner];
        AnnounceActivityMessage announcement = new(
            [.. after.PubliclyShownOrganisers.Except(previousIds)],
            [.. previousIds.Except(after.PubliclyShownOrganisers)]
        )
        {
            ErasesEarlier = erases,
            Dropped = LabelsOf(before).Except(LabelsOf(after)),
        };
        var isSame =
            before.IsAnnounced && announcement is { Joined: [], Left: [] } && LooksTheSameToReaders(before, after);
        return isSame && !erases ? null : announcement;
    }

    /// <summary>
    /// Why the caller may not change the words of the announcement, or cause a new one by listing the activity again;
    /// null if they may, or do neither. The place does not count: like the time, the format and the organisers it
    /// always reaches the announcement, so that nobody comes to the wrong one.
    /// </summary>
    public static Refusal? CheckPublishScope(Caller by, Activity before, ActivityFacts after) =>
        before.IsAnnounced
        && !by.MayPublishUpdates()
        && (
            AnnouncedFields(before.Facts!.Profile) != AnnouncedFields(after.Profile)
            || (before.Facts.IsUnlisted && !after.IsUnlisted)
        )
            ? UpdateRefusals.PublishOutOfScope
            : null;

    private static (string, string?, string, ActivityKind, string?, string?, NetworkId?, string) AnnouncedFields(
        ActivityProfile profile
    ) =>
        (
            profile.Title,
            profile.Summary,
            profile.Language,
            profile.Kind,
            profile.Url,
            profile.Price,
            profile.Network,
            string.Join(' ', profile.Topics.AddRange(profile.Tags ?? []))
        );

    /// <summary>
    /// The end of registration needs no new text: the announcement already says that it closes at the start.
    /// </summary>
    private static bool LooksTheSameToReaders(Activity before, Activity after) =>
        (
            before.Facts!.Profile with
            {
                Questions = null,
            },
            before.Times,
            before.Format,
            before.HaltState,
            before.LastFormatChangeEffects,
            before.ReasonHash,
            before.IsListed
        )
            == (
                after.Facts!.Profile with
                {
                    Questions = null,
                },
                after.Times,
                after.Format,
                after.HaltState,
                after.LastFormatChangeEffects,
                after.ReasonHash,
                after.IsListed
            )
        && before.Facts.SignUpUntil == after.Facts.SignUpUntil
        && (
            after.Phase >= ActivityPhase.Held || before.Timeline.IsRegistrationOpen == after.Timeline.IsRegistrationOpen
        );
}
