namespace NetworkBackend.Tests.Persons;

[Collection("gateway")]
public class RegisteringAPerson(RunningGateway gateway)
{
    [Theory]
    [InlineData("")]
    [InlineData(" ")]
    [InlineData("kari")]
    [InlineData("kari@")]
    [InlineData("@senteret.example")]
    [InlineData("kari@senteret")]
    [InlineData("kari@@senteret.example")]
    [InlineData("kari@senteret..example")]
    [InlineData("kari nordmann@senteret.example")]
    public async Task an_invalid_email_address_gets_422(string email) =>
        await gateway.Operator.Post("/v1/persons", new { name = "Kari", email }).IsProblem(422, "person.email");

    [Theory]
    [InlineData("kari@senteret.example")]
    [InlineData("kåri.o'nordmann+nytt@blåbær.senteret.example")]
    [InlineData(null)]
    [InlineData("Kari.Nordmann@Senteret.Example")]
    public async Task any_valid_email_address_is_stored_as_given(string? email) =>
        Assert.Equal(email, (await gateway.Operator.Post("/v1/persons", new { name = "Kari", email })).Text("email"));

    [Fact]
    public async Task a_pasted_name_and_email_address_are_normalised()
    {
        var person = await gateway.Operator.Post(
            "/v1/persons",
            new { name = " Kari\u00A0 Nordmann\n", email = "mailto:kari@senteret.example " }
        );
        Assert.Equal(("Kari Nordmann", "kari@senteret.example"), (person.Text("name"), person.Text("email")));
    }

    [Fact]
    public async Task an_organisation_number_with_spaces_is_normalised()
    {
        var member = gateway.UniqueName("member");
        var made = await gateway.Operator.Put(
            $"/v1/members/{member}",
            new
            {
                kind = "ngo",
                name = "Rød  Kors",
                organisationNumber = "910\u00A0000 004",
            },
            ("If-None-Match", "*")
        );
        Assert.Equal((201, "Rød Kors", "910000004"), (made.Status, made.Text("name"), made.Text("organisationNumber")));
    }
}
