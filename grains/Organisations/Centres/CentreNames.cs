namespace NetworkBackend.Centres;

/// <summary>Looks up the current names of organisations.</summary>
internal static class CentreNames
{
    private const int MaxConcurrentCalls = 20;

    extension(IGrainFactory grains)
    {
        /// <summary>The names of organisations, in the given order. An unknown one is represented by its id.</summary>
        public Task<ImmutableArray<string>> NamesOf(
            IEnumerable<OrganisationId> centres,
            CancellationToken cancellation
        ) =>
            LookUpInBatches(centres, async it =>
                await grains.NameOfCentre(it, cancellation) ?? await grains.NameOfMember(it, cancellation) ?? it.Value
            );

        /// <summary>The names of centres and members. An unknown organisation is represented by its id.</summary>
        public async Task<ImmutableDictionary<OrganisationId, string>> NamesByOrganisationId(
            IEnumerable<OrganisationId> organisations,
            CancellationToken cancellation
        )
        {
            OrganisationId[] allIds = [.. organisations.Distinct()];
            var names = await grains.NamesOf(allIds, cancellation);
            return allIds.Zip(names).ToImmutableDictionary(it => it.First, it => it.Second);
        }

        private async Task<string?> NameOfCentre(OrganisationId centre, CancellationToken cancellation) =>
            await grains.Centre(centre).Get(cancellation) is { Succeeded: true } found
                ? found.Value.Profile.Name
                : null;

        private async Task<string?> NameOfMember(OrganisationId member, CancellationToken cancellation) =>
            await grains.Member(member).Get(cancellation) is { Succeeded: true } found
                ? found.Value.Profile.Name
                : null;
    }

    /// <summary>Limits the number of concurrent calls, because the list can have any length.</summary>
    private static async Task<ImmutableArray<string>> LookUpInBatches(
        IEnumerable<OrganisationId> allIds,
        Func<OrganisationId, Task<string>> name
    )
    {
        var names = ImmutableArray.CreateBuilder<string>();
        foreach (var batch in allIds.Chunk(MaxConcurrentCalls))
        {
            names.AddRange(await Task.WhenAll(batch.Select(name)));
        }

        return names.ToImmutable();
    }
}
