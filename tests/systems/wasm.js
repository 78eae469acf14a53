#!/usr/bin/env node
// Runs a test program that was built for wasm32-unknown-unknown, with nothing imported, as a browser's worker would.
// It can print nothing there. A test that fails ends it with a trap, whose stack names the test.
const bytes = require("node:fs").readFileSync(process.argv[2]);
Error.stackTraceLimit = 40;
WebAssembly.instantiate(bytes, {}).then(({ instance }) => process.exit(instance.exports.main(0, 0)));
