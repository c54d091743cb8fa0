using NetworkBackend.Activities;
using NetworkBackend.Activities.Seating;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

public class SelectingMessageRecipients
{
    private static readonly Registration seated = Opened.RegisterEach(1).Of(1);
    private static readonly HashSet<RegistrationId> withEmail = [Id(1)];

    [Theory]
    [InlineData(RegistrationState.Registered, 1)]
    [InlineData(RegistrationState.Attended, 1)]
    [InlineData(RegistrationState.Offered, 0)]
    [InlineData(RegistrationState.Waitlisted, 0)]
    [InlineData(RegistrationState.Cancelled, 0)]
    public void only_participants_with_a_seat_receive_a_message(RegistrationState state, int expected) =>
        Assert.Equal(expected, MessageDelivery.SelectRecipients([seated with { State = state }], withEmail).Length);

    [Fact]
    public void a_repeated_sign_up_receives_no_message() =>
        Assert.Empty(MessageDelivery.SelectRecipients([seated with { RepeatOf = Id(2) }], withEmail));

    [Fact]
    public void recipients_with_an_email_address_are_marked()
    {
        var recipients = MessageDelivery.SelectRecipients([seated, seated with { Id = Id(2) }], withEmail);

        Assert.Equal([true, false], recipients.Select(it => it.HasEmail));
    }
}
