namespace NetworkBackend.Api.Http.Writes;

/// <summary>
/// On a merge patch: a field that other requests set, and that the patch cannot change. It may be sent back unchanged.
/// </summary>
/// <param name="name">Its name in JSON.</param>
/// <param name="advice">What to do instead, as an imperative without a full stop.</param>
[AttributeUsage(AttributeTargets.Class, AllowMultiple = true)]
internal sealed class FixedFieldAttribute(string name, string advice) : Attribute
{
    public string Name => name;

    public string Advice => advice;
}
