using NetworkBackend.Activities;
using NetworkBackend.Web.Desk.Activities.Attendance;

namespace NetworkBackend.Tests.Desk;

/// <summary>Without a mail server, organisers write in their own mail program.</summary>
public class WritingToEverybody
{
    private static AttendanceListModel List(params string?[] addresses) =>
        new(
            new(
                new("act-1"),
                1,
                ActivityState.Open,
                new("sagatun"),
                new(
                    ActivityKind.Gathering,
                    "Kaffe & kake",
                    "nb",
                    null,
                    null,
                    null,
                    null,
                    null,
                    FundingStatus.NotNeeded,
                    [],
                    []
                ),
                ActivityFormat.Physical,
                null,
                null,
                null,
                [],
                [],
                [],
                SeatRules.Usual,
                null,
                default,
                default,
                0,
                default,
                true
            ),
            [
                .. addresses.Select(
                    (address, i) =>
                        new RegistrationView(
                            new($"reg-{i}"),
                            1,
                            RegistrationState.Registered,
                            AttendanceMode.Physical,
                            1,
                            null,
                            null,
                            null,
                            null,
                            SeatCause.Free,
                            null,
                            null
                        )
                        {
                            Details = new($"Person {i}", address, "912 34 567", null, null),
                        }
                ),
            ],
            new ParticipantActions([], ChecksInAddedPeople: false).ByRegistration(),
            new AttendanceListAddress("/folk", Day: null, Filter: null)
        );

    private static MessageRecipients Recipients(params string?[] addresses) => new(List(addresses));

    [Fact]
    public void the_mailto_link_has_each_address_once_in_bcc() =>
        Assert.Equal(
            "mailto:?bcc=ola@senteret.example,kari%26co@senteret.example&subject=Ny%20tid%20%26%20sted&body=%0A%0Ahttps%3A%2F%2Fa.example%2Fb",
            Recipients("ola@senteret.example", null, "kari&co@senteret.example", "Ola@senteret.example")
                .MailtoAllLink("Ny tid & sted", "https://a.example/b")
        );

    [Fact]
    public void only_participants_without_an_email_address_are_listed_to_call()
    {
        var list = List("ola@senteret.example", null);

        Assert.Equal(["Person 1"], list.Active.Where(list.LacksEmail).Select(it => it.Details!.Name));
        Assert.Equal(1, new MessageRecipients(list).CallCount);
    }

    [Fact]
    public void no_mailto_link_is_offered_for_too_many_addresses()
    {
        var recipients = Recipients([.. Enumerable.Range(0, 100).Select(it => $"person{it}@senteret.example")]);

        Assert.Null(recipients.MailtoAllLink("Ny tid & sted", "https://a.example/b"));
        Assert.Equal(100, recipients.Addresses.Length);
    }
}
