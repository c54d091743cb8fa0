namespace NetworkBackend.Bench.Sweeping;

/// <summary>What a filled server has. A copy of its data has the same ids and keys.</summary>
internal sealed record Examples
{
    /// <summary>The id of the leader's usual and large items, by the name that the report shows.</summary>
    public Dictionary<string, string> Items { get; init; } = [];

    /// <summary>The id of each centre's leader.</summary>
    public Dictionary<string, string> Leaders { get; init; } = [];

    /// <summary>The key of each centre's leader.</summary>
    public Dictionary<string, string> Keys { get; init; } = [];

    /// <summary>The ids of the running offerings, whose weekday follows from their index.</summary>
    public string[] Offerings { get; set; } = [];

    public string this[string name] => Items[name];
}
