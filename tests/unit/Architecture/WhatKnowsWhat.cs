using System.Reflection;
using NetworkBackend.Api.Start.Options;
using NetworkBackend.Formats.Diff;
using NetworkBackend.Silo.Hosting;

namespace NetworkBackend.Tests.Architecture;

public class WhatKnowsWhat
{
    private const string Silo = "NetworkBackend.Silo";
    private const string Api = "NetworkBackend.Api";
    private const string Grains = "NetworkBackend.Grains";

    private static readonly Assembly api = typeof(StartOptions).Assembly;
    private static readonly Assembly grains = typeof(IAggregateDefinition<,>).Assembly;
    private static readonly Assembly contracts = typeof(GrainAccess).Assembly;
    private static readonly Assembly silo = typeof(NetworkSilo).Assembly;
    private static readonly Assembly site = typeof(NetworkBackend.Web.Site).Assembly;

    private static readonly string[] callers =
    [
        "NetworkBackend.Keys",
        "NetworkBackend.Members",
        "NetworkBackend.Persons",
    ];
    private static readonly string?[] design = ["NetworkBackend.Web.Layout", "NetworkBackend.Web.Words"];

    [Fact, Trait("Size", "rest")]
    public void only_the_gateways_composition_root_uses_the_silo_assembly() =>
        Assert.DoesNotContain(api.GetTypes(), it => !IsComposition(it) && Mentions.Assemblies(it).Contains(Silo));

    [Fact]
    public void the_gateway_does_not_reference_the_grains_assembly() => Assert.DoesNotContain(Grains, References(api));

    [Fact]
    public void the_site_does_not_reference_grains_silo_or_gateway() =>
        Assert.Empty(References(site).Intersect([Grains, Silo, Api]));

    [Fact]
    public void grains_do_not_reference_silo_gateway_or_aspnetcore() =>
        Assert.DoesNotContain(References(grains), it =>
            it is Silo or Api || it.StartsWith("Microsoft.AspNetCore", StringComparison.Ordinal)
        );

    [Fact]
    public void contracts_do_not_reference_grains_silo_or_gateway() =>
        Assert.Empty(References(contracts).Intersect([Silo, Api, Grains]));

    [Fact]
    public void the_list_import_library_references_only_the_contracts() =>
        Assert.Equal(
            [contracts.GetName().Name],
            References(typeof(NetworkBackend.Lists.Rows.ImportedRow).Assembly)
                .Where(it => it.StartsWith("NetworkBackend", StringComparison.Ordinal))
        );

    [Fact]
    public void the_places_library_references_only_the_contracts() =>
        Assert.Equal(
            [contracts.GetName().Name],
            References(typeof(NetworkBackend.Places.Place).Assembly)
                .Where(it => it.StartsWith("NetworkBackend", StringComparison.Ordinal))
        );

    [Theory]
    [InlineData(typeof(Difference))]
    [InlineData(typeof(NetworkBackend.Html.HtmlSanitizer))]
    [InlineData(typeof(NetworkBackend.Lists.Rows.ImportedRow))]
    [InlineData(typeof(NetworkBackend.Places.Place))]
    [Trait("Size", "rest")]
    public void a_library_calls_no_grain_database_or_network(Type member)
    {
        string[] forbidden =
        [
            Grains,
            Silo,
            Api,
            "Npgsql",
            "Microsoft.Data.Sqlite",
            "System.Net.Http",
            "System.Net.Sockets",
            "System.Net.NameResolution",
        ];
        var mentioned = member.Assembly.GetTypes().SelectMany(Mentions.Of);

        Assert.Empty(References(member.Assembly).Intersect(forbidden));
        Assert.DoesNotContain(mentioned, it => it == typeof(IGrainFactory) || it.IsAssignableTo(typeof(IAddressable)));
    }

    [Fact]
    public void the_silo_does_not_reference_the_gateway() => Assert.DoesNotContain(Api, References(silo));

    /// <summary>Every other namespace of the grains is a concept.</summary>
    [Fact]
    public void shared_services_use_no_type_of_a_concept()
    {
        Assert.Contains(grains.GetTypes(), IsShared);
        Assert.Contains(grains.GetTypes(), IsOfConcept);
        Assert.Empty(
            from service in grains.GetTypes()
            where IsShared(service)
            from type in Mentions.Of(service)
            where IsOfConcept(type)
            select $"{service} mentions {type}"
        );
    }

    /// <summary>
    /// Requests are authenticated and authorised there, so it knows callers: people, their organisations and their
    /// keys. Errors are also pages in the site's design.
    /// </summary>
    [Fact]
    public void the_gateways_general_http_code_uses_no_type_of_a_concept()
    {
        var concepts = grains.GetTypes().Where(IsOfConcept).Select(it => it.Namespace).Except(callers).ToHashSet();
        Assert.Contains("NetworkBackend.Updates", concepts);
        Assert.Empty(
            from general in api.GetTypes()
            where IsIn(general, "NetworkBackend.Api.Http")
            from type in Mentions.Of(general)
            where
                (
                    type.Assembly == api
                    && type.Namespace != Api
                    && IsIn(type, Api)
                    && !IsIn(type, "NetworkBackend.Api.Http")
                )
                || (type.Assembly == contracts && concepts.Contains(type.Namespace))
                || (type.Assembly == site && !design.Contains(type.Namespace))
            select $"{general} mentions {type}"
        );
    }

    /// <summary>The look-out itself: it sees what stands in a signature and what only stands in a body.</summary>
    [Fact]
    public void the_dependency_check_detects_uses_in_signatures_and_method_bodies()
    {
        Assert.Contains(Silo, Mentions.Assemblies(typeof(InASignature)));
        Assert.Contains(Silo, Mentions.Assemblies(typeof(InABody)));
        Assert.DoesNotContain(Silo, Mentions.Assemblies(typeof(Nowhere)));
        Assert.Contains(api.GetTypes(), it => IsComposition(it) && Mentions.Assemblies(it).Contains(Silo));
        Assert.Contains(Grains, References(silo));
    }

    private static bool IsComposition(Type type) =>
        type.Namespace is null || type.Namespace.StartsWith($"{Api}.Start", StringComparison.Ordinal);

    private static bool IsShared(Type type) => type.Assembly == grains && IsIn(type, "NetworkBackend.Shared");

    private static bool IsOfConcept(Type type) =>
        type.Assembly == grains
        && type.Namespace != "NetworkBackend"
        && IsIn(type, "NetworkBackend")
        && !IsShared(type);

    private static bool IsIn(Type type, string place) =>
        $"{type.Namespace}.".StartsWith($"{place}.", StringComparison.Ordinal);

    private static IEnumerable<string> References(Assembly assembly) =>
        assembly.GetReferencedAssemblies().Select(it => it.Name!);

    private sealed class InASignature
    {
        public static SiloSettings? Of(SiloSettings? settings) => settings;
    }

    private sealed class InABody
    {
        public static string Name() => new SiloSettings { DataFolder = "" }.DatabaseDescription;
    }

    private sealed class Nowhere
    {
        public static string Name() => GrainAccess.Key('x', "y");
    }
}
