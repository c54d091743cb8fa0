using System.IO.Compression;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Tests.Site;

/// <summary>Staff open the desk on phones with a slow connection.</summary>
public class LoadingTheDesksScript
{
    [Fact]
    public void the_desk_script_is_at_most_18_kb_gzipped()
    {
        using MemoryStream compressed = new();
        using GZipStream gzip = new(compressed, CompressionLevel.Optimal);
        gzip.Write(SiteFiles.Find("/site/desk.js")!.Value.Content);
        gzip.Flush();

        Assert.InRange(compressed.Length, 1, 18_000);
    }
}
