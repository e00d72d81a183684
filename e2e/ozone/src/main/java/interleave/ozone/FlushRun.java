package interleave.ozone;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.commons.io.FileUtils;
import org.apache.hadoop.ozone.protocol.proto.OzoneManagerProtocolProtos.OMRequest;
import org.apache.hadoop.ozone.protocol.proto.OzoneManagerProtocolProtos.Type;

/** HDDS-17458: OMs apply a given log, and flush and evict it when an event says so. */
final class FlushRun implements Run {
  static final String VOLUME = "vol1";
  /** Ozone's names have at least three characters. */
  static final Map<String, String> NAMES = Map.of("b", "photos", "c", "videos", "s1", "snap1", "s2", "snap2", "c/k", "key1", "v", "");

  private final List<OMRequest> log = new ArrayList<>();
  private final Map<String, Om> oms = new TreeMap<>();
  private final String snapshotBucket;
  private final Path seed;
  private final Path data;

  private FlushRun(Map<String, String> setup, Path root) throws Exception {
    snapshotBucket = NAMES.get(setup.get("log").equals("other-bucket") ? "c" : "b");
    for (String entry : setup.get("entries").split(",")) {
      Type type = Type.valueOf(entry.split(" ")[0]);
      String name = NAMES.get(entry.split(" ")[1]);
      String bucket = type == Type.CreateKey ? NAMES.get("c") : type.name().contains("Snapshot") ? snapshotBucket : name;
      log.add(Requests.entry(type, VOLUME, bucket, name));
    }
    data = Files.createTempDirectory(root, "run");
    seed = root.resolve("seed" + setup.get("buckets"));
    if (!Files.exists(seed)) {
      createBuckets(setup.get("buckets"));
    }
  }

  static Run.Factory prepare() {
    Om.setHooks();
    return FlushRun::new;
  }

  /** Lets Ozone create the volume and the buckets, one for each letter, in the folder from which OMs start. */
  private void createBuckets(String buckets) throws Exception {
    Om om = new Om("seed", Files.createDirectories(seed));
    List<OMRequest> entries = new ArrayList<>(List.of(Requests.entry(Type.CreateVolume, VOLUME, "", "")));
    buckets.chars().forEach(b -> entries.add(Requests.entry(Type.CreateBucket, VOLUME, NAMES.get(Character.toString(b)), "")));
    long index = Om.BASE - entries.size();
    for (OMRequest entry : entries) {
      index++;
      if (!om.apply(entry, index).equals("OK") || !om.swap() || !om.flush()) {
        throw new IllegalStateException("failed: " + entry);
      }
    }
    om.kill();
  }

  @Override
  public boolean take(String[] event) throws Exception {
    String name = event[1];
    Path dir = data.resolve(name);
    if (!Files.exists(dir)) { // An OM that has no event is never started.
      FileUtils.copyDirectory(seed.toFile(), dir.toFile());
      oms.put(name, new Om(name, dir));
    }
    Om om = oms.get(name);
    if (om == null) {
      return event[0].equals("restart") && oms.put(name, new Om(name, dir)) == null;
    }
    om.enter();
    if (om.isTerminated()) { // Its process would be gone.
      if (event[0].equals("restart")) {
        om.kill();
        oms.put(name, new Om(name, dir));
      }
      return event[0].equals("restart");
    }
    return switch (event[0]) {
      case "apply" -> om.applyNext(log);
      case "resume" -> om.resume();
      case "idle" -> om.idle();
      case "swap" -> om.swap();
      case "flush" -> om.flush();
      case "evict" -> om.evict();
      case "pause", "unpause" -> om.pause(event[0].equals("pause"));
      case "open-reader" -> om.openReader(snapshotBucket);
      case "close-reader" -> om.closeReader();
      case "restart" -> false;
      case "crash" -> {
        oms.remove(name).kill();
        yield true;
      }
      default -> throw new IllegalArgumentException(event[0]);
    };
  }

  @Override
  public void read(Map<String, Object> cells) throws Exception {
    for (Map.Entry<String, Om> om : oms.entrySet()) {
      om.getValue().read(snapshotBucket).forEach((key, value) -> cells.put(om.getKey() + "/" + key, value));
    }
  }

  @Override
  public void end() throws Exception {
    for (Om om : oms.values()) {
      om.kill();
    }
    FileUtils.deleteDirectory(data.toFile());
  }
}
