namespace NetworkBackend.Members;

/// <summary>The common id space of centres and members. The database enforces it.</summary>
internal static class Organisations
{
    /// <summary>Reserves an id for an organisation. Fails if it is taken.</summary>
    public static Statement ReserveIdStatement(string id, string kind) =>
        Statement.Of(
            $"INSERT INTO organisation (id, kind) VALUES ({id}, {kind}) ON CONFLICT (id) DO NOTHING",
            "organisation.id_taken"
        );

    /// <summary>True if a centre or a member has this id.</summary>
    public static async Task<bool> OrganisationExists(
        this IGrainFactory grains,
        OrganisationId id,
        CancellationToken cancellation
    ) => (await grains.Centre(id).Get(cancellation)).Succeeded || (await grains.Member(id).Get(cancellation)).Succeeded;

    /// <summary>Those of the ids that belong to member organisations.</summary>
    public static async Task<ImmutableArray<OrganisationId>> MembersAmong(
        this IGrainFactory grains,
        ImmutableArray<OrganisationId> ids,
        CancellationToken cancellation
    )
    {
        var notCentres = ids.IsEmpty
            ? []
            : await grains.CentreQueries.ListUnknownIds([.. ids.Distinct()], cancellation);
        return notCentres.IsEmpty
            ? []
            : notCentres.RemoveRange(await grains.MemberQueries.ListUnknownIds(notCentres, cancellation));
    }
}
