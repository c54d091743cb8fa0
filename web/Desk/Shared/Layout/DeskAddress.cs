namespace NetworkBackend.Web.Desk.Layout;

/// <summary>
/// An address with others below it, which a derived record declares. As a string, it is its own path.
/// </summary>
/// <remarks>
/// A derived record's <c>Route</c> has placeholders in place of ids, for the tables of routes.
/// A parameter of type <c>object</c> takes a number or such a placeholder.
/// </remarks>
public abstract record DeskAddress(string Path)
{
    public static implicit operator string(DeskAddress address) => address.Path;

    public sealed override string ToString() => Path;
}
