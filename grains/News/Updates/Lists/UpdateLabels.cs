using NetworkBackend.Offerings;
using NetworkBackend.Selections;

namespace NetworkBackend.Updates;

/// <summary>The labels by which lists of updates are filtered.</summary>
internal static class UpdateLabels
{
    /// <summary>The label of all materials, whatever their kind.</summary>
    public const string AnyMaterial = "any";

    /// <summary>The kind of label of what at least two centres publish.</summary>
    public const string Joint = "joint";

    /// <summary>The kind of label that names the activity from whose minutes an update was made.</summary>
    public const string MadeFrom = "made-from";

    /// <summary>The kind of label of an update whose original has more pictures.</summary>
    public const string MorePictures = "more-pictures";

    /// <summary>
    /// The prefix for the kind of a label that a published update has lost. It says which selections the update has
    /// left.
    /// </summary>
    public const string Former = "former.";

    /// <summary>True for the kinds of labels that selections ask for.</summary>
    public static bool IsSelectable(string kind) =>
        kind
            is LabelCriterion.Centre
                or LabelCriterion.Member
                or LabelCriterion.Network
                or LabelCriterion.Topic
                or LabelCriterion.Tag
                or LabelCriterion.ForWhom
                or Joint
                or "material";

    /// <summary>A criterion in terms of these labels: the kind of an update is that of its material.</summary>
    public static LabelCriterion ToLabelCriterion(LabelCriterion criterion) =>
        criterion.LabelKind == LabelCriterion.OfKind ? criterion with { LabelKind = "material" } : criterion;

    public static IEnumerable<Statement> RowsFor(AppliedEvent<Update, UpdateEvent> applied)
    {
        var id = applied.Id;
        var before = applied.Before;
        var after = applied.After;
        var oldLabels = LabelsOf(before);
        var newLabels = LabelsOf(after);
        var wasPublished = before.State == UpdateState.Published;
        if (before.State != UpdateState.Unknown && before.SortDate != after.SortDate)
        {
            yield return Statement.Of($"UPDATE update_label SET dated = {after.SortDate} WHERE update_id = {id}");
        }

        // Those who follow a tag must still hear of a withdrawn update whose tags are erased.
        var keepsFormer = wasPublished || (before.Published is not null && applied.Change is TextsRedacted);
        foreach (var (kind, value) in oldLabels.Except(newLabels))
        {
            yield return Statement.Of(
                $"DELETE FROM update_label WHERE update_id = {id} AND kind = {kind} AND value = {value}"
            );
            if (keepsFormer && IsSelectable(kind))
            {
                // A free tag can be a name, and selections only ask whether there was one.
                var formerValue = kind == LabelCriterion.Tag && SuggestedTag.IsFree(value) ? Update.ErasedTag : value;
                yield return Statement.Of(
                    $"INSERT INTO update_label (kind, value, dated, update_id) VALUES ({Former + kind}, {formerValue}, {after.SortDate}, {id}) ON CONFLICT DO NOTHING"
                );
            }
        }

        var since = wasPublished ? applied.At.UtcTicks : 0;
        foreach (var (kind, value) in newLabels.Except(oldLabels))
        {
            yield return Statement.Of(
                $"INSERT INTO update_label (kind, value, dated, update_id, since) VALUES ({kind}, {value}, {after.SortDate}, {id}, {since})"
            );
        }
    }

    private static HashSet<(string Kind, string Value)> LabelsOf(Update update) =>
        update.State switch
        {
            UpdateState.Unknown => [],
            UpdateState.Deleted => [.. LabelsForStaff(update), .. LabelsForErasures(update)],
            _ => [.. LabelsForStaff(update), .. LabelsForErasures(update), .. LabelsForPublic(update)],
        };

    private static IEnumerable<(string Kind, string Value)> LabelsForErasures(Update update)
    {
        var toReview = UpdatesToReview.LabelsOf(update);
        return update.IsLinkErased ? toReview.Append((OriginalLinks.ErasedLabel, "")) : toReview;
    }

    /// <summary>The centres whose staff have the update in their list.</summary>
    private static IEnumerable<(string Kind, string Value)> LabelsForStaff(Update update) =>
        update.State switch
        {
            UpdateState.Merged => [],
            UpdateState.Published => update.AcceptedCentres.Prepend(update.Owner).Select(it => ("desk", it.Value)),
            _ => [("desk", update.Owner.Value)],
        };

    private static IEnumerable<(string Kind, string Value)> LabelsForPublic(Update update) =>
        [
            .. update.PublishingCentres.Select(it => (LabelCriterion.Centre, it.Value)),
            .. update.PointsToMorePictures ? new[] { (MorePictures, "") } : [],
            .. update.PublishingMembers.Select(it => (LabelCriterion.Member, it.Value)),
            .. update.PublishingCentres.Skip(1).Take(1).Select(_ => (Joint, "")),
            ("party", update.Owner.Value),
            .. update.CoPublisherConsents.Select(it => ("party", it.Id.Value)),
            .. update.State is UpdateState.Inviting or UpdateState.Published
                ? update
                    .CoPublisherConsents.Where(it => it.Consent == ConsentState.Invited)
                    .Select(it => ("asked", it.Id.Value))
                : [],
            .. update.CentresWithUnreadChanges.Select(it => ("unread", it.Value)),
            .. update.Hashes.Topics.Select(it => ("topic", it)),
            .. update.Hashes.Material is { } material ? LabelsOf(material, update) : [],
            .. SuggestedTag.PeopleIn(update.Hashes.Tags).Select(it => (LabelCriterion.ForWhom, it.LowerCaseName())),
            .. update.Hashes.Tags.Select(it => ("tag", SuggestedTag.KeyOf(it))),
            .. update.Hashes.Networks.Select(it => ("network", it.Value)),
            .. update.CopiedFrom is { } source ? new[] { (MadeFrom, source.Activity.Value) } : [],
        ];

    /// <summary>
    /// The labels of materials, which have a list of their own. Those for nobody in particular are for everybody.
    /// </summary>
    private static IEnumerable<(string Kind, string Value)> LabelsOf(Material material, Update update) =>
        [
            ("material", AnyMaterial),
            ("material", material.Kind.LowerCaseName()),
            .. (material.ForWhom.IsEmpty ? [.. Enum.GetValues<ForWhom>()] : material.ForWhom).Select(it =>
                (LabelCriterion.ForWhom, it.LowerCaseName())
            ),
            .. update.UnredactedTexts.Select(it => ("language", it.Language)),
        ];
}
