using System.Text.Json.Nodes;

namespace NetworkBackend.Tests.Releases;

/// <summary>Processes of two releases in one cluster: what one sends, the other reads.</summary>
[Collection("releases")]
public class SpeakingWithAnotherRelease
{
    [Fact]
    public async Task every_grain_method_and_member_of_a_compatible_release_still_exists() =>
        Assert.Empty(
            (await Neighbours()).SelectMany(it => Differences.Of(it.Version, Parsed(it.Contracts), WireContract.Now()))
        );

    [Fact]
    public void the_current_versions_golden_contracts_include_every_grain_method_and_member() =>
        Kept(it => Differences.Of("now", WireContract.Now(), Parsed(it.Contracts)));

    [Fact]
    public async Task wire_payloads_of_a_compatible_release_are_deserialised_correctly() =>
        Assert.Empty(
            from release in await Neighbours()
            from difference in Misread(release.Version, Parsed(release.Payloads))
            select difference
        );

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

    /// <summary>
    /// The releases that can be in one cluster with this version. All others stop before it starts, and calls may
    /// change.
    /// </summary>
    private static async Task<IEnumerable<Release>> Neighbours()
    {
        List<Release> found = [];
        foreach (var release in Release.All)
        {
            if (await FullStop.After(release) is null)
            {
                found.Add(release);
            }
        }

        return found;
    }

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
