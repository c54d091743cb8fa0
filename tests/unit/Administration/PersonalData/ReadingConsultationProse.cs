using System.Globalization;
using NetworkBackend.Formats.PersonalDataDetector;
using NetworkBackend.Tests.Faults;
using NetworkBackend.Tests.Start;
using Xunit.Abstractions;

namespace NetworkBackend.Tests.PersonalData;

/// <summary>
/// What the check finds and misses today, in numbers that may only get better. The statements are few and from one
/// hand: they are no sample.
/// </summary>
public class ReadingConsultationProse(ITestOutputHelper output)
{
    private const int MaxFalseAlarms = 0;
    private const int MinStatements = 35;
    private const int MaxFalseStatements = 4; // those who sign, sit on boards or write books are taken for patients

    private static readonly byte[] secret = [1, 2, 3];

    public static IReadOnlyList<(string Name, string Text)> Pages { get; } =
    [
        .. Directory
            .EnumerateFiles(
                Path.Combine(Repository.Root, "tests", "unit", "Administration", "PersonalData", "Prose"),
                "*.txt"
            )
            .Order(StringComparer.Ordinal)
            .Select(it => (Path.GetFileName(it), File.ReadAllText(it))),
    ];

    [Fact]
    public void the_test_corpus_has_50_pages_of_at_least_250_words()
    {
        Assert.Equal(50, Pages.Count);
        Assert.All(Pages, it =>
            Assert.True(it.Text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries).Length >= 250, it.Name)
        );
    }

    [Fact]
    public void false_alarms_in_the_corpus_stay_within_the_limit()
    {
        var alarms = Pages
            .SelectMany(page =>
                PersonalDataCheck
                    .Scan(page.Text, secret)
                    .Select(it => $"{page.Name}: {it.Kind} “{it.Excerpt}”: {it.Reason}")
            )
            .ToList();
        Note($"personal data, false alarms in {Pages.Count} pages of prose: {alarms.Count}");
        output.WriteLine(string.Join('\n', alarms));
        Assert.InRange(alarms.Count, 0, MaxFalseAlarms);
    }

    /// <summary>Each at the beginning, in the middle and at the end of a page of its own.</summary>
    [Fact]
    public void enough_statements_about_a_named_persons_health_are_found()
    {
        var missed = Statements.OfPersons.Where((it, i) => !IsFoundIn(Pages[i % Pages.Count].Text, it)).ToList();
        Note(
            string.Create(
                CultureInfo.InvariantCulture,
                $"personal data, statements about a named person's health: {Statements.OfPersons.Count - missed.Count} found, {missed.Count} missed"
            )
        );
        output.WriteLine(string.Join('\n', missed));
        Assert.InRange(Statements.OfPersons.Count - missed.Count, MinStatements, Statements.OfPersons.Count);
    }

    [Fact]
    public void organisations_places_and_titles_are_rarely_mistaken_for_people()
    {
        var wrong = Statements.OfNobody.SelectMany(it => PersonalDataCheck.Scan(it, secret)).ToList();
        Note($"personal data, statements about nobody: {Statements.OfNobody.Count}, {wrong.Count} false alarms");
        output.WriteLine(string.Join('\n', wrong));
        Assert.InRange(wrong.Count, 0, MaxFalseStatements);
    }

    [Fact]
    public void numbers_and_addresses_inserted_into_prose_are_all_found()
    {
        var spellings = FindingNumbers
            .IdentityNumbers.Concat(FindingNumbers.Accounts)
            .Concat(FindingNumbers.Telephones)
            .Concat(FindingNumbers.Addresses)
            .ToList();
        Assert.Empty(spellings.Where((it, i) => !IsFoundIn(Pages[i % Pages.Count].Text, $"Spør på {it} om det.")));
    }

    /// <summary>Two names and one illness are one thing to confirm.</summary>
    [Fact]
    public void two_names_in_one_health_statement_give_one_finding() =>
        Assert.Equal(
            "Kari Nordmann og Ola Nordmann ble innlagt",
            Assert
                .Single(PersonalDataCheck.Scan("Både Kari Nordmann og Ola Nordmann ble innlagt i mai.", secret))
                .Excerpt
        );

    /// <summary>A number between name and illness does not hide the names.</summary>
    [Fact]
    public void names_next_to_a_phone_number_give_separate_findings() =>
        Assert.Equal(
            ["Kari Nordmann", "Ola Nordmann", "29 99 88 77"],
            PersonalDataCheck
                .Scan("Kari Nordmann og Ola Nordmann, 29 99 88 77, ble innlagt.", secret)
                .Select(it => it.Excerpt)
        );

    private static bool IsFoundIn(string page, string what)
    {
        var middle = page.IndexOf("\n\n", StringComparison.Ordinal);
        return new[] { $"{what}\n\n{page}", $"{page[..middle]}\n\n{what}{page[middle..]}", $"{page}\n{what}\n" }.All(
            text =>
                PersonalDataCheck
                    .Scan(text, secret)
                    .Any(finding =>
                        finding.From < text.IndexOf(what, StringComparison.Ordinal) + what.Length
                        && finding.To > text.IndexOf(what, StringComparison.Ordinal)
                    )
        );
    }

    private void Note(string what)
    {
        output.WriteLine(what);
        Trials.Note(what);
    }
}
