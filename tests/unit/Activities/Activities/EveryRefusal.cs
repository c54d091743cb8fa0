using System.Reflection;
using NetworkBackend.Activities;
using NetworkBackend.Evaluations;
using NetworkBackend.Minutes;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Activities;

/// <summary>
/// What an activity, and what hangs on it, refuses has a test that has it refused: each code stands in one, as a text
/// of its own.
/// </summary>
public class EveryRefusal
{
    /// <summary>What the grain alone can say: who there is, whose list it is, and that it looks again.</summary>
    private static readonly string[] ofTheGrain =
    [
        "registration.no_such_person",
        "registration.not_organiser",
        "registration.meanwhile",
        "registration.no_contact",
    ];

    /// <summary>The same for minutes and notes.</summary>
    private const string OfTheTexts = "proceedings.written_meanwhile";

    private static readonly IReadOnlyList<string> codes = [.. CodesOf(typeof(ActivityRefusals)).Distinct()];

    [Theory]
    [
        InlineData(typeof(ActivityRefusals), "Activities"),
        InlineData(typeof(MinutesRefusals), "Minutes"),
        InlineData(typeof(EvaluationRefusals), "Evaluations")
    ]
    public void every_refusal_code_appears_in_a_test(Type refusals, string folder) =>
        Assert.Empty(
            WithoutTest(
                CodesOf(refusals).Distinct().Except(ofTheGrain).Where(it => it != OfTheTexts),
                Repository
                    .TestFiles(folder)
                    .Where(it => Path.GetFileName(it) != "EveryRefusal.cs")
                    .Select(File.ReadAllText)
            )
        );

    [Fact]
    public void the_coverage_check_detects_a_refusal_code_without_a_test()
    {
        Assert.True(codes.Count > 45, $"{codes.Count} codes");
        Assert.Empty(ofTheGrain.Concat(["activity.not_found", "precondition.failed"]).Except(codes));
        Assert.Equal(["c.d"], WithoutTest(["a.b", "c.d"], ["it is \"a.b\"", "not c.d"]));
    }

    [Fact]
    public void every_seat_cause_is_used_in_the_activity_grains()
    {
        var code = Directory
            .EnumerateFiles(Path.Combine(Repository.Root, "grains", "Activities"), "*.cs", SearchOption.AllDirectories)
            .Select(File.ReadAllText)
            .ToArray();
        Assert.All(Enum.GetNames<SeatCause>(), name =>
            Assert.Contains(code, text => text.Contains($"SeatCause.{name}", StringComparison.Ordinal))
        );
    }

    private static List<string> WithoutTest(IEnumerable<string> codes, IEnumerable<string> tests)
    {
        var missing = codes.ToList();
        foreach (var test in tests)
        {
            missing.RemoveAll(it => test.Contains($"\"{it}\"", StringComparison.Ordinal));
        }

        return missing;
    }

    private static IEnumerable<string> CodesOf(Type refusals) =>
        from method in refusals.GetMethods(BindingFlags.Public | BindingFlags.Static)
        where method.ReturnType == typeof(Refusal)
        let arguments = method
            .GetParameters()
            .Select(it => it.ParameterType.IsValueType ? Activator.CreateInstance(it.ParameterType) : "")
        select ((Refusal)method.Invoke(null, [.. arguments])!).Code;
}
