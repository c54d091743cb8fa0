using NetworkBackend.Web.Desk.Activities;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Agendas;

/// <summary>The addresses of what others announce in an organisation's name.</summary>
internal static class AgendaPaths
{
    extension(DeskLinks links)
    {
        public string Mentions => $"{links.Activities}/andre";
    }
}
