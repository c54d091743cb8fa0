using NetworkBackend.Persons;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Architecture;

public class WhatCrossesAGrain
{
    private static readonly IReadOnlyList<Type> interfaces = [.. Contracts.Interfaces(typeof(GrainAccess).Assembly)];

    [Fact]
    public void is_an_immutable_record_with_an_alias() =>
        Assert.Empty(
            Contracts
                .Crossing(interfaces)
                .SelectMany(type => Contracts.ProblemsOfRecord(type).Select(it => $"{type.Name} {it}"))
        );

    /// <summary>
    /// Orleans prints messages into logs and exceptions. Where this fails, the record has to be partial: the generator in generators/ then gives it its
    /// ToString.
    /// </summary>
    [Fact]
    public void does_not_print_what_is_in_it() =>
        Assert.Empty(
            Contracts
                .Crossing(interfaces)
                .Where(Contracts.PrintsAll)
                .Select(it => $"{it.Name} prints every value in it: make it partial")
        );

    [Fact]
    public void prints_neither_names_nor_texts()
    {
        Assert.True(Contracts.PrintsAll(typeof(Printed)));
        Assert.Equal("PersonDetails", new PersonDetails("Kari Nordmann", "kari@example.org").ToString());
    }

    [Fact]
    public void is_asked_for_in_one_way() =>
        Assert.Empty(
            interfaces.SelectMany(type => Contracts.ProblemsOfInterface(type).Select(it => $"{type.Name}: {it}"))
        );

    [Fact]
    public void has_an_alias_that_nothing_else_has() =>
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
    public void is_found_at_all()
    {
        Assert.Contains(typeof(IUpdateGrain), interfaces);
        Assert.Contains(typeof(UpdateContent), Contracts.Crossing(interfaces));
        Assert.True(interfaces.Count > 10 && Contracts.Crossing(interfaces).Count > 30);
    }
}
