<?php
// A page for a WordPress site that writes to its database and to its shared files.
define('SHORTINIT', true);
require __DIR__ . '/wp-load.php';

$note = bin2hex(random_bytes(2048));
$stored = $wpdb->replace($wpdb->options, ['option_name' => 'note-' . gethostname(), 'option_value' => $note, 'autoload' => 'no'])
    && file_put_contents(getenv('FILES') . '/note-' . gethostname(), $note);
http_response_code($stored ? 200 : 500);
echo $stored ? "stored $note" : gethostname() . ': ' . ($wpdb->last_error ?: error_get_last()['message']);
