<?php
// Sets up the WooCommerce in the folder `site`, and reads its orders.
// Usage: php woocommerce.php activate | stock | last-order
require 'site/wp-load.php';
require_once ABSPATH . 'wp-admin/includes/admin.php';

function activate(): void
{
    // Each mail goes into a file.
    wp_mkdir_p(WPMU_PLUGIN_DIR);
    $mail = var_export(getcwd() . '/mail.txt', true);
    $hook = "add_filter('pre_wp_mail', fn (\$_, \$it) => file_put_contents($mail, \$it['message'], FILE_APPEND) > 0, 9, 2);";
    file_put_contents(WPMU_PLUGIN_DIR . '/mail.php', "<?php $hook");

    update_option('permalink_structure', '/%postname%/');
    exit(activate_plugin('woocommerce/woocommerce.php') === null ? 0 : 1);
}

// The block checkout is at /checkout/, and the classic one at /classic/. `?add-to-cart=1000` buys a lamp.
function stock(): void
{
    update_option('woocommerce_coming_soon', 'no');
    update_option('woocommerce_default_country', 'FR');
    update_option('woocommerce_cod_settings', ['enabled' => 'yes', 'title' => 'Cash']);
    (new WC_Shipping_Zone(0))->add_shipping_method('flat_rate');

    $page = ['post_type' => 'page', 'post_status' => 'publish'];
    wp_insert_post($page + ['post_title' => 'Classic', 'post_content' => '[woocommerce_checkout]']);
    wp_insert_post(['import_id' => 1000, 'post_type' => 'product', 'post_status' => 'publish', 'post_title' => 'Lamp']);
    $lamp = new WC_Product_Simple(1000);
    $lamp->set_regular_price('10');
    $lamp->save();

    // A returning customer, whose address the shop has from earlier orders.
    $customer = new WC_Customer(wc_create_new_customer('rita@example.org', 'rita', 'password'));
    $address = ['first_name' => 'Rita', 'last_name' => 'Verne', 'address_1' => '12 rue des Lilas'];
    foreach ($address + ['postcode' => '69003', 'city' => 'Lyon', 'country' => 'FR'] as $name => $value) {
        $customer->{"set_billing_$name"}($value);
        $customer->{"set_shipping_$name"}($value);
    }
    $customer->save();
    flush_rewrite_rules();
}

function last_order(): void
{
    $order = wc_get_orders(['status' => 'processing', 'orderby' => 'ID', 'limit' => 1])[0];
    echo json_encode(['billing' => $order->get_address('billing'), 'shipping' => $order->get_address('shipping')]);
}

match ($argv[1]) {
    'activate' => activate(),
    'stock' => stock(),
    'last-order' => last_order(),
};
