#!/usr/bin/env bash
# Starts Debian's WordPress with a database of its own in the working folder, and serves it at this port of loopback.
# Its front page has an address form. It installs the plugin from each ZIP file as an upload would, and prints "ready".
# With the folders of a WordPress and a WooCommerce in WORDPRESS and WOOCOMMERCE, it serves those as a shop.
# Usage: wordpress.sh PORT ZIP…
set -euo pipefail
port=$1
shift
here=$PWD

mariadb-install-db --no-defaults --user="$(id -un)" --datadir="$here/database" --skip-test-db >&2
# With `--pdeathsig`, the database ends with this process, however that ends.
setpriv --pdeathsig KILL /usr/sbin/mariadbd --no-defaults --user="$(id -un)" --datadir="$here/database" \
  --socket="$here/socket" --skip-networking --skip-grant-tables >&2 &
until mariadb --no-defaults --socket="$here/socket" -e 'CREATE DATABASE wordpress' 2>/dev/null; do
  kill -0 $!
  sleep 0.2
done

cp -rL "${WORDPRESS:-/usr/share/wordpress}" site 2>/dev/null || test -f site/wp-settings.php
cat >site/wp-config.php <<PHP
<?php
define('DB_NAME', 'wordpress');
define('DB_USER', 'root');
define('DB_PASSWORD', '');
define('DB_HOST', 'localhost:$here/socket');
define('WP_HOME', 'http://127.0.0.1:$port');
define('WP_SITEURL', WP_HOME);
define('WP_HTTP_BLOCK_EXTERNAL', true);
define('DISABLE_WP_CRON', true);
define('FS_METHOD', 'direct');
\$table_prefix = 'wp_';
require_once ABSPATH . 'wp-settings.php';
PHP

php >&2 <<'PHP'
<?php
define('WP_INSTALLING', true);
function wp_new_blog_notification() {}
require 'site/wp-load.php';
require ABSPATH . 'wp-admin/includes/upgrade.php';
wp_install('Shop', 'owner', 'owner@shop.example', false);
if (!getenv('WORDPRESS')) {
    switch_theme('twentytwentythree');
}

kses_remove_filters();
$form = '<form><input name="name"><input name="address_1"><input name="postcode"><input name="city"></form>';
$page = wp_insert_post(['post_type' => 'page', 'post_status' => 'publish', 'post_content' => $form]);
update_option('show_on_front', 'page');
update_option('page_on_front', $page);
PHP

if [ -n "${WOOCOMMERCE:-}" ]; then
  cp -r "$WOOCOMMERCE" site/wp-content/plugins/woocommerce
  for step in activate stock; do
    php "$(dirname "$0")/woocommerce.php" "$step" >&2
  done
fi

for archive in "$@"; do
  ARCHIVE=$archive php >&2 <<'PHP'
<?php
require 'site/wp-load.php';
require ABSPATH . 'wp-admin/includes/admin.php';
require ABSPATH . 'wp-admin/includes/class-wp-upgrader.php';
$upgrader = new Plugin_Upgrader(new Automatic_Upgrader_Skin());
$is_installed = $upgrader->install(getenv('ARCHIVE'), ['overwrite_package' => true]) === true;
exit($is_installed && activate_plugin($upgrader->plugin_info()) === null ? 0 : 1);
PHP
done

# As WordPress's own rules for Apache do, this gives it every path that is no file.
cat >router.php <<'PHP'
<?php
if (is_file($_SERVER['DOCUMENT_ROOT'] . explode('?', $_SERVER['REQUEST_URI'])[0])) {
    return false;
}
require $_SERVER['DOCUMENT_ROOT'] . '/index.php';
PHP
echo ready
exec php -q -d opcache.enable_cli=1 -d memory_limit=512M -S "127.0.0.1:$port" -t site router.php
