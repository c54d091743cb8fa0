using NetworkBackend.Changes;

namespace NetworkBackend.OpeningHours;

/// <summary>The opening hours in exports.</summary>
internal sealed class HoursExport(ExportedStates<CentreOpeningHours, HoursEvent> hours, IGrainFactory grains)
    : IExportSource<ExportedHours>
{
    public Task<ExportSlice<ExportedHours>> ReadSlice(ExportRange range, CancellationToken cancellation) =>
        hours.ReadPublicSlice(
            range,
            isPublic: it => it.Hours is not null,
            view: it => LoadCurrentHours(new OrganisationId(it.Id), cancellation),
            sizeOfTexts: _ => 0,
            cancellation
        );

    private async Task<ExportedHours> LoadCurrentHours(OrganisationId centre, CancellationToken cancellation) =>
        new(centre, (await grains.Hours(centre).Get(cancellation)).Value!);
}
