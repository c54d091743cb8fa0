namespace NetworkBackend.Web.Desk.Layout;

/// <summary>
/// The addresses of a desk. Each concept adds its own as extension members, in the class <c>…Paths</c> of its folder.
/// </summary>
/// <param name="HomePath">The path of the start page, with which the others begin.</param>
internal readonly record struct DeskLinks(string HomePath)
{
    public const string SignIn = "/logg-inn";

    /// <summary>The choice between organisations, for people with several.</summary>
    public const string Choice = "/desk";

    /// <summary>The operators' page.</summary>
    public const string Operation = "/drift";

    /// <summary>Stands in a path in place of the id of something that is not saved yet.</summary>
    public const string New = "ny";

    /// <summary>Follows the path of a page, for the form that confirms that its content is still right.</summary>
    public const string Confirm = "stemmer";

    /// <summary>The addresses as route patterns, with a placeholder for the organisation.</summary>
    public static DeskLinks Routes { get; } = new($"{Choice}/{{{DeskPage.OrganisationValue}}}");

    /// <summary>The addresses of the pages that operators also have for the whole installation.</summary>
    public static DeskLinks ForOperator { get; } = new(Operation);

    /// <summary>The addresses without the path of the start page.</summary>
    public static DeskLinks RelativeToHome { get; } = new("");

    public static DeskLinks Of(OrganisationId organisation) => new($"{Choice}/{organisation}");
}
