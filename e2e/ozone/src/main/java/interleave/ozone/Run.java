package interleave.ozone;

import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A part of Ozone that goes through the events of one run. */
interface Run {
  /** Begins runs. A setup has the choices of the model, and inputs such as the entries of a log. */
  interface Factory {
    Run begin(Map<String, String> setup, Path data) throws Exception;
  }

  /**
   * Lets an event happen, given as its action and arguments, and returns when Ozone stands still again.
   * If Ozone is not at a point where the event can happen, it changes nothing and returns false.
   */
  boolean take(String[] event) throws Exception;

  /** Reads what Ozone holds, in the spelling of the model's cells. */
  void read(Map<String, Object> cells) throws Exception;

  /** Lets go of all threads. */
  void end() throws Exception;

  /** Returns the value of a cell that lists something. */
  static String list(Stream<?> members, String separator) {
    String text = members.map(String::valueOf).collect(Collectors.joining(separator));
    return text.isEmpty() ? "empty" : text;
  }
}
