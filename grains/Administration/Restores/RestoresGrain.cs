using System.Globalization;
using NetworkBackend.Activities;
using NetworkBackend.Files;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Journals;
using NetworkBackend.Networks;
using NetworkBackend.Notifications;
using NetworkBackend.Shared.Removals;
using Orleans.Concurrency;

namespace NetworkBackend.Restores;

/// <summary>Lists what staff have to know and do after a restore, and takes their answers.</summary>
[GrainType("restores"), StatelessWorker, Reentrant]
internal sealed class RestoresGrain(
    IReadModel readModel,
    IEventStore store,
    LastRestore restore,
    RestoredItems items,
    TimeProvider clock
) : Grain, IRestoresGrain
{
    public async Task<ImmutableArray<RestoreNote>> ListNotes(
        Caller by,
        OrganisationId organisation,
        string language,
        CancellationToken cancellation
    )
    {
        if (restore.PeriodLost is not { } lost || !by.MayReadFor(organisation))
        {
            return [];
        }

        PhraseSelector say = new(language);
        List<RestoreNote?> notes = [];
        foreach (var (type, stream, detail) in await ReadTasks(organisation, cancellation))
        {
            notes.Add(
                type switch
                {
                    RestoreTaskTypes.Check => new(
                        type,
                        RestoreWording.LostPeriodTitle(lost, say),
                        RestoreTaskTypes.Page
                    ),
                    RestoreTaskTypes.Texts when HiddenPartKey.Parse(detail) is { } part => await HiddenPartNote(
                        by,
                        stream,
                        part,
                        say,
                        cancellation
                    ),
                    RestoreTaskTypes.Texts => await EmptiedFieldNote(by, stream, detail, say, cancellation),
                    RestoreTaskTypes.ErasedWords => await CreateErasedWordsNote(by, stream, say, cancellation),
                    _ => await CreateContactParticipantNote(
                        by,
                        new ActivityId(GrainAccess.IdOfStream(stream)),
                        new RegistrationId(detail),
                        cancellation
                    ),
                }
            );
        }

        return [.. notes.OfType<RestoreNote>()];
    }

    public async Task<Refusal?> CompleteTask(
        Caller by,
        OrganisationId organisation,
        string type,
        CancellationToken cancellation
    )
    {
        if (!by.MayEditFor(organisation))
        {
            return CommonRefusals.NotAnEditor;
        }

        var shared = await RestoreTaskOwnerKey(organisation, cancellation);
        var done = Statement.Of(
            $"DELETE FROM restore_task WHERE type = {type} AND organisation IN ({organisation.Value}, {shared})"
        );
        await store.Write([done], clock.Now(), cancellation);
        return null;
    }

    public async Task<Refusal?> RepublishHiddenPart(
        Command command,
        OrganisationId organisation,
        string id,
        string? correctedText,
        CancellationToken cancellation
    )
    {
        if (!command.By.MayEditFor(organisation))
        {
            return CommonRefusals.NotAnEditor;
        }

        foreach (var (_, stream, detail) in await ReadTasks(organisation, cancellation))
        {
            if (HiddenPartKey.Parse(detail) is { } part && HiddenNoteId(stream, part) == id)
            {
                return await Item(stream)
                    .RepublishHiddenPart(command, part.Key, part.Version, correctedText, cancellation);
            }
        }

        // A colleague has ended the task.
        return CommonRefusals.StaleVersion(0);
    }

    public async Task<ImmutableArray<RepeatedStep>> ListReplayedSteps(
        Caller by,
        string language,
        CancellationToken cancellation
    )
    {
        if (!by.IsOperator)
        {
            return [];
        }

        PhraseSelector say = new(language);
        List<RepeatedStep> steps = [];
        foreach (var (stream, removal) in await RemovalRows.ReadRepeatedRemovals(readModel, cancellation))
        {
            var item = await items.Find(by, stream, say, cancellation) ?? new(GrainAccess.IdOfStream(stream));
            var owner = await items.LoadOrganisationName(item.Owner, cancellation);
            var subject = await items.DescribeRemovalSubject(removal, say, cancellation);
            var details = new[] { owner, subject }.OfType<string>().Except([item.Title]);
            var page = item is { Owner: not null, DeskPath: not null } ? $"{item.Owner}/{item.DeskPath}" : null;
            steps.Add(
                new(
                    RestoreStepWording.HeadingFor(stream.Split('/')[0], removal.ActionCode, say),
                    item.Title,
                    string.Join(" · ", details),
                    page
                )
            );
        }

        return [.. steps];
    }

    private static string HiddenNoteId(string stream, HiddenPartKey part) => $"{stream}/{part.TaskDetail}";

    private IReplaysErasures Item(string stream) =>
        GrainFactory.GetGrain<IReplaysErasures>(GrainId.Parse(stream, CultureInfo.InvariantCulture));

    private async Task<ImmutableArray<(string Type, string Stream, string Detail)>> ReadTasks(
        OrganisationId organisation,
        CancellationToken cancellation
    )
    {
        var shared = await RestoreTaskOwnerKey(organisation, cancellation);
        return await readModel.Query(
            $"SELECT type, stream, detail FROM restore_task WHERE organisation IN ({organisation.Value}, {shared}) ORDER BY stream, detail",
            row => (row.Text("type"), row.Text("stream"), row.Text("detail")),
            cancellation
        );
    }

    /// <summary>
    /// The empty owner of the whole site's tasks if the organisation edits that, and otherwise the organisation itself.
    /// </summary>
    private async Task<string> RestoreTaskOwnerKey(OrganisationId organisation, CancellationToken cancellation)
    {
        var editor = Caller.Public with { Organisation = organisation, Role = Role.Editor };
        return await GrainFactory.MayEditNationalContent(editor, cancellation) ? "" : organisation.Value;
    }

    private async Task<RestoreNote?> CreateContactParticipantNote(
        Caller by,
        ActivityId id,
        RegistrationId registration,
        CancellationToken cancellation
    )
    {
        var activity = (await GrainFactory.Activity(id).Get(by, cancellation)).Value;
        return activity is null
            ? null
            : new(RestoreTaskTypes.Contacts, activity.Profile.Title, $"aktiviteter/{id}/folk", registration, id);
    }

    /// <summary>Null once the post is erased. Its title can have the erased name, so the note has only its date.</summary>
    private async Task<RestoreNote?> CreateErasedWordsNote(
        Caller by,
        string stream,
        PhraseSelector say,
        CancellationToken cancellation
    )
    {
        var found = await GrainFactory.Update(new(GrainAccess.IdOfStream(stream))).Get(by, cancellation);
        if (found.Value is not { MayHaveErasedWords: true } update)
        {
            return null;
        }

        var day = MailDates.FormatDay(update.Published ?? update.Created, say);
        var name = $"{RestoreWording.DatedItemLabel("update", say)} {day}";
        return new(RestoreTaskTypes.ErasedWords, name, $"saker/{update.Id}");
    }

    /// <summary>Null once the part is no longer hidden, and for an attachment that has been erased.</summary>
    private async Task<RestoreNote?> HiddenPartNote(
        Caller by,
        string stream,
        HiddenPartKey key,
        PhraseSelector say,
        CancellationToken cancellation
    )
    {
        if (await Item(stream).GetHiddenPart(key.Key, key.Version, cancellation) is not { } part)
        {
            return null;
        }

        var pictures = part.Picture is { } picture
            ? await GrainFactory.PictureQueries.ListByIds([picture], cancellation)
            : [];
        var files = part.File is { } file ? await FileTables.Find(readModel, [file], cancellation) : [];
        var isAttachment = part.Picture is not null || part.File is not null;
        if (isAttachment && pictures.IsEmpty && files.IsEmpty)
        {
            return null;
        }

        // The item has decided whether it has ended: a withdrawn update may return.
        if (await items.Find(by, stream, say, cancellation) is not { DeskPath: not null } item)
        {
            return null;
        }

        // Only editors read earlier versions.
        HiddenNote hidden = new(HiddenNoteId(stream, key), part, pictures.FirstOrDefault(), files.FirstOrDefault());
        var note = await FieldNote(item, stream, key.Key, say, cancellation);
        return by.Role == Role.Reader ? note : note with { Hidden = hidden };
    }

    /// <summary>Null if the item has ended or is gone, so that nobody needs the text.</summary>
    private async Task<RestoreNote?> EmptiedFieldNote(
        Caller by,
        string stream,
        string field,
        PhraseSelector say,
        CancellationToken cancellation
    )
    {
        return await items.Find(by, stream, say, cancellation) is { HasEnded: false, DeskPath: not null } item
            ? await FieldNote(item, stream, field, say, cancellation)
            : null;
    }

    private async Task<RestoreNote> FieldNote(
        RestoredItem item,
        string stream,
        string field,
        PhraseSelector say,
        CancellationToken cancellation
    )
    {
        var name = await items.DescribeByKindAndDate(item, stream, say, cancellation);
        return new(RestoreTaskTypes.Texts, $"{name}: {RestoreWording.FieldName(field, say)}", item.DeskPath!);
    }
}
