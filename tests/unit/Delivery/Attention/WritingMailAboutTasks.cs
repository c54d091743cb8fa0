using NetworkBackend.Attention;
using NetworkBackend.Consultations;
using NetworkBackend.Waiting;

namespace NetworkBackend.Tests.Attention;

public class WritingMailAboutTasks
{
    private const string Title = "Kari Navngitt er rusfri";

    private static readonly TaskMailRecipient leader = new(new("fyret"), "kari@fyret.example", "nb");
    private static readonly WaitingTask request = new(WaitingTypes.Signature, Title, AskedBy: new("varden"));

    private static IEnumerable<WaitingTask> EveryTask =>
        from type in WaitingTypes.All
        from kind in Enum.GetValues<JointTextKind>()
        select request with
        {
            Type = type,
            TextKind = kind,
        };

    [Theory, InlineData("nb", "fra"), InlineData("nn", "frå"), InlineData("en", "from")]
    public void every_task_subject_has_the_desks_heading_and_the_sender_but_no_title(string language, string from)
    {
        foreach (var task in EveryTask)
        {
            var heading = new TaskPhrases(language).Heading(task);

            var (subject, text) = Write(leader with { Language = language }, task);

            Assert.Matches(@"^\p{Lu}\S* \S+ \S+", heading);
            Assert.Equal($"{heading} – {from} varden", subject);
            Assert.Contains($"\n\n{heading}\n", text, StringComparison.Ordinal);
            Assert.Matches($"{Title}.\n.*varden\n.+:\nhttps://network.example/desk/fyret", text);
        }
    }

    [Theory, InlineData("nb", "slår på varsler"), InlineData("nn", "slår på varsel"), InlineData("en", "turns on")]
    public void mail_to_a_public_address_omits_titles_and_recommends_notifications(string language, string advice)
    {
        var (subject, text) = Write(leader with { Language = language, IsPublicAddress = true }, [.. EveryTask]);

        Assert.DoesNotContain("Navngitt", subject + text, StringComparison.Ordinal);
        Assert.Contains(advice, text, StringComparison.Ordinal);
    }

    [Fact]
    public void the_subject_has_the_most_urgent_task_and_the_number_of_others()
    {
        var (subject, _) = Write(leader, new(WaitingTypes.Sent, Title), request, new(WaitingTypes.Untold, Title));

        Assert.Equal("Ring og si fra om en endring (og 2 oppgaver til)", subject);
    }

    [Theory]
    [InlineData(WaitingTypes.Consent, "Les nyhetssaken")]
    [InlineData(WaitingTypes.Changed, "Les nyhetssaken")]
    [InlineData(WaitingTypes.Invitation, "Les om aktiviteten")]
    [InlineData(WaitingTypes.Application, "Se hvem som søker")]
    [InlineData(WaitingTypes.Signature, "om dere står bak den")]
    [InlineData(WaitingTypes.Answered, "om de står bak nyhetssaken")]
    [InlineData(WaitingTypes.Joined, "en felles tekst")]
    [InlineData(WaitingTypes.Unclear, "aktiviteter og tilbud")]
    [InlineData(WaitingTypes.Hearing, "automatisk påminnelse")]
    public void a_task_without_a_title_or_sender_is_explained(string type, string explanation)
    {
        var (_, text) = Write(leader, new WaitingTask(type, ""));

        Assert.Contains(explanation, text, StringComparison.Ordinal);
    }

    [Fact]
    public void the_body_names_every_sender_and_the_subject_only_the_first()
    {
        MailText writer = new(leader, it => it.Value, _ => [new("varden"), new("brua")], "", TestClock.OrdinaryDay);

        var (subject, text) = writer.Compose([new(WaitingTypes.Answered, Title)]);

        Assert.EndsWith("fra varden med flere", subject, StringComparison.Ordinal);
        Assert.Contains("Fra varden, brua", text, StringComparison.Ordinal);
    }

    [Fact]
    public void an_invitation_links_to_the_activity()
    {
        var (_, text) = Write(leader, request with { Type = WaitingTypes.Invitation, Activity = new("act-1") });

        Assert.Contains("/desk/fyret/aktiviteter/act-1\n", text, StringComparison.Ordinal);
    }

    [Fact]
    public void a_public_address_gets_a_corrected_request_but_no_reminder_or_other_task()
    {
        CentreMailbox untold = new(leader.Organisation, "post@fyret.example", "nb", MailedRequests: "");
        var told = untold.WithRequestsMailed([request]);

        Assert.Empty(told.UnmailedRequestsAmong([request with { Change = 1 }]));
        Assert.Single(told.UnmailedRequestsAmong([request with { IsAskedAgain = true }]));
        Assert.Single(told.WithRequestsMailed([]).UnmailedRequestsAmong([request]));
        Assert.Empty(
            untold.UnmailedRequestsAmong([request with { AskedBy = null }, request with { Type = WaitingTypes.Untold }])
        );
    }

    private static (string Subject, string Text) Write(TaskMailRecipient to, params WaitingTask[] tasks) =>
        new MailText(
            to,
            it => it.Value,
            it => it.AskedBy is { } sender ? [sender] : [],
            "https://network.example",
            TestClock.OrdinaryDay
        ).Compose(tasks);
}
