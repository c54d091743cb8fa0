using System.Text;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Offerings.Desk;

/// <summary>A centre has its week in Excel, and wants it on the site.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public class ImportingOfferings(RunningGateway gateway)
{
    private const string Publish = "Publiser programmet";
    private const string Update = "Oppdater programmet";

    private const string List =
        "Ukeplan\n\nNavn\tDag\tTid\tSted\nÅpen kafé\tmandag og torsdag\t10-14\tStorgata 5, Hamar\nTurgruppe\ttirsdag\tkl. 12\tHamar";

    [Fact]
    public async Task the_import_preview_stores_nothing_and_asks_about_unclear_rows()
    {
        var centre = await gateway.CreateCentre();
        using var writer = await Read(centre, List);

        writer.Shows("2 rader er lest. Én trenger svar.");
        writer.Shows("Rad 5");
        writer.Shows("Når slutter det?");
        Assert.Empty(await Titles(centre));
    }

    [Fact]
    public async Task clear_rows_are_published_first_and_unclear_rows_after_an_answer()
    {
        var centre = await gateway.CreateCentre();
        using var writer = await Read(centre, List);

        await writer.Press(Publish);
        Assert.Equal(["Åpen kafé"], await Titles(centre));
        await writer.Press("Les på nytt", ("nar-5", "tirsdag 12–14"));
        await writer.Press(Update);

        Assert.Equal(["Turgruppe", "Åpen kafé"], await Titles(centre));
    }

    [Fact]
    public async Task an_already_imported_offering_is_recognised_and_not_added_again()
    {
        var centre = await gateway.CreateCentre();
        using (var first = await Read(centre, List))
        {
            await first.Press(Publish);
        }

        using var again = await Read(
            centre,
            List.Replace("mandag og torsdag\t10-14", "tors. og man.\tkl. 10.00–14.00", StringComparison.Ordinal)
        );

        again.Shows("Uendret (1)");
        Assert.DoesNotContain(again.Page.QuerySelectorAll("button"), it =>
            it.TextContent.StartsWith("Publiser", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task a_leading_blank_line_loses_no_row_and_a_resubmitted_import_is_idempotent()
    {
        const string TwoRows = "Navn;Når;Sted\nKafé;mandag 10-14;Hamar\nKor;tirsdag 18-20;Hamar";
        var centre = await gateway.CreateCentre();
        using var writer = await Read(centre, TwoRows);
        await writer.Press("Les på nytt", ("liste", $"\n{TwoRows}"));
        var preview = writer.Page;

        await writer.Press(Publish);
        writer.Page = preview;
        await writer.Press(Publish);

        writer.Shows("Det var ikke noe mer å endre.");
        Assert.Equal(["Kafé", "Kor"], await Titles(centre));
    }

    [Fact]
    public async Task a_windows_1252_csv_file_is_imported_without_the_excluded_rows()
    {
        var centre = await gateway.CreateCentre();
        using var writer = await Visitor.SignInAt(gateway, centre);
        await writer.Open($"/desk/{centre}/tilbud/liste");
        await writer.Press(
            "Les listen",
            (
                "fil",
                CodePagesEncodingProvider
                    .Instance.GetEncoding(1252)!
                    .GetBytes(
                        "Navn;Dag;Tid;Sted\r\nÅpen kafé;mandag;10-14;Hamar\r\nGammel gruppe;tirsdag;10-14;Hamar\r\n"
                    )
            )
        );

        await writer.Press(Publish, ("valgt", writer.Page.QuerySelector("[name=valgt]")!.GetAttribute("value")));

        Assert.Equal(["Åpen kafé"], await Titles(centre));
    }

    [Fact]
    public async Task the_personal_data_check_stops_an_import_and_keeps_the_corrections()
    {
        var centre = await gateway.CreateCentre();
        using var writer = await Read(centre, "Navn\tNår\tSted\tKontakt\nKafé\tmandag 10-14\tHamar\tKari, 912 34 567");

        await writer.Press("Les på nytt", ("navn-2", "Kveldskafé"));
        await writer.Press(Publish);
        Assert.Empty(await Titles(centre));
        await writer.Press("Rett teksten");
        Assert.Equal("Kveldskafé", writer.Page.QuerySelector("[name='navn-2']")?.GetAttribute("value"));
        await writer.Press(Publish);
        await writer.Press("Dette kan stå, publiser");

        Assert.Equal(["Kveldskafé"], await Titles(centre));
    }

    [Fact]
    public async Task the_import_preview_shows_every_parsed_field_and_the_skipped_rows()
    {
        using var writer = await Read(
            await gateway.CreateCentre(),
            """
            Navn;Når;Kommune;Pris;For hvem;Status
            Natt;fredag 22-02 fra 8.1.2100 til 26.3.2100;Elverum;1.200;pårørende
            ~~Kor~~;tirsdag 18-20;Elverum
            Tur;onsdag 12-14;Elverum;;;Avlyst
            """
        );

        string[] shown =
        [
            "Fredager 22–2 neste dag",
            "Fra 8. januar 2100 til og med 26. mars 2100",
            "Adressen får folk når de tar kontakt",
            "1 200 kr",
            "Pårørende",
            "Overstrøket tekst blir ikke tatt med. Den står i rad 3.",
            "Det står «Avlyst» i listen.",
            "Åpent for alle og uten påmelding",
        ];
        Assert.All(shown, it => writer.Shows(it));
        Assert.Single(writer.Page.QuerySelectorAll("[name=valgt][checked]"));
    }

    [Fact]
    public async Task an_ambiguous_place_name_must_be_chosen_and_is_stored_with_its_county()
    {
        var centre = await gateway.CreateCentre();
        using var writer = await Read(centre, "Navn;Når;Kommune\nKafé;tirsdag 11-13;Våler");
        writer.Shows("«Våler, Innlandet»");

        await writer.Press("Les på nytt", ("by-2", "våler, innlandet"));
        await writer.Press(Publish);

        var stored = (await gateway.Public.Get($"/v1/offerings?centre={centre}")).Json.GetProperty("items")[0];
        Assert.Equal("Våler, Innlandet", stored.GetProperty("town").GetString());
    }

    [Theory]
    [
        InlineData("liste", "Navn;Når;Sted\nKor;mandag 18-20;Hamar"),
        InlineData("nar-4", "mandag i partallsuker 10-14 fra 1.6.2100")
    ]
    public async Task a_changed_list_or_default_is_previewed_again_before_publishing(string field, string value)
    {
        var centre = await gateway.CreateCentre();
        using var writer = await Read(centre, List);

        await writer.Press(Publish, (field, value));
        Assert.Empty(await Titles(centre));
        await writer.Press(Publish);

        Assert.Single(await Titles(centre));
    }

    [Theory]
    [InlineData("", "Velg en fil, eller lim inn en tabell.")]
    [InlineData("Kafé\tmandag", "Vi fant ikke overskriftene.")]
    public async Task an_empty_list_or_missing_headings_get_an_error_and_the_text_stays(string list, string said)
    {
        using var writer = await Read(await gateway.CreateCentre(), list);

        writer.Shows(said);
        Assert.Equal(list, writer.Page.QuerySelector("textarea")!.TextContent.Trim());
    }

    private async Task<Visitor> Read(string centre, string list)
    {
        var writer = await Visitor.SignInAt(gateway, centre);
        await writer.Open($"/desk/{centre}/tilbud/liste");
        await writer.Press("Les listen", ("liste", list));
        return writer;
    }

    private async Task<string[]> Titles(string centre) =>
        [
            .. (await gateway.Public.Get($"/v1/offerings?centre={centre}"))
                .Json.GetProperty("items")
                .EnumerateArray()
                .Select(it => it.GetProperty("texts")[0].GetProperty("title").GetString()!)
                .Order(StringComparer.Ordinal),
        ];
}
