using NetworkBackend.Lists;
using NetworkBackend.Lists.Rows;
using NetworkBackend.Lists.Tables;
using NetworkBackend.Lists.Times;

namespace NetworkBackend.Tests.Lists;

/// <summary>A row becomes the offering that its author meant, or a question.</summary>
public class ReadingRows
{
    [Theory]
    [InlineData(
        "Navn;Dag;Tid\nKafé;mandag;10-12\nTur;\";12-14\nKor;\";18-20",
        "Kafé 1 10:00-12:00; Tur 1 12:00-14:00; Kor 1 18:00-20:00"
    )]
    [InlineData("Navn;Dag;Tid\nKafé;mandag;'10-12\nTur;-«-;=\"12-14\"", "Kafé 1 10:00-12:00; Tur 1 12:00-14:00")]
    [InlineData("Navn,Når,Info\n\"Åpen\nkafé\",mandag 10-12,\"Kaffe, te\nog vafler\"", "Åpen kafé 1 10:00-12:00")]
    [InlineData("Navn\tNår\n\"Åpen dør\" for alle\tmandag 10-12", "\"Åpen dør\" for alle 1 10:00-12:00")]
    [InlineData("Navn;Når\nKafé;\"mandag 10-12\ntorsdag 18-20\"", "Kafé 1 10:00-12:00, 4 18:00-20:00")]
    [InlineData("Navn;Når\n\"Kafé\nTur\";\"mandag 10-12\ntorsdag 18-20\"", "Kafé Tur SeveralInRow")]
    [InlineData(
        "Aktivitet;Tid;Man;Tir;Ons\nKafé;10-12;x;;X\nTur;;;12-14;18-20",
        "Kafé 13 10:00-12:00; Tur 2 12:00-14:00, 3 18:00-20:00"
    )]
    [InlineData(
        "Navn;Dag;Tid\nKafé;mandag;10-12\n\nTid;Navn;Dag\n18-20;Kor;tirsdag",
        "Kafé 1 10:00-12:00; Kor 2 18:00-20:00"
    )]
    [InlineData(
        "Navn;Tid\nMandag\nKafé;10-12\nTirsdag 5. januar\nKor;18-20",
        "Kafé 1 10:00-12:00; Tirsdag 5. januar NoDay; Kor NoDay"
    )]
    [InlineData("Navn;Dag;Tid;Dato\nJulebord;fredag;18-22;18.12.2027", "Julebord OtherWeekday")]
    [InlineData("Navn;Dag;Tid;Uke\nKurs;fredag;18-20;10-14", "Kurs WeekNumbers")]
    [InlineData(
        "Navn;Når;Merknad\nKor;tirsdag 18-20;Annenhver uke\nTur;hver uke, mandag 10-12;Bading i partallsuker",
        "Kor RhythmElsewhere; Tur 1 10:00-12:00"
    )]
    [InlineData(
        "Navn;Når;Sted;Pris\n~~Kor~~;tirsdag 18-20\nTur;mandag 10-12;~~Parken~~\nKafé;mandag 10-12;;~~50~~",
        "Tur StruckPlace; Kafé StruckPrice"
    )]
    [InlineData(
        "Mandag;Tirsdag;Onsdag\nKafé 10-12 (annenhver uke);10-12 Kor i oddetallsuker;Unge 18-23 år 18-20",
        "Kafé FirstWeek; Kor i oddetallsuker RhythmElsewhere; Unge 18-23 år 3 18:00-20:00"
    )]
    [InlineData(
        "Fra;Til;Mandag;Tirsdag;Onsdag;Lørdag-søndag\n10:00;12:00;Kafé;~~Kor~~;;Tur",
        "Kafé 1 10:00-12:00; Tur 60 10:00-12:00"
    )]
    [InlineData(";;Mandag;Tirsdag;Onsdag\nKafé;10-12;x;;x\nTur;;;12-14", "Kafé 13 10:00-12:00; Tur 2 12:00-14:00")]
    [InlineData("Partallsuker\n;Mandag;Tirsdag;Onsdag\n10-12;Kafé", "Kafé RhythmElsewhere")]
    public void each_row_gives_its_weekly_times_or_a_question(string list, string rows) =>
        Assert.Equal(rows, Previews.Times(list));

    [Theory]
    [
        InlineData("Dag;Tid;Fra;Til", "mandag;18-20;11.1.;15. mars"),
        InlineData("Dag;Tid;Startdato;Sluttdato", "mandag;18-20;11.01;15.03")
    ]
    [
        InlineData("Dag;Fra;Til;Fra;Til", "mandag;18;20;11.01.2027;15.03.2027"),
        InlineData("Når;Periode", "mandag 18-20;11.1.–15.3.")
    ]
    [InlineData("Når;Dato fra;Dato til", "mandag 18-20;mandag 11. jan;2027-03-15")]
    public void the_first_and_last_day_are_read_from_date_columns(string headings, string cells)
    {
        var times = Previews.Of($"Navn;{headings}\nKurs;{cells}")[0].Facts!.Times;

        Assert.Equal(
            (new DateOnly(2027, 1, 11), new DateOnly(2027, 3, 15), new TimeOnly(18, 0)),
            (times.From, times.Until, Assert.Single(times.Times).Starts)
        );
    }

    /// <summary>The cells are place, address and town; the result is town, venue and address.</summary>
    [Theory]
    [InlineData(";;", $"Hamar||{Previews.Address}"), InlineData(";;hamar kommune", $"Hamar||{Previews.Address}")]
    [
        InlineData("Møterom 2;;", $"Hamar|Møterom 2|{Previews.Address}"),
        InlineData("Hamar;;", $"Hamar||{Previews.Address}")
    ]
    [
        InlineData("Salen;;", $"Hamar|Salen|{Previews.Address}"),
        InlineData("Kjeglehallen;;", "Hamar|Kjeglehallen|Banevegen 3"),
        InlineData("Prøvegata 1;;", $"Hamar||{Previews.Address}"),
        InlineData("Loftet;Prøvegata 1;", $"Hamar|Loftet|{Previews.Address}")
    ]
    [
        InlineData(";;Elverum", "Elverum||"),
        InlineData("Elverum;;", "Elverum||"),
        InlineData("Møterom 2;;Elverum", "Elverum|Møterom 2|")
    ]
    [
        InlineData("Biblioteket, 2. etasje;;", "Hamar|Biblioteket, 2. etasje|"),
        InlineData("Biblioteket i Elverum;;", "Elverum||Biblioteket i Elverum")
    ]
    [
        InlineData("Elverum bibliotek;;", "Elverum||Elverum bibliotek"),
        InlineData("Storgata 5 Elverum;;", "Elverum||Storgata 5 Elverum")
    ]
    [InlineData("Parken;Storgata 5, 2406 Elvrum;", "Elverum|Parken|Storgata 5, 2406 Elvrum")]
    [InlineData(";;Våler, Innlandet", "Våler, Innlandet||"), InlineData(";;Våler (Østfold)", "Våler, Østfold||")]
    [
        InlineData("Våler, Innlandet;;", "Våler, Innlandet||"),
        InlineData(";Storgata 5, 2436 Våler;Våler", "Våler||Storgata 5, 2436 Våler")
    ]
    [
        InlineData(";;Våler", "WhichTown"),
        InlineData("Storgata 5, Våler;;", "WhichTown"),
        InlineData(";;Elvrum", "NoSuchTown")
    ]
    [InlineData("Teams;;Hamar", "|Teams|"), InlineData("Storgata 5 og på Teams;;", "Hamar||Storgata 5 og på Teams")]
    [
        InlineData("Kongsvinger bibliotek;;", "MaybeTown"),
        InlineData("Nav Kongsvinger;;", "MaybeTown"),
        InlineData("Tynset frivilligsentral;;", "MaybeTown")
    ]
    [
        InlineData("Åsen;;", "MaybeTown"),
        InlineData("Grillplassen på Stranda;;", "MaybeTown"),
        InlineData("Nye Trondheim klatresenter;;", "MaybeTown")
    ]
    [
        InlineData("Stranda;;Hamar", "Hamar|Stranda|"),
        InlineData("Nav Kongsvinger;;Kongsvinger", "Kongsvinger|Nav Kongsvinger|")
    ]
    [
        InlineData("Hamar Strand;;", "Hamar|Hamar Strand|"),
        InlineData("Rom Bergen;;", $"Hamar|Rom Bergen|{Previews.Address}")
    ]
    [
        InlineData("Videoverkstedet;;", "Hamar|Videoverkstedet|"),
        InlineData("Digitalverkstedet på biblioteket;;", "Hamar|Digitalverkstedet på biblioteket|")
    ]
    [
        InlineData("Teams / Storgata 5;;", "Hamar||Teams / Storgata 5"),
        InlineData("Digital kafé på biblioteket;;", "Hamar|Digital kafé på biblioteket|")
    ]
    [
        InlineData("Digitalt;;", "|Digitalt|"),
        InlineData("Videomøte;;", "|Videomøte|"),
        InlineData("Digitalt på Teams;;", "|Digitalt på Teams|")
    ]
    [
        InlineData("Telefon 116 123;;", "|Telefon 116 123|"),
        InlineData("Teams-møte;;", "|Teams-møte|"),
        InlineData("Zoom, kode 123;;", "|Zoom, kode 123|")
    ]
    public void only_a_row_on_the_centres_premises_gets_the_centres_address(string cells, string place)
    {
        var row = Previews.Of($"Navn;Når;Sted;Adresse;Kommune\nKor;mandag 18-20;{cells}")[0];

        Assert.Equal(
            place,
            row.Facts?.Place is { } offeringPlace
                ? $"{offeringPlace.Town}|{offeringPlace.Venue}|{offeringPlace.Address}"
                : row.Question!.Kind.ToString()
        );
    }

    [Theory]
    [InlineData("Sted", "Storgata 5", RemarkKind.TownOfCentre)]
    [InlineData("Sted", "Storgata 5, Trondheim", RemarkKind.FarAway)]
    [InlineData("Status", "Avlyst", RemarkKind.CalledOff), InlineData("", "Ring Kari", RemarkKind.OutsideColumns)]
    public void an_assumed_or_omitted_value_gives_a_remark(string heading, string cell, RemarkKind remark) =>
        Assert.Contains(Previews.Of($"Navn;Når;{heading}\nKor;mandag 18-20;{cell}")[0].Remarks, it =>
            it.Kind == remark
        );

    [Theory]
    [
        InlineData("Navn;Når;Beskrivelse\nKor;mandag 18-20;Avlyst inntil videre", true),
        InlineData("Navn;Når;Info\nKor;mandag 18-20;Avlyst ut januar", true)
    ]
    [
        InlineData("Navn;Når;Info\nKor;mandag 18-20;Utgår i skoleferien", false),
        InlineData("Navn;Når;Info\nKor;mandag 18-20;Blir aldri avlyst av regn", false)
    ]
    [
        InlineData(";Man;Tir;Ons\n10-12;Stengt for rengjøring", true),
        InlineData(";Man;Tir;Ons\n10-12;Ingen aktivitet", true)
    ]
    [
        InlineData(";Man;Tir;Ons\n10-12;Lukket gruppe", false),
        InlineData(";Man;Tir;Ons\nTilbud på pause\n10-12;Kor", true)
    ]
    [
        InlineData("Navn;Når\nAvsluttede tilbud;\nKor;mandag 18-20", true),
        InlineData("Navn;Når\nTur (avlyst);\nKor;mandag 18-20", false)
    ]
    [InlineData("Navn;Når\nAvsluttede tilbud;\nTur;mandag 10-12\nNye tilbud;\nKor;mandag 18-20", false)]
    public void a_row_described_as_cancelled_or_paused_gets_a_remark(string list, bool isCalledOff) =>
        Assert.Equal(isCalledOff, Previews.Of(list)[^1].Remarks.Any(it => it.Kind == RemarkKind.CalledOff));

    [Theory]
    [InlineData("Navn;Når\nTilbud i Gjøvik;\nKor;mandag 18-20", "MaybeTown Gjøvik")]
    [InlineData("Gjøvik\nVåren 2027\nNavn;Når\nKor;mandag 18-20", "MaybeTown Gjøvik")]
    [InlineData("Navn;Når\nTilbud i Gjøvik;\nTur;mandag 10-12\nTilbud i Hamar;\nKor;mandag 18-20", null)]
    [
        InlineData("Navn;Når;By\nTilbud i Gjøvik;\nKor;mandag 18-20;Gjøvik", null),
        InlineData("Kontakt Kari Lund\nNavn;Når\nKor;mandag 18-20", null)
    ]
    [InlineData(";Man;Tir;Ons\n10-12;Trim (Elverum)", "MaybeTown Elverum")]
    [InlineData(";Man;Tir;Ons\n10-12;\"Tur\nOppmøte Gjøvik stasjon\"", "MaybeTown Gjøvik")]
    [InlineData(";Man;Tir;Ons\n10-12;Ski og kaffe", null), InlineData(";Man;Tir;Ons\n10-12;Tur til Lillehammer", null)]
    [
        InlineData(";Man;Tir;Ons\n10-12;Quiz 50 kr", "PriceElsewhere 50 kr"),
        InlineData(";Man;Tir;Ons\n10-12;Quiz 10-20 kr", "PriceElsewhere 10-20 kr")
    ]
    [
        InlineData("Alt koster kr 30\nNavn;Når\nKor;mandag 18-20", "PriceElsewhere kr 30"),
        InlineData("Navn;Når;Pris\nQuiz 50 kr;mandag 18-20;50", null)
    ]
    public void a_town_or_price_in_a_name_or_heading_gives_a_question(string list, string? question) =>
        Assert.Equal(
            question,
            Previews.Of(list)[^1].Question is { } askedQuestion
                ? $"{askedQuestion.Kind} {askedQuestion.About[0]}"
                : null
        );

    [Theory]
    [
        InlineData("14-16;Yoga (uke 2-12)", "Yoga (uke 2-12) RhythmElsewhere"),
        InlineData("14-16;Trim 12.1-23.3", "Trim 12.1-23.3 RhythmElsewhere")
    ]
    [
        InlineData("14-16;Kurs 5.-26. mai", "Kurs 5.-26. mai RhythmElsewhere"),
        InlineData("18-20;Ungdomsgruppe 16-23", "Ungdomsgruppe TwoTimes")
    ]
    [InlineData("18-20;Ungdom 18-23", "Ungdom TwoTimes"), InlineData("10-14;Lunsj 11.30-12", "Lunsj 1 11:30-12:00")]
    [
        InlineData("10-12;Kafé 10-14\n12-14;Kafé 10-14", "Kafé 1 10:00-14:00"),
        InlineData(";Kafé hver uke 10-12", "Kafé hver uke 1 10:00-12:00")
    ]
    [InlineData("09:00;Frokost;Tur\n10:00;;Tur\n11:00;Kor", "Frokost 1 09:00-10:00; Tur 2 09:00-11:00; Kor NoEnd")]
    [
        InlineData("9;Kafé\n10;Kafé", "Kafé NoEnd"),
        InlineData("kl. 10;Kafé\nkl. 18;Kor 18-20", "Kafé NoEnd; Kor 1 18:00-20:00")
    ]
    [InlineData("10:00;Tur 10-14;Unge 16-23\n11:00", "Tur 1 10:00-14:00; Unge TwoTimes")]
    public void a_timetable_item_takes_its_time_from_the_row_or_cell_or_gives_a_question(string rows, string read) =>
        Assert.Equal(read, Previews.Times($"Kl.;Mandag;Tirsdag;Onsdag\n{rows}"));

    [Theory]
    [InlineData("Musikk, starter 4. februar", "Musikk|2027-02-04||WalkIn")]
    [InlineData("\"Musikk\nOppstart 4.2.\"", "Musikk|2027-02-04||WalkIn")]
    [InlineData("Musikk – til 18. mars", "Musikk||2027-03-18|WalkIn")]
    [InlineData("Sorggruppe (påmelding)", "Sorggruppe|||SignUp")]
    [InlineData("Tur (rolig, ring først, fra 4. feb)", "Tur (rolig)|2027-02-04||ContactFirst")]
    [InlineData("Sorggruppe med påmelding", "Sorggruppe med påmelding|||SignUp")]
    [InlineData("Kafé (uten påmelding)", "Kafé (uten påmelding)|||WalkIn")]
    [InlineData("Kaffe, prat og vafler", "Kaffe, prat og vafler|||WalkIn")]
    public void conditions_after_a_name_give_its_period_and_access(string cell, string read)
    {
        var row = Assert.Single(Previews.Of($"Kl.;Tirsdag;Onsdag;Torsdag\n14-16;;;{cell}"));

        var facts = row.Facts!;
        Assert.Equal(read, $"{row.Fields.Title}|{facts.Times.From:O}|{facts.Times.Until:O}|{facts.Access}");
    }

    [Theory]
    [InlineData("Musikk fra 4. februar"), InlineData("Musikk (starter i februar)")]
    [InlineData("Musikk, påmelding til 4. februar"), InlineData("Musikk, siste gang 18.3.")]
    public void another_date_in_a_name_gives_a_question(string cell) =>
        Assert.Equal($"{cell} RhythmElsewhere", Previews.Times($"Kl.;Tirsdag;Onsdag;Torsdag\n14-16;;;{cell}"));

    [Fact]
    public void an_end_time_taken_from_the_next_timetable_row_gives_a_remark() =>
        Assert.Equal(
            [RemarkKind.EndAssumed],
            Previews.Of("Kl.;Man;Tir;Ons\n09:00;Frokost\n10:00")[0].Remarks.Select(it => it.Kind)
        );

    [Theory]
    [
        InlineData("1 200", "1 200 kr"),
        InlineData("1.200", "1 200 kr"),
        InlineData("25.5", "25,50 kr"),
        InlineData("1.200,50", "1 200,50 kr")
    ]
    [
        InlineData("50,-", "50 kr"),
        InlineData("50,00", "50 kr"),
        InlineData("50-100", "50–100 kr"),
        InlineData("kr 50", "kr 50")
    ]
    [
        InlineData("20 per gang", "20 per gang"),
        InlineData("kr 0,-", null),
        InlineData("0.00", null),
        InlineData("Gratis!", null)
    ]
    public void a_typed_price_is_normalised_to_kroner(string typed, string? price) =>
        Assert.Equal(price, CellTextParser.NormalisePrice(typed));

    [Fact]
    public void a_column_marked_as_internal_is_not_imported() =>
        Assert.Equal(
            "Info (intern)",
            Assert.Single(
                ListedTable.FindIn("Navn;Når;Info (intern)\nKor;mandag 18-20;Lederen slutter")!.UnknownHeadings
            )
        );

    [Theory]
    [
        InlineData("Storgata 5", "", "Våler, Innlandet|Storgata 5"),
        InlineData("", "Våler, Innlandet", "Våler|Prøvegata 1, 2436 Våler")
    ]
    [InlineData("", "Våler", "Våler|Prøvegata 1, 2436 Våler"), InlineData("", "Våler, Østfold", "Våler, Østfold|")]
    public void an_ambiguous_town_name_means_the_centres_own_town(string place, string town, string read)
    {
        var centre = Previews.Centre with { Place = "Våler", Contact = new(Address: "Prøvegata 1, 2436 Våler") };
        KnownTown both = new(["Våler, Østfold", "Våler, Innlandet"], 142) { NearestNamesake = "Våler, Innlandet" };

        var found = new RowPlaceResolver(
            Previews.CentreId,
            centre,
            new Dictionary<string, KnownTown> { ["Våler"] = both },
            _ => null
        )
            .Resolve(place, "", town)
            .Place!;

        Assert.Equal(read, $"{found.Town}|{found.Address}");
    }

    [Fact]
    public void the_room_column_of_a_timetable_becomes_the_venue() =>
        Assert.Equal("Møterom 2", Previews.Of("Rom;Mandag;Tirsdag;Onsdag\nMøterom 2;Kafé 10-12")[0].Facts!.Place.Venue);

    [Theory]
    [InlineData("Storstua", true), InlineData("Kjøkkenet", true), InlineData("Her hos oss", true)]
    [InlineData("Studio 2", true), InlineData("Musikkrommet, Hamar", true), InlineData("Biblioteket", true)]
    [InlineData("Salen", false), InlineData("Storgata 5", false), InlineData("Bakken 5, 2317 Hamar", false)]
    [InlineData("Teams", false), InlineData("Prøvesenteret", false), InlineData("", false)]
    public void a_place_without_a_street_or_an_earlier_answer_is_asked_about(string place, bool isAsked) =>
        Assert.Equal(isAsked, Previews.Of($"Navn;Når;Sted\nKor;mandag 18-20;{place}")[0].IsPlaceUnknown);

    [Theory]
    [InlineData(
        ";09.30 Morgenkaffe;kl. 12 Suppe;Sang 13:00",
        "Morgenkaffe/Mandag 09.30; Suppe/Tirsdag kl. 12; Sang/Onsdag 13:00"
    )]
    [InlineData(";\"10-12 Kafé\n13.00 Tur\"", "Kafé/Mandag 10-12; Tur/Mandag 13.00")]
    [InlineData("10-12;10.00 Kafé;11.30 Lunsj", "Kafé/Mandag 10-12; Lunsj/Tirsdag 11.30")]
    [InlineData("10-14;Kafé, lunsj kl. 12", "Kafé, lunsj kl. 12/Mandag 10-14")]
    [InlineData(";Kurs 12.01;Quiz 20.50 kr", "Kurs 12.01/Mandag; Quiz 20.50 kr/Tirsdag")]
    public void a_starting_time_in_a_timetable_is_no_part_of_the_name(string cells, string read) =>
        Assert.Equal(
            read,
            string.Join(
                "; ",
                Previews.Of($"Kl.;Mandag;Tirsdag;Onsdag\n{cells}").Select(it => $"{it.Fields.Title}/{it.Fields.When}")
            )
        );

    [Theory]
    [InlineData("Mandag;Torsdag\nKafé 10-12;Tur 12-14")]
    [InlineData("Tid;Man;Tor\n10-12;Kafé\n12-14;;Tur")]
    [InlineData("Ukeplan;Mandag 11. januar;Torsdag 14. januar\n10-12;Kafé\n12-14;;Tur")]
    [InlineData("Navn;Mandag;Torsdag\nKafé;10-12\nTur;;12-14")]
    public void a_timetable_with_two_weekdays_is_read(string plan) =>
        Assert.Equal("Kafé 1 10:00-12:00; Tur 4 12:00-14:00", Previews.Times(plan));

    [Theory]
    [InlineData("20. januar 17-19"), InlineData("onsdag 20.1. kl. 17–19"), InlineData("20.01 17-19")]
    [InlineData("17.00-19.00 20.01.2027"), InlineData("2027-01-20 17-19")]
    public void a_row_with_one_date_takes_place_once(string when) =>
        Assert.Equal(
            new DatedTime(new(2027, 1, 20), new(new(17, 0), new(19, 0))),
            Previews.Of($"Navn;Når\nBowling;{when}")[0].Date
        );

    [Theory]
    [InlineData("20.1. og 27.1. 17-19", Unclear.OneDate), InlineData("onsdager 17-19 20.1.", Unclear.OneDate)]
    [InlineData("20. januar 12-14 og 17-19", Unclear.OneDate), InlineData("tirsdag 20.1. 17-19", Unclear.OtherWeekday)]
    [InlineData("20. januar", Unclear.NoTime), InlineData("20. januar kl. 17", Unclear.NoEnd)]
    [InlineData("20. august 17-19", Unclear.WhichDate), InlineData("31.2.2027 17-19", Unclear.UnknownWord)]
    public void an_unclear_date_gives_a_question(string when, Unclear question) =>
        Assert.Equal(question, Previews.Of($"Navn;Når\nBowling;{when}")[0].Question?.Kind);
}
