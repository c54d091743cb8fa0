using NetworkBackend.Updates;

namespace NetworkBackend.Consultations;

/// <summary>The outbox message that makes the announcement of a submitted text follow it.</summary>
/// <param name="Hash">The hash of the file that has just been submitted; null for a later change.</param>
/// <param name="Dropped">The labels that the text has given up.</param>
/// <param name="ErasesEarlier">True if its title was erased.</param>
internal sealed record AnnounceSubmission(
    FileHash? Hash = null,
    SourceLabels? Dropped = null,
    bool ErasesEarlier = false
);

/// <summary>Keeps the joint update that announces a submission up to date. One instance per activation.</summary>
internal sealed class SubmissionOutbox(IGrainFactory grains, AnnouncementLog announcements) : IScoped
{
    /// <summary>The message for a change; null if the announcement stays as it is.</summary>
    public static string? OutboxMessageForChange(Consultation before, Consultation after)
    {
        if (after.Response.Submission is not { } submission)
        {
            return null;
        }

        if (before.Response.Submission is null)
        {
            return JournalJson.Write(new AnnounceSubmission(submission.Hash));
        }

        var isSame =
            (before.Profile.Title, before.Profile.Network) == (after.Profile.Title, after.Profile.Network)
            && before.RemovedFrom.Length == after.RemovedFrom.Length;
        var erases = after.IsTitleErased && !before.IsTitleErased;
        AnnounceSubmission message = new(Dropped: LabelsOf(before).Except(LabelsOf(after)), ErasesEarlier: erases);
        return isSame && !erases ? null : JournalJson.Write(message);
    }

    /// <inheritdoc cref="OutboxDelivery"/>
    public Task Deliver(
        ConsultationId id,
        IJournal<Consultation, ConsultationEvent> journal,
        long version,
        string message
    ) => SyncAnnouncement(id, journal, version, JournalJson.Read<AnnounceSubmission>(message));

    private static SourceLabels LabelsOf(Consultation jointText) =>
        new(jointText.Profile.Topics, Tags: [], jointText.Profile.Network is { } network ? [network] : []);

    private async Task SyncAnnouncement(
        ConsultationId id,
        IJournal<Consultation, ConsultationEvent> journal,
        long version,
        AnnounceSubmission message
    )
    {
        var jointText = journal.LastCommit.State;
        var lead = jointText.Response.Lead;
        Announcement wantedAnnouncement = new(
            lead,
            SubmissionAnnouncement.Compose(jointText, jointText.Response.Submission!)
        )
        {
            Labels = LabelsOf(jointText),
            Dropped = message.Dropped ?? SourceLabels.None,
            RemovedFrom = [.. jointText.RemovedFrom.Select(it => it.Network)],
            ErasesEarlier = message.ErasesEarlier,
            ErasedBy = message.ErasesEarlier ? await announcements.FindEraser(journal.Stream, version, lead) : null,
        };
        if (message.Hash is not null)
        {
            wantedAnnouncement = await AddSignersAsCoPublishers(wantedAnnouncement, jointText);
        }

        var command = AnnouncementLog.CommandForSource(id.Value, $"{version}");
        await grains
            .Update(SubmissionAnnouncement.IdFor(id))
            .SyncWithAnnouncedItem(command, wantedAnnouncement, CancellationToken.None);
    }

    /// <summary>A signature includes consent to the announcement: the signers co-publish it in their feeds.</summary>
    private async Task<Announcement> AddSignersAsCoPublishers(Announcement wantedAnnouncement, Consultation jointText)
    {
        var lead = jointText.Response.Lead;
        var signers = jointText.Response.Named.Where(it => it.IsSignature).Select(it => it.Centre).ToImmutableArray();
        var centres = signers.RemoveRange(await grains.CentreQueries.ListUnknownIds(signers, CancellationToken.None));
        var members = await grains.MembersAmong([.. signers.Union([lead])], CancellationToken.None);
        return wantedAnnouncement with
        {
            // A centre owns it, because a member can own news only where a network allows that.
            Owner = centres.IsEmpty || centres.Contains(lead) ? lead : centres[0],

            // These texts name only their signers. A lead that is none of them decides whether to publish the draft.
            State =
                jointText.Response.Rules.SenderMustSign && centres.IsEmpty ? UpdateState.Draft : UpdateState.Published,
            FirstPublished = jointText.Response.Submission!.At,
            Parties = [.. centres, .. signers.Intersect(members)],
            Members = [.. members],
        };
    }
}
