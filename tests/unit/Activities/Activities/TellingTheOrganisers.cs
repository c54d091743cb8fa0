using System.Text.RegularExpressions;
using NetworkBackend.Activities;
using NetworkBackend.Tests.Start;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

/// <summary>
/// What each step has centres hear of, and which; everything that is told has a row here. Varres has not answered.
/// </summary>
public partial class TellingTheOrganisers
{
    private static readonly Activity asked = Proposed.After(it => it.AcceptCoOrganising(Editor(Kbt), Kbt));

    private static readonly Row[] rows =
    [
        new(
            "proposes",
            Activity.None,
            it => it.Propose(Editor(Sagatun), Conference, ActivityContext.Empty, Noon),
            "activity.invited: kbt varres"
        ),
        new(
            "proposes alone",
            Activity.None,
            it => it.Propose(Editor(Sagatun), Conference with { Organisers = [] }, ActivityContext.Empty, Noon),
            ""
        ),
        new("accepts", Proposed, it => it.AcceptCoOrganising(Editor(Kbt), Kbt), "activity.accepted: sagatun"),
        new(
            "accepts after another",
            asked,
            it => it.AcceptCoOrganising(Editor(Varres), Varres),
            "activity.accepted: sagatun kbt"
        ),
        new("declines", asked, it => it.DeclineOrWithdraw(Editor(Varres), Varres), "activity.declined: sagatun kbt"),
        new("leaves", asked, it => it.DeclineOrWithdraw(Editor(Kbt), Kbt), "activity.left: sagatun"),
        new(
            "asks one more",
            asked,
            it => it.Change(new(null, null, null, [Bikuben], null, null)),
            "activity.invited: bikuben"
        ),
        new(
            "asks again who left",
            asked.After(it => it.DeclineOrWithdraw(Editor(Kbt), Kbt)),
            it => it.Change(new(null, null, null, [Kbt], null, null)),
            "activity.invited: kbt"
        ),
        new(
            "changes what it is",
            asked,
            it => it.Change(new(Profile with { Title = "Ny" }, null, null, null, null, null)),
            ""
        ),
        new(
            "confirms",
            asked,
            it => it.ConfirmAndPublish(Editor(Kbt), null, Noon),
            "activity.confirmed: sagatun kbt varres"
        ),
        new(
            "confirms when one has declined",
            asked.After(it => it.DeclineOrWithdraw(Editor(Varres), Varres)),
            it => it.ConfirmAndPublish(Editor(Kbt), null, Noon),
            "activity.confirmed: sagatun kbt"
        ),
        new(
            "reshapes before it is confirmed",
            asked,
            it => it.Reshape(To(ActivityShape.Digital)),
            "activity.reshaped: sagatun kbt varres"
        ),
        new(
            "reshapes",
            Opened.RegisterEach([1, 2, 3]),
            it => it.Reshape(To(ActivityShape.Digital)),
            "activity.reshaped: sagatun kbt varres"
        ),
        new("cancels", Opened, it => it.Reshape(To(ActivityShape.Cancelled)), "activity.reshaped: sagatun kbt varres"),
        new("names a partner", Opened, _ => new OrganisationsNamed([Bikuben]), "activity.named: bikuben"),
        new(
            "a partner says no",
            Opened,
            _ => new MentionAnswered(Bikuben, Agrees: false, Noon),
            "activity.left: sagatun kbt"
        ),
        new("opens", Confirmed, it => it.OpenRegistration(Editor(Sagatun), null, Noon), ""),
        new("registers", Opened, it => it.SignUps.Register(Person(1), Id(1), SeatRequest(), [], Noon), ""),
        new("holds", Opened, it => it.RecordAsHeld(Editor(Sagatun), null, Ends), ""),
    ];

    public static TheoryData<string> Steps => [.. rows.Select(it => it.Step)];

    [Theory, MemberData(nameof(Steps))]
    public void each_step_notifies_exactly_the_expected_organisers(string step)
    {
        var row = rows.Single(it => it.Step == step);
        Assert.Equal(row.Tells, Told(row.Before, row.Decide(row.Before)));
    }

    [Fact]
    public void every_activity_notice_type_has_a_test_case_and_api_documentation()
    {
        var source = File.ReadAllText(
            Path.Combine(Repository.Root, "grains", "Activities", "Activities", "CoOrganising/ActivityNotices.cs")
        );
        var types = ATell().Matches(source).Select(it => it.Groups[1].Value).Distinct().ToArray();
        Assert.Equal(7, types.Length);
        Assert.Equal(types.Order(), rows.Select(it => it.Tells.Split(':')[0]).Where(it => it != "").Distinct().Order());
        var described = File.ReadAllText(
            Path.Combine(Repository.Root, "api", "Consultations", "Consultations", "ConsultationApiRules.cs")
        );
        Assert.All(types, it => Assert.Contains($"`{it}`", described, StringComparison.Ordinal));
    }

    private static string Told(Activity before, Decision<ActivityEvent> decision)
    {
        Assert.Null(decision.Refusal?.Code);
        Assert.NotEmpty(decision.Events);
        var (activity, told, version) = (before, new List<(string Type, string Centre)>(), 1);
        foreach (var change in decision.Events)
        {
            var after = activity.With(change);
            var inserted = new ActivityDefinition()
                .ReadModelRows(new("act-aaaaaaaa", change, activity, after, version++, Noon))
                .Where(row => row.Sql.Contains("INTO activity_notice ", StringComparison.Ordinal));
            told.AddRange(inserted.Select(row => ((string)row.Values[2]!, (string)row.Values[0]!)));
            activity = after;
        }

        return string.Join(
            "; ",
            told.GroupBy(one => one.Type).Select(of => $"{of.Key}: {string.Join(' ', of.Select(one => one.Centre))}")
        );
    }

    [GeneratedRegex("Notify\\(\\s*\"([a-z._]+)\"")]
    private static partial Regex ATell();

    private sealed record Row(
        string Step,
        Activity Before,
        Func<Activity, Decision<ActivityEvent>> Decide,
        string Tells
    );
}
