// The client for node-postgres. The script "run" describes it.
"use strict";
const { Client } = require("pg");
const { setTimeout } = require("node:timers/promises");

const text = "insert into kept (n) values ($1) returning id::text";

/** @param {import("pg").Client} client */
async function session(client) {
  // The next statement reports the same error.
  client.on("error", () => {});
  await client.connect();
  for (let n = 0; ; n++) {
    const explicit = n % 2 === 1;
    if (explicit) await client.query("begin");
    const { rows } = await client.query({ text, values: [n], name: explicit ? "insert" : undefined });
    if (explicit) await client.query("commit");
    console.log("kept", rows[0].id);
    await setTimeout(200);
  }
}

async function main() {
  for (;;) {
    const client = new Client(process.argv[2]);
    await session(client).catch((error) => console.log("failed", JSON.stringify(String(error))));
    await client.end();
    await setTimeout(1000);
  }
}

main();
