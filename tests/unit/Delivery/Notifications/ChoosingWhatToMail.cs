using NetworkBackend.Notifications;
using NetworkBackend.StaffTasks;

namespace NetworkBackend.Tests.Notifications;

public class ChoosingWhatToMail
{
    private static readonly MailedTasks staff = new(KnownTaskKeys: "", IsPublicAddress: false);
    private static readonly MailedTasks publicAddress = new(KnownTaskKeys: "", IsPublicAddress: true);
    private static readonly OrganisationId varden = new("varden");
    private static readonly StaffTask request = AboutText(TaskTypes.Signature);

    [Fact]
    public void a_public_address_gets_a_corrected_request_but_no_reminder_or_other_task()
    {
        var told = publicAddress.WithTasksMarkedAsMailed([request]);

        Assert.Empty(told.FindTasksToMail([request with { Change = 1 }]));
        Assert.Single(told.FindTasksToMail([request with { IsAskedAgain = true }]));
        Assert.Single(told.WithTasksMarkedAsMailed([]).FindTasksToMail([request]));
        Assert.Empty(publicAddress.FindTasksToMail([request with { AskedBy = null }, AboutText(TaskTypes.Untold)]));
    }

    [Fact]
    public void a_public_address_gets_a_second_correction_that_follows_its_answer_at_once()
    {
        var corrected = request with { IsAskedAgain = true, TimesAnswered = 1 };

        var told = publicAddress.WithTasksMarkedAsMailed([corrected]);

        Assert.Single(told.FindTasksToMail([corrected with { TimesAnswered = 2 }]));
    }

    [Fact]
    public void a_paused_request_is_mailed_on_reopening_unless_it_was_mailed_before()
    {
        var paused = request with { IsPaused = true };
        var told = publicAddress.WithTasksMarkedAsMailed([request]);

        Assert.Empty(publicAddress.FindTasksToMail([paused]));
        Assert.Single(publicAddress.WithTasksMarkedAsMailed([paused]).FindTasksToMail([request]));
        Assert.Empty(told.WithTasksMarkedAsMailed([paused]).FindTasksToMail([request]));
    }

    [Theory]
    [InlineData(TaskTypes.Answered, TaskEventKind.Accepted, false, false)]
    [InlineData(TaskTypes.Answered, TaskEventKind.Commented, true, false)]
    [InlineData(TaskTypes.Answered, TaskEventKind.Declined, true, true)]
    [InlineData(TaskTypes.Answered, TaskEventKind.Objected, true, true)]
    [InlineData(TaskTypes.ResponseAnswered, TaskEventKind.Commented, true, false)]
    [InlineData(TaskTypes.ResponseAnswered, TaskEventKind.Declined, true, true)]
    [InlineData(TaskTypes.Reshaped, TaskEventKind.Renamed, true, false)]
    [InlineData(TaskTypes.Reshaped, TaskEventKind.Changed, true, true)]
    [InlineData(TaskTypes.Reshaped, TaskEventKind.Cancelled, true, true)]
    [InlineData(TaskTypes.Reshaped, TaskEventKind.Declined, true, true)]
    public void an_event_after_an_unread_no_is_mailed_by_its_own_kind(
        string type,
        TaskEventKind kind,
        bool toStaff,
        bool toPublicAddress
    )
    {
        TaskEvent later = new(kind, varden, Number: 2);
        StaffTask first = new(type, "Tur") { Events = [new(TaskEventKind.Declined, new("brua"), 1)], Change = 1 };
        var both = first with { Events = first.Events.Add(later), Change = 2 };

        Assert.Equal(toStaff ? [later] : [], MailedEvents(staff));
        Assert.Equal(toPublicAddress ? [later] : [], MailedEvents(publicAddress));

        TaskEvent[] MailedEvents(MailedTasks to) =>
            [.. to.WithTasksMarkedAsMailed([first]).FindTasksToMail([both]).SelectMany(it => it.Events)];
    }

    [Theory, InlineData(TaskTypes.Joined), InlineData(TaskTypes.Section), InlineData(TaskTypes.Reading)]
    public void a_draft_is_announced_once_although_other_tasks_come_between(string announcement) =>
        Assert.All([staff, publicAddress], recipient =>
        {
            StaffTask[] first = [AboutText(announcement) with { Change = 3 }];
            Assert.Single(recipient.FindTasksToMail(first));

            var later = recipient
                .WithTasksMarkedAsMailed(first)
                .WithTasksMarkedAsMailed([AboutText(TaskTypes.Discussion)]);

            Assert.Empty(later.FindTasksToMail([AboutText(TaskTypes.Reading)]));
        });

    [Fact]
    public void an_own_step_is_mailed_only_when_it_becomes_a_reminder()
    {
        var own = AboutText(TaskTypes.Finishing) with { AskedBy = null, Origin = TaskOrigin.OwnStep };

        Assert.Empty(staff.FindTasksToMail([own]));
        Assert.Single(
            staff.WithTasksMarkedAsMailed([own]).FindTasksToMail([own with { Origin = TaskOrigin.Reminder }])
        );
    }

    [Theory, InlineData(false), InlineData(true)]
    public void the_record_of_an_earlier_release_causes_only_one_mail(bool isPublicAddress)
    {
        var earlier = TaskTypes.All.Select(AboutText).ToArray();
        var current = earlier.Select(it => it with { Events = [new(TaskEventKind.Declined, varden, 1)] }).ToArray();
        MailedTasks stored = new(NameListColumn.Join(earlier.Select(it => it.Name)), isPublicAddress);

        Assert.NotEmpty(stored.FindTasksToMail(current));
        Assert.Empty(stored.WithTasksMarkedAsMailed(current).FindTasksToMail(current));
    }

    [Fact]
    public void an_objection_stands_first_among_the_tasks()
    {
        StaffTask objection = new(TaskTypes.Answered, "Tur") { Events = [new(TaskEventKind.Objected, varden, 1)] };

        Assert.False(TaskOrder.IsNotice(objection));
        StaffTask[] others = [AboutText(TaskTypes.Consent), AboutText(TaskTypes.RingFirst)];
        Assert.Same(objection, TaskOrder.Sort([.. others, objection])[0]);
    }

    private static StaffTask AboutText(string type) => new(type, "Ny lov", Consultation: new("con-1"), AskedBy: varden);
}
