package interleave.ozone;

import interleave.ozone.Hooks.Call;
import java.util.ArrayList;
import java.util.List;

/** A place in Ozone's code at which its threads wait until an event lets them pass. */
final class Gate {
  /** What a gate does with a call. A method that runs under a lock cannot be held, only skipped. */
  enum Mode { OPEN, HOLD, SKIP }

  private final List<Call> waiting = new ArrayList<>();
  private Mode mode;

  Gate(Mode mode) {
    this.mode = mode;
  }

  /** Is called by the thread that comes to the gate. If that is interrupted there, its call is skipped. */
  synchronized void arrive(Call call) {
    call.isSkipped = mode == Mode.SKIP;
    if (mode == Mode.HOLD) {
      waiting.add(call);
    }
    try {
      while (waiting.contains(call)) {
        wait();
      }
    } catch (InterruptedException e) {
      release(call, true);
      Thread.currentThread().interrupt();
    }
  }

  /** Changes the mode, also for the calls that wait. */
  synchronized void set(Mode next) {
    mode = next;
    if (next != Mode.HOLD) {
      waiting().forEach(call -> release(call, next == Mode.SKIP));
    }
  }

  synchronized List<Call> waiting() {
    return List.copyOf(waiting);
  }

  /** Returns the call that has waited longest, or null. */
  synchronized Call first() {
    return waiting.isEmpty() ? null : waiting.get(0);
  }

  synchronized boolean holds() {
    return !waiting.isEmpty();
  }

  /** Lets the first call pass, and reports whether there was one. */
  synchronized boolean pass() {
    return holds() && release(first(), false);
  }

  /** Lets a call go on, with or without the body of its method, and reports whether it was waiting. */
  synchronized boolean release(Call call, boolean skip) {
    call.isSkipped = skip;
    notifyAll();
    return waiting.remove(call);
  }
}
