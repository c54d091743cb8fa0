using NetworkBackend.Silo.WordPress;
using NetworkBackend.Tests.Site;

namespace NetworkBackend.Tests.WordPress;

/// <summary>What not everybody could read on the old site is never published here.</summary>
public sealed class KeepingTextsForMembers : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("export-").FullName;
    private readonly WordPressFile _site = new("gammel.example");

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData("[private role=\"administrator\"]A[/private]", "[private]")]
    [InlineData("[members_only]\nA\n[/members_only]", "[members_only]")]
    [InlineData("[membership level=“1”]A[/membership]", "[membership]")]
    [InlineData("[restrict editor]A[/restrict]", "[restrict]")]
    [InlineData("[um_loggedin]A[/um_loggedin][um_loggedout]Logg inn[/um_loggedout]", "[um_loggedin]")]
    [InlineData("[access capability=\"x\"]A[/access]", "[access]")]
    [InlineData("[visibility for=\"members\"]A[/visibility]", "[visibility]")]
    [InlineData("[ihc-hide-content]A[/ihc-hide-content]", "[ihc-hide-content]")]
    [InlineData("[passster password=\"x\"]A[/passster]", "[passster]")]
    [InlineData("[s2If x()]A[/s2If]", "[s2If]")]
    [InlineData("[styret]A[/styret]", "[styret]")]
    [InlineData("[su_members]A[/su_members]", "[su_members]")]
    [InlineData("Åpent. [members-only] A", "[members-only]")]
    [InlineData("[vc_row disable_element=\"yes\"][vc_column]A[/vc_column][/vc_row]", "[vc_row]")]
    [InlineData("[et_pb_text _builder_version=\"4\" disabled=\"on\"]A[/et_pb_text]", "[et_pb_text]")]
    [InlineData(
        "<!-- wp:paragraph {\"metadata\":{\"blockVisibility\":false}} -->\n<p>A</p>\n<!-- /wp:paragraph -->",
        "paragraph (blockVisibility)"
    )]
    [InlineData("<!-- wp:group {\"um_is_restrict\":true} --><p>A</p><!-- /wp:group -->", "group (um_is_restrict)")]
    [InlineData("<!-- wp:pmpro/membership --><p>A</p><!-- /wp:pmpro/membership -->", "pmpro/membership")]
    [InlineData("<p>Åpent.</p><!-- wp:jetpack/paywall /--><p>A</p>", "jetpack/paywall")]
    [InlineData("<p>Åpent.</p><!-- wp:block {\"ref\":7} /-->", "[private]")]
    [InlineData("<p>Åpent.</p><!-- wp:block {\"ref\":7,\"isHidden\":true} /-->", "block (isHidden)")]
    public void a_members_only_part_of_a_text_is_detected(string stored, string sign) =>
        Assert.EndsWith(
            sign,
            WordPressText.Render(stored, _ => "[private]A[/private]").RestrictionReason,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("Vi er [ikke] stengt, [sic]. Se [1], [medlem] og [lenka].")]
    [InlineData(
        "[one_half_last][button link=\"https://a.example\"]Kom[/button][/one_half_last][caption id=\"x\"]<img src=\"/a.jpg\"> Bål[/caption]"
    )]
    [InlineData(
        "[et_pb_section][et_pb_row disabled_on=\"on|off|off\"]A[/et_pb_row][/et_pb_section][fusion_text render_logics=\"W10=\"]B[/fusion_text]"
    )]
    [InlineData("[team_member name=\"Kari\"][contact-form-7 id=\"12\"][newsletter_subscribe]")]
    [InlineData(
        "<!-- wp:image {\"id\":5,\"sizeSlug\":\"large\",\"linkDestination\":\"none\"} --><figure></figure><!-- /wp:image -->"
    )]
    [InlineData(
        "<!-- wp:button {\"url\":\"https://a.example/members/private\"} --><a>Medlemmer</a><!-- /wp:button -->"
    )]
    public void a_public_text_is_not_marked_as_restricted(string stored) =>
        Assert.Null(WordPressText.Render(stored, _ => null).RestrictionReason);

    [Theory]
    [InlineData("_members_access_role", "editor", true)]
    [InlineData(
        "um_content_restriction",
        "a:2:{s:26:\"_um_custom_access_settings\";b:1;s:14:\"_um_accessible\";s:1:\"2\";}",
        true
    )]
    [InlineData(
        "um_content_restriction",
        "a:2:{s:26:\"_um_custom_access_settings\";b:0;s:14:\"_um_accessible\";s:1:\"0\";}",
        false
    )]
    [InlineData("rcp_user_level", "Administrator", true)]
    [InlineData("rcp_user_level", "All", false)]
    [InlineData("_is_paid", "1", true)]
    [InlineData("_is_paid", "", false)]
    [InlineData("groups-read", "3", true)]
    [InlineData("_wpmem_block", "1", true)]
    [InlineData("arm_access_plan", "0", true)]
    [InlineData("_jetpack_newsletter_access", "paid_subscribers", true)]
    [InlineData("_jetpack_newsletter_access", "everybody", false)]
    [InlineData("_wp_page_template", "page-members.php", true)]
    [InlineData("_wp_page_template", "default", false)]
    [InlineData("_elementor_data", "[{\"settings\":{\"e_display_conditions\":[\"x\"]}}]", true)]
    [InlineData(
        "_elementor_data",
        "[{\"settings\":{\"hide_desktop\":\"hidden-desktop\",\"hide_tablet\":\"hidden-tablet\",\"hide_mobile\":\"hidden-mobile\"}}]",
        true
    )]
    [InlineData("_elementor_data", "[{\"settings\":{\"hide_mobile\":\"hidden-mobile\"}}]", false)]
    [InlineData("_thumbnail_id", "5", false)]
    public void a_membership_plugins_custom_field_marks_a_post_as_restricted(
        string field,
        string value,
        bool isRestricted
    )
    {
        _site.Add("En", "A", "en", more: WordPressFile.Field(field, value));
        Assert.Equal(isRestricted ? field : null, Assert.Single(Read().Items).RestrictingField);
    }

    [Fact]
    public void a_members_only_category_is_detected()
    {
        _site.Add("En", "A", "en", category: "internt");
        var export = Read(
            """
            <wp:category><wp:category_nicename>internt</wp:category_nicename><wp:termmeta><wp:meta_key>rcp_restricted_meta</wp:meta_key><wp:meta_value>a:1:{i:0;i:1;}</wp:meta_value></wp:termmeta></wp:category>
            """
        );
        Assert.Equal<string>(["internt"], export.RestrictedTermSlugs);
    }

    [Theory]
    [InlineData("page", "[pmpro_account]", "Paid Memberships Pro")]
    [InlineData("memberpressrule", "", "MemberPress")]
    [InlineData("page", "Kontakt", null)]
    public void a_membership_plugin_that_stores_its_rules_outside_the_export_is_detected(
        string type,
        string content,
        string? plugin
    )
    {
        _site.Add("En", content, "en", type: type);
        Assert.Equal(plugin, AccessRestrictions.FindRestrictionPlugin(Read().Items));
    }

    [Theory]
    [InlineData("2023/05", "Deny from all", true)]
    [InlineData("2023/05", "<Files *.php>\ndeny from all\n</Files>", false)]
    [InlineData("dlm_uploads/2023", "", true)]
    [InlineData("2023/05", "", false)]
    public void files_in_protected_folders_are_not_imported(string path, string rules, bool isClosed)
    {
        _site.AddPicture($"{path}/a.jpg", "");
        var uploads = Directory.CreateDirectory(Path.Combine(_folder, "uploads", path)).FullName;
        File.WriteAllText(Path.Combine(uploads, "a.jpg"), "");
        File.WriteAllText(Path.Combine(uploads, "..", ".htaccess"), rules);
        var export = Read();
        Assert.Equal(
            isClosed,
            new Uploads(export, Path.Combine(_folder, "uploads")).RestrictionReason(export.Items[0]) is not null
        );
    }

    private WordPressExport Read(string more = "")
    {
        var file = _site.Save(_folder);
        File.WriteAllText(
            file,
            File.ReadAllText(file).Replace("<wp:wxr_version>", $"{more}<wp:wxr_version>", StringComparison.Ordinal)
        );
        return WordPressExport.Read(file);
    }
}
