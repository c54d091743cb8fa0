namespace NetworkBackend.DeclaredTexts;

/// <summary>Declares the texts that commands take as a parameter of their own, and not in a record.</summary>
/// <param name="RedactionReason">Why texts were erased.</param>
/// <param name="WithdrawalReason">Why an update was withdrawn.</param>
/// <param name="ResponseReason">Why a response was reopened or abandoned, or an amendment rejected.</param>
/// <param name="Comment">A comment on a section of a response.</param>
/// <param name="Message">A message to the participants of an activity.</param>
/// <param name="Observation">What was seen when a centre and a service looked at a recommendation again.</param>
[GenerateSerializer, Immutable, Alias("command-text")]
public sealed partial record CommandText(
    [Text(2000, ErasedBy.Nothing)] string RedactionReason,
    [Text(2000, ErasedBy.Change)] string WithdrawalReason,
    [Text(2000, ErasedBy.Redaction)] string ResponseReason,
    [Text(20_000, ErasedBy.Redaction, Kind = TextKind.Paragraphs)] string Comment,
    [Text(4000, ErasedBy.Redaction, Kind = TextKind.Paragraphs)] string Message,
    [Text(2000, ErasedBy.Redaction, Kind = TextKind.Paragraphs, Public = true)] string Observation
);
