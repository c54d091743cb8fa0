using System.Collections.Frozen;
using System.Text.RegularExpressions;

namespace NetworkBackend.Silo.WordPress;

/// <summary>
/// Recognises texts that not everybody could read, although WordPress calls them public. Plugins for members mark whole texts with a field, and parts with
/// shortcodes and blocks. A doubtful text counts as restricted: left out, it can be imported later, but published, it cannot be made unread.
/// </summary>
internal static partial class Restriction
{
    /// <summary>Plugins that keep outside the export which texts are for members, by the type or text of an item that only their sites have.</summary>
    private static readonly (string Sign, string Plugin)[] plugins =
    [
        ("memberpressrule", "MemberPress"),
        ("[mepr-", "MemberPress"),
        ("wc_membership_plan", "WooCommerce Memberships"),
        ("cc_restriction", "Content Control"),
        ("[pmpro_", "Paid Memberships Pro"),
        ("<!-- wp:pmpro/", "Paid Memberships Pro"),
        ("[swpm_", "Simple Membership"),
        ("[wlm_", "WishList Member"),
        ("[s2Member-", "s2Member"),
    ];

    // csharpier-ignore
    /// <summary>The words in the names of shortcodes that change only how the text within them looks.</summary>
    private static readonly FrozenSet<string> looks = FrozenSet.Create(
        StringComparer.OrdinalIgnoreCase,
        "accordion", "accordions", "alert", "align", "audio", "block", "blockquote", "bold", "border", "box", "boxed", "br", "btn", "button", "buttons",
        "caption", "card", "center", "clear", "col", "color", "colored", "column", "columns", "container", "content", "divider", "dropcap", "embed",
        "embedyt", "fifth", "fifths", "font", "four", "fourth", "full", "gallery", "grid", "group", "half", "heading", "highlight", "icon", "image", "info",
        "inner", "item", "items", "last", "lead", "left", "list", "map", "one", "panel", "person", "playlist", "pullquote", "quote", "right", "row",
        "section", "sixth", "slide", "slider", "small", "soundcloud", "spacer", "span", "spoiler", "style", "tab", "table", "tabs", "team", "testimonial",
        "text", "third", "thirds", "three", "title", "toggle", "toggles", "two", "video", "vimeo", "warning", "width", "wp", "wrap", "wrapper", "youtube");

    /// <summary>Why not everybody may have seen the whole text; null without a sign of that.</summary>
    /// <param name="text">The stored text, with its reusable blocks.</param>
    public static string? In(string text)
    {
        var block = Block()
            .Matches(text)
            .FirstOrDefault(it => Guard().IsMatch(it.Groups["name"].Value) || Key().Matches(it.Value).Any(IsGuard));
        if (block is not null)
        {
            var key = Key().Matches(block.Value).FirstOrDefault(IsGuard)?.Groups[1].Value;
            return $"not everybody may have seen its block {block.Groups["name"].Value}{(key is null ? "" : $" ({key})")}";
        }

        var ended = Shortcode()
            .Matches(text)
            .Where(it => it.Groups["end"].Length > 0)
            .Select(it => it.Groups["name"].Value)
            .ToHashSet(StringComparer.OrdinalIgnoreCase);
        var name = Shortcode()
            .Matches(text)
            .Select(it => it.Groups["name"].Value)
            .FirstOrDefault(shortcode =>
                ended.Contains(shortcode)
                    ? Guard().IsMatch(shortcode) || !IsFormatting(shortcode)
                    : FromHere().IsMatch(shortcode)
            );
        name ??= Disabled().Match(text) is { Success: true } disabled ? disabled.Groups["name"].Value : null;
        return name is null ? null : $"not everybody may have seen what is in [{name}]";

        static bool IsGuard(Match key) => Guard().IsMatch(key.Groups[1].Value);
    }

    /// <summary>The name of a field with which a plugin restricts a text, a file or a category; null if none does.</summary>
    public static string? Field(IEnumerable<(string Key, string Value)> fields) =>
        fields.Where(it => IsRestricting(it.Key, it.Value)).Select(it => it.Key).FirstOrDefault();

    /// <summary>The plugin that kept elsewhere who may read the texts of a site; null if there is no sign of one.</summary>
    public static string? PluginOf(IEnumerable<WordPressItem> site) =>
        (
            from item in site
            where item.Status == "publish"
            from known in plugins
            where item.Type == known.Sign || item.Content.Contains(known.Sign, StringComparison.OrdinalIgnoreCase)
            select known.Plugin
        ).FirstOrDefault();

    private static bool IsRestricting(string key, string value) =>
        key switch
        {
            "_elementor_data" => Condition().IsMatch(value),
            "_wp_page_template" => Guard().IsMatch(value),
            _ when !MemberField().IsMatch(key) => false,
            _ => key.StartsWith("arm_", StringComparison.Ordinal) || !ForAll().IsMatch(value),
        };

    private static bool IsFormatting(string name) =>
        Builder().IsMatch(name) || Separator().Split(name).All(it => it.Length == 0 || looks.Contains(it));

    [GeneratedRegex(@"<!--\s*wp:(?<name>[a-z0-9/_-]+).*?-->", RegexOptions.IgnoreCase | RegexOptions.Singleline)]
    private static partial Regex Block();

    /// <summary>The name of a setting in a block.</summary>
    [GeneratedRegex(
        """
            "([^"\\]+)"\s*:
            """,
        RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex Key();

    /// <summary>Also with values that WordPress would not accept, such as typographic quotation marks.</summary>
    [GeneratedRegex(@"\[(?<end>/?)(?<name>\p{L}[\w-]*)(?=[\s\]/=])")]
    private static partial Regex Shortcode();

    /// <summary>Words in the names of shortcodes, blocks and their settings that decide who sees a text.</summary>
    [GeneratedRegex(
        @"privat|restrict|protect|premium[-_]?content|paywall|passw|passster|(?<!team[-_]?)member|medlem|(?<!\p{L})access(?!ib)|visib|hid(?:e|den)|skjul|logged|(?<!\p{L})roles?(?!\p{L})|condition|capabilit|permission|subscriber|audience|who_access",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex Guard();

    /// <summary>Names of shortcodes that hide what follows, without an end.</summary>
    [GeneratedRegex("privat|restrict|protect|paywall|passw|passster|members?[-_]?only", RegexOptions.IgnoreCase)]
    private static partial Regex FromHere();

    /// <summary>A part that somebody switched off in a page builder, or showed to some only.</summary>
    [GeneratedRegex(
        """
            \[(?<name>[\w-]+)\b[^\[\]]*\s(?:disabled="on"|disabled_on="on\|on\|on"|disable_element="yes"|status="(?:draft|private)"
            |display_conditions="[^"]|render_logics="(?!"|W10="))
            """,
        RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex Disabled();

    [GeneratedRegex("^(?:vc|et_pb|fusion|av|su|wpb|tm_pb|cs|x|mk|nectar|qode|themify)_", RegexOptions.IgnoreCase)]
    private static partial Regex Builder();

    [GeneratedRegex("[0-9_-]+")]
    private static partial Regex Separator();

    /// <summary>
    /// The fields of Members, Ultimate Member, Restrict Content Pro, Groups, WP-Members, Ultimate Membership Pro, ARMember, Paid Member Subscriptions, Profile
    /// Builder, Passster, Jetpack and others.
    /// </summary>
    [GeneratedRegex(
        @"restrict|protect|paywall|passster|membership|members?[-_](?:access|only|level)|(?:^|[-_])access(?:$|[-_])|_um_|^rcp?_?(?:user|access|subscription)|groups-read|_wpmem_block|^ihc_mb|^_is_paid$|^arm_access|^_?(?:ppwp?|pda)_|private",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex MemberField();

    /// <summary>The values of such fields in texts for everybody. Ultimate Member has one in every text.</summary>
    [GeneratedRegex(
        """
            ^(?:|0|no|off|false|none|all|default|public|everyone|everybody|a:0:\{\}|b:0;|\[\]
            |(?!.*"_um_custom_access_settings";(?:b:1|i:1|s:1:"1")).*"_um_accessible".*)$
            """,
        RegexOptions.IgnoreCase | RegexOptions.IgnorePatternWhitespace | RegexOptions.Singleline
    )]
    private static partial Regex ForAll();

    /// <summary>A part that Elementor shows on some conditions, or on no device.</summary>
    [GeneratedRegex(
        """
            "[^"\\]*(?:condition|visibility|restrict|protect|logged)[^"\\]*"\s*:\s*(?:"(?!"|no"|none")|true|\[[^\]]|\{)
            |(?:"hide_(?:desktop|tablet|mobile)"\s*:\s*"hidden[^"]*"[^{}]*?){3}
            """,
        RegexOptions.IgnoreCase | RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex Condition();
}
