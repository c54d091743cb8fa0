using NetworkBackend.Tests.UnsavedTexts.Desk;

namespace NetworkBackend.Tests.Desk;

/// <summary>One person has a draft open and publishes it, after another has saved something in it.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public sealed class PublishingAChangedDraft(RunningGateway gateway) : IAsyncLifetime
{
    private const string Internal = "Internt: må ikke ut.";
    private const string Notice = "Ingenting er publisert. Noen andre har endret utkastet";
    private const string PublishReport = "Publiser rapporten";
    private const string Minutes = "tekst-tekst";

    private Visitor _publisher = null!;
    private Visitor _colleague = null!;

    public async Task InitializeAsync()
    {
        var centre = await gateway.CreateCentre();
        _publisher = await Visitor.SignInAt(gateway, centre);
        _colleague = await Visitor.SignInAt(gateway, centre);
    }

    public Task DisposeAsync()
    {
        _publisher.Dispose();
        _colleague.Dispose();
        return Task.CompletedTask;
    }

    [Theory]
    [InlineData("", "Vi møttes."), InlineData("", "Vi møttes i sola."), InlineData("/referat", "Vi møttes i sola.")]
    public async Task a_merged_report_is_saved_and_shown_before_it_can_be_published(string page, string opening)
    {
        await OpenReportDraft(page);
        await _colleague.Press("Lagre utkastet", (Minutes, $"Vi møttes.\n\nVi spiste.\n\n{Internal}"));
        var staleForm = _publisher.Page;

        // The second press is a double tap.
        for (var press = 0; press < 2; press++)
        {
            _publisher.Page = staleForm;
            await _publisher.Press(PublishReport, (Minutes, $"{opening}\n\nVi spiste."));
            _publisher.Shows(Notice);
            Assert.DoesNotContain("Vi spiste", await ReadPublicReport(), StringComparison.Ordinal);
        }

        await _colleague.Open(_colleague.Path);
        Assert.Equal($"{opening}\n\nVi spiste.\n\n{Internal}", Typist.ValueOf(_colleague, Minutes)?.Trim());
        _publisher.Shows(Internal);
        await _publisher.Press(PublishReport, (Minutes, "Vi spiste."));
        Assert.Contains("Vi spiste", await ReadPublicReport(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task the_conflict_page_publishes_nothing_that_was_saved_after_it_was_shown()
    {
        await OpenReportDraft();
        await _colleague.Press("Lagre utkastet", (Minutes, "Vi sang.\n\nVi spiste."));
        await _publisher.Press(PublishReport, (Minutes, "Vi danset.\n\nVi spiste."));
        _publisher.Shows("Det er to versjoner av dette");
        await _colleague.Press("Lagre utkastet", (Minutes, $"Vi sang.\n\nVi spiste.\n\n{Internal}"));

        await _publisher.Press(PublishReport);

        _publisher.Shows(Notice);
        _publisher.Shows("Vi danset.");
        Assert.DoesNotContain("Vi spiste", await ReadPublicReport(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task a_report_is_not_published_with_group_work_that_was_saved_meanwhile()
    {
        await OpenReportDraft();
        await _colleague.Open($"{_colleague.Path}/referat/1");
        await _colleague.Press("Lagre", ("tittel-tekst", "Hva nå?"), (Minutes, Internal));

        await _publisher.Press(PublishReport, (Minutes, "Vi danset."));

        _publisher.Shows("Noen har endret gruppearbeidet");
        Assert.DoesNotContain("Internt", await ReadPublicReport(), StringComparison.Ordinal);
        await _publisher.Press(PublishReport);
        Assert.Contains("Vi danset", await ReadPublicReport(), StringComparison.Ordinal);
    }

    [Theory, InlineData(""), InlineData("2099-01-19T18:00")]
    public async Task a_merged_update_stays_a_draft_and_its_form_keeps_the_publication_time(string time)
    {
        await OpenUpdateDraft();
        await _colleague.Press("Lagre uten å publisere", ("tekst-nb", Internal));

        await _publisher.Press("Publiser", ("tittel-nb", "Lang tur"), ("nar", time));

        await AssertIsHeld("updates", "tittel-nb");
        Assert.Equal(time, Typist.ValueOf(_publisher, "nar") ?? "");
    }

    [Theory, InlineData(""), InlineData("2099-01-19T18:00")]
    public async Task a_colleagues_change_in_a_folded_field_is_unfolded(string time)
    {
        await OpenUpdateDraft();
        await _colleague.Press("Lagre uten å publisere", ("skrevet-av", Internal));

        await _publisher.Press("Publiser", ("nar", time));

        _publisher.Shows(Notice);
        AssertIsUnfolded("skrevet-av");
    }

    [Fact]
    public async Task a_reports_draft_says_that_its_head_count_is_public()
    {
        await OpenReportDraft();

        await _publisher.Press("Lagre utkastet", ("kom", "3"));

        _publisher.Shows("Tallet er offentlig når du lagrer");
        var activity = await gateway.Public.Get($"/v1/activities/{_publisher.CurrentId}");
        Assert.Contains("\"attended\":3", activity.Json.GetRawText(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task the_conflict_page_unfolds_a_colleagues_heading()
    {
        await OpenReportDraft();
        await _colleague.Press("Lagre utkastet", (Minutes, "Vi sang.\n\nVi spiste."), ("tittel-tekst", Internal));

        await _publisher.Press(PublishReport, (Minutes, "Vi danset.\n\nVi spiste."));

        _publisher.Shows("Det er to versjoner av dette");
        AssertIsUnfolded("tittel-tekst");
    }

    [Fact]
    public async Task an_update_is_not_published_with_a_file_that_was_attached_meanwhile()
    {
        await OpenUpdateDraft();
        NamedFile file = new("%PDF-1.4\n%%EOF\n"u8.ToArray(), "vaktliste.pdf");
        var input = _colleague.Page.QuerySelector("input[type=file][accept*=pdf]")!.GetAttribute("name")!;
        await _colleague.Press("Lagre uten å publisere", (input, file));

        await _publisher.Press("Publiser");

        _publisher.Shows(Notice);
        _publisher.Shows("vaktliste");
        await gateway.Public.Get($"/v1/updates/{_publisher.CurrentId}").IsStatus(404);
    }

    [Fact]
    public async Task a_merged_activity_stays_a_draft()
    {
        await _publisher.Open($"{_publisher.Path}/aktiviteter/ny");
        await _publisher.Press("Lagre", ("tittel", "Tur"), ("fra", "2099-01-19T18:00"), ("til", "2099-01-19T20:00"));
        await _colleague.Open(_publisher.Path);
        await _colleague.Press("Lagre utkastet", ("om", Internal));

        await _publisher.PublishActivity(("tittel", "Lang tur"));

        await AssertIsHeld("activities", "tittel");
    }

    [Fact]
    public async Task a_merged_offering_stays_a_draft()
    {
        await _publisher.Open($"{_publisher.Path}/tilbud/ny");
        await _publisher.Press(
            "Lagre uten å publisere",
            ("tittel-nb", "Tur"),
            ("sted", "Hamar"),
            ("dag-0", "torsdag"),
            ("kl-fra-0", "18:00"),
            ("kl-til-0", "20:00")
        );
        await _publisher.Follow("Tur");
        await _colleague.Open(_publisher.Path);
        await _colleague.Press("Lagre uten å publisere", ("om-nb", Internal));

        await _publisher.Press("Publiser", ("tittel-nb", "Lang tur"));

        await AssertIsHeld("offerings", "tittel-nb");
    }

    private async Task AssertIsHeld(string resource, string titleField)
    {
        _publisher.Shows(Notice);
        _publisher.Shows(Internal);
        Assert.Equal("Lang tur", Typist.ValueOf(_publisher, titleField));
        await gateway.Public.Get($"/v1/{resource}/{_publisher.CurrentId}").IsStatus(404);
    }

    private void AssertIsUnfolded(string field)
    {
        Assert.Equal(Internal, Typist.ValueOf(_publisher, field));
        Assert.NotNull(_publisher.Page.QuerySelector($"details [name='{field}']"));
        Assert.Null(_publisher.Page.QuerySelector($"details:not([open]) [name='{field}']"));
    }

    private async Task OpenUpdateDraft()
    {
        await _publisher.Follow("Skriv en sak");
        await _publisher.Press("Lagre uten å publisere", ("tittel-nb", "Tur"), ("tekst-nb", "Bli med."));
        await _colleague.Open(_publisher.Path);
    }

    private async Task OpenReportDraft(string page = "")
    {
        await _publisher.Open($"{_publisher.Path}/aktiviteter/ny");
        await _publisher.PublishActivity(
            ("tittel", "Samling"),
            ("fra", $"{TestClock.Now.AddDays(-3):yyyy-MM-dd}T12:00")
        );
        await _publisher.Press("Ja, det stemmer");
        await _publisher.Press("Lagre utkastet", (Minutes, "Vi møttes.\n\nVi spiste."));
        await _colleague.Open(_publisher.Path);
        await _publisher.Open($"{_publisher.Path}{page}");
    }

    private Task<string> ReadPublicReport() =>
        gateway.Public.Http.GetStringAsync(new Uri($"/aktiviteter/{_publisher.CurrentId}", UriKind.Relative));
}
