namespace NetworkBackend.Tests.Deploy;

/// <summary>deploy/lint.sh runs the cases with promtool, which does not notice an alert without any.</summary>
public class TestingEveryAlert
{
    [Fact]
    public void every_alert_has_a_quiet_and_a_firing_test_case()
    {
        var alerts = Values("alerts.yaml", "alert");
        var firing = alerts.Select(it => $$"""count(ALERTS{alertname="{{it}}",alertstate="firing"})""").ToHashSet();

        Assert.NotEmpty(alerts);
        Assert.Equal(alerts, Values("alerts.test.yaml", "alertname"));
        Assert.Equal(firing, Values("alerts.test.yaml", "expr"));
    }

    private static HashSet<string> Values(string file, string name) =>
        [.. new DeploymentFile($"observability/{file}").Document().Every(name).Select(it => it.ToString())];
}
