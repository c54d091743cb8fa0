namespace NetworkBackend.Updates;

/// <summary>
/// A program mirrors the update. The id that it uses can contain the title, so the event has only a hash.
/// </summary>
internal sealed record ExternalIdAssigned(string IdHash) : UpdateEvent
{
    /// <summary>The id that is derived from the external one; null if this event comes with a new update.</summary>
    public UpdateId? Alias { get; init; }

    /// <summary>True if staff had edited, withdrawn or erased from the update before.</summary>
    public bool? Locked { get; init; }
}

/// <summary>A mirror or an import writes the text from now on, instead of an import or a source.</summary>
/// <param name="Writer">The new writer.</param>
/// <param name="MediaHashes">The hashes of the URLs of the films and sound that an earlier writer added.</param>
internal sealed record WriterChanged(PostWriter Writer, ImmutableArray<string> MediaHashes) : UpdateEvent;

/// <summary>The program or source undid its own withdrawal.</summary>
internal sealed record UpdateReinstated(DateTimeOffset At) : UpdateEvent
{
    /// <summary>True if staff did so, after they had compared the update with its original.</summary>
    public bool? AfterComparison { get; init; }
}

/// <summary>What a mirrored update remembers, so that its program need not.</summary>
/// <param name="IdHash">The hash of the text with its external id.</param>
/// <param name="Invited">
/// All who were ever invited, so that an invitation which staff took back is not sent again.
/// </param>
/// <param name="IsLocked">
/// True once somebody else has withdrawn it, or had edited it or erased from it before the program came.
/// </param>
internal sealed record MirrorState(string IdHash, ImmutableArray<OrganisationId> Invited, bool IsLocked = false)
{
    /// <inheritdoc cref="ExternalIdAssigned.Alias"/>
    public UpdateId? Alias { get; init; }

    public MirrorState With(UpdateEvent change) =>
        change switch
        {
            ExternalIdAssigned assigned => this with { IdHash = assigned.IdHash, Alias = assigned.Alias },
            UpdateWithdrawn { AtSource: not true } or DraftDeleted or UpdateMerged => this with { IsLocked = true },
            FollowingChanged { IsTakenOver: false } => this with { IsLocked = false },
            CentresInvited invited => this with { Invited = Invited.AddRange(invited.Centres) },
            _ => this,
        };
}
