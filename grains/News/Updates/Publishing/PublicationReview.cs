namespace NetworkBackend.Updates;

/// <summary>The result of checking an update's content for identity numbers. Pure.</summary>
/// <param name="Checked">The state that the content belongs to, or that it changes.</param>
/// <param name="Finding">The refusal of its number; null if it adds none.</param>
internal sealed record PublicationReview(Update Checked, Refusal? Finding)
{
    /// <summary>
    /// Refuses a decision that would make the number public, now or at a scheduled time. Refuses with
    /// <see cref="UpdateRefusals.WrittenMeanwhile"/> if the check must be repeated.
    /// </summary>
    public Decision<UpdateEvent> RefuseOpenFindings(Update before, Decision<UpdateEvent> decision)
    {
        if (decision.Events.IsEmpty || !before.With(decision.Events).WasPublishedOrIsScheduled)
        {
            return decision;
        }

        // Each change of a published update has a check of its own, while a draft changes unchecked.
        var isOutdated =
            before.WasPublishedOrIsScheduled != Checked.WasPublishedOrIsScheduled
            || (!before.WasPublishedOrIsScheduled && before.WriteCount != Checked.WriteCount);
        if (isOutdated)
        {
            return UpdateRefusals.WrittenMeanwhile;
        }

        return Finding is null ? decision : Finding;
    }
}
