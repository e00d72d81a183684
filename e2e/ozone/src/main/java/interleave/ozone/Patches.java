package interleave.ozone;

import interleave.ozone.Hooks.Call;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.commons.lang3.exception.ExceptionUtils;
import org.apache.hadoop.hdds.protocol.datanode.proto.ContainerProtos.ContainerCommandResponseProto;
import org.apache.hadoop.hdds.protocol.datanode.proto.ContainerProtos.GetContainerChecksumInfoResponseProto;
import org.apache.hadoop.ozone.container.keyvalue.KeyValueContainer;
import org.apache.hadoop.ozone.container.replication.AbstractReplicationTask;
import org.apache.hadoop.ozone.container.replication.ReplicationSupervisor;
import org.apache.hadoop.ozone.om.OMMetadataManager;
import org.apache.hadoop.ozone.om.OzoneManager;
import org.apache.hadoop.ozone.om.exceptions.OMException;
import org.apache.hadoop.ozone.om.helpers.WithObjectID;
import org.apache.hadoop.ozone.om.ratis.OzoneManagerRatisServer;
import org.apache.hadoop.ozone.om.ratis.OzoneManagerRatisServer.RaftServerStatus;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;

/** The fixes of the reports as hooks, written from their prose. They are not the attached patches. */
final class Patches {
  /** The version of each component, among the other choices of the setup. */
  private static final Map<String, String> VERSIONS = new ConcurrentHashMap<>();
  private static final String OM = "org.apache.hadoop.ozone.om.";
  private static final String CONTAINER = "org.apache.hadoop.ozone.container.";

  private Patches() { }

  static void setHooks(String report) {
    switch (report) {
      case "hdds-17458" -> flush();
      case "hdds-17579" -> read();
      case "hdds-16832" -> install();
      case "hdds-16804" -> command();
      case "hdds-16810" -> reconcile();
      default -> throw new IllegalArgumentException("no patch for " + report);
    }
  }

  static void beginRun(Map<String, String> setup) {
    VERSIONS.putAll(setup);
  }

  /** Gives a component another version, and reports whether it is another. */
  static boolean upgrade(String component, String version) {
    return !version.equals(VERSIONS.put(component, version));
  }

  private static String version(Object component) {
    return VERSIONS.getOrDefault(String.valueOf(component), "shipped");
  }

  /** Returns the version of the node for which the thread works. */
  static String version() {
    return version(Logs.NODE.get());
  }

  /** Replaces the body of a method. It may throw what that method does. */
  private static void replace(Call call, Callable<Object> body) {
    try {
      call.answer(body.call());
    } catch (Exception e) {
      ExceptionUtils.rethrow(e);
    }
  }

  /** HDDS-16832: add-always, and null-check. */
  private static void install() {
    Hooks.after(OM + "OzoneManager.addOMNodeToPeers", call -> {
      OzoneManager om = (OzoneManager) call.self;
      var added = om.getPeerNode((String) call.args[0]);
      if (version(InstallRun.letter(om.getOMNodeId())).equals("add-always") && added != null) {
        om.getOmSnapshotProvider().addNewPeerNode(added);
      }
    });
    Hooks.before(OM + "ratis_snapshot.OmRatisSnapshotProvider.downloadSnapshot", call -> {
      if (version(InstallRun.letter(Thread.currentThread().getName())).equals("null-check")
          && !((Map<?, ?>) Probe.field(call.self, "peerNodesMap")).containsKey(call.args[0])) {
        ExceptionUtils.rethrow(new IOException("unknown leader " + call.args[0]));
      }
    });
  }

  /** HDDS-17579: term-check, and laf-reject. */
  private static void read() {
    Hooks.after(OM + "ratis.OzoneManagerRatisServer.getLeaderStatus", call -> {
      OzoneManagerRatisServer server = (OzoneManagerRatisServer) call.self;
      if (call.result == RaftServerStatus.LEADER_AND_READY && version(server.getRaftPeerId()).contains("term-check")
          && server.getOmStateMachine().getLastAppliedTermIndex().getTerm() != server.getServerDivision().getInfo().getCurrentTerm()) {
        call.answer(RaftServerStatus.LEADER_AND_NOT_READY);
      }
    });
    String translator = "org.apache.hadoop.ozone.protocolPB.OzoneManagerProtocolServerSideTranslatorPB.";
    Hooks.before(translator + "submitReadRequestToOmLinearizableAllowFollower", call -> {
      OzoneManagerRatisServer server = (OzoneManagerRatisServer) Probe.field(call.self, "omRatisServer");
      if (version(server.getRaftPeerId()).contains("laf-reject") && server.getLeaderStatus() == RaftServerStatus.LEADER_AND_NOT_READY) {
        ExceptionUtils.rethrow((Exception) Probe.call(call.self, "createLeaderErrorException", RaftServerStatus.LEADER_AND_NOT_READY));
      }
    });
  }

  /** HDDS-16804: requeue, and term-in-key. The driver runs one thread at a time, so this needs no lock. The real patch does. */
  private static void command() {
    Map<Object, Map<Object, AbstractReplicationTask>> lastEqual = new WeakHashMap<>();
    Hooks.before(CONTAINER + "replication.ReplicationSupervisor.addToQueue", call -> {
      if (version().equals("requeue") && ((Set<?>) Probe.field(call.self, "inFlight")).contains(call.args[0])) {
        lastEqual.computeIfAbsent(call.self, s -> new HashMap<>()).put(call.args[0], (AbstractReplicationTask) call.args[0]);
      }
    });
    Hooks.after(CONTAINER + "replication.ReplicationSupervisor$TaskRunner.run", call -> {
      ReplicationSupervisor supervisor = (ReplicationSupervisor) Probe.field(call.self, "this$0");
      AbstractReplicationTask task = (AbstractReplicationTask) Probe.field(call.self, "task");
      AbstractReplicationTask kept = lastEqual.computeIfAbsent(supervisor, s -> new HashMap<>()).remove(task);
      if (kept != null && task.getStatus() == AbstractReplicationTask.Status.QUEUED && kept.getTerm() > task.getTerm()) {
        supervisor.addTask(kept);
      }
    });
    for (String task : List.of("checksum.ReconcileContainerTask", "ec.reconstruction.ECReconstructionCoordinatorTask",
        "replication.ReplicationTask")) {
      Hooks.after(CONTAINER + task + ".equals", call -> {
        if (version().equals("term-in-key") && (Boolean) call.result) {
          call.answer(((AbstractReplicationTask) call.self).getTerm() == ((AbstractReplicationTask) call.args[0]).getTerm());
        }
      });
    }
  }

  /** HDDS-17458: wait, skip-marker, cache-over-db, and cache-over-db-ids. */
  private static void flush() {
    Hooks.before(OM + "request.bucket.OMBucketDeleteRequest.bucketContainsSnapshot", call -> {
      if (version().equals("shipped")) {
        return;
      }
      OMMetadataManager db = (OMMetadataManager) call.args[0];
      if ((Boolean) Probe.call(db, "isKeyPresentInTableCache", call.args[1], db.getSnapshotInfoTable())) {
        call.answer(true);
      } else if (version().startsWith("cache-over-db")) {
        call.answer(Probe.call(db, "isKeyPresentInTable", call.args[1], db.getSnapshotInfoTable()));
      } else {
        if (version().equals("wait") && (Boolean) Probe.call(call.self, "bucketContainsSnapshotInCache", call.args)) {
          Om.awaitFlush();
        }
        call.answer(Probe.call(call.self, "bucketContainsSnapshotInTable", call.args));
      }
    });
    ThreadLocal<Boolean> isInCheckpoint = ThreadLocal.withInitial(() -> false);
    Hooks.before(OM + "OmSnapshotManager.createOmSnapshotCheckpoint", call -> isInCheckpoint.set(true));
    Hooks.after(OM + "OmSnapshotManager.createOmSnapshotCheckpoint", call -> isInCheckpoint.set(false));
    for (String lookup : List.of("getVolumeId", "getBucketId")) {
      Hooks.before(OM + "OmMetadataManagerImpl." + lookup, call -> {
        if (version().equals("cache-over-db-ids") && isInCheckpoint.get()) {
          replace(call, () -> storedId((OMMetadataManager) call.self, call.args));
        }
      });
    }
  }

  private static long storedId(OMMetadataManager db, Object[] names) throws IOException {
    WithObjectID row = names.length == 1 ? db.getVolumeTable().getSkipCache(db.getVolumeKey((String) names[0]))
        : db.getBucketTable().getSkipCache(db.getBucketKey((String) names[0], (String) names[1]));
    if (row == null) {
      throw new OMException(names.length == 1 ? OMException.ResultCodes.VOLUME_NOT_FOUND : OMException.ResultCodes.BUCKET_NOT_FOUND);
    }
    return row.getObjectID();
  }

  /** HDDS-16810: cap, and cap-never. They need the classes of HDDS-15542. The BCSID travels as a new field of the response. */
  private static void reconcile() {
    if (!Datanode.raisesOnceARound()) {
      return;
    }
    int field = 3;
    ThreadLocal<Long> served = new ThreadLocal<>();
    ThreadLocal<List<Long>> heard = new ThreadLocal<>();
    String handler = CONTAINER + "keyvalue.KeyValueHandler.";
    Hooks.before(handler + "handleGetContainerChecksumInfo", call -> served.set(((KeyValueContainer) call.args[1]).getBlockCommitSequenceId()));
    Hooks.after(handler + "handleGetContainerChecksumInfo", call -> {
      if (version().startsWith("cap") && call.result instanceof ContainerCommandResponseProto r && r.hasGetContainerChecksumInfo()) {
        call.answer(r.toBuilder().setGetContainerChecksumInfo(r.getGetContainerChecksumInfo().toBuilder().setUnknownFields(
            UnknownFieldSet.newBuilder().addField(field, UnknownFieldSet.Field.newBuilder().addVarint(served.get()).build()).build())).build());
      }
    });
    Hooks.after("org.apache.hadoop.hdds.scm.storage.ContainerProtocolCalls.getContainerChecksumInfo", call -> heard.set(
        call.result instanceof GetContainerChecksumInfoResponseProto r ? r.getUnknownFields().getField(field).getVarintList() : List.of()));
    String advance = "advanceContainerBcsIdForFullyCoveredRound";
    Hooks.before(handler + advance, call -> {
      if (version().equals("cap-never") && heard.get().isEmpty()) {
        call.answer(null);
      } else if (version().startsWith("cap") && !heard.get().isEmpty() && heard.get().get(0) < (Long) call.args[3]) {
        call.answer(Probe.call(call.self, advance, call.args[0], call.args[1], call.args[2], heard.get().get(0)));
      }
    });
  }
}
