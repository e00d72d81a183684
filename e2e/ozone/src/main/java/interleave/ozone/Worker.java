package interleave.ozone;

import interleave.ozone.Hooks.Call;

/** The thread of a datanode's task. It runs only from one stop to the next, while the driver waits. */
final class Worker extends Thread {
  private final Gate gate = new Gate(Gate.Mode.HOLD);
  private final Runnable task;
  private volatile Throwable failure;

  /** Makes a thread that has not begun its task. */
  Worker(int number, Runnable task) {
    super("ContainerReplicationThread-" + number);
    this.task = task;
    setUncaughtExceptionHandler((thread, e) -> failure = e);
  }

  @Override
  public void run() {
    task.run();
  }

  /** Stops the calling thread at a named place, if it is a worker. */
  static void stopAt(String place) {
    if (currentThread() instanceof Worker worker) {
      worker.gate.arrive(new Call(place));
    }
  }

  /** Reports whether the thread stands at a place whose name matches a pattern. */
  boolean isAt(String pattern) {
    Call call = gate.first();
    return call != null && call.self.toString().matches(pattern);
  }

  /** Lets the thread run to its next stop, or to its end. */
  void advance() throws Exception {
    if (getState() == State.NEW) {
      start();
    } else {
      gate.pass();
    }
    Probe.await(getName() + " stops", () -> gate.holds() || !isAlive());
    if (failure != null) {
      throw new IllegalStateException(failure);
    }
  }

  void finish() throws Exception {
    gate.set(Gate.Mode.OPEN);
    advance();
  }
}
