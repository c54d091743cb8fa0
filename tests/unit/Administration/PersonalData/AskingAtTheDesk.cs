using NetworkBackend.PersonalData;
using NetworkBackend.Web.Desk.PersonalData;

namespace NetworkBackend.Tests.PersonalData;

public class AskingAtTheDesk
{
    [Fact]
    public void only_lines_with_personal_data_are_shown_and_each_finding_is_marked()
    {
        const string text =
            "Velkommen.\nRing Anne på 912 34 567 eller 913 34 567.\nHilsen oss\nEller skriv til a@mail.example.";
        (FindingKind, int, int) Found(FindingKind kind, string what)
        {
            var from = text.IndexOf(what, StringComparison.Ordinal);
            return (kind, from, from + what.Length);
        }

        var passages = MarkedPassage
            .ExtractPassages(
                text,
                [
                    Found(FindingKind.EmailAddress, "a@mail.example"),
                    Found(FindingKind.TelephoneNumber, "912 34 567"),
                    Found(FindingKind.TelephoneNumber, "913 34 567"),
                ]
            )
            .ToArray();

        Assert.Equal(
            ["Ring Anne på 912 34 567 eller 913 34 567.", "Eller skriv til a@mail.example."],
            passages.Select(it => it.Text)
        );
        Assert.Equal(
            ["912 34 567", "913 34 567", "a@mail.example"],
            passages.SelectMany(it => it.FindingRanges.Select(mark => it.Text[mark.From..mark.To]))
        );
    }

    [Fact]
    public void names_on_consecutive_lines_are_one_passage()
    {
        const string text = "Eva\n\nOla\n\nVi spiste.\n\nPer";
        var names = from start in new[] { 0, 5, 22 } select (FindingKind.NameOfAPerson, start, start + 3);

        Assert.Equal(["Eva\n\nOla", "Per"], MarkedPassage.ExtractPassages(text, names).Select(it => it.Text));
    }
}
