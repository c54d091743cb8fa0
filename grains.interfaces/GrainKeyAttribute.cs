namespace NetworkBackend;

/// <summary>A grain whose key is an id. <c>generators/</c> writes its accessor, e.g. <c>grains.Page(id)</c>.</summary>
/// <param name="prefix">The letter before the colon; see <see cref="GrainAccess"/>.</param>
/// <typeparam name="TId">The type of the id.</typeparam>
[AttributeUsage(AttributeTargets.Interface)]
internal sealed class GrainKeyAttribute<TId>(char prefix) : Attribute
{
    public char KeyPrefix => prefix;
}

/// <summary>
/// A grain that exists once, or whose key does not matter. <c>generators/</c> writes its accessor, e.g.
/// <c>grains.PageQueries</c>.
/// </summary>
/// <param name="prefix">The letter before the colon: <c>c</c> for one that exists once, <c>q</c> for queries.</param>
/// <param name="name">The rest of the key.</param>
[AttributeUsage(AttributeTargets.Interface)]
internal sealed class GrainKeyAttribute(char prefix, string name) : Attribute
{
    public char KeyPrefix => prefix;

    public string FixedKeyName => name;
}
