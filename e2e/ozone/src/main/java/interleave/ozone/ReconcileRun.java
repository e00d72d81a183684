package interleave.ozone;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import org.apache.hadoop.hdds.client.BlockID;
import org.apache.hadoop.hdds.protocol.datanode.proto.ContainerProtos;
import org.apache.hadoop.hdds.protocol.datanode.proto.ContainerProtos.ContainerCommandRequestProto;
import org.apache.hadoop.hdds.scm.container.common.helpers.StorageContainerException;
import org.apache.hadoop.ozone.common.Checksum;
import org.apache.hadoop.ozone.container.common.helpers.BlockData;
import org.apache.hadoop.ozone.container.common.helpers.ChunkInfo;
import org.apache.hadoop.ozone.container.common.transport.server.ratis.DispatcherContext;
import org.apache.hadoop.ozone.container.keyvalue.KeyValueContainer;
import org.apache.hadoop.ozone.container.keyvalue.interfaces.BlockManager;

/** HDDS-16810: three replicas of a container reconcile, while calls fail and files are damaged. */
final class ReconcileRun implements Run {
  private static final int CHUNK = Datanode.CHUNK;
  /** The datanodes stay. Each run has a container of its own. */
  private static final Map<String, Datanode> NODES = new TreeMap<>();
  private static long container;

  private final Map<String, String> setup;
  private final boolean isSuite;
  private final int blocks;

  private ReconcileRun(Map<String, String> setup, Path data) throws Exception {
    this.setup = setup;
    isSuite = setup.get("layout").equals("suite");
    blocks = isSuite ? 3 : 2;
    container++;
    for (String name : List.of("d1", "d2", "d3")) {
      Logs.NODE.remove();
      if (!NODES.containsKey(name)) {
        NODES.put(name, new Datanode(name, data.resolve(name), NODES));
      }
      create(NODES.get(name), setup.get(name + "-start"));
    }
  }

  static Run.Factory prepare() {
    Datanode.setHooks();
    return ReconcileRun::new;
  }

  /** Returns the commit that wrote a chunk. Chunks count through all blocks from 0. */
  private int commit(int chunk) {
    return isSuite ? chunk / 2 : chunk + 1;
  }

  private static byte[] bytes(int chunk) {
    byte[] data = new byte[CHUNK];
    new Random(chunk).nextBytes(data);
    return data;
  }

  private static KeyValueContainer replica(Datanode n) {
    return (KeyValueContainer) n.containers.getContainer(container);
  }

  private static Path file(Datanode n, int block) {
    return Path.of(replica(n).getContainerData().getChunksPath(), block + ".block");
  }

  /** Writes a replica as its commits would have, and closes it. A start is "3", "b1-only", or a fault such as "gone-b0". */
  private void create(Datanode n, String start) throws Exception {
    n.dispatcher.dispatch(ContainerCommandRequestProto.newBuilder().setCmdType(ContainerProtos.Type.CreateContainer)
        .setContainerID(container).setDatanodeUuid(n.details.getUuidString()).setPipelineID(UUID.randomUUID().toString())
        .setCreateContainer(ContainerProtos.CreateContainerRequestProto.getDefaultInstance()).build(), null);
    KeyValueContainer replica = replica(n);
    boolean oneBlock = start.equals("b1-only");
    int end = oneBlock ? 4 : start.length() > 1 ? 2 * blocks : Math.min(2 * blocks, Integer.parseInt(start) * (isSuite ? 2 : 1));
    List<ContainerProtos.ChunkInfo> listed = new ArrayList<>();
    for (int c = oneBlock ? 2 : 0; c < end; c++) {
      BlockID id = new BlockID(container, c / 2);
      ChunkInfo info = new ChunkInfo(c / 2 + "_chunk_" + (c % 2 + 1), c % 2 * CHUNK, CHUNK);
      info.setChecksumData(new Checksum(ContainerProtos.ChecksumType.CRC32, 1024).computeChecksum(bytes(c)));
      n.handler.getChunkManager().writeChunk(replica, id, info, ByteBuffer.wrap(bytes(c)), DispatcherContext.getHandleWriteChunk());
      listed.add(info.getProtoBufMessage());
      if (c % 2 == 1 || c == end - 1) {
        BlockData block = new BlockData(id);
        block.setChunks(new ArrayList<>(listed));
        block.setBlockCommitSequenceId(commit(c));
        listed.clear();
        n.handler.getChunkManager().finishWriteChunks(replica, block);
        if (oneBlock) {
          n.handler.getBlockManager().putBlockForClosedContainer(replica, block, false);
        } else {
          n.handler.getBlockManager().putBlock(replica, block);
        }
      }
    }
    n.handler.markContainerForClose(replica);
    if (isSuite) {
      n.handler.closeContainer(replica);
    } else {
      n.handler.quasiCloseContainer(replica, "its pipeline is gone");
    }
    if (start.length() > 1 && !oneBlock) {
      Logs.NODE.set(n.name);
      damage(n, start.split("-")[1], start.split("-")[0]);
      n.containers.scanContainerWithoutGap(container, "start");
      n.scan();
    }
  }

  @Override
  public boolean take(String[] e) throws Exception {
    Datanode n = NODES.get(e[1]);
    Logs.NODE.set(n.name);
    n.failing = null;
    return switch (e[0]) {
      case "start" -> n.start(container, Arrays.copyOfRange(e, 2, e.length));
      case "fetch" -> n.fetch(e[2]);
      case "repair" -> n.repair(e[2], e[3]);
      case "read-chunk" -> n.readChunk(e[2], e[3]);
      case "put-block" -> n.putBlock(e[2], e[3]);
      case "raise" -> n.pass("raise");
      case "upgrade" -> Patches.upgrade(n.name, setup.get("upgrade"));
      case "write-tree" -> n.pass("tree");
      case "round" -> round(n, e[2]);
      case "fail-rpc" -> fail(n, e[2], e[3]);
      case "damage" -> damage(n, e[2], e[3]);
      case "scan" -> {
        if (setup.get("scanner").equals("on")) {
          n.containers.scanContainerWithoutGap(container, "scheduled");
        }
        yield n.scan();
      }
      default -> throw new IllegalArgumentException(e[0]);
    };
  }

  private static boolean round(Datanode n, String peer) throws Exception {
    n.start(container, peer);
    n.finish();
    n.scan();
    return true;
  }

  /** Takes the step that makes a call, lets that call fail, and reports whether it was made. */
  private boolean fail(Datanode n, String peer, String call) throws Exception {
    n.failing = peer + ":" + call;
    boolean tried = switch (call.equals("info") && !setup.get("grain").equals("round") ? "info" : setup.get("grain")) {
      case "round" -> round(n, peer);
      case "info" -> n.fetch(peer);
      case "chunk" -> call.contains("c") ? n.readChunk(peer, call) : n.putBlock(peer, call);
      default -> n.repair(peer, call.substring(0, 2));
    };
    return tried && n.failing == null;
  }

  /** Changes the file of a block behind Ozone's back. Corrupt bytes differ from datanode to datanode. */
  private static boolean damage(Datanode n, String part, String harm) throws IOException {
    Path file = file(n, part.charAt(1) - '0');
    if (harm.equals("gone")) {
      return Files.deleteIfExists(file);
    }
    long offset = (part.charAt(3) - '0') * (long) CHUNK;
    if (file.toFile().length() <= offset) {
      return false;
    }
    try (RandomAccessFile f = new RandomAccessFile(file.toFile(), "rw")) {
      if (harm.equals("missing")) {
        f.setLength(offset);
      } else {
        f.seek(offset);
        f.writeBytes("damaged on " + n.name);
      }
    }
    return true;
  }

  @Override
  public void read(Map<String, Object> cells) throws IOException {
    for (Datanode n : NODES.values()) {
      cells.put(n.name + "/container/state", replica(n).getContainerState());
      cells.put(n.name + "/container/bcsid", replica(n).getBlockCommitSequenceId());
      cells.put(n.name + "/scan", n.scans.isEmpty() ? "-" : "due");
      for (int b = 0; b < blocks; b++) {
        readBlock(n, b, cells);
      }
    }
  }

  private void readBlock(Datanode n, int b, Map<String, Object> cells) throws IOException {
    BlockID id = new BlockID(container, b);
    BlockManager manager = n.handler.getBlockManager();
    BlockData block = manager.blockExists(replica(n), id) ? manager.getBlock(replica(n), id) : null;
    cells.put(n.name + "/block/b" + b, block == null ? "absent" : block.getBlockCommitSequenceId());
    byte[] disk = Files.exists(file(n, b)) ? Files.readAllBytes(file(n, b)) : new byte[0];
    var trees = n.trees.read(replica(n).getContainerData()).getContainerMerkleTree().getBlockMerkleTreeList();
    for (int c = 0; c < 2; c++) {
      int at = c * CHUNK;
      boolean isListed = block != null && block.getChunks().stream().anyMatch(info -> info.getOffset() == at);
      cells.put(n.name + "/chunk/b" + b + "c" + c, !isListed ? "absent" : disk.length <= at ? "missing"
          : Arrays.equals(Arrays.copyOfRange(disk, at, at + CHUNK), bytes(2 * b + c)) ? "good" : "corrupt");
      cells.put(n.name + "/tree/b" + b + "c" + c, trees.stream().filter(tree -> tree.getBlockID() == b)
          .flatMap(tree -> tree.getChunkMerkleTreeList().stream()).filter(leaf -> leaf.getOffset() == at)
          .map(leaf -> leaf.getChecksumMatches() ? "ok" : "unhealthy").findAny().orElse("absent"));
    }
    id.setBlockCommitSequenceId(commit(2 * b + 1));
    try {
      manager.getBlock(replica(n), id);
      cells.put("client/read/" + n.name + "/b" + b, "OK");
    } catch (StorageContainerException refused) {
      cells.put("client/read/" + n.name + "/b" + b, refused.getResult());
    }
  }

  @Override
  public void end() throws Exception {
    Logs.beginRun("");
    for (Datanode n : NODES.values()) {
      n.failing = null;
      n.finish();
    }
    NODES.values().forEach(Datanode::scan);
  }
}
