using NetworkBackend.Shared.Audit;

namespace NetworkBackend.Shared.Journals;

/// <summary>What queries across concepts need to know of each, without its types.</summary>
internal interface IConcept
{
    /// <summary>The type of resource, which is the first part of its stream names.</summary>
    string ResourceType { get; }

    /// <summary>The name of a resource's stream.</summary>
    string StreamOf(string id);

    /// <inheritdoc cref="IAggregateDefinition{TState, TEvent}.EditEventTypes"/>
    ImmutableArray<string> EventTypesOfEdits { get; }

    /// <summary>
    /// Describes an event in a sentence for the audit log, and returns its content as JSON; null for an event of a
    /// newer version.
    /// </summary>
    (string Sentence, string Data)? DescribeEvent(string id, RecordedEvent recorded);
}

internal sealed class Concept<TState, TEvent>(IAggregateDefinition<TState, TEvent> definition) : IConcept
    where TEvent : class
{
    public string ResourceType => definition.GrainTypeName;

    public string StreamOf(string id) => $"{definition.GrainTypeName}/{GrainAccess.Key(definition.KeyPrefix, id)}";

    public ImmutableArray<string> EventTypesOfEdits => definition.EditEventTypes;

    public (string Sentence, string Data)? DescribeEvent(string id, RecordedEvent recorded)
    {
        if (!EventJson<TEvent>.Knows(recorded.Type))
        {
            return null;
        }

        var change = EventJson<TEvent>.Read(recorded.Type, recorded.Payload);
        return (
            $"{AuditActorText.Describe(recorded)} {definition.AuditSentence(id, change)}.",
            EventJson<TEvent>.Write(definition.WithoutSensitiveFields(change))
        );
    }
}
