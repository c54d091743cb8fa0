using System.Collections.Frozen;
using System.Text.RegularExpressions;

namespace NetworkBackend.Silo.WordPress;

/// <summary>
/// Recognises texts that not everybody could read, although WordPress calls them public. Plugins for members mark whole
/// texts with a field, and parts with shortcodes and blocks. A doubtful text counts as restricted: left out, it can be
/// imported later, but published, it cannot be made unread.
/// </summary>
internal static partial class AccessRestrictions
{
    /// <summary>
    /// Plugins that keep outside the export which texts are for members, by the type or text of an item that only their
    /// sites have.
    /// </summary>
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
    public static string? FindRestrictionInText(string text)
    {
        var block = BlockPattern()
            .Matches(text)
            .FirstOrDefault(it =>
                RestrictingWordPattern().IsMatch(it.Groups["name"].Value)
                || BlockSettingPattern().Matches(it.Value).Any(IsGuard)
            );
        if (block is not null)
        {
            var key = BlockSettingPattern().Matches(block.Value).FirstOrDefault(IsGuard)?.Groups[1].Value;
            return $"not everybody may have seen its block {block.Groups["name"].Value}{(key is null ? "" : $" ({key})")}";
        }

        var ended = ShortcodePattern()
            .Matches(text)
            .Where(it => it.Groups["end"].Length > 0)
            .Select(it => it.Groups["name"].Value)
            .ToHashSet(StringComparer.OrdinalIgnoreCase);
        var name = ShortcodePattern()
            .Matches(text)
            .Select(it => it.Groups["name"].Value)
            .FirstOrDefault(shortcode =>
                ended.Contains(shortcode)
                    ? RestrictingWordPattern().IsMatch(shortcode) || !IsFormattingShortcode(shortcode)
                    : HidingShortcodeNamePattern().IsMatch(shortcode)
            );
        name ??= DisabledPartPattern().Match(text) is { Success: true } disabled ? disabled.Groups["name"].Value : null;
        return name is null ? null : $"not everybody may have seen what is in [{name}]";

        static bool IsGuard(Match key) => RestrictingWordPattern().IsMatch(key.Groups[1].Value);
    }

    /// <summary>
    /// The name of a field with which a plugin restricts a text, a file or a category; null if none does.
    /// </summary>
    public static string? FindRestrictingField(IEnumerable<(string Key, string Value)> fields) =>
        fields.Where(it => IsRestrictingField(it.Key, it.Value)).Select(it => it.Key).FirstOrDefault();

    /// <summary>
    /// The plugin that kept elsewhere who may read the texts of a site; null if there is no sign of one.
    /// </summary>
    public static string? FindRestrictionPlugin(IEnumerable<WordPressItem> site) =>
        (
            from item in site
            where item.Status == "publish"
            from known in plugins
            where item.Type == known.Sign || item.Content.Contains(known.Sign, StringComparison.OrdinalIgnoreCase)
            select known.Plugin
        ).FirstOrDefault();

    private static bool IsRestrictingField(string key, string value) =>
        key switch
        {
            "_elementor_data" => ElementorConditionPattern().IsMatch(value),
            "_wp_page_template" => RestrictingWordPattern().IsMatch(value),
            _ when !MembershipFieldPattern().IsMatch(key) => false,
            _ => key.StartsWith("arm_", StringComparison.Ordinal) || !PublicValuePattern().IsMatch(value),
        };

    private static bool IsFormattingShortcode(string name) =>
        PageBuilderPrefixPattern().IsMatch(name)
        || NameSeparatorPattern().Split(name).All(it => it.Length == 0 || looks.Contains(it));

    [GeneratedRegex(@"<!--\s*wp:(?<name>[a-z0-9/_-]+).*?-->", RegexOptions.IgnoreCase | RegexOptions.Singleline)]
    private static partial Regex BlockPattern();

    /// <summary>The name of a setting in a block.</summary>
    [GeneratedRegex(
        """
            "([^"\\]+)"\s*:
            """,
        RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex BlockSettingPattern();

    /// <summary>Also with values that WordPress would not accept, such as typographic quotation marks.</summary>
    [GeneratedRegex(@"\[(?<end>/?)(?<name>\p{L}[\w-]*)(?=[\s\]/=])")]
    private static partial Regex ShortcodePattern();

    /// <summary>Words in the names of shortcodes, blocks and their settings that decide who sees a text.</summary>
    [GeneratedRegex(
        @"privat|restrict|protect|premium[-_]?content|paywall|passw|passster|(?<!team[-_]?)member|medlem|(?<!\p{L})access(?!ib)|visib|hid(?:e|den)|skjul|logged|(?<!\p{L})roles?(?!\p{L})|condition|capabilit|permission|subscriber|audience|who_access",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex RestrictingWordPattern();

    /// <summary>Names of shortcodes that hide what follows, without an end.</summary>
    [GeneratedRegex("privat|restrict|protect|paywall|passw|passster|members?[-_]?only", RegexOptions.IgnoreCase)]
    private static partial Regex HidingShortcodeNamePattern();

    /// <summary>A part that somebody switched off in a page builder, or showed to some only.</summary>
    [GeneratedRegex(
        """
            \[(?<name>[\w-]+)\b[^\[\]]*\s(?:disabled="on"|disabled_on="on\|on\|on"|disable_element="yes"|status="(?:draft|private)"
            |display_conditions="[^"]|render_logics="(?!"|W10="))
            """,
        RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex DisabledPartPattern();

    [GeneratedRegex("^(?:vc|et_pb|fusion|av|su|wpb|tm_pb|cs|x|mk|nectar|qode|themify)_", RegexOptions.IgnoreCase)]
    private static partial Regex PageBuilderPrefixPattern();

    [GeneratedRegex("[0-9_-]+")]
    private static partial Regex NameSeparatorPattern();

    /// <summary>
    /// The fields of Members, Ultimate Member, Restrict Content Pro, Groups, WP-Members, Ultimate Membership Pro,
    /// ARMember, Paid Member Subscriptions, Profile Builder, Passster, Jetpack and others.
    /// </summary>
    [GeneratedRegex(
        @"restrict|protect|paywall|passster|membership|members?[-_](?:access|only|level)|(?:^|[-_])access(?:$|[-_])|_um_|^rcp?_?(?:user|access|subscription)|groups-read|_wpmem_block|^ihc_mb|^_is_paid$|^arm_access|^_?(?:ppwp?|pda)_|private",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex MembershipFieldPattern();

    /// <summary>The values of such fields in texts for everybody. Ultimate Member has one in every text.</summary>
    [GeneratedRegex(
        """
            ^(?:|0|no|off|false|none|all|default|public|everyone|everybody|a:0:\{\}|b:0;|\[\]
            |(?!.*"_um_custom_access_settings";(?:b:1|i:1|s:1:"1")).*"_um_accessible".*)$
            """,
        RegexOptions.IgnoreCase | RegexOptions.IgnorePatternWhitespace | RegexOptions.Singleline
    )]
    private static partial Regex PublicValuePattern();

    /// <summary>A part that Elementor shows on some conditions, or on no device.</summary>
    [GeneratedRegex(
        """
            "[^"\\]*(?:condition|visibility|restrict|protect|logged)[^"\\]*"\s*:\s*(?:"(?!"|no"|none")|true|\[[^\]]|\{)
            |(?:"hide_(?:desktop|tablet|mobile)"\s*:\s*"hidden[^"]*"[^{}]*?){3}
            """,
        RegexOptions.IgnoreCase | RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex ElementorConditionPattern();
}
