<?php
// The release command. It creates the user "admin" before the site is served, because WordPress would let its first visitor do that.
foreach (['WORDPRESS_URL', 'WORDPRESS_EMAIL', 'WORDPRESS_PASSWORD'] as $name) {
    if (trim((string) getenv($name)) === '') {
        fwrite(STDERR, "the variable $name is not set\n");
        exit(1);
    }
}
define('WP_INSTALLING', true);
define('WP_SITEURL', getenv('WORDPRESS_URL'));
$_SERVER['HTTP_HOST'] = parse_url(WP_SITEURL, PHP_URL_HOST);

// WordPress would announce the site by mail, which the machines may be unable to send.
function wp_new_blog_notification() {}

// After an error, such as a failed connection to the database, WordPress exits with 0.
$done = false;
register_shutdown_function(function () use (&$done) {
    if (!$done) {
        exit(1);
    }
});

require __DIR__ . '/public/wp-load.php';
require ABSPATH . 'wp-admin/includes/upgrade.php';

if (!is_blog_installed() || !get_users(['number' => 1])) {
    // The installation requests a page of the site, which does not answer yet.
    add_filter('pre_http_request', fn() => new WP_Error('not_served', 'The site is not served yet.'));
    // WordPress compares the password in the form that it has in a request.
    wp_install('Blog', 'admin', getenv('WORDPRESS_EMAIL'), true, '', wp_slash(getenv('WORDPRESS_PASSWORD')));
}
$done = (bool) get_users(['number' => 1]);
