using NetworkBackend.Activities;
using NetworkBackend.Offerings;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Offerings;
using NetworkBackend.Web.Desk.OpeningHours;
using NetworkBackend.Web.Desk.Tasks;
using NetworkBackend.Web.Desk.VisitCounts;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Agendas;

/// <summary>Takes the first page's numbers: the visits to the house, and who came to each row of the programme.</summary>
internal sealed class TodayPages(IGrainFactory grains, TaskPages firstPage) : IDeskSection
{
    /// <summary>The field with the id of the group or the activity.</summary>
    public const string ItemField = "hva";
    public const string DayField = "dag";
    public const string PeopleField = "antall";

    public ImmutableArray<DeskPage> Pages =>
        [new("countToday", "POST", DeskLinks.Routes.CountToday, Role.Editor, Count)];

    /// <summary>A figure that is refused does not keep the others from being saved.</summary>
    private async Task<DeskResponse> Count(DeskRequest request, CancellationToken cancellation)
    {
        var typed = ReadCounts(request);
        var words = request.Context.Words;
        var hasVisits = !VisitFields.ReadChanges(request).IsEmpty;
        if (typed.Length == 0 && !hasVisits)
        {
            return request.HasField(PeopleField)
                ? await firstPage.Show(request.WithError(words.NotANumberOfPeople), cancellation)
                : DeskResponse.Redirect(request.Context.HomePath);
        }

        List<string> errors = [];
        if (hasVisits && await VisitWriter.Save(request, cancellation) is { } error)
        {
            errors.Add(error);
        }

        foreach (var count in typed)
        {
            var refusal = await StaleWrites.Retry(() => SaveCount(request, count, cancellation));
            if (refusal is not null)
            {
                errors.Add(words.RefusalMessageFor(refusal));
            }
        }

        return errors.Count == 0
            ? DeskResponse.Redirect(request.Context.HomePath, OfferingMessages.AttendanceSaved)
            : await firstPage.Show(request.WithError(string.Join(' ', errors.Distinct())), cancellation);
    }

    /// <summary>Each row sends the same three fields. Rows without a figure are left out.</summary>
    private static TypedCount[] ReadCounts(DeskRequest request)
    {
        var fields = request.SubmittedFields;
        return
        [
            .. from row in fields[ItemField].Zip(fields[DayField], fields[PeopleField])
            where !string.IsNullOrWhiteSpace(row.Third)
            select new TypedCount(
                row.First ?? "",
                HoursForm.ParseDate(row.Second),
                DeskRequest.ParseNumber(row.Third!.Trim())
            ),
        ];
    }

    private async Task<Refusal?> SaveCount(DeskRequest request, TypedCount count, CancellationToken cancellation)
    {
        var words = request.Context.Words;
        if (count.People is not ({ } people and <= OfferingForm.MaxPeople))
        {
            return DeskWords.InvalidInputRefusal(words.NotANumberOfPeople);
        }

        if (ActivityId.TryFrom(count.Item, out var activity))
        {
            return await CountActivity(request, activity, people, cancellation);
        }

        if (!OfferingId.TryFrom(count.Item, out var offering) || count.Day is not { } day)
        {
            return DeskWords.InvalidInputRefusal(words.NoSuchDay);
        }

        return await CountGroup(request, offering, new(day, people), cancellation);
    }

    private async Task<Refusal?> CountGroup(
        DeskRequest request,
        OfferingId id,
        OfferingCount count,
        CancellationToken cancellation
    )
    {
        var offering = grains.Offering(id);
        var stored = await offering.Get(request.By, cancellation);
        if (!stored.Succeeded)
        {
            return stored.Refusal;
        }

        if (stored.Value.Counts.FirstOrDefault(it => it.Day == count.Day) is { } other && other != count)
        {
            var title = request.Context.ChooseTranslation(stored.Value.Facts.Texts)?.Title;
            return count.Day == request.Context.Site.Today
                ? CountedMeanwhile(request, title ?? "…", other.People)
                : EarlierDayCountedMeanwhile(request, title ?? "…", other);
        }

        var command = request.CreateCommand($":{id}@{count.Day:O}", stored.Value.Version);
        var counted = await offering.RecordHeadCounts(command, [new(count.Day, count.People)], cancellation);
        return counted.Refusal;
    }

    private async Task<Refusal?> CountActivity(
        DeskRequest request,
        ActivityId id,
        int people,
        CancellationToken cancellation
    )
    {
        var activity = grains.Activity(id);
        var stored = await activity.Get(request.By, cancellation);
        if (!stored.Succeeded)
        {
            return stored.Refusal;
        }

        var count =
            stored.Value.Format == ActivityFormat.Digital
                ? new HeadCount(Physical: null, people)
                : new HeadCount(people, Digital: null);
        if (stored.Value.Counted is { } other and not { Physical: null, Digital: null } && other != count)
        {
            return CountedMeanwhile(request, stored.Value.Profile.Title, (other.Physical ?? 0) + (other.Digital ?? 0));
        }

        ActivityCompletion completion = new(BasedOn: stored.Value.Revision, count);
        var held = await activity.MarkAsHeld(request.CreateCommand($":{id}"), completion, cancellation);
        return held.Refusal;
    }

    /// <summary>The page asks only for missing figures, so one that is stored has come since it was opened.</summary>
    private static Refusal CountedMeanwhile(DeskRequest request, string title, int people)
    {
        var words = request.Context.Words;
        return DeskWords.InvalidInputRefusal(
            $"{words.CountWasSavedMeanwhile(title, people)} {words.OpenItToCorrectCount}"
        );
    }

    /// <summary>The row of an earlier day is gone once it has a figure, so the message names the day.</summary>
    private static Refusal EarlierDayCountedMeanwhile(DeskRequest request, string title, OfferingCount stored)
    {
        var words = request.Context.Words;
        var day = NorwegianDates.FormatDateRange(stored.Day, stored.Day, words);
        return DeskWords.InvalidInputRefusal(
            $"{words.CountWasSavedMeanwhile(title, stored.People)} {words.OpenGroupToCorrectCount(day)}"
        );
    }

    /// <summary>A row's figure. The day and the number are null if they are invalid.</summary>
    private sealed record TypedCount(string Item, DateOnly? Day, int? People);
}
