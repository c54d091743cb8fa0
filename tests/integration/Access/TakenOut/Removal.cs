namespace NetworkBackend.Tests.Access.TakenOut;

/// <summary>One way of taking a marked text, photo or file out of a public item.</summary>
internal sealed record Removal(string Name, Func<Task> Run)
{
    public static Removal AtDesk(string what, Func<Task> run) => new($"{what} at the desk", run);

    public static Removal ByProgram(string what, Func<Task> run) => new($"{what} by a program", run);
}
