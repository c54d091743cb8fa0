namespace NetworkBackend.Silo.Storage.Appending;

/// <summary>What a statement expects of the database. If it is not met, its item fails.</summary>
internal enum Expectation
{
    Nothing,
    AssumedBasis,
    NewCommand,
    CurrentVersion,
    Rule,
}

/// <summary>One statement of a batch.</summary>
/// <param name="ItemIndex">The index of its item; null if it belongs to several.</param>
/// <param name="Expectation">What it means if the statement affects too few rows.</param>
/// <param name="ExpectedRows">The number of rows that it must affect.</param>
internal sealed record BatchStatement(
    int? ItemIndex,
    Expectation Expectation,
    Statement Statement,
    int ExpectedRows = 1
)
{
    /// <summary>A row of the read model or of personal data that belongs to an event.</summary>
    public static BatchStatement ForEventRow(int work, Statement statement, long position) =>
        new(
            work,
            statement.ConstraintName is null ? Expectation.Nothing : Expectation.Rule,
            statement.WithEventPosition(position)
        );
}
