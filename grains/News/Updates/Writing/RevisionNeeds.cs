using NetworkBackend.Pictures;

namespace NetworkBackend.Updates;

/// <summary>Says what must be looked up before a <see cref="RevisionDecision"/> can be made. Pure.</summary>
/// <param name="IsFromPost">True if the change comes from a mirror or an import.</param>
internal sealed record RevisionNeeds(UpdateChange Change, bool IsFromPost)
{
    /// <summary>True if only replaced files are erased. An erasure of earlier revisions finds them itself.</summary>
    public bool SearchesReplacedFiles => Change is { ErasesOldFiles: true, ErasesEarlier: false };

    /// <summary>True for a website's post. A mirror's change has an empty URL if the post names no original.</summary>
    public bool IsPublicElsewhere => IsFromPost && Change.OriginalUrl is not "";

    public bool PublishesOrSchedules => Change.Then is { IsNow: true } or { At: not null };

    /// <summary>The centres that the change invites, and the owner if the change can publish the update.</summary>
    public ImmutableArray<OrganisationId> CentresToCheckForClosing(OrganisationId owner)
    {
        var invited = Change.AskAgain.AddRange(Change.Invite ?? []);
        var mayPublish = Change.Then is not null || Change.ComparedOriginal is not null || IsFromPost;
        return mayPublish ? invited.Add(owner) : invited;
    }

    /// <param name="changed">The content after the change.</param>
    public ImmutableArray<AltText> AltTextsToSave(UpdateContent changed) =>
        Change.AltTexts.AddRange(AltTextChange.RequestedAltTexts(changed.Picture, Change.PictureAlt));
}
