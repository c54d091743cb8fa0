namespace NetworkBackend.Formats.FeedParsing.Reading;

/// <summary>The flaws that feeds can have. The codes are public.</summary>
internal static class FlawCodes
{
    public const string Empty = "feed.empty";

    /// <summary>The document is neither a feed nor an HTML page.</summary>
    public const string NotAFeed = "feed.not_a_feed";

    /// <summary>The document is an HTML page. The feeds that it links to are listed.</summary>
    public const string IsAPage = "feed.is_a_page";

    /// <summary>The bytes do not fit the declared character set, so nothing was read.</summary>
    public const string WrongEncoding = "feed.encoding_wrong";

    /// <summary>Characters that are not allowed in documents were removed.</summary>
    public const string ForbiddenCharacters = "feed.forbidden_characters";

    /// <summary>Character names of HTML were resolved as in HTML.</summary>
    public const string HtmlNames = "feed.html_names";

    /// <summary>An ampersand without a valid name was kept as text.</summary>
    public const string StrayAmpersand = "feed.stray_ampersand";

    /// <summary>A less-than sign that begins no tag was kept as text.</summary>
    public const string StrayBracket = "feed.stray_bracket";

    /// <summary>Text before the beginning of the feed was ignored.</summary>
    public const string TextBefore = "feed.text_before";

    /// <summary>A document type declaration was ignored.</summary>
    public const string Doctype = "feed.doctype_ignored";

    /// <summary>An element has no end tag, or one in the wrong place. It was closed where it must end.</summary>
    public const string Unclosed = "feed.unclosed";

    /// <summary>The document is incomplete. The existing part was read.</summary>
    public const string CutOff = "feed.cut_off";

    /// <summary>A namespace prefix is not declared. Its usual meaning was used.</summary>
    public const string UndeclaredPrefix = "feed.prefix_undeclared";

    /// <summary>Elements are nested too deeply. The inner ones were read as text.</summary>
    public const string TooDeep = "feed.too_deep";

    /// <summary>There are too many elements. The rest was ignored.</summary>
    public const string TooManyElements = "feed.too_many_elements";

    /// <summary>An element has too many attributes. The rest was ignored.</summary>
    public const string TooManyAttributes = "feed.too_many_attributes";

    /// <summary>There are too many items. The rest was ignored.</summary>
    public const string TooManyItems = "feed.too_many_items";

    /// <summary>A text is too long, and was shortened.</summary>
    public const string TooLong = "item.too_long";

    /// <summary>The JSON is invalid, so nothing was read.</summary>
    public const string NotQuiteJson = "feed.not_quite_json";

    /// <summary>A URL is not http or https, and was removed.</summary>
    public const string AddressRefused = "item.address_refused";

    /// <summary>A date cannot be parsed. The item has none.</summary>
    public const string DateUnreadable = "item.date_unreadable";

    /// <summary>A date is in the future. The item has none.</summary>
    public const string DateInTheFuture = "item.date_in_the_future";

    /// <summary>A date is implausibly old. The item has none.</summary>
    public const string DateTooOld = "item.date_too_old";

    /// <summary>
    /// Several items have the same date, to the second, which is when a program wrote them. The items have none.
    /// </summary>
    public const string DateShared = "item.date_shared";
}
