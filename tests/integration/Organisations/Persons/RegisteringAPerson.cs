using NetworkBackend.Tests.Gateway.Running;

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
    public async Task is_refused_with_an_address_that_cannot_be_one(string email) =>
        (await gateway.Operator.Post("/v1/persons", new { name = "Kari", email })).IsProblem(422, "person.email");

    [Theory]
    [InlineData("kari@senteret.example")]
    [InlineData("kåri.o'nordmann+nytt@blåbær.senteret.example")]
    [InlineData(null)]
    [InlineData("Kari.Nordmann@Senteret.Example")]
    public async Task takes_any_that_can(string? email) =>
        Assert.Equal(email, (await gateway.Operator.Post("/v1/persons", new { name = "Kari", email })).Text("email"));

    [Fact]
    public async Task takes_a_name_and_an_address_as_they_are_pasted()
    {
        var person = await gateway.Operator.Post(
            "/v1/persons",
            new { name = " Kari\u00A0 Nordmann\n", email = "mailto:kari@senteret.example " }
        );
        Assert.Equal(("Kari Nordmann", "kari@senteret.example"), (person.Text("name"), person.Text("email")));
    }

    [Fact]
    public async Task takes_an_organisation_number_in_groups()
    {
        var member = gateway.Name("member");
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
