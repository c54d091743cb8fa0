using System.Collections.Immutable;
using NetworkBackend.Members;

namespace NetworkBackend.Updates;

/// <summary>A program mirrors the update. The id that it uses can contain the title, so the event has only a hash.</summary>
internal sealed record ExternalIdAssigned(string IdHash) : UpdateEvent;

/// <summary>The program undid its own withdrawal.</summary>
internal sealed record UpdateReinstated(DateTimeOffset At) : UpdateEvent;

/// <summary>What a mirrored update remembers, so that its program need not.</summary>
/// <param name="IdHash">The hash of the text with its external id.</param>
/// <param name="Invited">All who were ever invited, so that an invitation which staff took back is not sent again.</param>
/// <param name="IsTakenOver">True once somebody else has edited or withdrawn it.</param>
internal sealed record ExternalOrigin(string IdHash, ImmutableArray<OrganisationId> Invited, bool IsTakenOver = false)
{
    public ExternalOrigin With(UpdateEvent change) => change switch
    {
        UpdateEdited { AtSource: false } or UpdateRevised { AtSource: false } => this with { IsTakenOver = true },
        UpdateWithdrawn { AtSource: not true } or DraftDeleted or UpdateMerged => this with { IsTakenOver = true },
        CentresInvited invited => this with { Invited = Invited.AddRange(invited.Centres) },
        _ => this,
    };
}
