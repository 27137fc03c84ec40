import type { ComponentChildren } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";

interface DialogProps {
  readonly title: string;
  readonly onClose: () => void;
  readonly children: ComponentChildren;
}

/** Open as long as it is drawn. Submitting closes it, and so do Escape and a click beside it; the focus then goes back. */
export function Dialog({ title, onClose, children }: DialogProps) {
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => dialog.current?.showModal(), []);
  // Before the button does its work, after which it may be drawn no more, and submit nothing.
  const closeFirst = ({ target }: Event) => {
    if ((target as Element).matches("[type=submit]")) dialog.current?.close();
  };
  return (
    <dialog ref={dialog} aria-label={title} closedby="any" onClose={onClose}>
      <form method="dialog" onClickCapture={closeFirst}>
        <h2>{title}</h2>
        {children}
        <button type="submit" class="close" aria-label="Close">
          ×
        </button>
      </form>
    </dialog>
  );
}

/** What a thread answers; undefined until it has, also after the `question` has changed. */
export function useAnswer<T>(ask: () => Promise<T>, question: string): T | undefined {
  const [known, setKnown] = useState<{ question: string; answer: T }>();
  useEffect(() => void ask().then((answer) => setKnown({ question, answer })), [question]);
  return known?.question === question ? known.answer : undefined;
}
