using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Activities.Desk;

[Collection("desk")]
[Trait("Size", "rest")]
public class StartingACourseAgain(RunningGateway gateway)
{
    /// <summary>Two clicks, of which the first opens the section, and a date.</summary>
    [Fact]
    public async Task a_course_is_copied_to_a_new_date_also_at_another_centre_of_the_same_editor()
    {
        var (centre, other) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        using var organiser = await Visitor.SignInAt(gateway, centre);
        await organiser.Open($"/desk/{centre}/aktiviteter/ny");
        await organiser.Press(
            "Lagre",
            ("tittel", "Kurs i fire dager"),
            ("fra", "2099-03-26T18:00"),
            ("til", "2099-03-29T20:00"),
            ("sted", "Hamar"),
            ("plasser", "8"),
            ("bevis", "3"),
            ("mottak", "Anne tar imot deg"),
            ("synlig", "lenke")
        );
        var first = organiser.Path;

        await organiser.Press("Lag den", ("dag", "2099-04-02"));
        organiser.Shows("Her er den nye");
        Assert.NotEqual(first, organiser.Path);
        Assert.Equal(
            ("2099-04-02T18:00", "2099-04-05T20:00", "Hamar", "8", "3", ""),
            (Field("fra"), Field("til"), Field("sted"), Field("plasser"), Field("bevis"), Field("mottak"))
        );
        organiser.Shows("Bare for dem som har lenken");

        await organiser.Open($"/logg-inn?kode={await Visitor.IssueLink(gateway, other, "editor")}");
        await organiser.Press("Logg inn");
        await organiser.Open(first);
        await organiser.Press("Lag den", ("dag", "2099-04-02"), ("hos", other));
        Assert.StartsWith($"/desk/{other}/aktiviteter/act-", organiser.Address, StringComparison.Ordinal);
        Assert.Equal(("2099-04-02T18:00", ""), (Field("fra"), Field("sted")));

        string Field(string name) =>
            organiser.Page.QuerySelector($"form.writing [name={name}]")!.GetAttribute("value") ?? "";
    }
}
