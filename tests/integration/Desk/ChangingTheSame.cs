using AngleSharp.Dom;

namespace NetworkBackend.Tests.Desk;

/// <summary>Two people open the same form, and both save.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public class ChangingTheSame(RunningGateway gateway)
{
    [Fact]
    public async Task concurrent_edits_of_different_activity_fields_are_merged()
    {
        var (one, other) = await Colleagues();
        using var disposed = one;
        using var alsoDisposed = other;
        await one.Open($"{one.Path}/aktiviteter/ny");
        await one.Press(
            "Lagre",
            ("tittel", "Kaffe"),
            ("fra", "2099-01-19T18:00"),
            ("til", "2099-01-19T20:00"),
            ("plasser", "8"),
            ("om", "Vi prater.")
        );
        await other.Open(one.Address);

        await one.Press("Lagre utkastet", ("plasser", "12"), ("fra", "2099-01-20T18:00"), ("til", "2099-01-20T20:00"));
        await other.Press("Lagre utkastet", ("tittel", "Kaffe og kake"));

        Assert.Equal("Kaffe og kake", Field(other, "tittel"));
        Assert.Equal("12", Field(other, "plasser"));
        Assert.Equal("2099-01-20T18:00", Field(other, "fra"));
    }

    [Fact]
    public async Task a_title_conflict_shows_both_titles_and_the_other_author()
    {
        var (one, other) = await Colleagues();
        using var disposed = one;
        using var alsoDisposed = other;
        await one.Open($"{one.Path}/aktiviteter/ny");
        await one.Press(
            "Lagre",
            ("tittel", "Kaffe"),
            ("fra", "2099-01-19T18:00"),
            ("til", "2099-01-19T20:00"),
            ("plasser", "8")
        );
        await other.Open(one.Address);
        await one.Press("Lagre utkastet", ("tittel", "Te"), ("plasser", "12"));

        await other.Press("Lagre utkastet", ("tittel", "Kakao"));

        Assert.Matches(@"Kari\S* lagret her mens du skrev, kl\. \d\d\.\d\d\.", other.Text);
        Assert.Contains("Te", Theirs(other), StringComparison.Ordinal);
        Assert.Equal(("Kakao", "12"), (Field(other, "tittel"), Field(other, "plasser")));
        await other.Press("Lagre utkastet", ("velg-tittel", "deres"));
        Assert.Equal(("Te", "12"), (Field(other, "tittel"), Field(other, "plasser")));
    }

    [Theory]
    [InlineData("Lagre utkastet", "ikke lenger et utkast")]
    [InlineData("Publiser", "Aktiviteten er publisert i mellomtiden")]
    public async Task moving_a_draft_that_a_colleague_has_published_meanwhile_shows_a_warning(
        string button,
        string warning
    )
    {
        var (one, other) = await Colleagues();
        using var disposed = one;
        using var alsoDisposed = other;
        await one.Open($"{one.Path}/aktiviteter/ny");
        await one.Press("Lagre", ("tittel", "Kaffe"), ("fra", "2099-01-19T18:00"), ("til", "2099-01-19T20:00"));
        await other.Open(one.Address);
        await one.PublishActivity();

        await other.Press(button, ("fra", "2099-01-20T18:00"), ("til", "2099-01-20T20:00"), ("om", "Vi prater."));
        other.Shows(warning);
        await other.Press("Lagre");

        Assert.Equal("Vi prater.", Field(other, "om"));
    }

    [Fact]
    public async Task a_conflict_with_ones_own_other_tab_is_attributed_to_oneself()
    {
        using var writer = await Visitor.SignInAt(gateway, await gateway.CreateCentre());
        await writer.Open($"{writer.Path}/senteret");
        var tab = writer.Page;
        await writer.Press("Lagre", ("om", "Åpent for alle."), ("telefon", "62 00 00 00"));
        writer.Page = tab;

        await writer.Press("Lagre", ("om", "Alle kan komme."), ("sted", "Hamar"));

        writer.Shows("Du har selv lagret her kl.");
        Assert.Equal("62 00 00 00", Field(writer, "telefon"));
        await writer.Press("Lagre");
        Assert.Equal("Alle kan komme.\n\nÅpent for alle.", Field(writer, "om"));
        Assert.Equal("Hamar", Field(writer, "sted"));
    }

    /// <summary>As after a lost connection, when the browser sends the same again.</summary>
    [Fact]
    public async Task a_resubmitted_form_does_not_overwrite_a_colleagues_later_edit()
    {
        var (one, other) = await Colleagues();
        using var disposed = one;
        using var alsoDisposed = other;
        await one.Open($"{one.Path}/senteret");
        var form = one.Page;
        await one.Press("Lagre", ("om", "Alle kan komme."));
        await other.Open(one.Path);
        await other.Press("Lagre", ("om", "Ring først."));

        one.Page = form;
        await one.Press("Lagre", ("om", "Alle kan komme."));

        Assert.Equal((200, "Ring først."), (one.Status, Field(one, "om")));
    }

    [Fact]
    public async Task concurrent_edits_of_minutes_merge_by_paragraph_and_a_conflict_offers_both_versions()
    {
        var (one, other) = await Colleagues();
        using var disposed = one;
        using var alsoDisposed = other;
        var activity = (
            await gateway.Operator.Post(
                "/v1/activities",
                ExampleItems.Activity(one.CurrentOrganisation, title: "Gruppe", kind: "gathering", period: "2025-10")
            )
        )
            .IsStatus(201)
            .Text("id");
        await one.Open($"{one.Path}/aktiviteter/{activity}/referat");
        await one.Press("Lagre", ("tekst-tekst", "Først.\n\nSå.\n\nTil slutt."));
        await other.Open(one.Address);
        await one.Press("Lagre", ("tekst-tekst", "Først hilste vi.\n\nSå.\n\nTil slutt."));
        await other.Press("Lagre", ("tekst-tekst", "Først.\n\nSå.\n\nTil slutt sang vi."));
        Assert.Equal("Først hilste vi.\n\nSå.\n\nTil slutt sang vi.", Field(other, "tekst-tekst"));

        await one.Open(one.Address);
        await one.Press("Lagre", ("tekst-tekst", "Først hilste vi.\n\nSå spiste vi.\n\nTil slutt sang vi."));
        await other.Press("Lagre", ("tekst-tekst", "Først hilste vi.\n\nSå gikk vi.\n\nTil slutt sang vi."));

        Assert.Equal(
            "Først hilste vi.\n\nSå gikk vi.\n\nSå spiste vi.\n\nTil slutt sang vi.",
            Field(other, "tekst-tekst")
        );
        Assert.DoesNotContain("sang", Theirs(other), StringComparison.Ordinal);
        await other.Press(
            "Lagre",
            ("velg-tekst-tekst", other.Page.QuerySelector("[name=velg-tekst-tekst][value^=min]")!.GetAttribute("value"))
        );
        Assert.Equal("Først hilste vi.\n\nSå gikk vi.\n\nTil slutt sang vi.", Field(other, "tekst-tekst"));
    }

    [Fact]
    public async Task concurrent_edits_of_opening_hours_on_different_days_are_merged()
    {
        var (one, other) = await Colleagues();
        using var disposed = one;
        using var alsoDisposed = other;
        await one.Open($"{one.Path}/apningstider");
        await one.Press("Lagre", ("fra-alle", "09:00"), ("til-alle", "15:00"));
        await other.Open(one.Address);
        await one.Press("Lagre", ("fra-0", "10:00"));

        await other.Press("Lagre", ("til-4", "12:00"), ("forste", "Ring på."));

        Assert.Equal(
            ("10:00", "12:00", "Ring på."),
            (Field(other, "fra-0"), Field(other, "til-4"), Field(other, "forste"))
        );
        await one.Press("Lagre", ("til-4", "13:00"));
        Assert.Contains("12:00", Theirs(one), StringComparison.Ordinal);
    }

    [Fact]
    public async Task concurrent_help_word_edits_keep_both_entries_and_survive_a_colleagues_deletion()
    {
        var (one, other) = await Colleagues();
        using var disposed = one;
        using var alsoDisposed = other;
        var (first, second) = (gateway.UniqueName("vaffel"), gateway.UniqueName("bolle"));
        await one.Open($"{one.Path}/hjelpeord");
        await other.Open(one.Address);
        await Entry(one, "", ("ord", first), ("til-0", "116 123"));
        await Entry(other, "", ("ord", second), ("til-0", "116 123"));
        Assert.Equal(200, other.Status);

        await one.Open(one.Address);
        await Entry(one, first, ("til-0", ""));
        one.Shows("Skriv hva ordene skal føre til.");
        await Entry(one, first, ("ord", ""));
        await Entry(other, second, ("navn-0", "Ring"));

        other.ShowsNo(first);
        Assert.Contains(Forms(other), element =>
            element.QuerySelector("[name=ord]")!.TextContent.Trim() == second
            && element.QuerySelector("[name=navn-0]")!.GetAttribute("value") == "Ring"
        );
    }

    private static IEnumerable<IElement> Forms(Visitor visitor) =>
        visitor.Page.QuerySelectorAll("form").Where(it => it.QuerySelector("[name=ord]") is not null);

    /// <summary>Sends the form of one entry: all forms of the page have the same button.</summary>
    private static async Task Entry(Visitor visitor, string word, params (string Name, object? Value)[] typed)
    {
        var form = Forms(visitor).Single(it => it.QuerySelector("[name=ord]")!.TextContent.Trim() == word);
        form.QuerySelector("button")!.TextContent = "Denne";
        await visitor.Press("Denne", typed);
    }

    private async Task<(Visitor One, Visitor Other)> Colleagues()
    {
        var centre = await gateway.CreateCentre();
        return (await Visitor.SignInAt(gateway, centre), await Visitor.SignInAt(gateway, centre));
    }

    /// <summary>What the page shows of both versions.</summary>
    private static string Theirs(Visitor visitor) =>
        string.Join('\n', visitor.Page.QuerySelectorAll(".theirs .as-written").Select(it => it.TextContent));

    private static string? Field(Visitor visitor, string name) =>
        visitor.Page.QuerySelector($"[name='{name}']") is { } field
            ? field.GetAttribute("value") ?? field.TextContent.Trim('\n')
            : null;
}
