using NetworkBackend.Shared.Removals;

namespace NetworkBackend.Consultations;

/// <summary>
/// What the lead has written about the outcome of a submitted response. The response itself can no longer be edited.
/// </summary>
internal sealed class ResponseParts : IPublicParts<Consultation, ConsultationEvent>
{
    public bool IsPublic(Consultation state) => state.Response.Submission is not null;

    public bool IsPublicEdit(ConsultationEvent change) => change is OutcomeRecorded;

    public IEnumerable<string> TextHashesOf(Consultation state) => OutcomeOf(state).SelectMany(it => it.TextHashes());

    /// <summary>All points are one part, because they have no ids.</summary>
    public IEnumerable<PublicPart<Consultation, ConsultationEvent>> PartsOf(
        Consultation state,
        ImmutableDictionary<string, StoredText> texts
    )
    {
        var words = TextHashesOf(state).Where(texts.ContainsKey).Select(it => texts[it].Body);
        return [new(PartKeys.Outcome, string.Join('\n', words), Write)];

        PartChange<ConsultationEvent> Write(PartWrite<Consultation> write) =>
            new(new OutcomeRecorded(write.IsHiding ? [] : OutcomeOf(state)));
    }

    public IEnumerable<Statement> TaskStatements(Consultation state, string stream, HiddenPartKey part) =>
        [part.TaskStatement(state.Response.Lead, stream)];

    private static ImmutableArray<StoredOutcomePoint> OutcomeOf(Consultation consultation) =>
        consultation.Response.Submission?.Outcome ?? [];
}
