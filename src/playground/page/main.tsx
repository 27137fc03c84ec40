/** Brings the page to life: what was drawn once stays until the history has been simulated up to there. */
import { effect } from "@preact/signals";
import { render } from "preact";
import { onKey } from "./keys.ts";
import { clock, session } from "./state/session.ts";
import { Page } from "./views/page.tsx";

addEventListener("unhandledrejection", ({ reason }) => {
  session.problem.value = `Internal error in quorate: ${reason}`;
});

const stopWaiting = effect(() => {
  const root = document.getElementById("page")!;
  if (session.problem.value !== "") document.getElementById("starting")!.textContent = session.problem.value;
  if (session.sites.value.length === 0 || clock.isWaiting.value) return;
  stopWaiting();
  queueMicrotask(() => {
    root.replaceChildren();
    render(<Page />, root);
    addEventListener("keydown", onKey);
  });
});

// After the first picture is on the screen, which a thread that starts would delay on a small machine.
requestAnimationFrame(() => setTimeout(() => void session.choose({})));
