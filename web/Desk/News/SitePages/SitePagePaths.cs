using NetworkBackend.Pages;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.SitePages;

/// <summary>The addresses of the forms for the site's static pages.</summary>
internal static class SitePagePaths
{
    extension(DeskLinks links)
    {
        public string SitePages => $"{links.HomePath}/sider";

        public string NewSitePage => $"{links.SitePages}/{DeskLinks.New}";

        public string SitePage(PageId id) => $"{links.SitePages}/{id}";

        public string SitePageRemoval(PageId id) => $"{links.SitePage(id)}/slett";
    }
}
