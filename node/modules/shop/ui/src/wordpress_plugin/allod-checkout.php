<?php
/**
 * Plugin Name: Allod checkout
 * Description: Lets customers order with Allod, so that this website never gets their name or street. Your shop's Allod wrote this plugin for this website alone.
 * Version: {version}
 * License: MIT OR Apache-2.0
 * Update URI: false
 */

defined('ABSPATH') || exit;

// Serves the two files beside this one at /.well-known/, before another plugin can redirect the request.
add_action('plugins_loaded', function () {
    $types = [
        '/.well-known/allod.json' => 'application/json',
        '/.well-known/allod.js' => 'text/javascript',
    ];
    $path = explode('?', $_SERVER['REQUEST_URI'] ?? '')[0];
    if (!isset($types[$path])) {
        return;
    }

    status_header(200);
    header('Content-Type: ' . $types[$path]);
    // A customer's phone reads allod.json from the app's own website.
    header('Access-Control-Allow-Origin: *');
    header('Cache-Control: no-cache');
    readfile(__DIR__ . '/' . basename($path));
    exit;
}, 0);

// Adds the script to every page of the site. It shows its button only beside an address form.
// The web server sends it from this folder, so a page's view does not start WordPress twice.
add_action('wp_enqueue_scripts', function () {
    $version = substr(hash_file('sha256', __DIR__ . '/allod.js'), 0, 12);
    wp_enqueue_script('allod-checkout', plugins_url('allod.js', __FILE__), [], $version, true);
});
