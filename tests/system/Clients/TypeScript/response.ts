// Leads a joint response through a generated client. Each run takes one step, and a party answers at the desk in between.
//   node response.js http://127.0.0.1:8081 "$(cat sandbox/operator.key)" ask | correct {id} | submit {id}
import createClient from "openapi-fetch";
import type { components, paths } from "./api.js";

const [baseUrl, operatorKey, step, id = ""] = process.argv.slice(2) as [string, string, string, string?];
const clientWith = (key: string) => createClient<paths>({ baseUrl, headers: { Authorization: `Bearer ${key}` } });

async function dataOf<T>(request: Promise<{ data?: T; error?: unknown }>) {
  const { data, error } = await request;
  if (data === undefined) throw new Error(JSON.stringify(error));
  return data;
}

async function leaderOf(organisation: string) {
  const issued = await dataOf(clientWith(operatorKey).POST("/v1/keys", { body: { label: "Program", organisation, role: "leader" } }));
  return clientWith(issued.key!);
}

const leaders = { kbt: await leaderOf("kbt"), sagatun: await leaderOf("sagatun") };
const { kbt, sagatun } = leaders;
const ofResponse = { path: { id } };
const ofSection = { path: { id, number: 1 } };
const reservation = { verdict: "sign-except", text: "Fristen er for kort." } as const;

async function answer(centre: keyof typeof leaders, verdict: components["schemas"]["VerdictRequest"]) {
  const { hash } = await dataOf(leaders[centre].GET("/v1/consultations/{id}/response/sections/{number}", { params: ofSection }));
  const body = { ...verdict, read: [{ section: 1, hash }] };
  await dataOf(leaders[centre].PUT("/v1/consultations/{id}/response/verdicts/{centre}", { params: { path: { id, centre } }, body }));
}

async function ask() {
  const consultation = await dataOf(kbt.POST("/v1/consultations", {
    body: { owner: "kbt", title: "Ny veileder", issuer: "Helsedirektoratet", deadline: "2099-03-01T23:59" },
  }));
  await dataOf(kbt.POST("/v1/consultations/{id}/response", {
    params: { path: { id: consultation.id } },
    body: { lead: "kbt", centres: ["sagatun", "bikuben"],  sections: [{ title: "Svar", text: "Vi støtter forslaget." }] },
  }));
  console.log(consultation.id);
}

async function correct() {
  await dataOf(sagatun.POST("/v1/consultations/{id}/response/sections/{number}/comments", {
    params: ofSection,
    body: { text: "Det er flere forslag." },
  }));
  await answer("sagatun", reservation);

  const section = await kbt.GET("/v1/consultations/{id}/response/sections/{number}", { params: ofSection });
  await dataOf(kbt.PUT("/v1/consultations/{id}/response/sections/{number}", {
    params: { ...ofSection, header: { "If-Match": section.response.headers.get("ETag")! } },
    body: { title: "Svar", text: "Vi støtter forslagene." },
  }));

  const corrected = await dataOf(kbt.GET("/v1/consultations/{id}/response", { params: ofResponse }));
  const askedAgain = corrected.verdicts.filter((it) => it.lapsedSections.length > 0).map((it) => it.centre);
  console.log(`asked again: ${askedAgain.join(", ")}`);
  console.log(`can submit: ${corrected.allowedOperations?.includes("submitResponse")}`);
}

async function submit() {
  await answer("kbt", { verdict: "sign" });
  await answer("sagatun", reservation);
  const submission = await dataOf(kbt.POST("/v1/consultations/{id}/response/submit", { params: ofResponse, body: { channel: "post" } }));
  for (const { centre, verdict, text } of submission.signatories) console.log(`${centre}: ${verdict} ${text ?? ""}`.trim());
}

const steps: Record<string, () => Promise<void>> = { ask, correct, submit };
await steps[step]!();
