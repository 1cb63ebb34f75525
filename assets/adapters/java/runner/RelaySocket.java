package org.apache.zookeeper;

import java.io.IOException;
import java.net.InetSocketAddress;
import lockstep.Probe;
import org.apache.zookeeper.client.ZKClientConfig;

/** The client's transport, selected by zookeeper.clientCnxnSocket. It connects only to the grader's relay. */
public class RelaySocket extends ClientCnxnSocketNIO {
  public static final InetSocketAddress RELAY = relay();
  private volatile boolean hasDisconnected;

  public RelaySocket(ZKClientConfig config) throws IOException {
    super(config);
    Probe.begin();
  }

  private static InetSocketAddress relay() {
    String[] parts = System.getenv("LOCKSTEP_CONNECT").split(":");
    return new InetSocketAddress(parts[0], Integer.parseInt(parts[1]));
  }

  /** Also covers a HostProvider of the user's own, which bypasses ConnectStringParser. */
  @Override
  void connect(InetSocketAddress ignored) throws IOException {
    super.connect(RELAY);
  }

  @Override
  void cleanup() {
    hasDisconnected = true;
    super.cleanup();
  }

  /** Runs on the thread that makes the request. */
  @Override
  void packetAdded() {
    Probe.recordRequest(hasDisconnected);
    super.packetAdded();
  }
}
