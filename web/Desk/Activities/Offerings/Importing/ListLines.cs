using NetworkBackend.Agendas;
using NetworkBackend.Lists;
using NetworkBackend.Lists.Matching;
using NetworkBackend.Lists.Rows;
using NetworkBackend.Offerings;
using NetworkBackend.Web.Desk.Activities.Changes;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Offerings.Previews;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Offerings.Importing;

/// <summary>Makes the lines of a list's preview, and decides which of them start ticked.</summary>
/// <param name="listDigest">Keeps the tick of a new row from going to another list's row.</param>
/// <param name="timesFrom">The day from which new weekly times apply.</param>
internal sealed class ListLines(
    DeskRequest request,
    string listDigest,
    DateOnly timesFrom,
    FirstDayCorrection correction,
    KnownPlaces knownPlaces
)
{
    private readonly ListSummaries _summaries = new(request.Context);

    /// <summary>Calculated once, because the form has several fields for each row.</summary>
    private readonly string _submissionDigest = request.SubmissionDigest();

    private DeskWords Words => request.Context.Words;

    /// <summary>Each item's grain says which of the rows' values are changes.</summary>
    public async Task<IEnumerable<ListLine>> Describe(
        ImmutableArray<ListMatch> matches,
        IOfferingImportGrain import,
        CancellationToken cancellation
    )
    {
        ListMatch[] existing = [.. matches.Where(it => it.ItemId is not null)];
        ImmutableArray<ListEntry> entries = [.. existing.Select(ToEntry)];
        var comparisons = await import.PreviewImport(request.By, entries, cancellation);
        return
        [
            .. matches.Where(it => it.Question is not null).Select(DescribeQuestion),
            .. matches.Where(it => it is { Question: null, ItemId: null }).Select(DescribeNew),
            .. existing.Zip(entries, comparisons).SelectMany(it => DescribeExisting(it.First, it.Second, it.Third)),
        ];
    }

    /// <summary>The lines that offer to end the groups that the list does not name.</summary>
    /// <param name="chosenDay">The first day without them; null for now.</param>
    public async Task<IEnumerable<ListLine>> DescribeMissing(
        ImmutableArray<OfferingView> groups,
        DateOnly? chosenDay,
        IOfferingImportGrain import,
        CancellationToken cancellation
    )
    {
        WantedOffering ended = new() { State = WantedState.Ended, TimesFrom = chosenDay };
        ImmutableArray<ListEntry> entries = [.. groups.Select(it => new ListEntry(it.Id.Value, ended, Activity: null))];
        var comparisons = await import.PreviewImport(request.By, entries, cancellation);
        return groups.Zip(entries, comparisons).Select(it => DescribeEnding(it.First, it.Second, it.Third));
    }

    private ListLine DescribeEnding(OfferingView group, ListEntry entry, Outcome<ProgrammeComparison> comparison)
    {
        var cancelsSeats = group.State == OfferingState.Published && comparison.Value is { HasSignUps: true };
        string?[] remarks =
        [
            cancelsSeats ? Words.DatesWithSignUpFollow : null,
            group.Facts.Times.Times.IsEmpty ? Words.EndsAtOnce : null,
        ];
        PreviewRow row = new(PreviewSection.Missing, group.Id.Value, _summaries.TitleOf(group))
        {
            Summary = _summaries.DescribeTimes(WeeklySlots.Latest(group.Facts.Times)),
            HasUncountedSignUps = cancelsSeats,
            Remarks = [.. remarks.OfType<string>()],
        };
        return new(row, entry with { Ticked = [ProgrammeField.State] });
    }

    private ListEntry ToEntry(ListMatch match) =>
        match.Group is null
            ? new(match.ItemId!, Group: null, WantedActivities.ForExisting(match))
            : new(match.ItemId!, correction.ApplyTo(match, WantedGroups.ForExisting(match, timesFrom)), Activity: null);

    private ListLine DescribeQuestion(ListMatch match)
    {
        var line = DescribeProblem(match, Words.QuestionTextOf(match.Question!));
        (string, string)[] namesakes =
        [
            .. match.GroupChoices.Select(it => (it.Id.Value, _summaries.Describe(it))),
            .. match.ActivityChoices.Select(it => (it.Id.Value, _summaries.Describe(it))),
        ];
        var mayBeNew =
            match.FirstRow is { Question: null, IsCalledOff: false } && match.Question!.Kind != Unclear.IsOver;
        return mayBeNew
            ? line with
            {
                Choices = [.. namesakes, (ListMatcher.SomethingNew, Words.RowIsSomethingNew)],
            }
            : line;
    }

    private ListLine DescribeProblem(ListMatch match, string question)
    {
        var row = match.FirstRow;
        var title = row.Fields.Title.Length > 0 ? row.Fields.Title : Words.Unnamed;
        PreviewRow preview = new(PreviewSection.Asked, IdOf(match), title)
        {
            Summary = $"{Words.RowLabel(row.Name)}: {row.Source}",
            Question = question,
            Remarks = RemarksOn(match),
        };
        return new(preview, Entry: null) { Row = row };
    }

    private ListLine DescribeNew(ListMatch match)
    {
        var row = match.FirstRow;
        var unknownPlace = FindUnknownPlace(match);
        PreviewRow preview = new(PreviewSection.New, IdOf(match), row.Fields.Title)
        {
            Summary = _summaries.DescribeNew(match, isPlaceKnown: unknownPlace is null),
            IsTicked = !row.IsCalledOff && !match.RevivesEndedGroup && !match.IsSecondOfItsName,
            Remarks = [.. _summaries.DescribeDetails(row), .. _summaries.DescribeState(match), .. RemarksOn(match)],
            UnknownPlace = unknownPlace,
        };
        WantedState? state = request.PressedButton == ImportButtons.Draft ? WantedState.Draft : null;
        ListEntry entry = row.Date is null
            ? new(DeriveId("off", row), WantedGroups.ForNew(match) with { State = state }, Activity: null)
            : new(DeriveId("act", row), Group: null, WantedActivities.ForNew(match) with { State = state });
        return new(preview, entry);
    }

    /// <summary>The same form always gives a row the same id, so that sending it again adds nothing.</summary>
    private string DeriveId(string prefix, ImportedRow row) =>
        $"{prefix}-{Digests.ShortHash($"{_submissionDigest}:{row.Number}", length: 24)}";

    /// <summary>Changes that need more thought get a line of their own, so that a new time does not bring them along.</summary>
    private IEnumerable<ListLine> DescribeExisting(
        ListMatch match,
        ListEntry entry,
        Outcome<ProgrammeComparison> outcome
    )
    {
        if (!outcome.Succeeded)
        {
            return [DescribeProblem(match, Words.RefusalMessageFor(outcome.Refusal))];
        }

        var comparison = outcome.Value;
        var isOwner = match.Activity is null || match.Activity.Owner == request.Organisation;
        if (comparison.Differences.Any(it => !it.CanChange || !isOwner))
        {
            return [DescribeProblem(match, Words.QuestionTextOf(new(Unclear.ChangeOnItsPage)))];
        }

        if (comparison.Differences.IsEmpty)
        {
            return [DescribeUnchanged(match, entry)];
        }

        return from difference in comparison.Differences
            group difference by NeedsThought(match, difference) into same
            orderby same.Key
            select DescribeChanges(match, entry, [.. same], comparison);
    }

    private ListLine DescribeUnchanged(ListMatch match, ListEntry entry)
    {
        PreviewRow preview = new(PreviewSection.Unchanged, IdOf(match), _summaries.TitleOf(match))
        {
            Summary = _summaries.DescribeStored(match),
            Remarks = [.. _summaries.DescribeState(match)],
        };

        // One date of a group does not say that all of it is still right.
        var confirmsGroup = match is { Group: not null, FirstRow.Date: null } && match.FirstRow.HasTimes;
        return new(preview, confirmsGroup ? entry : null);
    }

    private ListLine DescribeChanges(
        ListMatch match,
        ListEntry entry,
        ProgrammeDifference[] differences,
        ProgrammeComparison comparison
    )
    {
        var hasSignUps = comparison.HasSignUps;
        ImmutableArray<ProgrammeField> fields = [.. differences.Select(it => it.Field)];
        var needsThought = NeedsThought(match, differences[0]);
        var movesPeople = fields.Any(it => it is ProgrammeField.Times or ProgrammeField.Place or ProgrammeField.Format);
        var notifies = movesPeople || (fields.Contains(ProgrammeField.Price) && RaisesPriceOfActivity(match, entry));
        var changesPriceOrPlace = fields.Any(it => it is ProgrammeField.Price or ProgrammeField.Place);
        var signUps = match.Activity?.Pools.Sum(it => it.Taken + it.Offered + it.Waiting) ?? 0;
        var lostDates = fields.Contains(ProgrammeField.Times) ? comparison.LostDates : [];
        string?[] reasons =
        [
            Words.DescribeLostCancellationsAndNotes(lostDates, request.Context.Site.Today),
            differences.Any(it => !it.IsNew) ? Words.ChangedSinceLastList : null,
            fields.Contains(ProgrammeField.Place) && WithholdsAddress(match) ? Words.AddressStaysWithheld : null,
            hasSignUps && match.Group is not null ? Words.DatesWithSignUpFollow : null,
            hasSignUps && match.Activity is not null && !notifies ? Words.PeopleHaveSignedUp : null,
            changesPriceOrPlace && match.HasDisagreeingRows ? Words.RowsDisagree : null,
            match.MayBeIncomplete ? Words.NamesakeHasQuestion : null,
        ];
        var id = $"{entry.Id}-{string.Join('-', fields)}";
        PreviewRow preview = new(PreviewSection.Changed, id, _summaries.TitleOf(match))
        {
            Changes = [.. fields.SelectMany(field => _summaries.DescribeChange(match, entry, field)).Distinct()],
            IsTicked = !needsThought && !hasSignUps && !match.MayBeIncomplete,
            SignUps = notifies && hasSignUps ? signUps : 0,
            HasUncountedSignUps = hasSignUps && match.Group is not null,
            Remarks = [.. _summaries.DescribeState(match), .. reasons.OfType<string>(), .. RemarksOn(match)],
            UnknownPlace = fields.Contains(ProgrammeField.Place) ? FindUnknownPlace(match) : null,
        };
        return new(preview, entry with { Ticked = fields });
    }

    /// <summary>True for what would undo staff's own edit or text, change who may come, or tell where a group meets.</summary>
    private static bool NeedsThought(ListMatch match, ProgrammeDifference difference) =>
        difference.Field switch
        {
            _ when !difference.IsNew => true,
            ProgrammeField.ForWhom or ProgrammeField.Access => true,
            ProgrammeField.Description => ListSummaries.StoredDescriptionOf(match).Length > 0,
            ProgrammeField.Place => WithholdsAddress(match) || match.HasDisagreeingRows,
            ProgrammeField.Price => match.HasDisagreeingRows,
            _ => false,
        };

    private static bool RaisesPriceOfActivity(ListMatch match, ListEntry entry) =>
        PriceComparison.IsHigher(match.Activity?.Profile.Price, entry.Activity?.Price);

    private static bool WithholdsAddress(ListMatch match) =>
        match.Group?.Facts.Place is { Town: not null, Address: null };

    /// <summary>A place that the form has just answered about keeps its question, so that the answer can be changed.</summary>
    private string? FindUnknownPlace(ListMatch match) =>
        match.Rows.FirstOrDefault(it => it.HasPlace) is { } row && (row.IsPlaceUnknown || IsAnsweredInForm(row))
            ? row.Fields.Place
            : null;

    private bool IsAnsweredInForm(ImportedRow row) =>
        row.Address.Length == 0
        && knownPlaces.Find(row.Fields.Place) is null
        && PlaceQuestion.ReadAnswer(request, row.Fields.Place) is not null;

    private ImmutableArray<string> RemarksOn(ListMatch match) =>
        [.. match.Rows.SelectMany(it => it.Remarks).Select(it => Words.DescribeRemark(it)).Distinct()];

    private string IdOf(ListMatch match) => ImportedList.InputName(listDigest, match.FirstRow.Number);
}
