using NetworkBackend.Activities;

namespace NetworkBackend.Minutes;

/// <summary>Builds what callers see of one activity's texts, with their stored titles and bodies.</summary>
internal sealed class MinutesViews(ActivityId id, string stream, PartHistory history)
{
    /// <summary>The minutes, which must exist, with the agreements to them.</summary>
    public async Task<MinutesView> LoadMinutes(
        ActivityMinutes state,
        ActivityAccess access,
        CancellationToken cancellation
    )
    {
        var minutes = state.Minutes!;
        return new(
            await LoadCurrentPart(minutes, cancellation),
            state.Agreed,
            state.Agreements.Count - state.Agreed,
            access.Seat is { } seat ? state.Agreements.GetValueOrDefault(seat) == minutes.Version : null
        );
    }

    /// <summary>A current version is never erased.</summary>
    public async Task<PartView> LoadCurrentPart(MinutesPart current, CancellationToken cancellation)
    {
        var view = await LoadUnlessErased(current, cancellation);
        return view.Value!;
    }

    /// <summary>A version that the caller may see; the newest by default.</summary>
    public async Task<Outcome<PartView>> LoadVersion(
        ActivityMinutes state,
        PartId part,
        int? version,
        ActivityAccess access,
        CancellationToken cancellation
    )
    {
        var newest = state.FindPart(part)!;
        if (version is null || version == newest.Version)
        {
            return await LoadUnlessErased(newest, cancellation);
        }

        var isHidden = version < ActivityMinutes.FirstVisibleVersion(newest, access);
        var earlier = isHidden ? null : await history.FindVersion(id, part, version.Value, cancellation);
        if (earlier is null)
        {
            return MinutesRefusals.NoVersion;
        }

        var isRedacted = state.RedactionOf(part, earlier.Version) is not null;
        return isRedacted ? MinutesRefusals.Redacted : await LoadUnlessErased(earlier, cancellation);
    }

    /// <summary>As with updates, only organisers see the authors.</summary>
    public async Task<ImmutableArray<PartVersion>> ListVersions(
        ActivityMinutes state,
        PartId part,
        int after,
        int limit,
        ActivityAccess access,
        CancellationToken cancellation
    )
    {
        var first = ActivityMinutes.FirstVisibleVersion(state.FindPart(part)!, access);
        var versions = await history.ListVersions(id, part, Math.Max(after, first - 1), limit, cancellation);
        var reasons = await history.LoadRedactionReasons(stream, state.Redactions, cancellation);
        return [.. versions.Select(ToShownVersion)];

        PartVersion ToShownVersion(PartVersion version) =>
            version with
            {
                Person = access.IsOrganiser ? version.Person : null,
                Redacted = state.RedactionOf(part, version.Number) is { } redaction
                    ? new(redaction.At, reasons.GetValueOrDefault(redaction.ReasonHash))
                    : null,
            };
    }

    public async Task<ImmutableArray<PartSummary>> ListGroupWork(
        ActivityMinutes state,
        ActivityAccess access,
        CancellationToken cancellation
    )
    {
        var parts = await history.WithTitles(stream, [.. state.VisibleGroupWork(access)], cancellation);
        return [.. parts.Select(it => it.Summary)];
    }

    /// <summary>A text can also be erased with another one that said the same.</summary>
    private async Task<Outcome<PartView>> LoadUnlessErased(MinutesPart part, CancellationToken cancellation) =>
        await history.LoadView(stream, part, cancellation) is { } view ? view : MinutesRefusals.Redacted;
}
