using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Requests;

/// <summary>The addresses of requests for a person's data.</summary>
internal static class PersonRequestPaths
{
    extension(DeskLinks links)
    {
        public PersonRequestLinks PersonRequests => new($"{links.HomePath}/innsyn");
    }
}

/// <summary>The search for a person, and its forms.</summary>
internal sealed record PersonRequestLinks(string Path) : DeskAddress(Path)
{
    public string StoredData => $"{Path}/alt";

    public string Erase => $"{Path}/slett";

    public string ResultPage(string name) => $"{Path}/{name}";
}
