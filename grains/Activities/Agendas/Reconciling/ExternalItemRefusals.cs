namespace NetworkBackend.Agendas;

/// <summary>The refusals for programs that send their programme. Their codes are public and never change.</summary>
internal static class ExternalItemRefusals
{
    public static Refusal NotAnEditor { get; } =
        new(
            RefusalKind.Forbidden,
            "programme.not_editor",
            "Only editors and leaders of the owner can send its programme. Use a key of the owner in the path."
        );

    public static Refusal Taken { get; } =
        new(
            RefusalKind.Conflict,
            "programme.id_taken",
            "This `externalId` belongs to another item than `adopt` names, or that item has another one. The list has the ids that are in use."
        );
}
