using System.Collections.Immutable;
using NetworkBackend.Activities;
using NetworkBackend.Callers;
using NetworkBackend.Members;
using NetworkBackend.Networks;
using NetworkBackend.Offerings;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Removals;
using NetworkBackend.Shared.Texts;
using Orleans.Concurrency;

namespace NetworkBackend.Restores;

[GrainType("restores"), StatelessWorker, Reentrant]
internal sealed class RestoresGrain(IReadModel readModel, IEventStore store, LastRestore restore, TimeProvider clock) : Grain, IRestoresGrain
{
    public async Task<ImmutableArray<RestoreNote>> Notes(
        Caller by, OrganisationId organisation, string language, CancellationToken cancellation)
    {
        if (restore.Lost is not { } lost || !by.MayReadFor(organisation))
        {
            return [];
        }

        var shared = await SharedOwner(organisation, cancellation);
        var rows = await readModel.Query(
            $"SELECT type, stream, detail FROM restore_task WHERE organisation IN ({organisation.Value}, {shared}) ORDER BY stream, detail",
            row => (Type: row.Text("type"), Stream: row.Text("stream"), Detail: row.Text("detail")), cancellation);
        Phrases say = new(language);
        List<RestoreNote?> notes = [];
        foreach (var (type, stream, detail) in rows)
        {
            notes.Add(type switch
            {
                RestoreTaskTypes.Check => new(type, RestoreWording.Lost(lost, say), RestoreTaskTypes.Page),
                RestoreTaskTypes.Texts => await EmptiedField(stream, detail, say, cancellation),
                _ => await Participant(by, new(GrainAccess.IdOfStream(stream)), new(detail), cancellation),
            });
        }

        return [.. notes.OfType<RestoreNote>()];
    }

    public async Task<Refusal?> Answer(Caller by, OrganisationId organisation, string type, CancellationToken cancellation)
    {
        if (!by.MayEditFor(organisation))
        {
            return CommonRefusals.NotAnEditor;
        }

        var shared = await SharedOwner(organisation, cancellation);
        var done = Statement.Of($"DELETE FROM restore_task WHERE type = {type} AND organisation IN ({organisation.Value}, {shared})");
        await store.Write([done], clock.Now(), cancellation);
        return null;
    }

    public async Task<ImmutableArray<RepeatedStep>> Repeated(Caller by, CancellationToken cancellation) =>
        by.IsOperator ? await RemovalRows.Repeated(readModel, cancellation) : [];

    /// <summary>The empty owner of the whole site's tasks if the organisation edits that, and otherwise the organisation itself.</summary>
    private async Task<string> SharedOwner(OrganisationId organisation, CancellationToken cancellation)
    {
        var editor = Caller.Public with { Organisation = organisation, Role = Role.Editor };
        return await GrainFactory.MayEditForAll(editor, cancellation) ? "" : organisation.Value;
    }

    private async Task<RestoreNote?> Participant(Caller by, ActivityId id, RegistrationId registration, CancellationToken cancellation)
    {
        var activity = (await GrainFactory.Activity(id).Get(by, cancellation)).Value;
        return activity is null ? null : new(RestoreTaskTypes.Contacts, activity.Profile.Title, $"aktiviteter/{id}/folk", registration, id);
    }

    /// <summary>Null if the item has ended or is gone, so that nobody needs the text.</summary>
    private async Task<RestoreNote?> EmptiedField(string stream, string field, Phrases say, CancellationToken cancellation)
    {
        var id = GrainAccess.IdOfStream(stream);
        switch (stream.Split('/')[0])
        {
            case "offering":
                var offering = (await GrainFactory.Offering(new(id)).Get(Caller.System, cancellation)).Value;
                return offering is { State: not OfferingState.Ended, Facts.Texts: [var text, ..] } ? Note(text.Title, $"tilbud/{id}") : null;
            case "page":
                var page = (await GrainFactory.Page(new(id)).Get(cancellation)).Value;
                return page is { Texts: [var first, ..] } ? Note(first.Title, $"sider/{id}") : null;
            case "network":
                var network = (await GrainFactory.Network(new(id)).Get(cancellation)).Value;
                return Note(network?.Profile.Name ?? id, $"nettverk/{id}");
            case "member":
                return Note(say["Organisasjonen", "The organisation"], "organisasjonen");
            case "hours":
                return Note(say["Åpningstider", "Opningstider", "Opening hours"], "apningstider");
            default:
                return Note(say["Hjelpeord", "Help words"], "hjelpeord");
        }

        RestoreNote Note(string item, string address) =>
            new(RestoreTaskTypes.Texts, $"{item}: {RestoreWording.Field(field, say)}", address);
    }
}
