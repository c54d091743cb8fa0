using NetworkBackend.Networks;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Operation;

namespace NetworkBackend.Web.Desk.Setup;

/// <summary>The addresses of the operators' pages for centres, organisations and networks.</summary>
internal static class SetupPaths
{
    public const string OrganisationList = $"{OperationPaths.Organisations}/liste";

    public const string Networks = $"{DeskLinks.Operation}/nettverk";

    public static CentreSetupLinks Centre(OrganisationId id) => new($"{OperationPaths.Centres}/{id}");

    public static NetworkSetupLinks Network(NetworkId id) => new($"{Networks}/{id}");
}

/// <summary>The operators' page for a centre, and its forms.</summary>
internal sealed record CentreSetupLinks(string Path) : DeskAddress(Path)
{
    public static CentreSetupLinks Route { get; } = SetupPaths.Centre(new OrganisationId("{id}"));

    public string Close => $"{Path}/legg-ned";

    public string Reopen => $"{Path}/apne";
}

/// <summary>The operators' page for a network, and its forms.</summary>
internal sealed record NetworkSetupLinks(string Path) : DeskAddress(Path)
{
    public static NetworkSetupLinks Route { get; } = SetupPaths.Network(new("{id}"));

    public string Members => $"{Path}/medlemmer";

    public string RemoveMember => $"{Path}/meld-ut";
}
