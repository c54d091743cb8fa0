using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Consultations;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Notifications;

/// <summary>Fyret leads, Brua and Naustet have staff with notifications, and Varden stays silent.</summary>
[Trait("Size", "rest")]
public sealed class MailingARoundOfFeedback(AgeingSessions gateway) : IClassFixture<AgeingSessions>, IAsyncLifetime
{
    private const string Reminder = "automatisk påminnelse";

    private MailedCentre _fyret = null!;
    private MailedCentre _brua = null!;
    private MailedCentre _naustet = null!;
    private MailedCentre _varden = null!;
    private string _id = "";

    private string Response => $"/v1/consultations/{_id}/response";

    private int[] MailCounts => [.. new[] { _fyret, _brua, _naustet, _varden }.Select(it => it.Subjects.Count())];

    public async Task InitializeAsync()
    {
        _fyret = await MailedCentre.CreateWithStaff(gateway, "Fyret", "AtOnce");
        _brua = await MailedCentre.CreateWithStaff(gateway, "Brua", "AtOnce");
        _naustet = await MailedCentre.CreateWithStaff(gateway, "Naustet", "AtOnce");
        _varden = await MailedCentre.CreateWithoutSignIn(gateway, "Varden");
        using var lead = await Visitor.SignInAt(gateway, _fyret.Id);
        await lead.Open($"/desk/{_fyret.Id}/svar/ny");
        await lead.Press("Lagre", ("tittel", "Ny lov"), ("fra", "Mottakeren"), ("frist", DayIn(30)));
        string[] parties = [_brua.Id, _naustet.Id, _varden.Id];
        await lead.Press(
            "Be om innspill",
            ("tekst-del", "Gi oss to år.\n\nDet haster."),
            ("med", parties),
            ("melding", "Spør Gunnvor."),
            ("svar-innen", DayIn(6))
        );
        _id = lead.CurrentId;
        await _fyret.WaitForMail();
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task each_comment_edit_and_reply_is_mailed_once_and_the_lead_is_still_reminded()
    {
        await _brua.Comment(Response);
        using var author = await Visitor.SignInAt(gateway, _naustet.Id);
        await author.Open($"/desk/{_naustet.Id}/svar/{_id}/del/1");
        await author.Press("Send forslagene", ("tekst-del", "Gi oss tre år.\n\nDet haster nå."));
        await _naustet.SendAndWaitForMail(it =>
            it.Put($"{Response}/amendments/2/explanation", new { explanation = "Gunnvor" })
        );
        await _naustet.SendAndWaitForMail(it => it.Post($"{Response}/amendments/1/withdraw", null));
        Assert.Equal([2, 1, 1, 1], MailCounts);

        await ReplyInThread(_naustet);
        await ReplyInThread(_fyret);

        Assert.Equal(["Brua", "Naustet", "Naustet"], _fyret.Subjects.Select(it => it.Split(' ')[^1]));
        Assert.Equal(["Fyret", "Naustet", "Fyret"], _brua.Subjects.Select(it => it.Split(' ')[^1]));
        Assert.DoesNotMatch($"Gunnvor|{Reminder}", _fyret.MailText);
        await PassDays(25);
        Assert.Contains(Reminder, _fyret.MailText, StringComparison.Ordinal);
    }

    [Fact]
    public async Task suggestions_at_the_desk_share_an_e_mail_while_one_from_the_last_hour_is_open()
    {
        using var author = await Visitor.SignInAt(gateway, _naustet.Id);

        Assert.Equal(1, await SuggestAfter(minutes: 0, "Gi oss tre år."));
        Assert.Equal(1, await SuggestAfter(minutes: 50, "Gi oss fire år."));
        Assert.Equal(2, await SuggestAfter(minutes: 61, "Gi oss fem år."));
        await _fyret.SendAndWaitForMail(it => it.Post($"{Response}/amendments/3/reject", new { reason = "Nei." }));
        Assert.Equal(3, await SuggestAfter(minutes: 1, "Gi oss seks år."));

        async Task<int> SuggestAfter(int minutes, string wording)
        {
            gateway.Clock.Now = gateway.Clock.Now.AddMinutes(minutes);
            await author.Open($"/desk/{_naustet.Id}/svar/{_id}?endre=sted-1-1-0");
            await author.Press("Send forslaget", ("tekst-avsnitt", wording));
            await _fyret.WaitForMail();
            return _fyret.Subjects.Count();
        }
    }

    [Fact]
    public async Task a_request_mentions_the_message_and_a_form_says_who_gets_an_e_mail()
    {
        using var lead = await Visitor.SignInAt(gateway, _fyret.Id);

        await lead.Open($"/desk/{_fyret.Id}/svar/{_id}");

        Assert.Matches(@"Brua og Naustet får e-post\.\s+Varden får ikke e-post, og må ringes", lead.Text);
        Assert.Contains("Det følger med en melding", _brua.MailText, StringComparison.Ordinal);
    }

    [Fact]
    public async Task a_reminder_to_sign_says_that_it_is_one()
    {
        await _fyret.SendAndWaitForMail(it => it.Post($"{Response}/signing", null));
        Assert.DoesNotContain(Reminder, _brua.MailText, StringComparison.Ordinal);

        await PassDays(25);

        Assert.Contains(Reminder, _brua.MailText, StringComparison.Ordinal);
    }

    [Fact]
    public async Task an_earlier_date_and_reminders_reach_only_those_who_have_not_answered()
    {
        await _brua.SendAndWaitForMail(it => it.Post($"{Response}/centres/{_brua.Id}/nothing-to-add", null));
        await MoveReplyDate(days: 10);
        Assert.Equal([0, 1, 1, 1], MailCounts);

        await MoveReplyDate(days: 5);
        await MoveReplyDate(days: 5);
        Assert.Equal([0, 1, 2, 2], MailCounts);
        Assert.Contains("Ny frist", _varden.MailText, StringComparison.Ordinal);
        await PassDays(4);
        Assert.Equal([0, 1, 3, 2], MailCounts);

        await _fyret.SendAndWaitForMail(it => it.Post($"{Response}/signing?replyBy={DayIn(5)}", null));
        await _brua.Answer(Response, "sign");
        await PassDays(8);
        Assert.Equal([1, 2, 5, 3], MailCounts);
        await _naustet.Answer(Response, "sign");
    }

    [Fact]
    public async Task a_message_is_mailed_once_to_staff_and_a_closing_comment_despite_an_open_notice()
    {
        var comments = $"{Response}/sections/1/comments";
        await _fyret.SendAndWaitForMail(it => it.Post(comments, new { text = "Gunnvor", toAll = true }));
        await ReplyInThread(_brua);
        await _brua.Comment(Response);
        await _fyret.SendAndWaitForMail(it => it.Post($"{Response}/comments/3/resolve", null));
        Assert.Equal([2, 3, 2, 1], MailCounts);
        using var lead = await Visitor.SignInAt(gateway, _fyret.Id);
        await lead.Open($"/desk/{_fyret.Id}/svar/{_id}");

        await lead.Press("Ferdig snakket", ("kommentar", "Gunnvor vet det."));

        await _fyret.WaitForMail();
        Assert.Equal([2, 4, 2, 1], MailCounts);
        Assert.DoesNotContain("Gunnvor", _brua.MailText, StringComparison.Ordinal);
    }

    [Fact]
    public async Task a_centre_is_listed_to_call_for_its_signature_until_a_leader_gets_mail()
    {
        using var lead = await Visitor.SignInAt(gateway, _fyret.Id);
        using var editor = await Visitor.SignInAt(gateway, _brua.Id);
        using var leader = await Visitor.SignInAt(gateway, _brua.Id, "leader");
        await lead.Open($"/desk/{_fyret.Id}/svar/{_id}");
        lead.Shows("Sentre å ringe (1)");
        await lead.Press("Be om signaturer");
        lead.Shows("Sentre å ringe (3)");

        await leader.Open($"/desk/{_brua.Id}/meg");
        await leader.Press("Lagre", ("epost", $"leder@{_brua.Id}.example"), ("epostvalg", "Daily"));

        await Task.WhenAll(lead.Open(lead.Path), editor.Open($"/desk/{_brua.Id}/svar/{_id}"));
        lead.Shows("Sentre å ringe (2)");
        Assert.Matches(@"Kari\S+ Får varsler på e-post", editor.Text);
        editor.Shows("Ikke varslet på e-post");
    }

    [Fact]
    public async Task a_request_without_a_body_does_not_clear_the_reply_date()
    {
        await _fyret.Key.Put($"{Response}/reply-by", null).IsStatus(400);

        var response = await _fyret.Key.Get(Response);
        Assert.Equal(DayIn(6), response.Text("replyBy"));
    }

    [Fact]
    public async Task the_lead_is_reminded_once_of_a_text_that_all_have_signed()
    {
        await _fyret.SendAndWaitForMail(it => it.Post($"{Response}/signing", null));
        foreach (var party in new[] { _fyret, _brua, _naustet, _varden })
        {
            await party.Answer(Response, "sign");
        }

        await PassDays(30);
        await _fyret.WaitForMail();

        Assert.Equal(1, _fyret.MailText.AsSpan().Count(Reminder));
    }

    private Task<Reply> ReplyInThread(MailedCentre centre) =>
        centre.SendAndWaitForMail(it => it.Post($"{Response}/sections/1/comments", new { text = "Ja.", thread = 2 }));

    private Task<Reply> MoveReplyDate(int days) =>
        _fyret.SendAndWaitForMail(it => it.Put($"{Response}/reply-by", new { replyBy = DayIn(days) }));

    private string DayIn(int days) => $"{Oslo.DayOf(gateway.Clock.Now).AddDays(days):O}";

    /// <summary>Moves the clock to three in the afternoon of a later day.</summary>
    private async Task PassDays(int days)
    {
        var day = Oslo.DayOf(gateway.Clock.Now).AddDays(days);
        gateway.Clock.Now = Oslo.InstantOfLocalTime(day.ToDateTime(new TimeOnly(15, 0)));
        await gateway
            .Services.GetRequiredService<IGrainFactory>()
            .Consultation(new ConsultationId(_id))
            .RunDueWork(default);
        await _fyret.WaitForMail();
    }
}
