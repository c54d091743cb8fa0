using NetworkBackend.Activities;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

/// <summary>Every message and sign-up here happens at the same instant, so only their order can decide.</summary>
public class ReadingMessages
{
    private static readonly Activity twoSeats = OpenWith(new(new(2, []), new(2, []), null), ActivityFormat.Hybrid);

    [Fact]
    public void a_registration_reads_only_the_messages_that_were_sent_after_it()
    {
        var activity = Send(Send(twoSeats.RegisterEach(1)).RegisterEach(2));

        Assert.Equal([2, 1], NumbersShownTo(activity, 1));
        Assert.Equal([2], NumbersShownTo(activity, 2));
    }

    [Fact]
    public void a_later_registration_reads_a_message_for_later_participants()
    {
        var activity = Send(Send(twoSeats, MessageAudience.CurrentAndLater)).RegisterEach(1);

        Assert.Equal([1], NumbersShownTo(activity, 1));
    }

    [Theory, InlineData(MessageAudience.Current), InlineData(MessageAudience.CurrentAndLater)]
    public void a_message_follows_the_seat_from_a_cancelled_registration_to_a_waiting_one(MessageAudience audience)
    {
        var full = Send(twoSeats.RegisterEach([1, 2, 3]), audience);
        var offered = Cancel(full, 1);

        Assert.Empty(NumbersShownTo(full, 3));
        Assert.Equal([1], NumbersShownTo(offered, 3));
        Assert.Empty(NumbersShownTo(offered, 1));
    }

    [Fact]
    public void signing_up_again_does_not_bring_back_the_messages_of_a_cancelled_registration()
    {
        var activity = Cancel(Send(twoSeats.RegisterEach(1)), 1).RegisterEach(2);

        Assert.Empty(NumbersShownTo(activity, 1, 2));
    }

    [Fact]
    public void a_registration_keeps_its_messages_when_it_switches_modes_or_adds_a_guest()
    {
        var activity = Send(Send(twoSeats).RegisterEach(1))
            .After(it => it.Bookings.ChooseAttendanceMode(Id(1), AttendanceMode.Digital, Noon))
            .After(it => it.Bookings.ResizeParty(Id(1), 2, Noon));

        Assert.Equal([2], NumbersShownTo(activity, 1));
    }

    [Fact]
    public void a_stored_message_gains_no_reader_and_loses_those_who_signed_up_after_it()
    {
        var activity = twoSeats
            .RegisterEach(1)
            .With(new ActivityMessageSent("only mailed", Noon))
            .With(new ActivityMessageSent("on the pages", Noon) { IsOnOwnPages = true })
            .RegisterEach(2);

        Assert.Equal([2], NumbersShownTo(activity, 1));
        Assert.Empty(NumbersShownTo(activity, 2));
    }

    [Fact]
    public void a_snapshot_keeps_the_readers()
    {
        var activity = Send(Send(twoSeats, MessageAudience.CurrentAndLater)).RegisterEach(1);

        var restored = JournalJson.Read<Activity>(JournalJson.Write(activity));

        Assert.Equal([1], NumbersShownTo(restored, 1));
    }

    private static Activity Send(Activity activity, MessageAudience audience = MessageAudience.Current)
    {
        ParticipantMessage message = new("Dørkoden er 4711.", Audience: audience);
        return activity.After(it => it.SendMessageToParticipants(Editor(Sagatun), message.Text, Noon, message));
    }

    private static Activity Cancel(Activity activity, int number) =>
        activity.After(it => it.Bookings.CancelRegistration(Id(number), isOwn: true, Noon));

    private static IEnumerable<int> NumbersShownTo(Activity activity, params int[] registrations) =>
        activity.Messages.ShownTo([.. registrations.Select(it => activity.Of(it))]).Select(it => it.Number);
}
