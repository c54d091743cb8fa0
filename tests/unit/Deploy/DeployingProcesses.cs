using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using NetworkBackend.Api.Files.Reading;
using NetworkBackend.Api.Start.Options;

namespace NetworkBackend.Tests.Deploy;

[Trait("Size", "rest")]
public partial class DeployingProcesses
{
    // What is the runtime's, OpenTelemetry's or a file's own.
    private static readonly string[] others =
    [
        "OTEL_RESOURCE_ATTRIBUTES",
        "OTEL_METRIC_EXPORT_INTERVAL",
        "DOTNET_EnableDiagnostics",
        "DOTNET_GCHeapHardLimit",
        "POD_NAME",
    ];
    private static readonly string[] secrets = ["NETWORK_DATABASE", "NETWORK_JOURNAL_KEY", "NETWORK_KEYS_SECRET"];

    [Fact]
    public void every_deployment_yaml_and_json_file_parses()
    {
        var files = DeploymentFile.All("", ".yaml").Concat(DeploymentFile.All("observability", ".json")).ToList();

        Assert.True(files.Count >= 10);
        Assert.All(files, it => Assert.NotEmpty(it.Documents()));
    }

    [Fact]
    public void the_check_finds_every_process_of_compose_kubernetes_and_systemd()
    {
        Assert.Equal(
            [
                "compose, gateway-1",
                "compose, gateway-2",
                "compose, silo-1",
                "compose, silo-2",
                "Kubernetes, gateway",
                "Kubernetes, prepare",
                "Kubernetes, silo",
                "systemd",
            ],
            Process
                .All()
                .Select(it => it.Name)
                .Order(StringComparer.Ordinal)
                .OrderBy(name =>
                    name[0] is 'c' ? 0
                    : name[0] is 'K' ? 1
                    : 2
                )
        );
    }

    [Fact]
    public void every_environment_variable_is_a_known_option() =>
        Assert.All(Process.All(), process =>
            Assert.All(process.Environment.Keys, it =>
                Assert.Contains(it, OptionReader.AllOptions.Select(option => option.Variable).Concat(others))
            )
        );

    [Fact]
    public void every_environment_value_is_valid_for_its_option() =>
        Assert.All(
            from process in Process.All()
            from option in OptionReader.AllOptions
            where process.Environment.TryGetValue(option.Variable, out var text) && text.Length > 0
            select (Option: option, Text: process.Environment[option.Variable]),
            it => it.Option.Parse(it.Text, it.Option.Variable)
        );

    [Fact]
    public void secrets_are_passed_only_as_files_and_never_to_gateways()
    {
        Assert.All(Process.All(), process =>
            Assert.All(secrets, it => Assert.DoesNotContain(it, process.Environment.Keys))
        );
        Assert.All(Process.All().Where(it => it.Environment.GetValueOrDefault("NETWORK_ROLE") != "api"), process =>
            Assert.All(secrets, it => Assert.Contains($"{it}_FILE", process.Environment.Keys))
        );
        Assert.All(Process.All().Where(it => it.Environment.GetValueOrDefault("NETWORK_ROLE") == "api"), process =>
            Assert.All(secrets, it => Assert.DoesNotContain($"{it}_FILE", process.Environment.Keys))
        );
    }

    [Fact]
    public void the_grace_period_exceeds_the_stop_timeout_by_at_least_five_seconds() =>
        Assert.All(Process.All(), process =>
            Assert.True(
                process.Grace >= process.Stop + 5,
                $"{process.Name} may take {process.Stop} seconds to stop and is killed after {process.Grace}."
            )
        );

    [Fact]
    public void every_image_has_an_exact_tag_and_the_backend_has_the_current_version()
    {
        var images = DeploymentFile
            .All("", ".yaml")
            .SelectMany(it => it.Documents())
            .SelectMany(it => it.Every("image"))
            .Select(it => it.ToString())
            .ToList();

        Assert.Contains(images, it => it.StartsWith("postgres:", StringComparison.Ordinal));
        Assert.All(images, it => Assert.Matches(ExactImage(), it));
        Assert.All(images.Where(it => it.StartsWith("network-backend:", StringComparison.Ordinal)), it =>
            Assert.Equal($"network-backend:{typeof(OptionReader).Assembly.GetName().Version!.ToString(3)}", it)
        );
    }

    [Fact]
    public void pods_run_as_non_root_with_least_privilege_and_health_probes()
    {
        Assert.All(Process.Pods(), pod =>
        {
            var (user, container) = (
                pod.GetProperty("securityContext"),
                pod.GetProperty("containers").EnumerateArray().Single()
            );
            Assert.Equal(
                ("true", "1654", "RuntimeDefault"),
                (user.Get("runAsNonRoot"), user.Get("runAsUser"), user.GetProperty("seccompProfile").Get("type"))
            );
            Assert.All(Process.Containers(pod).Select(it => it.GetProperty("securityContext")), may =>
                Assert.Equal(
                    ("false", "true", "[\"ALL\"]"),
                    (
                        may.Get("allowPrivilegeEscalation"),
                        may.Get("readOnlyRootFilesystem"),
                        may.GetProperty("capabilities").Get("drop")
                    )
                )
            );
            Assert.Equal(("false", "false"), (pod.Get("automountServiceAccountToken"), pod.Get("enableServiceLinks")));
            Assert.All(["startupProbe", "readinessProbe", "livenessProbe"], probe =>
                Assert.Equal(
                    probe == "readinessProbe" ? "/health/ready" : "/health/live",
                    container.GetProperty(probe).GetProperty("httpGet").Get("path")
                )
            );
        });
    }

    /// <summary>
    /// A start in Kubernetes has ten minutes, and a large read model takes longer than that to be made anew.
    /// </summary>
    [Fact]
    public void an_init_container_prepares_the_database_with_the_silos_settings()
    {
        var silo = Process.Pods().Single(it => it.TryGetProperty("initContainers", out _));
        var (first, serving) = (
            silo.GetProperty("initContainers").EnumerateArray().Single(),
            silo.GetProperty("containers").EnumerateArray().Single()
        );
        var processes = Process.All().ToDictionary(it => it.Name, it => it.Environment);
        var (prepared, started) = (processes["Kubernetes, prepare"], processes["Kubernetes, silo"]);

        Assert.Equal(
            ("silo", serving.Get("image"), serving.Get("volumeMounts")),
            (serving.Get("name"), first.Get("image"), first.Get("volumeMounts"))
        );
        Assert.Equal("true", prepared["NETWORK_PREPARE"]);
        Assert.All(prepared.Where(it => it.Key != "NETWORK_PREPARE"), it => Assert.Equal(it.Value, started[it.Key]));
        Assert.Contains("NETWORK_ADVERTISE", prepared.Keys);
    }

    [Fact]
    public void gateways_have_no_network_access_to_the_database()
    {
        var services = new DeploymentFile("compose.yaml").Document().GetProperty("services");
        var database = Networks(services.GetProperty("database"));
        var policies = new DeploymentFile("kubernetes/policies.yaml").Documents();
        var toDatabase = policies.Where(it =>
            it.Everything().Any(part => part.ValueKind == JsonValueKind.Object && part.Get("port") == "5432")
        );

        Assert.All(
            services.EnumerateObject().Where(it => it.Name.StartsWith("gateway", StringComparison.Ordinal)),
            it => Assert.Empty(Networks(it.Value).Intersect(database))
        );
        Assert.All(services.EnumerateObject().Where(it => it.Name.StartsWith("silo", StringComparison.Ordinal)), it =>
            Assert.Null(it.Value.Get("ports"))
        );
        Assert.Equal(
            "silo",
            Assert
                .Single(toDatabase)
                .GetProperty("spec")
                .GetProperty("podSelector")
                .GetProperty("matchLabels")
                .Get("app")
        );
        Assert.Contains(policies, json =>
            json.GetProperty("spec").Get("podSelector") == "{}"
            && json.GetProperty("spec").Get("egress") is null
            && json.GetProperty("spec").Get("policyTypes") == "[\"Ingress\", \"Egress\"]"
        );
    }

    [Fact]
    public void the_collector_probes_the_readiness_of_every_compose_server()
    {
        var services = new DeploymentFile("compose.yaml")
            .Document()
            .GetProperty("services")
            .EnumerateObject()
            .Where(it => it.Value.Get("image")!.StartsWith("network-backend:", StringComparison.Ordinal));
        var asked = new DeploymentFile("observability/collector.yaml")
            .Document()
            .Every("targets")
            .Single()
            .EnumerateArray()
            .Select(it => it.Get("endpoint")!);

        Assert.Equal(
            services.Select(it => $"http://{it.Name}:8080/health/ready").Order(StringComparer.Ordinal),
            asked.Order(StringComparer.Ordinal)
        );
    }

    [Fact]
    public void compose_gateways_trust_only_the_proxy_on_the_host()
    {
        var compose = new DeploymentFile("compose.yaml").Document();
        var bridge = compose.GetProperty("networks").GetProperty("outside").Every("gateway").Single();

        Assert.All(Process.All().Where(it => it.Name.StartsWith("compose, gateway", StringComparison.Ordinal)), it =>
            Assert.Equal($"{bridge}/32", it.Environment["NETWORK_TRUSTED_PROXIES"])
        );
    }

    [Fact]
    public void every_compose_server_reads_an_optional_env_file_that_git_ignores()
    {
        var services = new DeploymentFile("compose.yaml").Document().GetProperty("services");
        var settings = services.Every("env_file").Select(it => (it[0].Get("path"), it[0].Get("required"))).ToList();

        Assert.Equal(4, settings.Count);
        Assert.All(settings, it => Assert.Equal(("./secrets/environment", "false"), it));
        Assert.Contains("/deploy/secrets/", new DeploymentFile("../.gitignore").Text.Split('\n'));
    }

    [Fact]
    public void the_file_reader_can_run_out_of_memory_without_killing_the_server()
    {
        var heap = Convert.ToInt64(
            Process.All().Single(it => it.Name == "Kubernetes, gateway").Environment["DOTNET_GCHeapHardLimit"],
            16
        );
        var limit = new DeploymentFile("kubernetes/gateways.yaml")
            .Documents()
            .SelectMany(it => it.Every("limits"))
            .Single()
            .Get("memory")!;
        var mebibytes = long.Parse(limit[..^"Mi".Length], CultureInfo.InvariantCulture);

        // Each of the two processes also needs memory beside its heap.
        Assert.True((mebibytes << 20) - heap >= 2 * FileTextReader.MaxMemoryBytes);
        Assert.Contains("OOMPolicy=continue", new DeploymentFile("systemd/network-backend.service").Text.Split('\n'));
    }

    [Fact]
    public void the_network_policy_lets_silos_reach_smtp_ports_25_465_and_587()
    {
        var silo = new DeploymentFile("kubernetes/policies.yaml")
            .Documents()
            .Single(it => it.GetProperty("metadata").Get("name") == "silo");

        Assert.Superset(
            new HashSet<string> { "25", "465", "587" },
            silo.Every("port").Select(it => it.ToString()).ToHashSet()
        );
    }

    [Fact]
    public void the_base_image_has_the_same_patch_version_as_the_aspnetcore_packages()
    {
        var patch = XDocument
            .Parse(new DeploymentFile("../Directory.Packages.props").Text)
            .Descendants()
            .Single(it => it.Attribute("Include")?.Value == "Microsoft.AspNetCore.OpenApi")
            .Attribute("Version")!
            .Value;

        Assert.Contains($"/aspnet:{patch}-", new DeploymentFile("../api/api.csproj").Text, StringComparison.Ordinal);
    }

    private static IEnumerable<string> Networks(JsonElement service) =>
        service.GetProperty("networks") is { ValueKind: JsonValueKind.Array } list
            ? list.EnumerateArray().Select(it => it.ToString())
            : service.GetProperty("networks").EnumerateObject().Select(it => it.Name);

    [GeneratedRegex(@"^[a-z/-]+:v?[0-9]+\.[0-9]+(\.[0-9]+)?(-[a-z]+)?$")]
    private static partial Regex ExactImage();
}
