using NetworkBackend.Consultations;
using NetworkBackend.Notifications;
using NetworkBackend.StaffTasks;

namespace NetworkBackend.Tests.Notifications;

public class WritingMailAboutTasks
{
    private const string Title = "Kari Navngitt er rusfri";

    private static readonly TaskMailRecipient leader = new(new("fyret"), "kari@fyret.example", "nb");
    private static readonly StaffTask request = new(TaskTypes.Signature, Title, AskedBy: new("varden"));

    private static IEnumerable<StaffTask> EveryTask =>
        from type in TaskTypes.All
        from kind in Enum.GetValues<JointTextKind>()
        select request with
        {
            Type = type,
            TextKind = kind,
        };

    [Theory, InlineData("nb", "fra"), InlineData("nn", "frå"), InlineData("en", "from")]
    public void every_task_subject_has_the_desks_heading_and_the_sender_but_no_title(string language, string from)
    {
        string[] withoutTitle = [TaskTypes.Withdrawal, TaskTypes.Erasure, TaskTypes.OriginalChanged];
        foreach (var task in EveryTask.Where(it => !withoutTitle.Contains(it.Type)))
        {
            var heading = new TaskPhrases(language).Heading(task);

            var (subject, text) = Write(leader with { Language = language }, task);

            Assert.Matches(@"^\p{Lu}\S* \S+ \S+", heading);
            Assert.Equal($"{heading} – {from} varden", subject);
            Assert.Contains($"\n\n{heading}\n", text, StringComparison.Ordinal);
            Assert.Matches($"{Title}.\n.*varden\n.+:\nhttps://network.example/desk/fyret", text);
        }
    }

    [
        Theory,
        InlineData("nb", "slår på varsler"),
        InlineData("nn", "slår på varsel"),
        InlineData("en", "enables notifications")
    ]
    public void mail_to_a_public_address_omits_titles_and_recommends_notifications(string language, string advice)
    {
        var (subject, text) = Write(leader with { Language = language, IsPublicAddress = true }, [.. EveryTask]);

        Assert.DoesNotContain("Navngitt", subject + text, StringComparison.Ordinal);
        Assert.Contains(advice, text, StringComparison.Ordinal);
    }

    [Fact]
    public void mail_about_a_withdrawal_has_advice_instead_of_the_title()
    {
        var (subject, text) = Write(leader, request with { Type = TaskTypes.Withdrawal });

        Assert.DoesNotContain("Navngitt", subject + text, StringComparison.Ordinal);
        Assert.Contains("bør dere fjerne dem", text, StringComparison.Ordinal);
    }

    [Fact]
    public void the_subject_has_the_most_urgent_task_and_the_number_of_others()
    {
        var (subject, _) = Write(leader, new(TaskTypes.Sent, Title), request, new(TaskTypes.Untold, Title));

        Assert.Equal("Ring og si fra om en endring eller beskjed (og 2 oppgaver til)", subject);
    }

    [Theory]
    [InlineData(TaskTypes.Consent, "Les nyhetssaken")]
    [InlineData(TaskTypes.Changed, "Les nyhetssaken")]
    [InlineData(TaskTypes.Invitation, "Les om aktiviteten")]
    [InlineData(TaskTypes.Application, "Se hvem som søker")]
    [InlineData(TaskTypes.Signature, "om dere står bak den")]
    [InlineData(TaskTypes.Answered, "om de står bak nyhetssaken")]
    [InlineData(TaskTypes.Joined, "en felles tekst")]
    [InlineData(TaskTypes.Unclear, "aktiviteter og tilbud")]
    [InlineData(TaskTypes.Hearing, "Åpne oppgaven her")]
    [InlineData(TaskTypes.HoursUnchecked, "automatisk påminnelse")]
    [InlineData(TaskTypes.HoursInSeason, "automatisk påminnelse")]
    [InlineData(TaskTypes.OfferingUnchecked, "automatisk påminnelse")]
    [InlineData(TaskTypes.LookAgain, "automatisk påminnelse")]
    public void a_task_without_a_title_or_sender_is_explained(string type, string explanation)
    {
        var (_, text) = Write(leader, new StaffTask(type, ""));

        Assert.Contains(explanation, text, StringComparison.Ordinal);
    }

    [Fact]
    public void the_body_names_every_sender_and_the_subject_only_the_first()
    {
        StaffTask discussion = new(TaskTypes.Discussion, Title)
        {
            Events = [new(TaskEventKind.Other, new("brua")), new(TaskEventKind.Other, new("varden"))],
        };

        var (subject, text) = Write(leader, discussion);

        Assert.EndsWith("fra varden med flere", subject, StringComparison.Ordinal);
        Assert.Contains("Fra varden, brua", text, StringComparison.Ordinal);
    }

    [Fact]
    public void an_invitation_links_to_the_activity()
    {
        var (_, text) = Write(leader, request with { Type = TaskTypes.Invitation, Activity = new("act-1") });

        Assert.Contains("/desk/fyret/aktiviteter/act-1#invitasjon\n", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(TaskTypes.Discussion), InlineData(TaskTypes.Reshaped), InlineData(TaskTypes.Submission)]
    [InlineData(TaskTypes.Draft), InlineData(TaskTypes.Sending), InlineData(TaskTypes.Hearing)]
    [InlineData(TaskTypes.Failing), InlineData(TaskTypes.HeldItem), InlineData(TaskTypes.Signature)]
    public void a_task_is_called_a_reminder_only_if_time_has_caused_it(string type)
    {
        StaffTask task = new(type, Title);

        Assert.DoesNotContain("påminnelse", Write(leader, task).Text, StringComparison.Ordinal);
        Assert.Equal(
            !TaskOrder.IsNotice(task),
            Write(leader, task with { Origin = TaskOrigin.Reminder })
                .Text.Contains("påminnelse", StringComparison.Ordinal)
        );
    }

    [
        Theory,
        InlineData("nb", "kommer ikke fram"),
        InlineData("nn", "kjem ikkje fram"),
        InlineData("en", "do not reach any centre")
    ]
    public void a_staff_mail_says_that_a_reply_reaches_no_centre(string language, string warning) =>
        Assert.Contains(warning, Write(leader with { Language = language }, request).Text, StringComparison.Ordinal);

    [Theory, InlineData("varden", true), InlineData("brua", false)]
    public void mail_to_a_public_address_gives_the_senders_telephone_if_it_has_one(string sender, bool hasTelephone)
    {
        var (_, text) = Write(leader with { IsPublicAddress = true }, request with { AskedBy = new(sender) });

        Assert.Equal(hasTelephone, text.Contains($"Ring {sender} på", StringComparison.Ordinal));
    }

    private static (string Subject, string Text) Write(TaskMailRecipient recipient, params StaffTask[] tasks) =>
        new MailText(
            recipient,
            it => it.Value,
            it => it.Value == "varden" ? "40 00 00 00" : null,
            "https://network.example",
            TestClock.OrdinaryDay
        ).Compose(tasks);
}
