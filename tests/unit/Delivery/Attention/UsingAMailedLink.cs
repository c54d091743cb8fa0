using NetworkBackend.Attention;
using NetworkBackend.Attention.MailedLinks;
using NetworkBackend.Callers;
using NetworkBackend.Keys;

namespace NetworkBackend.Tests.Attention;

public class UsingAMailedLink
{
    private static readonly DateTimeOffset now = TestClock.OrdinaryDay;
    private static readonly KeyId session = new("key-aaaaaaaaaaaa");
    private static readonly Caller recent = new(new("per-aaaaaaaaaaaa"), new("senteret"), Role.Leader, [], session);
    private static readonly Caller old = recent with { IsOldSession = true };
    private static readonly Command press = new(old, "press", "");
    private static readonly MailedLink toAnswer = new(new(MailedLinkPurpose.Answer, "/desk"), session, "salt", now);
    private static readonly MailedLink toConfirm = toAnswer with { Target = new(MailedLinkPurpose.ConfirmAddress, "") };
    private static readonly StaffMailbox unconfirmed = StaffMailbox.None with { Address = "kari@senteret.example" };
    private static readonly StaffMailbox sent = unconfirmed with { IsConfirmed = true, Link = toAnswer };

    [Fact]
    public void an_unconfirmed_address_gets_no_link_to_answer() =>
        Assert.Equal(MailedLinkRefusals.Unconfirmed, unconfirmed.Send(old, toAnswer).Refusal);

    [Fact]
    public void an_editor_gets_no_link() =>
        Assert.Equal(MailedLinkRefusals.Unavailable, sent.Send(old with { Role = Role.Editor }, toAnswer).Refusal);

    [Fact]
    public void an_old_session_cannot_confirm_an_address()
    {
        var asked = unconfirmed.Send(recent, toConfirm).Value!;
        Assert.Equal(MailedLinkRefusals.OldSession, unconfirmed.Send(old, toConfirm).Refusal);
        Assert.Equal(MailedLinkRefusals.OldSession, asked.Use(press, hasCode: true, now).Refusal);
    }

    [Fact]
    public void confirming_an_address_permits_no_answer()
    {
        var asked = unconfirmed.Send(recent, toConfirm).Value!;
        var confirmed = asked.Use(press with { By = recent }, hasCode: true, now).Value!;
        Assert.True(confirmed.IsConfirmed);
        Assert.False(confirmed.Link!.PermitsAnswer(old, now));
    }

    [Theory, InlineData(14, true), InlineData(15, false), InlineData(-60, false)]
    public void the_link_and_its_permission_each_last_15_minutes(int minutes, bool holds)
    {
        var later = now.AddMinutes(minutes);
        Assert.Equal(holds, sent.Use(press, hasCode: true, later).Succeeded);
        Assert.Equal(holds, sent.Use(press, hasCode: true, now).Value!.Link!.PermitsAnswer(old, later));
    }

    [Fact]
    public void another_session_of_the_person_gets_nothing()
    {
        var other = old with { Key = new("key-bbbbbbbbbbbb") };
        Assert.Equal(MailedLinkRefusals.OtherSession, sent.Use(press with { By = other }, hasCode: true, now).Refusal);
        Assert.False(sent.Use(press, hasCode: true, now).Value!.Link!.PermitsAnswer(other, now));
    }

    [Fact]
    public void a_second_use_is_refused_and_a_double_click_gives_no_more_time()
    {
        var used = sent.Use(press, hasCode: true, now).Value!;
        Assert.Equal(MailedLinkRefusals.Ended, used.Use(press with { Id = "again" }, hasCode: true, now).Refusal);
        Assert.Same(used, used.Use(press, hasCode: true, now.AddMinutes(1)).Value);
    }

    [Theory, InlineData(59, "salt"), InlineData(60, "new")]
    public void asking_again_replaces_the_link_after_a_minute(int seconds, string salt)
    {
        var again = toAnswer with { Salt = "new", Sent = now.AddSeconds(seconds) };
        Assert.Equal(salt, sent.Send(old, again).Value!.Link!.Salt);
    }
}
