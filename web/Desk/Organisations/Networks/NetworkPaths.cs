using NetworkBackend.Networks;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Networks;

/// <summary>The addresses of networks.</summary>
internal static class NetworkPaths
{
    extension(DeskLinks links)
    {
        public string Networks => $"{links.HomePath}/nettverk";

        public string NewNetwork => $"{links.HomePath}/nytt-nettverk";

        public NetworkLinks Network(NetworkId id) => new($"{links.Networks}/{id}");
    }
}

/// <summary>A network's page, and the addresses below it.</summary>
internal sealed record NetworkLinks(string Path) : DeskAddress(Path)
{
    public static NetworkLinks Route { get; } = DeskLinks.Routes.Network(new("{id}"));

    public string Edit => $"{Path}/rett";

    public string Invite => $"{Path}/inviter";

    public string Membership => $"{Path}/medlemskap";

    public string ItemRemoval(string? item) => $"{Path}/ta-ut/{item}";

    public string AcknowledgeRemoval(string? item) => $"{ItemRemoval(item)}/lest";
}
