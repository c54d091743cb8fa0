using NetworkBackend.Files;
using NetworkBackend.Pages;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Silo;
using NetworkBackend.Updates;
using static NetworkBackend.Tests.Activities.Example;
using static NetworkBackend.Tests.Files.KeepingFiles;

namespace NetworkBackend.Tests.Files;

/// <summary>
/// A report with two versions and a file of a page: shared, and then the old version and that of the page erased.
/// </summary>
internal static class ErasedFiles
{
    private const string Old = "Forglemmegei";
    private const string Newest = "Hestehov";
    private const string OfPage = "Kvitveis";

    private static readonly UpdateId update = new("upd-oooooooooooo");
    private static readonly PageId page = new("vedtekter");
    private static readonly UpdateText text = new("nb", "Rapport", "Les.");
    private static readonly FileId old = new("fil-oooooooooooo"),
        newest = new("fil-tttttttttttt"),
        ofPage = new("fil-pppppppppppp");

    public static async Task Write(SiloHost silo)
    {
        await Store(silo, old.Value, Old, Content());
        await Store(silo, newest.Value, Newest, Content()[..10], old);
        await Store(silo, ofPage.Value, OfPage, Content());
        UpdateDraft draft = new(Sagatun, new([text], [], [], []), []) { Files = [old], Publish = true };
        await silo.Grains.Update(update).CreateDraft(EditorCommand("files-draft"), draft, default).Succeeds();
        await silo
            .Grains.Update(update)
            .Revise(EditorCommand("files-new"), new(null, null, null, null, null) { Files = [newest] }, default)
            .Succeeds();
        await silo
            .Grains.Page(page)
            .Revise(new(Caller.System, "files-page", ""), new([text], [ofPage]), default)
            .Succeeds();
        Assert.Equal(page.Value, Assert.Single(await Found(silo, OfPage)));
    }

    public static async Task Erase(SiloHost silo)
    {
        UpdateChange change = new(null, null, null, null, null) { ErasesOldFiles = true };
        await silo.Grains.Update(update).Revise(EditorCommand("files-erase"), change, default).Succeeds();
        PageChange without = new([text], [], ErasesEarlier: true);
        await silo.Grains.Page(page).Revise(new(Caller.System, "files-erase-page", ""), without, default).Succeeds();
    }

    /// <summary>Their names, texts and bytes are nowhere, and the newest version is where the old one was.</summary>
    public static async Task AssertGone(SiloHost silo)
    {
        Assert.Empty(await EveryTable.FindContaining(silo.Get<IDatabase>(), Old, OfPage));
        Assert.Equal(
            0,
            Assert.Single(
                await silo.Get<IDatabase>()
                    .Read(
                        Statement.Of(
                            $"""
                            SELECT count(*) AS parts FROM file_part
                            WHERE upload NOT IN (SELECT upload FROM file UNION SELECT 'picture/' || id FROM picture)
                            """
                        ),
                        row => row.Long("parts"),
                        default
                    )
            )
        );
        Assert.Empty(await Found(silo, OfPage));
        Assert.Equal(update.Value, Assert.Single(await Found(silo, Newest)));
        Assert.Equal(newest, (await silo.Grains.FileQueries.GetServedFile(Caller.Public, old, null, default))!.File.Id);
        Assert.Null(await silo.Grains.FileQueries.GetServedFile(Caller.Public, ofPage, null, default));
        Assert.Empty((await silo.Grains.Page(page).Get(default)).Value!.Files);
    }

    private static async Task<IEnumerable<string>> Found(SiloHost silo, string word) =>
        (await silo.Grains.SearchQueries.ListMatches(Caller.Public, new() { Words = word }, null, 9, default)).Select(
            it => it.Id
        );
}
