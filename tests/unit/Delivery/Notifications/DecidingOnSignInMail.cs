using NetworkBackend.Keys;
using NetworkBackend.Notifications.SignInByMail;
using NetworkBackend.Persons;

namespace NetworkBackend.Tests.Notifications;

public class DecidingOnSignInMail
{
    private static readonly DateTimeOffset noon = new(2026, 10, 24, 12, 0, 0, TimeSpan.Zero);

    private static readonly SignInMailbox mailbox = new(
        new("adr-1"),
        new("per-kari"),
        new("fyret"),
        "kari@fyret.example"
    )
    {
        Language = "nb",
        ProposingSession = new("key-phone"),
        ProposedOrConfirmedAt = noon,
    };

    private static readonly Caller kari = new(
        mailbox.Person,
        mailbox.Organisation,
        Role.Editor,
        [],
        mailbox.ProposingSession
    );

    [Theory]
    [InlineData("kari+desk@fyret.example", null)]
    [InlineData("post@varden.example", null)]
    [InlineData("post@fyret.example", "mail.address_public")]
    [InlineData("Senteret <POST@fyret.example>", "mail.address_public")]
    [InlineData("post+kari@fyret.example", "mail.address_public")]
    [InlineData("mailto:Ola@fyret.example", "mail.address_taken")]
    [InlineData("ola+2@fyret.example", "mail.address_taken")]
    [InlineData("felles@fyret.example", "mail.address_shared")]
    [InlineData("Alle <FELLES+kari@fyret.example>", "mail.address_shared")]
    [InlineData("felles@varden.example", null)]
    [InlineData("Kari@fyret.example", "mail.address_unchanged")]
    [InlineData("", "mail.no_address")]
    [InlineData("a@fyret.example, b@fyret.example", "mail.no_address")]
    [InlineData("a@fyret.example\nBcc: b@fyret.example", "mail.no_address")]
    public void a_public_shared_taken_or_invalid_sign_in_address_is_refused(string typed, string? refusal)
    {
        var ownMailbox = mailbox with { State = SignInAddressState.Confirmed };
        var colleagues = ownMailbox with { Person = new("per-ola"), Address = "ola@fyret.example" };
        var pending = mailbox with { Address = SignInMailbox.NormaliseAddress(typed) };

        Assert.Equal(
            refusal,
            pending
                .CheckPendingAddress(
                    kari,
                    [ownMailbox, colleagues],
                    new(["Post@Fyret.example."], ["Felles+ola@Fyret.example"]),
                    noon
                )
                ?.Code
        );
    }

    [Theory, InlineData(14, null), InlineData(15, "mail.link_ended")]
    public void an_address_confirmation_expires_after_15_minutes(int minutes, string? refusal) =>
        Assert.Equal(refusal, mailbox.CheckPendingAddress(kari, [], new([], []), noon.AddMinutes(minutes))?.Code);

    [Theory]
    [InlineData("/desk/fyret", true), InlineData("/desk/fyret/aktiviteter/act-1/folk", true)]
    [
        InlineData("/desk/fyret-nord", false),
        InlineData("/desk/fyret/../varden", false),
        InlineData("/desk/fyret/%2e%2e/varden", false)
    ]
    [InlineData("/desk/fyret/\\other.example", false), InlineData("/desk/fyret/?gjort=lagret", false)]
    [InlineData("https://other.example/desk/fyret", false), InlineData("/drift", false), InlineData(null, false)]
    public void a_repeated_request_keeps_the_link_and_accepts_only_a_return_page_on_the_persons_desk(
        string? page,
        bool isTaken
    )
    {
        var first = Request(mailbox, new("/desk/fyret/meg", IsFromSession: true, noon)).Value!;

        var second = Request(first, new(page, IsFromSession: false, noon.AddMinutes(14))).Value!;

        Assert.Equal(
            first.LastRequestedLink! with
            {
                ReturnPath = isTaken ? page : "/desk/fyret/meg",
            },
            second.LastRequestedLink
        );
    }

    [Theory, InlineData(1, 1), InlineData(59, 1), InlineData(60, 2), InlineData(899, 2)]
    public void a_link_is_mailed_again_after_a_minute(int seconds, int mails)
    {
        var first = Request(mailbox, new(ReturnPath: null, IsFromSession: false, noon)).Value!;

        var second = Request(first, new(ReturnPath: null, IsFromSession: false, noon.AddSeconds(seconds))).Value!;

        Assert.Equal(first.LastRequestedLink, second.LastRequestedLink);
        Assert.Equal(mails, second.MailsCountedTowardsDailyLimit.Length);
    }

    [Theory, InlineData(true, 60), InlineData(false, 60), InlineData(false, 1)]
    public void sessions_and_visitors_each_get_ten_e_mails_in_24_hours(bool isFromSession, int minutesApart)
    {
        var used = mailbox;
        for (var mail = 0; mail < 10; mail++)
        {
            used = Request(used, new(ReturnPath: null, isFromSession, noon.AddMinutes(mail * minutesApart))).Value!;
        }

        SignInLinkRequest eleventh = new(ReturnPath: null, isFromSession, noon.AddMinutes(10 * minutesApart));
        Assert.False(Request(used, eleventh with { At = noon.AddHours(23) }).Succeeded);
        Assert.Equal("mail.daily_limit", Request(used, eleventh).Refusal?.Code);
        Assert.True(Request(used, eleventh with { IsFromSession = !isFromSession }).Succeeded);
        Assert.True(Request(used, eleventh with { At = noon.AddHours(24) }).Succeeded);
    }

    [Theory]
    [InlineData("per-kari", "fyret", Role.Editor, true, true), InlineData("per-ola", "fyret", Role.Leader, false, true)]
    [
        InlineData("per-ola", "fyret", Role.Leader, true, false),
        InlineData("per-ola", "fyret", Role.Editor, false, false)
    ]
    [InlineData("per-kari", "varden", Role.Leader, false, false)]
    public void only_the_person_and_recently_signed_in_leaders_of_her_centre_can_revoke_the_address(
        string caller,
        string centre,
        Role role,
        bool isOld,
        bool isAllowed
    )
    {
        var person = Person.None.With(new AuthorityGranted(mailbox.Organisation, Role.Editor));
        Caller by = new(new(caller), new(centre), role, [], Key: null, isOld);

        Assert.Equal(isAllowed, person.RevokeSignInAddress(by, mailbox.Person, mailbox.Organisation).Refusal is null);
    }

    private static Outcome<SignInMailbox> Request(SignInMailbox before, SignInLinkRequest request) =>
        request.DecideLinksForMailboxes([before], [new KeyId($"key-{request.At.UtcTicks}")]).Select(it => it.Single());
}
