<?php
// Configures Debian's WordPress for one test, without touching /etc. It calls no other server, and sends no e-mail.
$folder = getenv('SITE_FOLDER');
define('ABSPATH', '/usr/share/wordpress/');
define('WP_HOME', getenv('SITE_ADDRESS'));
define('WP_SITEURL', WP_HOME);
define('WP_CONTENT_DIR', "$folder/wp-content");
define('DB_HOST', "localhost:$folder/mariadb.sock");
define('DB_NAME', 'wordpress');
define('DB_USER', 'root');
define('DB_PASSWORD', '');
define('DB_CHARSET', 'utf8mb4');
define('DISABLE_WP_CRON', true);
$table_prefix = 'wp_';
mysqli_report(MYSQLI_REPORT_OFF);

require_once ABSPATH . 'wp-includes/plugin.php';
add_filter('pre_http_request', fn() => new WP_Error('offline', 'This site calls no server.'));
add_filter('pre_wp_mail', fn() => true);

// Security plugins close the REST API in this way.
add_filter('rest_authentication_errors', fn($earlier) =>
    get_option('closes_api') ? new WP_Error('rest_closed', 'Sign in first.', ['status' => 401]) : $earlier);

// A page builder like WPBakery registers its shortcodes where pages and feeds find them, and the REST API does not.
add_action('template_redirect', function () {
    add_shortcode('vc_row', fn($with, $inner) => empty($with['disable_element']) ? '<div>' . do_shortcode($inner) . '</div>' : '');
    add_shortcode('vc_column_text', fn($with, $inner) => "<p>$inner</p>");
    add_shortcode('vc_single_image', fn($with) => wp_get_attachment_image($with['image'], 'large'));
});

// Other plugins send a missing page to the front page, or answer 410.
add_action('template_redirect', function () {
    $status = (int) get_option('missing_page_status');
    if ($status && is_404()) {
        $status === 410 ? status_header(410) : wp_redirect(home_url('/'), $status);
        exit;
    }
}, 1);
