name: WordPress
if: {wp-includes/version.php: '^\$wp_version'}
database: mariadb
rules:
  - if: {wp-includes/version.php: '^\$required_php_version\s*=\s*''(?<php>\d\.\d{1,2})'}
    application: {requires: ["php >= {{php}}"]}
  - if: {wp-config.php: '^\$table_prefix\s*=\s*["''](?<prefix>\w+)'}
    note: a release gets .aplomb/wp-config.php in place of this file; move your own settings there
  - let: {prefix: wp_}
    note: the release command creates the user admin if the site has none
    application:
      php: .
      packages: [php-curl, php-gd, php-mbstring, php-xml, php-zip]
      build: rm -f wp-config.php && cp .aplomb/wp-config.php .
      release: php .aplomb/install.php
      shared: [wp-content/uploads]
      deny: ["*.yaml", "*.sql"]
      health: /wp-login.php
      jobs: {cron: {schedule: "*/5 * * * *", command: php wp-cron.php}}
      environment:
        WORDPRESS_URL: "{{url}}"
        WORDPRESS_EMAIL: admin@{{host}}
        WORDPRESS_PASSWORD: "{{ask:admin-password}}"
        WORDPRESS_KEY: "{{random:key}}"
    files:
      .aplomb/wp-config.php: |
        <?php
        // The settings of WordPress, from the variables of the platform.
        define('DB_HOST', getenv('DATABASE_HOST') . ':' . getenv('DATABASE_PORT'));
        define('DB_NAME', getenv('DATABASE_NAME'));
        define('DB_USER', getenv('DATABASE_USER'));
        define('DB_PASSWORD', getenv('DATABASE_PASSWORD'));
        define('DB_CHARSET', 'utf8mb4');
        $table_prefix = '{{prefix}}';

        foreach (['AUTH', 'SECURE_AUTH', 'LOGGED_IN', 'NONCE'] as $use) {
            define("{$use}_KEY", hash_hmac('sha256', "$use key", getenv('WORDPRESS_KEY')));
            define("{$use}_SALT", hash_hmac('sha256', "$use salt", getenv('WORDPRESS_KEY')));
        }

        // Plugins and themes belong in the release: WordPress would install them on one machine only.
        define('DISALLOW_FILE_MODS', true);
        // A job of the platform runs the scheduled tasks, in place of the visitors' requests.
        define('DISABLE_WP_CRON', true);

        require_once ABSPATH . 'wp-settings.php';
      .aplomb/install.php: |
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

        require __DIR__ . '/../wp-load.php';
        require ABSPATH . 'wp-admin/includes/upgrade.php';

        if (!is_blog_installed() || !get_users(['number' => 1])) {
            // The installation requests a page of the site, which does not answer yet.
            add_filter('pre_http_request', fn() => new WP_Error('not_served', 'The site is not served yet.'));
            // WordPress compares the password in the form that it has in a request.
            wp_install('Blog', 'admin', getenv('WORDPRESS_EMAIL'), true, '', wp_slash(getenv('WORDPRESS_PASSWORD')));
        }
        $done = (bool) get_users(['number' => 1]);
