using NetworkBackend.Feeds;
using NetworkBackend.Silo.Storage.Chain;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Silo;

[Trait("Size", "rest")]
public sealed class RedactingTexts
{
    private const string Name = "Tordenskiold";

    private static readonly UpdateId id = new("upd-redacted1");
    private static readonly OrganisationId kbt = new("kbt");
    private static readonly Caller editor = TestCaller.Editor(kbt);
    private static readonly UpdateText named = new("nb", $"{Name} fortalte", $"Det var {Name}.");
    private static readonly UpdateText unnamed = new("nb", "En fortalte", "Det var en.");
    private static readonly UpdateText nynorsk = new("nn", "Ein fortalde", "Det var ein.");

    [Theory, OnDatabases]
    public async Task redacting_an_earlier_revision_leaves_no_trace_of_its_text(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        await using var silo = await SiloHost.Start(database);
        var update = silo.Grains.Update(id);
        await Written(update, named with { Body = $"{Name}, først" }, nynorsk);
        Done(await update.Revise(Asks("edit"), Says(named, nynorsk), CancellationToken.None));
        Done(await update.Publish(Asks("publish"), CancellationToken.None));
        Done(await update.Revise(Asks("revise"), Says(unnamed, nynorsk), CancellationToken.None));
        Assert.Equal(
            "update.text_still_stands",
            (await update.RedactRevision(Asks("all"), new(1, [], "navn"), CancellationToken.None)).Refusal?.Code
        );
        Assert.Equal(["content"], await EveryTable.FindContaining(silo.Get<IDatabase>(), Name));

        var redacted = Done(
            await update.RedactRevision(Asks("redact"), new(1, ["nb"], "Et navn"), CancellationToken.None)
        );

        Assert.Equal(
            (1, "nb", "Et navn"),
            (
                redacted.Redactions.Single().Revision,
                redacted.Redactions.Single().Languages.Single(),
                redacted.Redactions.Single().Reason
            )
        );
        Assert.Equal(new[] { unnamed, nynorsk }, redacted.Content.Texts.ToArray());
        Assert.Empty(await EveryTable.FindContaining(silo.Get<IDatabase>(), Name));
        var first = (await update.GetRevision(editor, 1, CancellationToken.None)).Value!;
        Assert.Equal((nynorsk, "nb"), (first.Content.Texts.Single(), first.Redacted.Single()));
        Assert.Equal(
            [1, 2],
            (await update.ListRevisions(editor, 0, 9, CancellationToken.None)).Value!.Select(it => it.Number)
        );
        Assert.Equal(unnamed.Title, (await Shown(silo, FeedId.All)).Single().Texts[0].Title);
        Assert.Null((await silo.Get<JournalVerifier>().Verify(CancellationToken.None)).Break);
        Assert.Contains(
            await silo.Grains.ChangeQueries.ListPublicAfter(0, ["update.redacted"], 9, CancellationToken.None),
            it => it.Id == id.Value && it.Revision == 1 && it.Deleted
        );

        Assert.Equal(
            "update.text_redacted",
            (await update.Revise(Asks("again"), Says(named), CancellationToken.None)).Refusal?.Code
        );
        Assert.True(
            (await update.RedactRevision(Asks("redact"), new(1, ["nb"], "Et navn"), CancellationToken.None)).Replayed
        );
        Assert.Equal(
            redacted.Version,
            Done(
                await update.RedactRevision(Asks("redact-2"), new(1, ["nb"], "Et navn"), CancellationToken.None)
            ).Version
        );
    }

    [Theory, OnDatabases]
    public async Task erasing_an_update_removes_every_revision_but_is_refused_on_a_stale_version(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        await using var silo = await SiloHost.Start(database);
        var update = silo.Grains.Update(id);
        await Written(update, named);
        var read = Done(
            await update.Revise(Asks("edit"), Says(named with { Body = "Kortere" }), CancellationToken.None)
        );
        Done(await update.Publish(Asks("publish"), CancellationToken.None));
        Done(await update.Revise(Asks("revise"), Says(named with { Body = "Lengre" }), CancellationToken.None));

        Assert.Equal(
            RefusalKind.Stale,
            (await update.Erase(Asks("erase") with { Expected = read.Version }, "Feil", CancellationToken.None))
                .Refusal
                ?.Kind
        );
        Assert.Single(await Shown(silo, FeedId.All));
        Done(await update.Withdraw(Asks("withdraw"), "Avlyst", CancellationToken.None));
        Assert.Equal(
            RefusalKind.Stale,
            (await update.Erase(Asks("erase") with { Expected = read.Version }, "Feil", CancellationToken.None))
                .Refusal
                ?.Kind
        );
        Assert.NotEmpty(await EveryTable.FindContaining(silo.Get<IDatabase>(), Name));

        for (var attempt = 0; attempt < 2; attempt++)
        {
            Assert.Equal(
                UpdateState.Withdrawn,
                Done(await update.Erase(Asks("erase-2"), "Feil", CancellationToken.None)).State
            );
            Assert.Empty(await Shown(silo, FeedId.All));
            Assert.Empty(await EveryTable.FindContaining(silo.Get<IDatabase>(), Name));
        }
    }

    [Fact]
    public async Task a_redacted_text_is_hidden_as_soon_as_the_change_is_announced()
    {
        await using var database = await DemoDatabase.Create(DatabaseKind.Sqlite);
        await using var silo = await SiloHost.Start(database);
        var update = silo.Grains.Update(id);
        await Written(update, named, nynorsk);
        Done(await update.Publish(Asks("publish"), CancellationToken.None));
        await silo.Grains.PublicVersion.RenewLease(
            "a gateway that does not answer",
            new(Guid.Empty, 0),
            CancellationToken.None
        );

        var redacting = update.RedactRevision(Asks("redact"), new(1, ["nb"], "Et navn"), CancellationToken.None);
        await Waiting.Until(async () =>
            !(
                await silo.Grains.ChangeQueries.ListPublicAfter(0, ["update.redacted"], 9, CancellationToken.None)
            ).IsEmpty
        );

        Assert.Equal(nynorsk, (await update.Get(Caller.Public, CancellationToken.None)).Value!.Content.Texts.Single());
        Assert.False(redacting.IsCompleted);
        Done(await redacting);
    }

    [Theory, OnDatabases]
    public async Task redacting_the_current_revision_removes_the_update_from_feeds_until_revised(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        await using var silo = await SiloHost.Start(database);
        var update = silo.Grains.Update(id);
        await Written(update, named, nynorsk);
        Done(await update.Publish(Asks("publish"), CancellationToken.None));
        Assert.Contains(Name, (await Shown(silo, FeedId.All)).Single().Texts[0].Summary, StringComparison.Ordinal);

        Done(await update.RedactRevision(Asks("nb"), new(1, ["nb"], "Et navn"), CancellationToken.None));
        Assert.Equal(["nn"], (await Shown(silo, FeedId.OfCentre(kbt))).Single().Texts.Select(it => it.Language));
        Assert.Equal(
            ["nn"],
            (
                await silo.Grains.UpdateQueries.List(
                    Caller.Public,
                    new(null, null, null, null, null, null, null, null),
                    null,
                    9,
                    CancellationToken.None
                )
            )
                .Single(it => it.Update.Id == id)
                .Texts.Select(it => it.Language)
        );

        Done(await update.RedactRevision(Asks("rest"), new(1, [], "Alt"), CancellationToken.None));
        Assert.Empty(await Shown(silo, FeedId.All));
        Assert.Empty(await Shown(silo, FeedId.OfCentre(kbt)));
        Assert.Empty(await EveryTable.FindContaining(silo.Get<IDatabase>(), Name, "fortalde"));
        Assert.Empty((await update.Get(Caller.Public, CancellationToken.None)).Value!.Content.Texts);
        Assert.Equal(
            "update.no_text",
            (await update.Revise(Asks("tag"), new(null, null, ["nytt"], null, null), CancellationToken.None))
                .Refusal
                ?.Code
        );

        Done(await update.Revise(Asks("revise"), Says(unnamed), CancellationToken.None));
        Assert.Equal(2, (await Shown(silo, FeedId.All)).Single().Revision);
    }

    [Theory, OnDatabases]
    public async Task verification_detects_a_text_blanked_without_a_redaction_event(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        await using var silo = await SiloHost.Start(database);
        await Written(silo.Grains.Update(id), named, nynorsk);
        var verifier = silo.Get<JournalVerifier>();
        Assert.Null((await verifier.Verify(CancellationToken.None)).Break);

        await silo.Get<IDatabase>()
            .RunInTransaction(async session =>
            {
                await session.Execute(
                    $"UPDATE content SET redacted = {true}, title = '', body = '' WHERE stream = {$"update/u:{id}"} AND title = {nynorsk.Title}"
                );
                await session.Commit();
                return true;
            });

        Assert.Equal($"update/u:{id}", (await verifier.Verify(CancellationToken.None)).Break?.Stream);
    }

    [Theory, OnDatabases]
    public async Task verification_detects_a_deleted_text_row(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        await using var silo = await SiloHost.Start(database);
        await Written(silo.Grains.Update(id), named, nynorsk);
        await silo.Get<IDatabase>()
            .RunInTransaction(async session =>
            {
                await session.Execute(
                    $"DELETE FROM content WHERE stream = {$"update/u:{id}"} AND title = {nynorsk.Title}"
                );
                await session.Commit();
                return true;
            });

        var broken = (await silo.Get<JournalVerifier>().Verify(CancellationToken.None)).Break;
        Assert.Equal(
            ($"update/u:{id}", true),
            (broken?.Stream, broken?.Problem.EndsWith("is missing.", StringComparison.Ordinal))
        );
    }

    private static Task<ImmutableArray<FeedEntry>> Shown(SiloHost silo, FeedId feed) =>
        Of(silo.Grains.Feed(feed).GetNewestEntries(CancellationToken.None));

    private static async Task<ImmutableArray<FeedEntry>> Of(Task<FeedWindow> window) =>
        [.. (await window).Entries.Where(it => it.Update == id)];

    private static async Task Written(IUpdateGrain update, params UpdateText[] texts) =>
        Done(
            await update.CreateDraft(Asks("draft"), new(kbt, new([.. texts], [], [], []), []), CancellationToken.None)
        );

    private static UpdateChange Says(params UpdateText[] texts) => new([.. texts], null, null, null, null);

    private static Command Asks(string what) => new(editor, what, what);

    private static UpdateView Done(Outcome<UpdateView> outcome) =>
        outcome.Succeeded ? outcome.Value : throw new InvalidOperationException(outcome.Refusal.Code);
}
