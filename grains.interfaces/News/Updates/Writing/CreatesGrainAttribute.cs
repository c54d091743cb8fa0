namespace NetworkBackend.Updates;

/// <summary>
/// Marks a command that is nearly always sent to a new id. The grain does not read its stream first, which would cost a
/// round trip to the database for nothing.
/// </summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class CreatesGrainAttribute : Attribute;
