package org.apache.zookeeper.client;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import org.apache.zookeeper.RelaySocket;
import org.apache.zookeeper.common.PathUtils;

/** Replaces ZooKeeper's class of this name, so that a host name in the user's code is not even resolved. */
public final class ConnectStringParser {
  /** Clients after 3.9 ask for it. */
  public enum ConnectionType { DNS_SRV, HOST_PORT }

  private final String chroot;

  public ConnectStringParser(String connectString) {
    // Another server's chroot does not exist on the test server.
    String start = System.getenv("LOCKSTEP_CONNECT") + "/";
    boolean keep = connectString != null && connectString.startsWith(start) && !connectString.equals(start);
    chroot = keep ? connectString.substring(start.length() - 1) : null;
    if (keep) {
      PathUtils.validatePath(chroot);
    }
  }

  public String getChrootPath() {
    return chroot;
  }

  public ConnectionType getConnectionType() {
    return ConnectionType.HOST_PORT;
  }

  public String getConnectString() {
    return System.getenv("LOCKSTEP_CONNECT") + (chroot == null ? "" : chroot);
  }

  public ArrayList<InetSocketAddress> getServerAddresses() {
    ArrayList<InetSocketAddress> addresses = new ArrayList<>();
    addresses.add(RelaySocket.RELAY);
    return addresses;
  }
}
