using NetworkBackend.Keys;

namespace NetworkBackend.Consultations;

/// <summary>Holds, in memory only, who is editing a section.</summary>
[GrainType("section-writers")]
internal sealed class SectionWritersGrain(TimeProvider clock) : Grain, ISectionWritersGrain
{
    private static readonly TimeSpan recently = TimeSpan.FromMinutes(2);

    private readonly Dictionary<(OrganisationId Organisation, KeyId? Session), long> _here = [];

    public Task<ImmutableArray<OrganisationId>> RegisterEditor(
        OrganisationId organisation,
        KeyId? session,
        CancellationToken cancellation
    )
    {
        foreach (var (gone, _) in _here.Where(it => clock.GetElapsedTime(it.Value) > recently).ToArray())
        {
            _here.Remove(gone);
        }

        _here[(organisation, session)] = clock.GetTimestamp();
        return Task.FromResult<ImmutableArray<OrganisationId>>([
            .. _here.Keys.Where(it => it != (organisation, session)).Select(it => it.Organisation).Distinct(),
        ]);
    }
}
