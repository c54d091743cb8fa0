using System.Text.Json;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Updates;

namespace NetworkBackend.Requests.Hits;

/// <summary>Finds a name in news: in every state and version, and in the answers to invitations.</summary>
internal static class UpdateHits
{
    private const string Stream = "update/u:";
    private const int PageSize = 1000;

    /// <summary>Comments, reasons and the links of imported posts.</summary>
    private const string WithoutTerms = "title = '' OR COALESCE(terms, '') = ''";

    /// <summary>The search of news does not look at those, nor at the addresses of links and films.</summary>
    private const string Unsearched =
        $"{WithoutTerms} OR body LIKE '%](%' OR body LIKE '%://%' OR body LIKE '%!%%' ESCAPE '!' OR body LIKE '{Attachments.Pattern}'";

    public static async IAsyncEnumerable<TextHit> FindInOwnUpdates(TextSearch search)
    {
        foreach (var id in await FindCandidateUpdateIds(search))
        {
            foreach (var hit in await FindInUpdate(search, new UpdateId(id)))
            {
                yield return hit;
            }
        }
    }

    /// <summary>Others' updates in the organisation's own feed. Only their owners can correct them.</summary>
    public static async IAsyncEnumerable<TextHit> FindInCoPublishedUpdates(TextSearch search)
    {
        var own = search.Organisation.Value;
        var invitations = await search.QueryIds(
            $"""
            SELECT u.id AS id FROM update_label l CROSS JOIN update_row u
            WHERE l.kind = 'party' AND l.value = {own} AND u.id = l.update_id AND u.owner <> {own}
              AND u.state = 'published' AND u.announced_activity IS NULL AND u.announced_text IS NULL
            """
        );
        foreach (var rows in await search.FindStoredTextsWithTerm(Stream, invitations))
        {
            var update = (await search.Grains.Update(new(rows.Key)).Get(search.By, search.Cancellation)).Value;
            if (update?.Centres.Any(it => it.Id == search.Organisation && it.Consent == ConsentState.Accepted) != true)
            {
                continue;
            }

            TextHit item = new(TextHitKind.Update, rows.Key, TitleOf(update), Excerpts: [])
            {
                OrganisationToAsk = update.Owner,
            };
            Passages passages = new(PassagesIn(update.Content))
            {
                PublicTexts = await ReadPublicPassages(search, update, withEarlier: false),
            };
            foreach (var hit in search.HitsIn(item, passages))
            {
                yield return hit;
            }
        }
    }

    /// <summary>What the organisation wrote when others invited it to co-publish.</summary>
    public static async IAsyncEnumerable<TextHit> FindInOwnInvitationAnswers(TextSearch search)
    {
        var own = search.Organisation.Value;
        var invitations = await search.QueryIds(
            $"""
            SELECT u.id AS id FROM update_label l CROSS JOIN update_row u
            WHERE l.kind = 'party' AND l.value = {own} AND u.id = l.update_id AND u.owner <> {own}
            """
        );
        foreach (var rows in await search.FindStoredTextsWithTerm(Stream, invitations, WithoutTerms))
        {
            var update = await search.Grains.Update(new(rows.Key)).Get(search.By, search.Cancellation);
            foreach (var hit in update.Succeeded ? FindInInvitationAnswers(search, update.Value) : [])
            {
                yield return hit;
            }
        }
    }

    /// <summary>The ids of the updates that may have the term, newest first.</summary>
    private static async Task<IEnumerable<string>> FindCandidateUpdateIds(TextSearch search)
    {
        var own = search.Organisation.Value;
        var updates = await search.Query(
            $"""
            SELECT id, state IN ('merged', 'withdrawn') OR announced_activity IS NOT NULL OR announced_text IS NOT NULL AS unlisted
            FROM update_row WHERE owner = {own} ORDER BY dated DESC, id DESC
            """,
            row => (Id: row.Text("id"), IsUnlisted: row.Bool("unlisted"))
        );

        // What the search of news leaves out is read here.
        var usesSearchOfNews = search.Term.WordsForNewsSearch is not null;
        var bySearchable = updates.ToLookup(it => usesSearchOfNews && !it.IsUnlisted, it => it.Id);
        var inSearchable = await search.FindStoredTextsWithTerm(Stream, bySearchable[true], Unsearched);
        var inOthers = await search.FindStoredTextsWithTerm(Stream, bySearchable[false]);
        HashSet<string> found =
        [
            .. await FindIdsByNewsSearch(search),
            .. inSearchable.Concat(inOthers).Select(it => it.Key),
            .. await search.QueryIdsWithTermInJson(
                $"SELECT id, tags AS json FROM update_row WHERE owner = {own} AND tags <> '[]'"
            ),
        ];
        return updates.Select(it => it.Id).Where(found.Contains);
    }

    private static async Task<List<string>> FindIdsByNewsSearch(TextSearch search)
    {
        List<string> ids = [];
        if (search.Term.WordsForNewsSearch is not { } name)
        {
            return ids;
        }

        StaffUpdateFilter filter = new(search.Organisation, Status: null, name, Update: null);
        var queries = search.Grains.StaffUpdateQueries;
        UpdateCursor? before = null;
        do
        {
            var page = await queries.List(search.By, filter, before, PageSize, search.Cancellation);
            ids.AddRange(page.Select(it => it.Id.Value));
            before = page.Length == PageSize ? page[^1].Place : null;
        } while (before is not null);

        return ids;
    }

    private static async Task<IEnumerable<TextHit>> FindInUpdate(TextSearch search, UpdateId id)
    {
        var grain = search.Grains.Update(id);
        var update = (await grain.Get(search.By, search.Cancellation)).Value
            ?? (await grain.GetDeleted(search.By, search.Cancellation)).Value?.Update;
        if (update is null)
        {
            return [];
        }

        var stored = await search.FindStoredTextsWithTerm(Stream, [id.Value]);
        string[] current = [.. PassagesIn(update)];
        string[] earlier = [.. stored[id.Value].SelectMany(PassagesIn).Except(current)];
        Passages passages = new(current)
        {
            EarlierTexts = earlier,
            PublicTexts = await ReadPublicPassages(search, update, withEarlier: earlier.Any(search.Term.OccursIn)),
        };
        return
        [
            .. search.HitsIn(await CreateHitWithoutExcerpts(search, update), passages),
            .. FindInInvitationAnswers(search, update),
            .. OrganisationHits.FindInItemRemovalReasons(search, id.Value, TitleOf(update), update.Removals),
        ];
    }

    private static async Task<List<string>> ReadPublicPassages(TextSearch search, UpdateView update, bool withEarlier)
    {
        var grain = search.Grains.Update(update.Id);
        var seen = await grain.Get(Caller.Public, search.Cancellation);
        if (!seen.Succeeded)
        {
            return [];
        }

        List<string> passages = [.. PassagesIn(seen.Value)];
        for (var number = 1; withEarlier && number < update.Revision; number++)
        {
            var revision = await grain.GetRevision(Caller.Public, number, search.Cancellation);
            passages.AddRange(revision.Succeeded ? PassagesIn(revision.Value.Content) : []);
        }

        return passages;
    }

    /// <summary>A copy is corrected where it comes from.</summary>
    private static async Task<TextHit> CreateHitWithoutExcerpts(TextSearch search, UpdateView update)
    {
        var announced = await search.Grains.UpdateQueries.GetAnnouncedItem(update.Id, search.Cancellation);
        var source = announced?.Activity?.Value ?? announced?.Consultation?.Value;
        var (kind, item) = update switch
        {
            _ when source is not null => (TextHitKind.Announcement, source),
            { MergedInto: { } original } => (TextHitKind.MergedUpdate, original.Value),
            { State: UpdateState.Withdrawn or UpdateState.Deleted } => (TextHitKind.RemovedUpdate, update.Id.Value),
            { State: UpdateState.Published } => (TextHitKind.Update, update.Id.Value),
            _ => (TextHitKind.Draft, update.Id.Value),
        };
        return new(kind, item, TitleOf(update), Excerpts: []);
    }

    private static IEnumerable<TextHit> FindInInvitationAnswers(TextSearch search, UpdateView update)
    {
        var comments = update.Centres.Select(it => it.Comment).OfType<string>();
        TextHit hit = new(TextHitKind.InvitationAnswer, update.Id.Value, TitleOf(update), Excerpts: []);
        return search.HitsIn(hit, new Passages(comments));
    }

    public static string TitleOf(UpdateView? update) => update?.Content.Texts.FirstOrDefault()?.Title ?? "";

    private static IEnumerable<string> PassagesIn(UpdateView update) =>
        [.. PassagesIn(update.Content), .. new[] { update.Reason, update.Imported?.Link }.OfType<string>()];

    private static IEnumerable<string> PassagesIn(UpdateContent content) =>
        [
            .. Passages.ExtractFromUpdateTexts(content.Texts),
            .. UpdateContentFields
                .All.Where(it => !it.Path.StartsWith("texts.", StringComparison.Ordinal))
                .Values(content),
            .. content.Pictures.SelectMany(it => UpdatePictureFields.All.Values(it)),
            .. (content.Media.IsDefault ? [] : content.Media).Select(it => it.Url),
        ];

    /// <summary>The parts of a version. Comments are no part of one, and the reasons for erasures stay.</summary>
    private static IEnumerable<string> PassagesIn(StoredText row)
    {
        if (row.Title.Length == 0)
        {
            var isLinkOfImport = row.Body.StartsWith("http", StringComparison.Ordinal);
            return isLinkOfImport ? [row.Body] : [];
        }

        if (!Passages.IsSalted(row))
        {
            return [Passages.JoinTitleAndBody(row.Title, row.Body)];
        }

        if (row.Body.StartsWith(Update.StoredTagsPattern.TrimEnd('%'), StringComparison.Ordinal))
        {
            return Passages.ExtractFromEventTexts([row]);
        }

        try
        {
            return PassagesInCaptionOrAttachments(row.Body);
        }
        catch (JsonException)
        {
            return []; // a comment that begins like one of these
        }
    }

    private static string[] PassagesInCaptionOrAttachments(string stored)
    {
        if (stored.StartsWith(GalleryTexts.Pattern.TrimEnd('%'), StringComparison.Ordinal))
        {
            return [.. UpdatePictureFields.All.Values(JournalJson.Read<UpdatePicture>(stored))];
        }

        if (!stored.StartsWith(Attachments.Pattern.TrimEnd('%'), StringComparison.Ordinal))
        {
            return [];
        }

        var attachments = Attachments.Of(stored);
        var links = attachments.Media.IsDefault ? [] : attachments.Media.Select(it => it.Url);
        return [.. new[] { attachments.Byline, attachments.OriginalUrl }.OfType<string>(), .. links];
    }
}
