using NetworkBackend.Callers;
using NetworkBackend.Changes;

namespace NetworkBackend.Consultations;

internal sealed class ConsultationExport(
    HistoricalStates<Consultation, ConsultationEvent> consultations,
    ResponseViews responses
) : IExported<ConsultationView>
{
    public Task<ExportSlice<ConsultationView>> Read(ExportRange range, CancellationToken cancellation) =>
        consultations.Slice(
            range,
            it => !it.IsOpEd,
            it => responses.View(new(it.Id), new(it.Then, it.Version), Caller.Public),
            cancellation
        );
}
