<?php
define('WP_INSTALLING', true);
define('WP_SITEURL', getenv('WORDPRESS_SITE_URL'));
$_SERVER['HTTP_HOST'] = parse_url(WP_SITEURL, PHP_URL_HOST);
function wp_new_blog_notification() {}
require '/var/www/html/wp-load.php';
require ABSPATH . 'wp-admin/includes/upgrade.php';
add_filter('pre_http_request', fn() => new WP_Error('not_served', 'The site is not served yet.'));
is_blog_installed() || wp_install('Blog', 'admin', 'ada@example.org', true, '', 'Lovelace-1815');
