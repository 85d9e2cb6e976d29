// Tracks what a control shows and since when, so that a tap or key acts only on what the person had time to read.

/** Milliseconds that a person needs to notice a change on the screen and hold back a tap. */
export const reactionTime = 750;

let pointerDownAt = 0;
addEventListener('pointerdown', event => (pointerDownAt = event.timeStamp), { capture: true });

/** A click fires on release, but the person decided when the finger went down. @param {UIEvent} event */
const decidedAt = event => (event.type === 'click' && event.detail > 0 ? pointerDownAt : event.timeStamp);

export class Display {
  /** Describes everything on the screen that decides what the control does. */
  shown = '';
  #since = Infinity;

  /** @param {unknown[]} parts */
  show(...parts) {
    const shown = JSON.stringify(parts);
    if (shown !== this.shown) [this.shown, this.#since] = [shown, performance.now()];
  }

  /**
   * Call this when the person caused the latest change and got the expected result. Such a change needs no reading
   * time.
   */
  markExpected() {
    this.#since = -Infinity;
  }

  /** @param {UIEvent} event a click or a key press */
  wasSeenBefore(event) {
    return this.#since + reactionTime <= decidedAt(event);
  }
}
