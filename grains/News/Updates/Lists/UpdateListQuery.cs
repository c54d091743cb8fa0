using NetworkBackend.Selections;

namespace NetworkBackend.Updates;

/// <summary>
/// Builds the query for a list: only what the caller may see, paginated by keyset, on an index in the order of the
/// list. With labels as filters, that is the index of the first one, whose rows contain the update's time. If that has
/// several values, a page of each is read, and these are merged.
/// </summary>
internal sealed class UpdateListQuery
{
    private const string Public = "u.state = 'published' AND u.audience = 'public'";

    private const int MaxMergedLabels = 100;

    private readonly Conditions _where = new();

    public UpdateListQuery(
        Caller by,
        UpdateFilter filter,
        UpdateCursor? before,
        int limit,
        IEnumerable<LabelCriterion>? selected = null
    )
    {
        var visible = VisibilityFor(by, filter.State);
        LabelCriterion[] labels =
        [
            .. LabelCriteriaOf(filter),
            .. (selected ?? []).Select(UpdateLabels.ToLabelCriterion),
            .. LabelCriterion.FromLabels(
                ("party", visible == VisibleUpdateScope.OfParty ? by.Organisation!.Value.Value : null)
            ),
        ];
        var first = labels.FirstOrDefault(it => it.LabelValues.Length <= MaxMergedLabels);
        var (dated, id) = first is null ? ("u.dated", "u.id") : ("l.dated", "l.update_id");
        string[] sources = first is null
            ? ["update_row u WHERE"]
            : [.. first.LabelValues.Select(it => LabelJoinSql(first.LabelKind, it))];
        foreach (var label in labels.Where(it => it != first))
        {
            _where.Add(label.HasLabelSql("update_label m WHERE m.update_id = u.id", _where));
        }

        // The order comes from the index of the label, or else of the owner, or else of the state.
        var isByState = first is null && filter.Owner is null;
        if (visible == VisibleUpdateScope.Public)
        {
            AddCondition(Public, isByState);
        }
        else if (filter.State is { } state)
        {
            AddCondition($"u.state = {_where.AddParameter(state.LowerCaseName())}", isByState);
        }

        RestrictToVisible(visible, by);
        RestrictToScopes(visible, by);
        if (visible == VisibleUpdateScope.Everything && filter.State is null)
        {
            _where.Add("u.state <> 'deleted'"); // only staff of the owner see these, at the desk
        }

        if (filter.Owner is { } owner)
        {
            AddCondition($"u.owner = {_where.AddParameter(owner.Value)}", usesIndex: first is null);
        }

        _where.AddIfGiven($"{dated} >=", filter.From ?? filter.Selection.From);
        _where.AddIfGiven($"{dated} <", filter.To ?? filter.Selection.To);
        _where.AddIfGiven($"({dated}, {id}) <", before?.Dated, before?.Id.Value);

        if (filter is { Owner: null, MadeFrom: null } && !labels.Any(it => it.AdmitsMemberOnlyItems))
        {
            RestrictToCentreNewsOrOwn(visible == VisibleUpdateScope.Public ? null : by.Organisation);
        }

        if (!filter.NotAnnouncing.IsDefaultOrEmpty)
        {
            var activities = string.Join(", ", filter.NotAnnouncing.Select(it => _where.AddParameter(it.Value)));
            _where.Add($"COALESCE(u.announced_activity NOT IN ({activities}), TRUE)");
        }

        var most = _where.AddParameter((long)limit);
        var pages = Array.ConvertAll(sources, it =>
            $"SELECT u.* FROM {it} {_where} ORDER BY {dated} DESC, {id} DESC LIMIT {most}"
        );
        var merged = string.Join(" UNION ", pages.Select(it => $"SELECT * FROM ({it}) page"));
        HasNothingVisible = visible == VisibleUpdateScope.Nothing || labels.Any(it => it.LabelValues.IsEmpty);
        Statement = _where.ToStatement(
            $"""
            SELECT u.id AS id, u.version AS version, u.state AS state, u.owner AS owner, u.revision AS revision, u.created AS created, u.published AS published,
              u.revised AS revised, u.withdrawn AS withdrawn, u.others AS others, u.topics AS topics, u.tags AS tags, u.networks AS networks, u.audience AS audience, u.redactions AS redactions,
              u.publish_at AS publish_at, u.imported_from AS imported_from, u.merged_into AS merged_into, u.material AS material, u.picture AS picture, a.body AS attached,
              v.language AS language, c.title AS title, c.summary AS summary, {AnnouncementSources.PublicColumns}
            FROM ({(pages is [var only] ? only : $"{merged} ORDER BY dated DESC, id DESC LIMIT {most}")}) u
            LEFT JOIN update_variant v ON v.update_id = u.id AND v.revision = u.revision
            LEFT JOIN content c ON c.stream = 'update/u:' || v.update_id AND c.hash = v.hash AND NOT c.redacted
            LEFT JOIN content a ON a.stream = 'update/u:' || u.id AND a.hash = u.attached AND NOT a.redacted
            ORDER BY u.dated DESC, u.id DESC, v.place
            """
        );
    }

    private enum VisibleUpdateScope
    {
        Nothing,
        Public,
        PublicOrForCaller,
        OfParty,
        Everything,
    }

    public Statement Statement { get; }

    /// <summary>True if the caller may see none of the requested updates, so that no query is needed.</summary>
    public bool HasNothingVisible { get; }

    private static VisibleUpdateScope VisibilityFor(Caller by, UpdateState? state) =>
        (by, state) switch
        {
            (_, null or UpdateState.Published) when !by.MayReadInvitations() && !by.MayReadImports() =>
                VisibleUpdateScope.Public,
            _ when !by.MayReadInvitations() && !by.MayReadImports() => VisibleUpdateScope.Nothing,
            ({ IsOperator: true }, _) => VisibleUpdateScope.Everything,
            ({ Organisation: not null, Role: >= Role.Reader }, null or UpdateState.Published) =>
                VisibleUpdateScope.PublicOrForCaller,
            ({ Organisation: not null, Role: >= Role.Reader }, _) => VisibleUpdateScope.OfParty,
            (_, null or UpdateState.Published) => VisibleUpdateScope.Public,
            _ => VisibleUpdateScope.Nothing,
        };

    /// <summary>The labels, those that are likely to be the most selective first.</summary>
    private static IEnumerable<LabelCriterion> LabelCriteriaOf(UpdateFilter filter) =>
        LabelCriterion.FromLabels(
            ("material", filter.Material?.LowerCaseName() ?? (filter.IsMaterial ? UpdateLabels.AnyMaterial : null)),
            ("for", filter.ForWhom?.LowerCaseName()),
            ("language", filter.Language),
            ("asked", filter.AskedCentre?.Value),
            ("unread", filter.UnreadBy?.Value),
            ("tag", filter.Tag is { } tag ? SuggestedTag.KeyOf(tag) : null),
            ("network", filter.Network?.Value),
            (UpdateLabels.MadeFrom, filter.MadeFrom?.Value),
            ("topic", filter.Topic),
            ("centre", filter.Centre?.Value)
        );

    private string LabelJoinSql(string kind, string value) =>
        $"update_label l CROSS JOIN update_row u WHERE l.kind = '{kind}' AND l.value = {_where.AddParameter(value)} AND u.id = l.update_id AND";

    private void AddCondition(string condition, bool usesIndex) =>
        _where.Add(usesIndex ? condition : Conditions.WithoutIndex(condition));

    private void RestrictToVisible(VisibleUpdateScope visible, Caller by)
    {
        if (visible == VisibleUpdateScope.PublicOrForCaller)
        {
            var caller = _where.AddParameter(by.Organisation!.Value.Value);
            _where.Add(
                $"""
                (({Public}) OR EXISTS (SELECT 1 FROM update_label p WHERE p.update_id = u.id AND p.kind = 'party' AND p.value = {caller})
                  OR (u.state = 'published' AND EXISTS (
                    SELECT 1 FROM update_label n JOIN membership_row r ON r.network = n.value
                    WHERE n.update_id = u.id AND n.kind = 'network' AND r.member = {caller} AND r.state = 'active')))
                """
            );
        }
    }

    /// <summary>
    /// A key that answers invitations or manages sources sees these updates in addition to the public ones, and no
    /// others.
    /// </summary>
    private void RestrictToScopes(VisibleUpdateScope visible, Caller by)
    {
        if (visible is VisibleUpdateScope.Public or VisibleUpdateScope.Nothing || by.MayReadUpdates())
        {
            return;
        }

        // An operator has no organisation, and acts for every centre.
        var own = by.Organisation is { } organisation ? _where.AddParameter(organisation.Value) : null;
        var isInvited = own is null ? "1 = 1" : $"i.value = {own}";
        var isOwner = own is null ? "1 = 1" : $"u.owner = {own}";
        List<string> readable = [$"({Public})"];
        if (by.MayReadInvitations())
        {
            readable.Add(
                $"EXISTS (SELECT 1 FROM update_label i WHERE i.update_id = u.id AND i.kind = 'party' AND i.value <> u.owner AND {isInvited})"
            );
        }

        if (by.MayReadImports())
        {
            readable.Add($"(u.imported_from IS NOT NULL AND {isOwner})");
        }

        _where.Add($"({string.Join(" OR ", readable)})");
    }

    /// <summary>
    /// Leaves out what no centre publishes or co-publishes, unless the caller's organisation owns it or was invited.
    /// </summary>
    private void RestrictToCentreNewsOrOwn(OrganisationId? caller)
    {
        var orParty = caller is { } ownOrganisation
            ? $"OR (b.kind = 'party' AND b.value = {_where.AddParameter(ownOrganisation.Value)})"
            : "";
        // With EXISTS, PostgreSQL would read every member to build a hash table.
        _where.Add(
            $"""
            ((SELECT 1 FROM member_row o WHERE o.id = u.owner) IS NULL
                OR (SELECT 1 FROM update_label b WHERE b.update_id = u.id AND (b.kind = 'centre' {orParty}) LIMIT 1) IS NOT NULL)
            """
        );
    }
}
