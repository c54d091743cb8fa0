using Microsoft.Playwright;
using NetworkBackend.Tests.Site;

namespace NetworkBackend.Tests.Desk;

/// <summary>A lead answers suggestions without loading the letter again.</summary>
public partial class WorkingInABrowser
{
    [BrowserFact]
    public async Task an_answered_letter_equals_a_fresh_load_also_after_changes_by_others()
    {
        await using var letter = await OpenLetter.WithSuggestions(site, count: 3);
        await letter.Page.ClickAsync("#avsnitt-2-1 summary");
        await letter.TypeComment(3, "Husk tallene");

        await letter.Accept(1);

        await letter.Announces("Forslaget er godtatt");
        await OpenLetter.HasFocusInView(letter.Card(2));
        await Assertions.Expect(letter.CommentField(3)).ToHaveValueAsync("Husk tallene");
        await Assertions.Expect(letter.Page.Locator("#avsnitt-2-1 details[open]")).ToHaveCountAsync(1);
        await letter.EqualsAFreshLoad();

        var section = new { title = "Hvorfor", text = "Først dette.\n\nMange er alene." };
        await letter.Colleague.Put($"{letter.Path}/sections/2", section, ("If-Match", "\"1\"")).IsStatus(200);
        await letter.Party.Post($"{letter.Path}/sections/2/comments", new { text = "Vi har tall." }).IsStatus(201);
        await letter.Lead.Tap(letter.Card(2).Locator("summary.button"));
        await letter.Card(2).Locator("[name=grunn]").FillAsync("For sterkt");
        await letter.Lead.Press("Avvis forslaget");

        await letter.Announces("Forslaget er avvist");
        await OpenLetter.HasFocusInView(letter.Card(3));
        await letter.Lead.Shows("Først dette.");
        await letter.EqualsAFreshLoad();
        await letter.Lead.Examine();
    }

    [BrowserFact]
    public async Task an_answer_whose_response_was_lost_can_be_repeated()
    {
        const string LoseNextResponse = """
            () => {
              const original = fetch;
              window.fetch = (...request) => {
                window.fetch = original;
                return original(...request).then(() => Promise.reject(new TypeError()));
              };
            }
            """;
        await using var letter = await OpenLetter.WithSuggestions(site, count: 1);
        await letter.Page.EvaluateAsync(LoseNextResponse);

        await letter.Accept(1);
        await Assertions.Expect(letter.Card(1).GetByRole(AriaRole.Alert)).ToContainTextAsync("Trykk en gang til");
        await letter.Accept(1);

        await letter.Announces("Forslaget er godtatt");
        await OpenLetter.HasFocusInView(letter.Page.Locator("#videre"));
        await letter.EqualsAFreshLoad();
    }

    [BrowserFact]
    public async Task a_double_tap_sends_one_answer_and_misses_the_next_suggestion()
    {
        const string TapTwice = """
            async (button) => {
              const original = fetch;
              let requests = 0;
              window.fetch = (...request) => (requests++, original(...request));
              button.click();
              button.click();
              const changes = { childList: true };
              await new Promise((done) => new MutationObserver(done).observe(button.closest('.paragraph'), changes));
              const next = document.querySelector('[value=godta]');
              const { x, y, width, height } = next.getBoundingClientRect();
              return `${requests} ${document.elementFromPoint(x + width / 2, y + height / 2).className}`;
            }
            """;
        await using var letter = await OpenLetter.WithSuggestions(site, count: 2);

        var result = await letter.Card(1).Locator("[value=godta]").EvaluateAsync<string>(TapTwice);

        Assert.Equal("1 shield", result);
    }

    [BrowserFact]
    public async Task text_that_is_typed_during_an_answer_keeps_its_field_and_the_focus()
    {
        const string HoldNextResponse = """
            () => {
              const original = fetch;
              window.fetch = async (...request) => {
                window.fetch = original;
                const response = await original(...request);
                await new Promise((done) => (window.release = done));
                return response;
              };
            }
            """;
        await using var letter = await OpenLetter.WithSuggestions(site, count: 3);
        await letter.Page.EvaluateAsync(HoldNextResponse);
        await letter.Card(1).Locator("[value=godta]").ClickAsync();
        await Waiting.Until(() => letter.Page.EvaluateAsync<bool>("'release' in window"));

        await letter.TypeComment(3, "Husk tallene");
        await letter.Page.EvaluateAsync("release()");

        await letter.Announces("Forslaget er godtatt");
        await Assertions.Expect(letter.CommentField(3)).ToBeFocusedAsync();
        await Assertions.Expect(letter.CommentField(3)).ToHaveValueAsync("Husk tallene");
    }

    [BrowserFact]
    public async Task a_new_suggestions_editor_works_after_an_answer()
    {
        await using var letter = await OpenLetter.WithSuggestions(site, count: 1);
        var suggestion = new
        {
            basedOn = 1,
            from = 0,
            to = "Mange".Length,
            replacement = "Noen",
        };
        await letter.Party.Post($"{letter.Path}/sections/2/amendments", suggestion).IsStatus(201);
        await letter.Accept(1);

        await letter.Lead.Tap(letter.Card(2).Locator(".reword > summary"));
        await letter.Lead.ReplaceLastWord("Noen er alene", "ensomme.");
        await letter.Lead.Tap(letter.Card(2).Locator("[value=omskriv]"));

        await letter.Announces("Forslaget er godtatt med din ordlyd");
        await Assertions.Expect(letter.Page.Locator("#avsnitt-2-1")).ToContainTextAsync("ensomme.");
        await letter.EqualsAFreshLoad();
    }

    [BrowserFact]
    public async Task a_refused_answer_shows_the_reason_and_keeps_typed_text()
    {
        await using var letter = await OpenLetter.WithSuggestions(site, count: 3);
        await letter.TypeComment(3, "Husk tallene");
        await letter.Colleague.Post($"{letter.Path}/amendments/1/reject", new { reason = "Nei" }).IsStatus(200);
        var refusal = letter.Page.Locator("main > [role=alert]");

        await letter.Accept(1);

        await Assertions.Expect(refusal).ToContainTextAsync("Forslaget er allerede avgjort");
        await OpenLetter.HasFocusInView(refusal);
        await Assertions.Expect(letter.Card(1)).ToHaveCountAsync(0);
        await Assertions.Expect(letter.CommentField(3)).ToHaveValueAsync("Husk tallene");

        await letter.Accept(2);

        await letter.Announces("Forslaget er godtatt");
        await letter.EqualsAFreshLoad();
    }

    [BrowserFact]
    public async Task an_answer_after_the_session_has_ended_leaves_the_letter()
    {
        await using var letter = await OpenLetter.WithSuggestions(site, count: 1);
        await letter.Page.Context.ClearCookiesAsync();

        await letter.Card(1).Locator("[value=godta]").ClickAsync();

        await Assertions.Expect(letter.Page.Locator("textarea[name=knapp]")).ToHaveValueAsync("godta");
        await Assertions.Expect(letter.Page.Locator(".letter")).ToHaveCountAsync(0);
    }
}
