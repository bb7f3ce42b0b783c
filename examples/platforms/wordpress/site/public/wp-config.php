<?php
// The settings of WordPress, from the variables of the platform.
define('DB_HOST', getenv('DATABASE_HOST') . ':' . getenv('DATABASE_PORT'));
define('DB_NAME', getenv('DATABASE_NAME'));
define('DB_USER', getenv('DATABASE_USER'));
define('DB_PASSWORD', getenv('DATABASE_PASSWORD'));
define('DB_CHARSET', 'utf8mb4');
$table_prefix = 'wp_';

foreach (['AUTH', 'SECURE_AUTH', 'LOGGED_IN', 'NONCE'] as $use) {
    define("{$use}_KEY", hash_hmac('sha256', "$use key", getenv('WORDPRESS_KEY')));
    define("{$use}_SALT", hash_hmac('sha256', "$use salt", getenv('WORDPRESS_KEY')));
}

// Plugins and themes belong in the release: WordPress would install them on one machine only.
define('DISALLOW_FILE_MODS', true);
// A job of the platform can run the scheduled tasks, in place of the visitors' requests.
define('DISABLE_WP_CRON', getenv('WORDPRESS_CRON') === 'job');

require_once ABSPATH . 'wp-settings.php';
