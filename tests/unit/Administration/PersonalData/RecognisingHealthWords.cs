using NetworkBackend.Formats.PersonalDataDetector.Names;

namespace NetworkBackend.Tests.PersonalData;

public class RecognisingHealthWords
{
    [Theory]
    [InlineData("kreft"), InlineData("brystkreft"), InlineData("kreftsyk"), InlineData("kreftoperasjonen")]
    [InlineData("angst"), InlineData("angstanfall"), InlineData("dødsangst"), InlineData("eksamensangsten")]
    [InlineData("angst-plaget"), InlineData("demens"), InlineData("aldersdement"), InlineData("hypomani")]
    [InlineData("edru"), InlineData("avrusning"), InlineData("barndomstraumer"), InlineData("langtidssyk")]
    [InlineData("sykemeldt"), InlineData("uføretrygdet"), InlineData("HIV-positiv"), InlineData("LAR-bruker")]
    [InlineData("rusfri"), InlineData("ruskonsulent"), InlineData("tvangsvedtak"), InlineData("skjermet")]
    [InlineData("edruelighet"), InlineData("rusteamet"), InlineData("ruskontrakt"), InlineData("russug")]
    [InlineData("rusterapeuten"), InlineData("ruslegen"), InlineData("tilknytningstraume")]
    public void a_word_and_its_compounds_are_about_health(string word) => Assert.True(IsHealthRelated(word));

    [Theory]
    [InlineData("bekreftet"), InlineData("avkrefte"), InlineData("krefter"), InlineData("drivkreftene")]
    [InlineData("sangstund"), InlineData("inngangstrappa"), InlineData("fangst"), InlineData("hvalfangsten")]
    [InlineData("langstrakt"), InlineData("sidemenneske"), InlineData("dementere"), InlineData("nedrustning")]
    [InlineData("germanisk"), InlineData("gruset"), InlineData("viruset"), InlineData("nautisk")]
    [InlineData("paragliding"), InlineData("Straumen"), InlineData("buføring"), InlineData("uavhengig")]
    [InlineData("sykkel"), InlineData("rusletur"), InlineData("ruskevær"), InlineData("Rustad"), InlineData("Østvang")]
    [InlineData("hovedtaket"), InlineData("storskjerm"), InlineData("etterisolere"), InlineData("lar")]
    [InlineData("LED")]
    public void letters_inside_another_word_are_not_about_health(string word) => Assert.False(IsHealthRelated(word));

    private static bool IsHealthRelated(string word) => HealthWords.IsHealthRelated(new Word(0, word.Length, word));
}
