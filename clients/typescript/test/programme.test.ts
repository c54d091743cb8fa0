import assert from "node:assert/strict";
import { test } from "node:test";
import { NetworkClient } from "../src/index.js";
import { sendActivities } from "./send-activities.js";

/** A server that has the activities 1 and a/b, and refuses the title "Feil". */
function start() {
  const requests: string[] = [];
  const client = new NetworkClient("https://network.example", {
    fetch: async (url, init) => {
      requests.push(`${init?.method} ${new URL(String(url)).pathname}`);
      if (String(init?.body).includes("Feil")) return Response.json({ code: "activity.no_time" }, { status: 422 });
      if (init?.method === "DELETE") return new Response(null, { status: 204 });
      return Response.json({ items: [{ externalId: "1" }, { externalId: "a/b" }], next: null });
    },
  });
  return { client, requests };
}

test("the nightly job deletes nothing after an empty list", async () => {
  const { client, requests } = start();

  await assert.rejects(sendActivities(client, "kbt", new Map()));

  assert.deepEqual(requests, []);
});

test("the nightly job keeps a refused activity, and deletes a missing one", async () => {
  const { client, requests } = start();

  await assert.rejects(sendActivities(client, "kbt", new Map([["1", { title: "Feil" }]])), /1: /);

  assert.deepEqual(requests, [
    "PUT /v1/external-activities/kbt/1",
    "GET /v1/external-activities/kbt",
    "DELETE /v1/external-activities/kbt/a%2Fb",
  ]);
});
