using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Limits;

namespace NetworkBackend.Api.Imports;

/// <summary>The operations of possible duplicates of imported news.</summary>
internal static class NewsImportOperations
{
    private static readonly Access staff = Access.RoleInOrganisationOrOperator(Role.Reader, "the source's centre");
    private static readonly Access editors = Access.RoleInOrganisationOrOperator(Role.Editor, "the source's centre");

    public static Operation ListMergeProposals { get; } = Operation.CreateRead(
        "listMergeProposals", "Lists imported updates that may duplicate the centre's own. Only for its staff.", "sources.read").WithAccess(staff)
        with { Cost = RequestCosts.Page };
    public static Operation DismissMergeProposal { get; } = Operation.CreateWrite(
        "dismissMergeProposal", "Records that two updates are not duplicates.", "sources.write", 204).WithAccess(editors);
}
