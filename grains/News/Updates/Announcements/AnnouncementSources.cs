using System.Text.RegularExpressions;
using NetworkBackend.Activities;
using NetworkBackend.Consultations;

namespace NetworkBackend.Updates;

/// <summary>Stores and reads which activity or joint text an update announces.</summary>
internal sealed partial class AnnouncementSources(IReadModel readModel) : ISingleton
{
    /// <summary>
    /// What anybody may know about the source of the update <c>u</c>, for <see cref="ReadAnnouncedItem"/>.
    /// </summary>
    public const string PublicColumns = $"{ListedActivity} AS announced_activity, {JointText}";

    /// <summary>
    /// The id of an unlisted activity is its secret link. Its announcement is withdrawn in a later transaction, so the
    /// state of the update is not enough.
    /// </summary>
    private const string ListedActivity = """
        CASE WHEN u.announced_activity IS NOT NULL AND u.withdrawn IS NULL THEN (
          SELECT al.activity FROM activity_label al
          WHERE al.activity = u.announced_activity AND COALESCE(al.kind = 'all', FALSE)) END
        """;

    private const string JointText = """
        u.announced_text AS announced_text,
        CASE WHEN u.announced_text IS NOT NULL THEN (
          SELECT jt.kind FROM consultation_row jt WHERE jt.id = u.announced_text) END AS announced_kind
        """;

    /// <summary>The source whose command caused an event; null for any other event.</summary>
    public static Announced? AnnouncedItemCausingEvent(AppliedEvent<Update, UpdateEvent> applied)
    {
        var source = AnnouncementLog.AnnouncedItemIdOf(applied.ServerCommandId);
        if (ActivityId.TryFrom(source, out var activity))
        {
            return new(activity, Consultation: null);
        }

        return ConsultationId.TryFrom(source, out var jointTextId) ? new(Activity: null, jointTextId) : null;
    }

    public static Announced? ReadAnnouncedItem(IRow row)
    {
        if (row.IdOrNull<ConsultationId>("announced_text") is { } jointTextId)
        {
            return new(Activity: null, jointTextId) { Kind = row.ReadEnum<JointTextKind>("announced_kind") };
        }

        var activity = row.IdOrNull<ActivityId>("announced_activity");
        return activity is null ? null : new(activity, Consultation: null);
    }

    /// <summary>Those of the updates whose source anybody may know.</summary>
    public async Task<Dictionary<UpdateId, Announced>> PublicAnnouncedItemsByUpdate(
        IEnumerable<UpdateId> updates,
        CancellationToken cancellation
    )
    {
        string[] ids = [.. updates.Select(it => it.Value).Where(it => AnnouncementIdPattern().IsMatch(it))];
        if (ids.Length == 0)
        {
            return [];
        }

        var rows = await readModel.Query(
            Statements.WithInList($"SELECT u.id AS id, {PublicColumns} FROM update_row u WHERE u.id IN", ids),
            row => (Id: new UpdateId(row.Text("id")), Source: ReadAnnouncedItem(row)),
            cancellation
        );
        return rows.Where(it => it.Source is not null).ToDictionary(it => it.Id, it => it.Source!);
    }

    /// <summary>
    /// Adds what the update announces. Only its owner learns that it quotes the minutes of an unlisted activity.
    /// </summary>
    public async Task<UpdateView> AddAnnouncedItemToView(UpdateView view, Caller by, CancellationToken cancellation)
    {
        var isOwner = view.Full && by.MayReadFor(view.Owner);
        if (!isOwner && view.Source is { } quoted && !await IsActivityListed(quoted.Activity, cancellation))
        {
            view = view with { Source = null };
        }

        var sources = await PublicAnnouncedItemsByUpdate([view.Id], cancellation);
        return view with { Announces = sources.GetValueOrDefault(view.Id) };
    }

    public async Task<bool> IsActivityListed(ActivityId activity, CancellationToken cancellation)
    {
        var labels = await readModel.Query(
            $"SELECT kind FROM activity_label WHERE activity = {activity.Value}",
            row => row.Text("kind"),
            cancellation
        );
        return labels.Contains("all");
    }

    /// <summary>The source, which is an unlisted activity only for those who organise it or are asked to.</summary>
    public Task<Announced?> FindAnnouncedItemVisibleTo(
        OrganisationId organisation,
        UpdateId update,
        CancellationToken cancellation
    )
    {
        const string Sql = $"""
            SELECT {JointText},
              CASE WHEN u.owner = @p1 OR EXISTS (SELECT 1 FROM activity_label p
                WHERE p.activity = u.announced_activity AND p.kind = 'any.party' AND p.value = @p1)
              THEN u.announced_activity ELSE {ListedActivity} END AS announced_activity
            FROM update_row u WHERE u.id = @p0
            """;
        return QueryAnnouncedItem(new Statement(Sql, [update.Value, organisation.Value]), cancellation);
    }

    /// <summary>The source, also if it is unlisted.</summary>
    public Task<Announced?> FindAnnouncedItemIncludingUnlisted(UpdateId update, CancellationToken cancellation)
    {
        const string Sql = $"SELECT announced_activity, {JointText} FROM update_row u WHERE u.id = @p0";
        return QueryAnnouncedItem(new Statement(Sql, [update.Value]), cancellation);
    }

    private async Task<Announced?> QueryAnnouncedItem(Statement query, CancellationToken cancellation) =>
        (await readModel.Query(query, ReadAnnouncedItem, cancellation)).SingleOrDefault();

    /// <summary>Every announcement has such an id. Reading or writing other news is spared a query.</summary>
    [GeneratedRegex("^upd-[0-9a-f]+$")]
    private static partial Regex AnnouncementIdPattern();
}
