import type { ComponentChildren } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";

interface DialogProps {
  readonly title: string;
  readonly onClose: () => void;
  readonly children: ComponentChildren;
}

/**
 * Renders a modal dialog that is open while it is mounted. Submitting, pressing Escape or clicking outside
 * closes it and restores the focus.
 */
export function Dialog({ title, onClose, children }: DialogProps) {
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => dialog.current?.showModal(), []);
  // When a submit button is clicked, close the dialog before the button's own handler runs. That handler may
  // unmount the button, which would cancel the submission and leave the dialog open.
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

interface DiscardProps extends DialogProps {
  readonly label: string;
  readonly onDiscard: () => void;
}

/** Asks before the user's work is discarded. `children` say what would be lost. */
export function DiscardDialog({ label, onDiscard, children, ...dialog }: DiscardProps) {
  return (
    <Dialog {...dialog}>
      <p>{children}</p>
      <p class="buttons">
        <button type="submit" class="main">
          Keep working
        </button>
        <button type="submit" onClick={onDiscard}>
          {label}
        </button>
      </p>
    </Dialog>
  );
}

/**
 * A hook that calls `request` whenever the key `question` changes. Returns the result, or undefined while the
 * result for the current key is pending.
 */
export function useAsyncResult<T>(request: () => Promise<T>, question: string): T | undefined {
  const [known, setKnown] = useState<{ question: string; answer: T }>();
  useEffect(() => void request().then((answer) => setKnown({ question, answer })), [question]);
  return known?.question === question ? known.answer : undefined;
}
