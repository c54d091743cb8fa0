using NetworkBackend.Formats.PersonalDataDetector;
using NetworkBackend.PersonalData;

namespace NetworkBackend.Tests.PersonalData;

public class KnowingWhomEverybodyMayCall
{
    private static readonly KnownContacts knownContacts = new(
        ["Telefon 62 55 44 33", "Ring Anne på 912 34 567 eller skriv til anne.lie@mail.example"],
        ["https://www.senteret.example/om", "ikke en adresse"]
    );

    [Theory]
    [InlineData("Ring 62554433.")]
    [InlineData("Ring +47 91 23 45 67.")]
    [InlineData("Skriv til Anne.Lie@mail.example.")]
    [InlineData("Skriv til ola@senteret.example.")]
    [InlineData("Skriv til post@kommunen.example.")]
    [InlineData("Ring 800 40 567.")]
    public void a_known_public_phone_number_or_address_raises_no_question(string text) => Assert.Empty(Unknown(text));

    [Theory]
    [InlineData("Ring 913 34 567.")]
    [InlineData("Skriv til ola@mail.example.")]
    [InlineData("Skriv til ola@ikkesenteret.example.")]
    [InlineData("Kari Hansen har schizofreni.")]
    public void an_unknown_phone_number_address_or_health_statement_raises_a_question(string text) =>
        Assert.Single(Unknown(text));

    private static IEnumerable<string> Unknown(string text) =>
        PersonalDataCheck
            .FindPersonalDataPassages(text)
            .Select(it => it.What)
            .Where(it => !knownContacts.NeedsNoReview(it));
}
