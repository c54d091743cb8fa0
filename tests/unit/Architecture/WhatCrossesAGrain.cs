using NetworkBackend.Persons;
using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Architecture;

public class WhatCrossesAGrain
{
    private static readonly IReadOnlyList<Type> interfaces = [.. Contracts.Interfaces(typeof(GrainAccess).Assembly)];

    [Fact]
    public void every_grain_contract_type_is_an_immutable_record_with_an_alias() =>
        Assert.Empty(
            Contracts
                .Crossing(interfaces)
                .SelectMany(type => Contracts.ProblemsOfRecord(type).Select(it => $"{type.Name} {it}"))
        );

    /// <summary>
    /// Orleans prints messages into logs and exceptions. Where this fails, the record has to be partial: the generator
    /// in generators/ then gives it its ToString.
    /// </summary>
    [Fact]
    public void no_grain_contract_prints_all_its_values_in_to_string() =>
        Assert.Empty(
            Contracts
                .Crossing(interfaces)
                .Where(Contracts.PrintsAll)
                .Select(it => $"{it.Name} prints every value in it: make it partial")
        );

    [Fact]
    public void person_details_print_only_their_type_name()
    {
        Assert.True(Contracts.PrintsAll(typeof(Printed)));
        Assert.Equal("PersonDetails", new PersonDetails("Kari Nordmann", "kari@example.org").ToString());
    }

    [Fact]
    public void every_grain_interface_follows_the_alias_and_signature_conventions() =>
        Assert.Empty(
            interfaces.SelectMany(type => Contracts.ProblemsOfInterface(type).Select(it => $"{type.Name}: {it}"))
        );

    [Fact]
    public void every_serialisation_alias_is_unique() =>
        Assert.Empty(
            Contracts.Twice(
                new[] { typeof(GrainAccess).Assembly, typeof(IAggregateDefinition<,>).Assembly }
                    .SelectMany(it => it.GetTypes())
                    .Select(Contracts.AliasOf)
                    .OfType<string>()
            )
        );

    private sealed record Printed(string Text);

    [Fact]
    public void the_check_finds_the_grain_interfaces_and_their_contract_types()
    {
        Assert.Contains(typeof(IUpdateGrain), interfaces);
        Assert.Contains(typeof(UpdateContent), Contracts.Crossing(interfaces));
        Assert.True(interfaces.Count > 10 && Contracts.Crossing(interfaces).Count > 30);
    }
}
