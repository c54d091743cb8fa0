using System.Text.Json;
using NetworkBackend.Activities;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Tests.Changes;
using static NetworkBackend.Tests.Activities.Example;
using ActivityResponse = NetworkBackend.Api.Activities.ActivityResponse;

namespace NetworkBackend.Tests.Activities;

/// <summary>After which steps the update has something else to say, and who joined and left.</summary>
public class TellingOfAnActivity
{
    private const string Nothing = "nothing";
    private const string Said = "joined  left ";

    private static readonly Activity past = Propose(Conference with { Time = new(null, null, "2022-09") });
    private static readonly Activity over = past.After(it => it.ConfirmAndPublish(Editor(Sagatun), null, Noon));

    private static readonly Row[] rows =
    [
        new(
            "proposes",
            Activity.None,
            it => it.Propose(Editor(Sagatun), Conference, ActivityContext.Empty, Noon),
            Nothing
        ),
        new("accepts before it is confirmed", Proposed, it => it.AcceptCoOrganising(Editor(Kbt), Kbt), Nothing),
        new("reshapes before it is confirmed", Proposed, it => it.Reshape(To(ActivityShape.Digital)), Nothing),
        new(
            "confirms",
            Proposed.After(it => it.AcceptCoOrganising(Editor(Kbt), Kbt)),
            it => it.ConfirmAndPublish(Editor(Sagatun), null, Noon),
            "joined kbt left "
        ),
        new("confirms what is over", past, it => it.ConfirmAndPublish(Editor(Sagatun), null, Noon), Nothing),
        new("becomes digital when it is over", over, it => it.Reshape(To(ActivityShape.Digital)), Nothing),
        new("is held when it is over", over, it => it.RecordAsHeld(Editor(Sagatun), null, Noon), Nothing),
        new(
            "gets a date to come when it is over",
            over,
            it => it.Reshape(To(ActivityShape.Physical).At(Starts, Ends)),
            Said
        ),
        new("accepts", Confirmed, it => it.AcceptCoOrganising(Editor(Varres), Varres), "joined varres left "),
        new("declines", Confirmed, it => it.DeclineOrWithdraw(Editor(Varres), Varres), Nothing),
        new("leaves", Confirmed, it => it.DeclineOrWithdraw(Editor(Kbt), Kbt), "joined  left kbt"),
        new("asks", Confirmed, it => it.Change(Asking(Bikuben)), Nothing),
        new("changes its title", Confirmed, it => it.Change(Saying(Profile with { Title = "Ny" })), Said),
        new(
            "asks something else",
            Confirmed,
            it => it.Change(Saying(Profile with { Questions = [SignUpQuestion.Food] })),
            Nothing
        ),
        new(
            "changes its rules",
            Confirmed,
            it => it.Change(new(null, null, null, null, null, SeatRules.Usual with { LargestParty = 9 })),
            Nothing
        ),
        new(
            "has more seats",
            Confirmed,
            it => it.Change(new(null, null, null, null, new(new(300, []), null, null), null)),
            Nothing
        ),
        new("opens", Confirmed, it => it.OpenRegistration(Editor(Sagatun), null, Noon), Said),
        new("becomes digital", Opened, it => it.Reshape(To(ActivityShape.Digital)), Said),
        new("moves", Opened, it => it.Reshape(To(ActivityShape.Physical).At(Starts.AddDays(1))), Said),
        new("is cancelled", Opened, it => it.Reshape(To(ActivityShape.Cancelled)), Said),
        new(
            "registers somebody",
            Opened,
            it => it.SignUps.Register(Person(1), Id(1), SeatRequest(), [], Noon),
            Nothing
        ),
        new(
            "is full",
            OpenWith(new(new(1, []), null, null)),
            it => it.SignUps.Register(Person(1), Id(1), SeatRequest(), [], Noon),
            Nothing
        ),
        new(
            "takes a registration back",
            Opened.RegisterEach(1),
            it => it.Bookings.CancelRegistration(Id(1), true, Noon),
            Nothing
        ),
        new(
            "gives shares to all",
            OpenWith(new(new(10, [new(Kbt, 2)]), null, ReleaseOfShares)),
            it => it.ApplyDueChanges(ReleaseOfShares.Instant!.Value),
            Nothing
        ),
        new("is held", Opened, it => it.RecordAsHeld(Editor(Sagatun), null, Ends), Nothing),
        new("is reported", Opened.Held(), it => it.MarkAsReported(Editor(Sagatun), null, Ends), Nothing),
        new("leaves when it was held", Opened.Held(), it => it.DeclineOrWithdraw(Editor(Kbt), Kbt), "joined  left kbt"),
    ];

    public static TheoryData<string> Steps => [.. rows.Select(it => it.Step)];

    [Theory, MemberData(nameof(Steps))]
    public void each_step_updates_the_announcement_only_when_expected(string step)
    {
        var row = rows.Single(it => it.Step == step);
        var after = row.Before.After(row.Decide(row.Before));
        Assert.Equal(row.Tells, Word(AnnounceActivityMessage.ForChange(row.Before, after)));
        Assert.Equal(row.Tells == Nothing, new ActivityDefinition().OutboxMessageFor(row.Before, after) is null);
    }

    /// <summary>Who keeps a copy of what everybody sees, counts of people aside, is told when it is another.</summary>
    [Theory, MemberData(nameof(Steps))]
    public void every_publicly_visible_change_and_no_draft_change_enters_the_change_log(string step)
    {
        var row = rows.Single(it => it.Step == step);
        var (before, told) = (row.Before, false);
        foreach (var change in row.Decide(before).Events)
        {
            var after = before.With(change);
            told |= new ActivityDefinition()
                .ReadModelRows(new("act-aaaaaaaaaaaa", change, before, after, 2, Noon))
                .Any(it => it.Sql.Contains("INTO change", StringComparison.Ordinal));
            before = after;
        }

        Assert.True(told || Seen(row.Before) == Seen(before), $"{Seen(row.Before)} became {Seen(before)}");
        Assert.True(!told || before.IsPublic);
    }

    private static string Seen(Activity activity) =>
        !activity.IsPublic
            ? Nothing
            : Mirror.Told(
                JsonSerializer.SerializeToElement(
                    ActivityResponse.From(
                        ActivityViews.Of(new("act-aaaaaaaaaaaa"), activity, activity.ReasonHash, Caller.Public)
                    ),
                    Json.Options
                )
            );

    private static string Word(AnnounceActivityMessage? tell) =>
        tell is null ? Nothing : $"joined {string.Join(' ', tell.Joined)} left {string.Join(' ', tell.Left)}";

    private static ActivityChange Asking(OrganisationId centre) => new(null, null, null, [centre], null, null);

    private static ActivityChange Saying(ActivityProfile profile) => new(profile, null, null, null, null, null);

    private sealed record Row(
        string Step,
        Activity Before,
        Func<Activity, Decision<ActivityEvent>> Decide,
        string Tells
    );
}
