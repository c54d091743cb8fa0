using System.Text.Json.Nodes;

namespace NetworkBackend.Tests.Releases;

/// <summary>Processes of two releases in one cluster: what one sends, the other reads.</summary>
[Collection("releases")]
public class SpeakingWithAnotherRelease
{
    [Fact]
    public void the_current_versions_golden_contracts_include_every_grain_method_and_member() =>
        Kept(it => Differences.Of("now", WireContract.Now(), Parsed(it.Contracts)));

    [Fact]
    public async Task wire_payloads_of_the_last_release_are_deserialised_correctly_unless_the_upgrade_stops_it()
    {
        var last = Release.Last;
        var canShareCluster = await FullStop.After(last) is null;

        Assert.Empty(canShareCluster ? Misread(last.Version, Parsed(last.Payloads)) : []);
    }

    /// <summary>Finds a type that cannot be written when it is added, and not on the day of the release.</summary>
    [Fact]
    public void wire_payloads_of_the_current_version_are_deserialised_correctly() =>
        Assert.Empty(Misread(Release.Current.Version, JsonNode.Parse(WirePayloads.Text())!));

    [Fact]
    public async Task upgrading_from_0_3_0_requires_a_full_cluster_stop() =>
        Assert.NotNull(await FullStop.After(new Release("0.3.0")));

    [Fact]
    public void the_current_versions_golden_payloads_cover_every_wire_type() =>
        Kept(it =>
            WirePayloads.Types.Select(WireContract.Name).Except(Parsed(it.Payloads).AsObject().Select(line => line.Key))
        );

    /// <summary>What is new is in the files of the version that brings it, once there are any.</summary>
    private static void Kept(Func<Release, IEnumerable<string>> missing)
    {
        string[] lacking = Release.Current.IsWritten ? [.. missing(Release.Current)] : [];
        Assert.True(
            lacking.Length == 0,
            $"The files of {Release.Current.Version} do not know what is new ({string.Join("; ", lacking)}): {Release.HowToWrite}."
        );
    }

    private static IEnumerable<string> Misread(string version, JsonNode payloads) =>
        from sample in payloads.AsObject()
        let read = WirePayloads.Read(sample.Value!["payload"]!.GetValue<string>())
        from difference in Differences.Of($"{version}: {sample.Key}", sample.Value!["value"], read)
        select difference;

    private static JsonNode Parsed(string file) => JsonNode.Parse(File.ReadAllText(file))!;
}
