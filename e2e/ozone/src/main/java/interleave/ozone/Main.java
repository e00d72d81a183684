package interleave.ozone;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.apache.hadoop.metrics2.lib.DefaultMetricsSystem;
import org.apache.ratis.util.ExitUtils;

/**
 * Drives the code of a report, one line of JSON in and one out. The arguments are the report, a folder
 * for data, and optionally one for Ozone's logs. The requests are:
 *
 * <pre>
 * {"setup": {"log": "purged"}}  ends the last run and begins one; the answer is {}
 * {"event": ["apply", "om1"]}   the answer is {"happened": true}, or false
 * {}                            the answer is {"cells": {"om1/flushed": "0"}, "idle": [the hooks that never fired]}
 * </pre>
 *
 * With -DownPatch=true the jars bring a patch, and the hooks of {@link Patches} are not set.
 * No request has an expected value. After a failure the answer is {"error": "..."}, and the process ends.
 */
public final class Main {
  private static final Gson JSON = new Gson();

  private Main() { }

  public static void main(String[] args) {
    PrintStream out = System.out;
    System.setOut(System.err); // Ozone prints there, too.
    try {
      Logs.start(args.length > 2 ? Path.of(args[2]) : null);
      DefaultMetricsSystem.setMiniClusterMode(true);
      ExitUtils.disableSystemExit();
      Run.Factory factory = prepare(args[0]);
      if (!Boolean.getBoolean("ownPatch")) {
        Patches.setHooks(args[0]);
      }
      Hooks.attach();
      serve(factory, Path.of(args[1]), out);
    } catch (Throwable e) {
      e.printStackTrace();
      out.println(JSON.toJson(Map.of("error", e.toString())));
    }
    Runtime.getRuntime().halt(0); // Held threads would keep an orderly end waiting.
  }

  private static Run.Factory prepare(String report) throws Exception {
    return switch (report) {
      case "hdds-17458" -> FlushRun.prepare();
      case "hdds-17579" -> ReadRun.prepare();
      case "hdds-16832" -> InstallRun.prepare();
      case "hdds-16804" -> CommandRun.prepare();
      case "hdds-16810" -> ReconcileRun.prepare();
      default -> throw new IllegalArgumentException("no driver for " + report);
    };
  }

  private static void serve(Run.Factory factory, Path data, PrintStream out) throws Exception {
    BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    Run run = null;
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      JsonObject request = JSON.fromJson(line, JsonObject.class);
      Map<String, Object> answer = new TreeMap<>();
      if (request.has("setup")) {
        if (run != null) {
          run.end();
        }
        Map<String, String> setup = new TreeMap<>();
        request.getAsJsonObject("setup").entrySet().forEach(e -> setup.put(e.getKey(), e.getValue().getAsString()));
        Logs.beginRun(setup.get("run"));
        Patches.beginRun(setup);
        run = factory.begin(setup, data);
      } else if (request.has("event")) {
        answer.put("happened", run.take(JSON.fromJson(request.get("event"), String[].class)));
      } else {
        Map<String, Object> cells = new TreeMap<>();
        run.read(cells);
        cells.replaceAll((key, value) -> String.valueOf(value));
        answer.put("cells", cells);
        answer.put("idle", Hooks.idle());
      }
      out.println(JSON.toJson(answer));
    }
  }
}
