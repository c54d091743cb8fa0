using System.Globalization;
using NetworkBackend.Formats.DocumentWriters;
using NetworkBackend.Notifications;
using NetworkBackend.StaffTasks;
using NetworkBackend.Tests.Exports;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Tests.Site;

public class WritingADeadline
{
    [Theory]
    [InlineData(
        "2027-01-12T08:00+01:00",
        "tirsdag 12. januar kl. 8",
        "12.1.2027 kl. 8.00",
        "12. januar 2027 kl. 08.00"
    )]
    [InlineData("2027-01-12T23:59+01:00", "12. januar", "12.1.2027", "12. januar 2027")]
    [InlineData("2027-01-13T00:00+01:00", "12. januar", "12.1.2027", "12. januar 2027")]
    [InlineData("2027-01-12T23:59Z", "onsdag 13. januar kl. 0.59", "13.1.2027 kl. 0.59", "13. januar 2027 kl. 00.59")]
    [InlineData("2027-03-28T21:59:59Z", "28. mars", "28.3.2027", "28. mars 2027")]
    [InlineData(
        "2027-10-31T21:59Z",
        "søndag 31. oktober kl. 22.59",
        "31.10.2027 kl. 22.59",
        "31. oktober 2027 kl. 22.59"
    )]
    public void only_a_deadline_at_the_end_of_a_day_is_written_without_an_hour(
        string instant,
        string onPages,
        string inMail,
        string inLetter
    )
    {
        var deadline = DateTimeOffset.Parse(instant, CultureInfo.InvariantCulture);
        var mail = MailAt(deadline).Compose([new(TaskTypes.Hearing, "Ny lov", deadline)]);
        var letter = ResponseDocumentModel.Of(AResponse.Rich with { DocumentDate = new(IsSubmitted: false, deadline) });

        Assert.Equal(onPages, NorwegianDates.FormatDeadline(deadline, SiteWords.ForLanguage("nb"), now: deadline));
        Assert.Contains($"Frist: {inMail}\n", mail.Text, StringComparison.Ordinal);
        Assert.Contains(("Høringsfrist", inLetter), letter.HeaderFacts);
    }

    [Fact]
    public void an_urgent_task_is_not_mailed_with_an_hour_that_has_passed()
    {
        var now = TestClock.OrdinaryDay;
        StaffTask task = new(TaskTypes.RingFirst, "Tur", now.AddMinutes(-5));

        var mail = MailAt(now).Compose([task]);

        Assert.Contains("Frist: Med en gang", mail.Text, StringComparison.Ordinal);
    }

    private static MailText MailAt(DateTimeOffset now) =>
        new(new(new("kbt"), "kari@kbt.example", "nb"), _ => "KBT", _ => null, "https://network.example", now);
}
