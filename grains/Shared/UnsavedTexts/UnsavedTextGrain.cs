using System.Text.Json;
using NetworkBackend.Persons;
using Orleans.Concurrency;

namespace NetworkBackend.UnsavedTexts;

/// <summary>Keeps the texts that staff have typed into forms but not yet saved.</summary>
/// <remarks>
/// <para>Staff must not lose what they have typed when they switch devices, lose their connection, or are signed out.
/// The browser therefore sends a form's changed fields to the server a second after typing stops. The server keeps this
/// unsaved text in a table outside the event log. Each opened page gets its own row, so that two browser windows never
/// overwrite each other's text.</para>
/// <para>Files, passwords and participants' details are never stored as unsaved text. Restoring a backup also restores
/// the unsaved text in it, so the desk may offer to recover text that the writer has since saved or discarded, unless they
/// erased it.</para>
/// <para>Rejected alternative: Unsaved text in the event log. Every pause in typing would add an event that is stored
/// forever.</para>
/// <para>Rejected alternative: Only the browser's storage. The text would not be available on another device, and the
/// next person at a shared computer could read it.</para>
/// </remarks>
[GrainType("unsaved-texts"), StatelessWorker, Reentrant]
internal sealed class UnsavedTextGrain(
    IReadModel readModel,
    IEventStore store,
    RecentErasures recent,
    TimeProvider clock
) : Grain, IUnsavedTexts
{
    /// <summary>The kind of line in <c>erased.log</c> for a text that its writer erased.</summary>
    public const string ErasureKind = "unsaved";

    public async Task<ImmutableArray<UnsavedText>> List(
        Caller by,
        OrganisationId? organisation,
        CancellationToken cancellation
    )
    {
        if (OwnerKeyOf(by, organisation) is not { } owner)
        {
            return [];
        }

        var rows = await readModel.Query(
            $"SELECT form, number, page, title, version, at, ended, finished, organisation, '[]' AS fields FROM unsaved_text WHERE owner = {owner}",
            Read,
            cancellation
        );
        var finished = rows.Where(it => it.IsFinished).ToLookup(it => it.Text.Of.Form, it => it.Text.At);
        return
        [
            .. rows.Where(it => it.Text.Title.Length > 0)
                .Select(it => it.Text)
                .Select(it => it with { IsOlderThanFinished = finished[it.Of.Form].Any(at => at > it.At) })
                .OrderByDescending(it => it.At),
        ];
    }

    public async Task<UnsavedText?> GetText(
        Caller by,
        OrganisationId? organisation,
        TypedForm typedForm,
        CancellationToken cancellation
    )
    {
        if (OwnerKeyOf(by, organisation) is not { } owner)
        {
            return null;
        }

        var rows = await readModel.Query(
            $"""
            SELECT form, number, page, title, version, at, ended, finished, organisation, fields FROM unsaved_text
            WHERE owner = {owner} AND form = {typedForm.Form} AND number = {typedForm.Number} AND NOT ended
            """,
            Read,
            cancellation
        );
        return rows.FirstOrDefault().Text;
    }

    public async Task<bool> StoreText(
        Caller by,
        OrganisationId? organisation,
        UnsavedText text,
        ContinuedText? continued,
        CancellationToken cancellation
    )
    {
        if (OwnerKeyOf(by, organisation) is not { } owner)
        {
            return false;
        }

        var (form, number) = text.Of;
        var before = await readModel.Query(
            $"SELECT number, version, ended, erasures FROM unsaved_text WHERE owner = {owner} AND form = {form}",
            row =>
                (
                    Number: row.Text("number"),
                    Version: row.Long("version"),
                    IsEnded: row.Bool("ended"),
                    Erasures: row.Text("erasures")
                ),
            cancellation
        );
        if (
            before.RemoveAll(it => it.Number != number) is [var known]
            && (known.IsEnded || known.Version >= text.Version)
        )
        {
            return !known.IsEnded && known.Version == text.Version;
        }

        var missed = before.Where(it => !it.IsEnded).SelectMany(it => it.Erasures.Split(' ')).ToHashSet();
        (text, var erasures) = await recent.RemoveErasedWords(text, missed, cancellation);
        var fields = JsonSerializer.Serialize(text.Fields);
        var now = clock.GetUtcNow();

        // The role can have ended since the request began, or the person was erased. Their texts are gone then, and
        // this one must not stay.
        var keep = Statement.Of(
            $"""
            INSERT INTO unsaved_text (owner, form, number, person, organisation, page, title, fields, version, at, ended, finished, erasures)
            SELECT {owner}, {form}, {number}, {by.Person?.Value}, {organisation?.Value}, {text.Page}, {text.Title}, {fields}, {text.Version}, {now},
              FALSE, FALSE, {string.Join(' ', erasures)}
            WHERE NOT EXISTS (
              SELECT 1 FROM person p WHERE p.id = {by.Person?.Value ?? ""}
              AND (p.name IS NULL OR (NOT {by.IsOperator} AND NOT EXISTS (
                SELECT 1 FROM authority_row a WHERE a.person = p.id AND a.organisation = {organisation?.Value ?? ""}))))
            ON CONFLICT (owner, form, number) DO UPDATE
            SET page = excluded.page, title = excluded.title, fields = excluded.fields, version = excluded.version, at = excluded.at,
              erasures = excluded.erasures
            WHERE NOT unsaved_text.ended AND unsaved_text.version < excluded.version
            """
        );
        await store.Write([keep, .. DeleteContinuedTextStatements(owner, form, continued)], now, cancellation);
        return true;
    }

    public async Task DeleteText(
        Caller by,
        OrganisationId? organisation,
        TypedForm typedForm,
        ContinuedText? continued,
        EndOfText why,
        CancellationToken cancellation
    )
    {
        if (OwnerKeyOf(by, organisation) is not { } owner)
        {
            return;
        }

        // The text of a saved form can have a name that the form has just erased everywhere else.
        var erases = why == EndOfText.Discarded;
        if (why == EndOfText.Saved)
        {
            var kept = await readModel.Query(
                $"SELECT version FROM unsaved_text WHERE owner = {owner} AND form = {typedForm.Form} AND title <> ''",
                row => row.Long("version"),
                cancellation
            );
            erases = !kept.IsEmpty;
        }

        // The row stays without the text, and refuses what arrives late.
        var now = clock.GetUtcNow();
        var end = Statement.Of(
            $"""
            INSERT INTO unsaved_text (owner, form, number, person, organisation, page, title, fields, version, at, ended, finished)
            VALUES ({owner}, {typedForm.Form}, {typedForm.Number}, {by.Person?.Value}, {organisation?.Value},
              {""}, {""}, {"[]"}, {0L}, {now}, TRUE, {why != EndOfText.Moved})
            ON CONFLICT (owner, form, number) DO UPDATE SET page = '', title = '', fields = '[]', at = excluded.at, ended = TRUE, finished = excluded.finished
            """
        ) with
        {
            IsErasure = erases,
        };
        var statements = DeleteContinuedTextStatements(owner, typedForm.Form, continued).Insert(0, end);
        if (why == EndOfText.Discarded)
        {
            statements = statements.Add(LogErasureStatement(owner, typedForm.Form, now));
        }

        await store.Write(statements, now, cancellation);
    }

    public async Task MoveTextToBin(
        Caller by,
        OrganisationId? organisation,
        TypedForm typedForm,
        string? continuedAs,
        CancellationToken cancellation
    )
    {
        if (OwnerKeyOf(by, organisation) is not { } owner)
        {
            return;
        }

        // A page in which nothing was typed yet gets an empty row, which refuses what arrives late.
        var now = clock.GetUtcNow();
        var moves = new[] { typedForm.Number, continuedAs }
            .OfType<string>()
            .Select(number =>
                Statement.Of(
                    $"""
                    INSERT INTO unsaved_text (owner, form, number, person, organisation, page, title, fields, version, at, ended, finished)
                    VALUES ({owner}, {typedForm.Form}, {number}, {by.Person?.Value}, {organisation?.Value},
                      {""}, {""}, {"[]"}, {0L}, {now}, TRUE, {continuedAs is not null})
                    ON CONFLICT (owner, form, number) DO UPDATE SET at = excluded.at, ended = TRUE, finished = excluded.finished
                    """
                )
            );
        await store.Write([.. moves], now, cancellation);
    }

    public async Task<UnsavedText?> RestoreText(
        Caller by,
        OrganisationId? organisation,
        TypedForm typedForm,
        CancellationToken cancellation
    )
    {
        var now = clock.GetUtcNow();
        var restore = Statement.Of(
            $"""
            UPDATE unsaved_text SET at = {now}, ended = FALSE, finished = FALSE
            WHERE owner = {OwnerKeyOf(by, organisation) ?? ""}
              AND form = {typedForm.Form} AND number = {typedForm.Number} AND title <> ''
            """
        );
        await store.Write([restore], now, cancellation);
        return await GetText(by, organisation, typedForm, cancellation);
    }

    /// <summary>Erases everything that a person typed.</summary>
    public static Statement EraseForPersonStatement(PersonId person) =>
        Statement.OfErasure($"DELETE FROM unsaved_text WHERE person = {person.Value}");

    /// <summary>Erases what a person typed for one organisation.</summary>
    public static Statement EraseForPersonStatement(PersonId person, OrganisationId organisation) =>
        Statement.OfErasure(
            $"DELETE FROM unsaved_text WHERE person = {person.Value} AND organisation = {organisation.Value}"
        );

    /// <summary>Repeats the erasure that a line of the kind <see cref="ErasureKind"/> stands for.</summary>
    public static Statement EraseAgainStatement(string owner, string escapedForm) =>
        Statement.OfErasure(
            $"DELETE FROM unsaved_text WHERE owner = {owner} AND form = {Uri.UnescapeDataString(escapedForm)}"
        );

    /// <summary>The caller's own texts at an organisation with their fields, also those in the bin.</summary>
    public static Task<ImmutableArray<UnsavedText>> ReadForCaller(
        IReadModel readModel,
        Caller by,
        OrganisationId organisation,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            $"""
            SELECT form, number, page, title, version, at, ended, finished, organisation, fields FROM unsaved_text
            WHERE owner = {OwnerKeyOf(by, organisation) ?? ""} AND title <> '' ORDER BY at DESC
            """,
            row => Read(row).Text,
            cancellation
        );

    /// <summary>All unsaved texts of a person, of one organisation or of all, with their fields.</summary>
    public static async Task<ImmutableArray<UnsavedText>> ReadForPerson(
        IReadModel readModel,
        PersonId person,
        OrganisationId? organisation,
        CancellationToken cancellation
    )
    {
        var rows = await readModel.Query(
            $"""
            SELECT form, number, page, title, version, at, ended, finished, organisation, fields FROM unsaved_text
            WHERE person = {person.Value} AND title <> ''
            """,
            Read,
            cancellation
        );
        var texts = rows.Select(it => it.Text).Where(it => organisation is null || it.Organisation == organisation);
        return [.. texts.OrderByDescending(it => it.At)];
    }

    private static ImmutableArray<Statement> DeleteContinuedTextStatements(
        string owner,
        string form,
        ContinuedText? continued
    )
    {
        if (continued is not { } shownText)
        {
            return [];
        }

        return
        [
            Statement.Of(
                $"DELETE FROM unsaved_text WHERE owner = {owner} AND form = {form} AND number = {shownText.Number} AND version = {shownText.Version} AND NOT ended"
            ),
        ];
    }

    /// <summary>Names the whole form, because a backup can have the text under an earlier page's number.</summary>
    private static Statement LogErasureStatement(string owner, string form, DateTimeOffset now) =>
        new(
            """
            INSERT INTO erasure (number, kind, owner, id)
            SELECT CASE WHEN MAX(number) >= @p0 THEN MAX(number) + 1 ELSE @p0 END, @p1, @p2, @p3 FROM erasure
            WHERE TRUE ON CONFLICT (kind, owner, id) DO UPDATE SET number = excluded.number
            """,
            [now.ToUnixTimeSeconds() * 1_000_000, ErasureKind, owner, Uri.EscapeDataString(form)]
        );

    private static string? OwnerKeyOf(Caller by, OrganisationId? organisation)
    {
        var who = by.Person?.Value ?? by.Key?.Value;
        return who is not null ? $"{who}/{organisation}" : null;
    }

    private static (UnsavedText Text, bool IsFinished) Read(IRow row) =>
        (
            new(
                new TypedForm(row.Text("form"), row.Text("number")),
                row.Text("page"),
                row.Text("title"),
                row.Long("version"),
                row.Time("at"),
                JsonSerializer.Deserialize<ImmutableArray<TypedField>>(row.Text("fields"))
            )
            {
                Organisation = row.TextOrNull("organisation") is { } organisation
                    ? new OrganisationId(organisation)
                    : null,
                IsInBin = row.Bool("ended"), // other ended rows have no title, and are never returned
            },
            row.Bool("finished")
        );
}
