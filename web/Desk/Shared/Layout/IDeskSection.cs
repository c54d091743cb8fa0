namespace NetworkBackend.Web.Desk.Layout;

/// <summary>Pages and forms of the desk that belong together. Found by type.</summary>
internal interface IDeskSection : ISingleton
{
    /// <summary>Read once, at the start.</summary>
    ImmutableArray<DeskPage> Pages { get; }
}
