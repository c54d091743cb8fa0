using System.Text;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Activities;
using NetworkBackend.Tests.Activities.Access;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.UnsavedTexts.Desk;
using NetworkBackend.Web.Desk.Activities.Changes;

namespace NetworkBackend.Tests.Activities.Desk;

/// <summary>A course of three evenings with a co-organiser. Two participants have e-mail, and one has not.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public sealed class TakingAnActivityBack(RunningGateway gateway) : IDisposable
{
    private const string Sensitive = "Kari er syk";
    private const string Counts = "2 får e-post. 1 må få beskjed på annen måte.";

    private Visitor _staff = null!;
    private string _owner = "",
        _partner = "",
        _id = "";

    private string Desk => $"/desk/{_owner}/aktiviteter/{_id}";

    private string Api => $"/v1/activities/{_id}";

    private IActivityGrain Grain => gateway.Services.GetRequiredService<IGrainFactory>().Activity(new(_id));

    public void Dispose() => _staff?.Dispose();

    /// <summary>The last column is what page, feed and calendar begin to show, stop ("!") or keep ("=").</summary>
    [Theory]
    [InlineData("cancel", $"Avlyst. {Counts}", "!Meld deg på|Avlyst|STATUS:CANCELLED")]
    [InlineData("postpone", $"Utsatt, uten ny dato. {Counts}", "Utsatt|Utsatt|Utsatt")]
    [InlineData("postpone to Easter", $"Flyttet til ny tid. {Counts}", "13. april 2099|Snøstorm|DTSTART:20990413")]
    [InlineData("cancel a day", $"Én dag er avlyst. {Counts}", "Snøstorm|Snøstorm|!CONFIRMED\r\nDTSTART:20990126")]
    [InlineData("undo", $"Den blir noe av likevel. {Counts}", "Meld deg på|!Avlyst|!STATUS:CANCELLED")]
    [InlineData(
        "erase",
        "Aktiviteten er oppdatert. Det som sto før, er slettet for godt.",
        "!Torunn|!Torunn|=STATUS:CANCELLED"
    )]
    [InlineData("leave", "Dere står ikke som arrangør, og vi ber folk ringe", "ikke avklart|Ring først|TENTATIVE")]
    public async Task cancelling_postponing_and_undoing_reach_page_feed_and_calendar_after_all_confirmations(
        string action,
        string says,
        string shows
    )
    {
        await PublishCourse();
        if (action is "undo" or "erase")
        {
            var cancellation = ExampleItems.Shape("cancelled", "Torunn har reist");
            await gateway.Operator.Post($"{Api}/shape", cancellation, IfMatch.Any).IsStatus(200);
        }

        await AssertPublic(shows, isDone: false);
        await _staff.Open(Desk);

        await (
            action switch
            {
                "cancel" => Change("Avlys", day: "alle"),
                "cancel a day" => Change("Avlys", day: "2099-01-26"),
                "postpone" => Change("Utsett"),
                "postpone to Easter" => Change("Utsett", meetsHoliday: true),
                "undo" => Change("Angre avlysningen"),
                "erase" => EraseReason(),
                _ => LeaveAsHost(),
            }
        );

        Assert.StartsWith(
            says,
            _staff.Page.QuerySelector(".done")?.TextContent ?? _staff.Text,
            StringComparison.Ordinal
        );
        await AssertPublic(shows, isDone: true);
    }

    [Fact]
    public async Task choosing_only_save_abandons_a_begun_cancellation_and_keeps_the_edits()
    {
        await PublishCourse();
        await _staff.Press("Avlys", ("pris", "50 kroner"));
        await _staff.Press("Tilbake til skjemaet");
        AssertPageShows("Ingenting er avlyst ennå");

        await _staff.Press("Bare lagre endringene");

        var stored = await gateway.Public.Get(Api);
        Assert.Equal(("open", "50 kroner"), (stored.Text("state"), stored.Text("price")));
    }

    [Fact]
    public async Task an_old_session_previews_the_number_of_affected_participants_without_names()
    {
        await PublishCourse();
        var old = Caller.System with { IsOldSession = true };
        var oneSeat = ActivityChange.None with { Pools = new(new(1, []), Digital: null, SharesUntil: null) };
        var shape = Activities.Example.To(ActivityShape.Physical);

        var outcome = (await Grain.PreviewEdit(old, oneSeat with { Shape = shape }, default)).Value!;

        AffectedPeople unnamed = new(outcome.Activity, outcome.Affected, ToEmail: [], ToCall: [], CanSendMail: true);
        ChangePreview preview = new(outcome.Activity, outcome, unnamed, TypedReason: "");
        Assert.Equal((2, 0), (preview.SeatLosses.Length, preview.MustChooseAgainCountByState.Count()));
        Assert.Single(outcome.Affected, it => it.HasEmail);
    }

    [Fact]
    public async Task an_emptied_field_is_cleared_or_refused_but_never_silently_kept()
    {
        (string Name, object? Value)[] filled =
        [
            ("tittel", "Te"),
            ("fra", "2099-01-19T18:00"),
            ("til", "2099-01-19T21:00"),
            ("om", "Vi prater."),
            ("sted", "Salen"),
            ("pris", "50 kroner"),
            ("mottak", "Vi står i døra"),
            ("program", "18.00–19.00 Te"),
            ("frist", "2099-01-10"),
            ("plasser", "9"),
            ("nettplasser", "4"),
            ("bevis", "1"),
            ("mote", "https://mote.example/te"),
            ("pamelding", "https://kurs.example/te"),
        ];
        await Publish([("format", "Hybrid"), .. filled]);

        List<string> silentlyKept = [];
        foreach (var (name, _) in filled)
        {
            // Another person each time, because a refused form comes back as unsaved text.
            using var colleague = await Visitor.SignInAt(gateway, _owner);
            await colleague.Open(Desk);
            Assert.NotEmpty(Typist.ValueOf(colleague, name)!);
            await colleague.Press("Lagre", (name, ""));
            if (!string.IsNullOrWhiteSpace(Typist.ValueOf(colleague, name)))
            {
                silentlyKept.Add(name);
            }
        }

        Assert.Empty(silentlyKept);
    }

    private async Task Change(string button, string? day = null, bool meetsHoliday = false)
    {
        if (meetsHoliday)
        {
            await MeetFormQuestions(button, ("dag-2099-01-19", "2099-03-30"), ("senere-dager", "on"));
            AssertPageShows("(2. påskedag)");
        }
        else
        {
            await MeetFormQuestions(button, ("hvor", "annet"), ("sted", "Nyhavn 17, København"));
        }

        await ToPreview();
        await _staff.Press("Tilbake til skjemaet", ("grunn", Sensitive));
        await PressMain();
        await ToPreview();
        await PressMain();
        await _staff.Press("Rett teksten");
        Assert.Equal(Sensitive, Typist.ValueOf(_staff, "grunn"));
        await PressMain(("grunn", "Snøstorm"));

        async Task ToPreview()
        {
            await _staff.Press("Ja, det stemmer");
            if (day is not null)
            {
                await _staff.Press("Gå videre", ("avlyst-dag", day));
            }

            AssertPageShows(Counts);
        }
    }

    private Task EraseReason() => MeetFormQuestions("Lagre", ("siste-grunn", " "), ("slett-gammelt", "on"));

    /// <summary>A colleague's edit, personal data and a mistake each lead back to the form.</summary>
    private async Task MeetFormQuestions(string button, params (string, object?)[] typed)
    {
        await gateway.Operator.Patch(Api, new { price = "100 kroner" }, IfMatch.Any).IsStatus(200);
        await _staff.Press(button, [("pris", "50 kroner"), ("om", Sensitive), .. typed]);
        Assert.NotNull(_staff.Page.QuerySelector("[name=velg-pris]"));
        await PressMain();
        await _staff.Press("Rett teksten");
        await PressMain(("om", "Vi maler."), ("frist", "2020-01-01"));
        AssertPageShows("Siste dag for påmelding har vært");
        await _staff.PressEnter(("frist", ""));
    }

    private async Task LeaveAsHost()
    {
        _staff.Dispose();
        _staff = await Visitor.SignInAt(gateway, _partner);
        await _staff.Open($"/desk/{_partner}/aktiviteter/{_id}");
        AssertPageShows("Dette er i huset deres. Sier dere nei");
        await _staff.Press("Ta bort navnet vårt");
        Assert.Single((await gateway.Public.Get(Api)).Json.GetProperty("organisers").EnumerateArray());
    }

    /// <summary>Presses the highlighted button, as somebody does who does not read it.</summary>
    private Task PressMain(params (string, object?)[] typed)
    {
        var button = _staff.Page.QuerySelector(".send button:not(.quiet), .theirs .answers button:not(.quiet)")!;
        return _staff.Press(button.TextContent.Trim(), typed);
    }

    private async Task AssertPublic(string shows, bool isDone)
    {
        await Waiting.Until(() => Grain.DispatchOutbox(default));
        using var guest = await gateway.Visit($"/aktiviteter/{_id}");
        string[] outputs =
        [
            guest.Text,
            await Read($"/feeds/centres/{_owner}.rss"),
            await Read($"/calendars/appointments/{_id}.ics"),
        ];
        Assert.All(outputs.Zip(shows.Split('|')), pair =>
        {
            var (output, sign) = pair;
            var isShown = output.Contains(sign.TrimStart('!', '='), StringComparison.OrdinalIgnoreCase);
            var isExpected = sign.StartsWith('=') || isDone != sign.StartsWith('!');
            Assert.True(isShown == isExpected, $"{sign}, done: {isDone}, in {output}");
            Assert.DoesNotContain(Sensitive, output, StringComparison.Ordinal);
        });
    }

    private async Task<string> Read(string path) =>
        Encoding
            .UTF8.GetString((await gateway.Public.Get(path)).IsStatus(200).Body)
            .Replace("\r\n ", "", StringComparison.Ordinal);

    private async Task Publish(params (string, object?)[] typed)
    {
        _owner = await gateway.CreateCentre();
        _staff = await Visitor.SignInAt(gateway, _owner);
        await _staff.Open($"/desk/{_owner}/aktiviteter/ny");
        await _staff.PublishActivity(typed);
        _id = _staff.CurrentId;
    }

    private async Task PublishCourse()
    {
        _partner = await gateway.CreateCentre();
        await Publish(("tittel", "Malekurs"), ("fra", "2099-01-19T18:00"), ("ganger", "3"), ("pris", "200 kroner"));
        var together = new { organisers = new[] { _partner }, location = new { kind = "house", centre = _partner } };
        await gateway.Operator.Patch(Api, together, IfMatch.Any).IsStatus(200);
        await gateway.Operator.Post($"{Api}/organisers/{_partner}/accept", null).IsStatus(200);
        foreach (var contact in new[] { gateway.Mailbox("ola"), gateway.Mailbox("per"), "912 34 567" })
        {
            using var guest = await gateway.SignUp(Api, "Ola", contact);
        }

        await _staff.Open(Desk);
    }

    private void AssertPageShows(string text) => _staff.Shows(text);
}
