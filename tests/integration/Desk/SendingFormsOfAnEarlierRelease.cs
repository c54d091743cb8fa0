using System.Security.Cryptography;
using NetworkBackend.Tests.Pictures;
using NetworkBackend.Tests.UnsavedTexts.Desk;

namespace NetworkBackend.Tests.Desk;

/// <summary>Pages that were open during the upgrade, and scripts, send the forms of release 0.4.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public class SendingFormsOfAnEarlierRelease(RunningGateway gateway)
{
    private const string SaveDraft = "Lagre uten å publisere",
        Film = "https://example.org/film";

    /// <summary>
    /// The request is that of release 0.4: the digests are of empty fields, and news had hidden fields of their own.
    /// </summary>
    [Fact]
    public async Task unsaved_text_sent_by_a_page_of_the_previous_release_is_restored()
    {
        var centre = await gateway.CreateCentre();
        using var kari = await Visitor.SignInAt(gateway, centre);
        await kari.Follow("Skriv en sak");
        var item = kari.Address;
        Dictionary<string, string> fields = new()
        {
            ["nr"] = "0123456789abcdef",
            ["fra-nb"] = "0011223344556677",
            ["tittel-nb"] = "Tur",
            ["tekst-nb"] = "Bli med.",
            ["tema"] = "hope",
            ["opphav"] =
                $"{item}|{item}#{item.Split('/')[^1]}||fra-nb!e3b0c442|tittel-nb=e3b0c442|tekst-nb=e3b0c442|tema~e3b0c442",
        };
        await kari.Send(
            new(HttpMethod.Post, $"/desk/{centre}/ulagret?tur=1") { Content = new FormUrlEncodedContent(fields) }
        );

        await kari.Open(item);
        kari.ShowsNo("0011223344556677");
        await kari.Press("Publiser");

        Assert.Contains("Bli med.", kari.Page.QuerySelector("article")!.TextContent, StringComparison.Ordinal);
        Assert.NotNull(kari.Page.QuerySelector("[name=tema][value=hope][checked]"));
    }

    [Fact]
    public async Task a_news_form_of_an_earlier_release_saves_its_changes_and_keeps_newer_fields()
    {
        using var kari = await Visitor.SignInAt(gateway, await gateway.CreateCentre());
        var form = await NewsForm(kari);

        await Post(
            kari,
            form,
            ("tittel-nb", "Fjelltur"),
            ("tekst-nb", "Kl. 11."),
            ("tema", null),
            ("alt", "En topp"),
            ("slag", "Guide"),
            ("for-hvem", null),
            ("lengde-0", "2:00"),
            ("fra-nb-x-lettlest", ""),
            ("tittel-nb-x-lettlest", "Vi går"),
            ("tekst-nb-x-lettlest", "Bli med.")
        );

        Assert.Equal(200, kari.Status);
        Assert.Equal(
            ["Fjelltur", "Kl. 11.", "Bli med.", "En topp", "2:00"],
            Values(kari, "tittel-nb", "tekst-nb", "tekst-nb-x-lettlest", "alt", "lengde-0")
        );
        Assert.Equal(["vafler", "Guide"], Ticked(kari));
    }

    [Fact]
    public async Task a_news_form_of_an_earlier_release_keeps_later_saves_and_conflicts_only_on_texts()
    {
        using var kari = await Visitor.SignInAt(gateway, await gateway.CreateCentre());
        var form = await NewsForm(kari);
        await kari.Press(
            SaveDraft,
            ("tekst-nb", "Kl. 12."),
            ("tema", "meaning"),
            ("slag", "Report"),
            ("lenke-0", $"{Film}2"),
            ("bilde", Drawings.Png(6, 8)),
            ("alt", "En sjø")
        );
        var picture = Typist.ValueOf(kari, "bilde-id");

        await Post(kari, form);
        Assert.Equal(200, kari.Status);
        Assert.Equal(
            ["Kl. 12.", picture, "En sjø", $"{Film}2"],
            Values(kari, "tekst-nb", "bilde-id", "alt", "lenke-0")
        );
        Assert.Equal(["vafler", "meaning", "Report", "Relatives"], Ticked(kari));

        await Post(kari, form, ("tema", "belonging"), ("uten-bilde", "on"));
        Assert.Equal((200, ""), (kari.Status, Typist.ValueOf(kari, "bilde-id")));
        Assert.Equal(["vafler", "belonging", "Report", "Relatives"], Ticked(kari));

        await Post(kari, form, ("tekst-nb", "Kl. 11."));
        Assert.Equal(
            ["Kl. 11.", "Kl. 12."],
            kari.Page.QuerySelectorAll(".theirs .as-written").Select(it => it.TextContent)
        );
    }

    [Fact]
    public async Task a_scripted_post_with_a_version_clears_omitted_checkboxes_but_keeps_tags()
    {
        var centre = await gateway.CreateCentre();
        using var kari = await Visitor.SignInAt(gateway, centre);
        await kari.Open($"/desk/{centre}/aktiviteter/ny");
        await kari.Press(
            "Lagre",
            ("tittel", "Kaffe"),
            ("fra", "2099-01-19T18:00"),
            ("til", "2099-01-19T20:00"),
            ("sporsmal", "Food"),
            ("nye-emneord", "vafler")
        );
        Assert.Contains("Food", Ticked(kari));

        await Post(kari, [], ("versjon", Typist.ValueOf(kari, "versjon")), ("tittel", "Te"));

        Assert.Equal((200, "Te"), (kari.Status, Typist.ValueOf(kari, "tittel")));
        Assert.DoesNotContain("Food", Ticked(kari));
        Assert.Contains("vafler", Ticked(kari));
    }

    /// <summary>Sends a form to the open page, with other values in some fields. A null leaves one out.</summary>
    internal static Task Post(
        Visitor visitor,
        (string Name, string? Value)[] form,
        params (string Name, string? Value)[] typed
    )
    {
        var fields = typed.UnionBy(form, it => it.Name).Where(it => it.Value is not null).ToDictionary();
        return visitor.Send(new(HttpMethod.Post, visitor.Path) { Content = new FormUrlEncodedContent(fields) });
    }

    /// <summary>Saves a draft, and returns what its untouched form sent in release 0.4.</summary>
    private static async Task<(string Name, string? Value)[]> NewsForm(Visitor writer)
    {
        (string Name, string? Value)[] visible =
        [
            ("tittel-nb", "Tur"),
            ("tekst-nb", "Kl. 10.\r\nTa med mat."),
            ("alt", "Et fjell"),
            ("tema", "hope"),
            ("slag", "Film"),
            ("for-hvem", "Relatives"),
            ("lenke-0", Film),
            ("lengde-0", "1:30"),
            ("nar", ""),
        ];
        await writer.Follow("Skriv en sak");
        await writer.Press(SaveDraft, [.. visible, ("bilde", Drawings.Png(8, 6)), ("nye-emneord", "vafler")]);
        var picture = Typist.ValueOf(writer, "bilde-id");
        var digest = Convert.ToHexStringLower(SHA256.HashData("Tur\nKl. 10.\nTa med mat."u8))[..16];
        return
        [
            .. visible,
            ("nr", "0123456789abcdef"),
            ("knapp", "lagre"),
            ("fra-nb", digest),
            ("bilde-id", picture),
            ("var-bilde", picture),
            ("var-tema", "hope"),
            ("var-nettverk", ""),
            ("var-filer", ""),
            ("var-slag", $"Film|Relatives|Film {Film} 90 False"),
        ];
    }

    private static IEnumerable<string?> Values(Visitor visitor, params string[] fields) =>
        fields.Select(it => Typist.ValueOf(visitor, it));

    private static IEnumerable<string?> Ticked(Visitor visitor) =>
        visitor.Page.QuerySelectorAll("main [checked]").Select(it => it.GetAttribute("value"));
}
