using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Limits;
using NetworkBackend.Callers;

namespace NetworkBackend.Api.Intake;

/// <summary>The operations of possible duplicates of imported news.</summary>
internal static class IntakeOperations
{
    private static readonly Access staff = Access.Of(Role.Reader, "the source's centre");
    private static readonly Access editors = Access.Of(Role.Editor, "the source's centre");

    public static Operation ListMergeProposals { get; } = Operation.Read(
        "listMergeProposals", "Lists imported updates that may duplicate the centre's own. Only for its staff.", "sources.read").For(staff)
        with { Cost = RequestCosts.Page };
    public static Operation DismissMergeProposal { get; } = Operation.Write(
        "dismissMergeProposal", "Records that two updates are not duplicates.", "sources.write", 204).For(editors);
}
