using NetworkBackend.Silo.Backups.Copying;

namespace NetworkBackend.Tests.Storage;

/// <summary>Anchors are given by the hour of one day at which they were written.</summary>
public class TrustingTheCopy
{
    private const string Known = "1 person - per-known";
    private const string Later = "2 person - per-later";
    private const string Forged = "3 person - per-forged";

    private static readonly DateTimeOffset midnight = new(2026, 11, 3, 0, 0, 0, TimeSpan.Zero);
    private static readonly DateTimeOffset now = midnight.AddHours(12);
    private static readonly CopySigner signer = new(new string('a', 64));
    private static readonly MachineHistory machine = new("own", [Anchor(1), Anchor(2)], [Known]);

    [Fact]
    public void signed_lines_that_the_machine_lacks_are_missing_also_from_another_machines_subfolder()
    {
        var union = ErasureUnion.Of(machine, [signer.Verify(Signed("other", Anchor(3), Known, Later))]);

        Assert.Equal([Later], union.Missing.ToArray());
        Assert.Empty(union.Unsigned);
    }

    [Fact]
    public void an_appended_line_is_kept_but_never_becomes_signed()
    {
        var log = Signed("own", Anchor(2), Known);
        var first = ErasureUnion.Of(machine, [signer.Verify(log with { Lines = [Known, Forged] })]);

        var copied = log with { Lines = [.. first.Lines], Signature = signer.Sign(first.Trusted, Anchor(2)) };
        var second = ErasureUnion.Of(machine, [signer.Verify(copied)]);

        Assert.Equal([Forged], second.Unsigned.ToArray());
        Assert.Empty(second.Missing);
    }

    [Fact]
    public void a_changed_line_anchor_count_or_key_invalidates_the_signature()
    {
        var log = Signed("other", Anchor(3), Known, Later);
        ReceivedLog[] changed =
        [
            log with
            {
                Lines = [Known, Forged],
            },
            log with
            {
                Lines = [Known],
            },
            log with
            {
                Signature = log.Signature!.Replace(Anchor(3), Anchor(2), StringComparison.Ordinal),
            },
            log with
            {
                Signature = $"1{log.Signature![1..]}",
            },
            log with
            {
                Signature = new CopySigner(new string('b', 64)).Sign(log.Lines, Anchor(3)),
            },
            log with
            {
                Signature = "-1 x y",
            },
            log with
            {
                Signature = null,
            },
        ];

        Assert.True(machine.IsComparableWith(signer.Verify(log)));
        Assert.All(changed.Select(signer.Verify), it => Assert.Empty(it.SignedLines));
        Assert.DoesNotContain(changed.Select(signer.Verify), machine.IsComparableWith);
    }

    [Fact]
    public void a_silo_of_a_cluster_is_not_compared_with_another_silo()
    {
        var silo = machine with { IsInCluster = true };
        var log = signer.Verify(Signed("other", Anchor(3)));

        Assert.False(silo.IsComparableWith(log));
        Assert.True(silo.IsComparableWith(log with { IsOfThisMachine = true }));
    }

    [Fact]
    public void the_last_signature_holds_for_the_next_file()
    {
        var own = Signed("own", Anchor(2), Known);
        var other = Signed("other", Anchor(3), Later, Known);

        var next = ErasureUnion.Of(machine, [signer.Verify(other), signer.Verify(own)]);

        Assert.Equal([Known], signer.Verify(own with { Lines = [.. next.Lines] }).SignedLines.ToArray());
    }

    [Theory]
    [InlineData("own", 2, null, false)]
    [InlineData("own", 1, null, false)]
    [InlineData("own", 3, null, true)]
    [InlineData("other", 3, null, true)]
    [InlineData("other", 3, 4, false)]
    [InlineData("other", 5, 4, true)]
    [InlineData("own", 3, 4, true)]
    [InlineData("other", 9000, 4, false)]
    [InlineData("other", 9000, null, true)]
    public void a_machine_without_the_anchor_is_behind_unless_the_operator_has_restored_since(
        string subfolder,
        int anchorHour,
        int? restoreHour,
        bool isBehind
    )
    {
        var history = restoreHour is { } hour
            ? machine with
            {
                Anchors = [.. machine.Anchors, $"{Anchor(hour)} restored 7"],
            }
            : machine;

        Assert.Equal(isBehind, history.IsBehind(signer.Verify(Signed(subfolder, Anchor(anchorHour))), now));
    }

    [Fact]
    public void an_erasure_that_was_copied_before_its_anchor_shows_that_the_machine_is_behind() =>
        Assert.True(machine.IsBehind(signer.Verify(Signed("own", Anchor(2), Known, Later)), now));

    private static string Anchor(int hour) => FormattableString.Invariant($"{hour} digest {midnight.AddHours(hour):O}");

    private static ReceivedLog Signed(string subfolder, string anchor, params ImmutableArray<string> lines) =>
        new(subfolder, lines, signer.Sign(lines, anchor), IsOfThisMachine: false);
}
