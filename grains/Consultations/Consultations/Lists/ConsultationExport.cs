using NetworkBackend.Changes;

namespace NetworkBackend.Consultations;

internal sealed class ConsultationExport(
    ExportedStates<Consultation, ConsultationEvent> consultations,
    ResponseViews responses
) : IExportSource<ConsultationView>
{
    public Task<ExportSlice<ConsultationView>> ReadSlice(ExportRange range, CancellationToken cancellation) =>
        consultations.ReadPublicSlice(
            range,
            it => !it.IsOpEd,
            it => responses.BuildView(new ConsultationId(it.Id), new(it.State, it.Version), Caller.Public),
            cancellation
        );
}
