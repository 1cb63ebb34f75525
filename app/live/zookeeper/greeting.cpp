#include "live/zookeeper/greeting.h"

#include <algorithm>
#include <sstream>
#include <type_traits>

#include "i18n/messages.h"
#include "live/system/descriptor_io.h"
#include "live/system/monotonic.h"
#include "live/zookeeper/refusals.h"
#include "live/zookeeper/zookeeper_request.h"

namespace lockstep::live {
namespace {

using scenario::Problem;
using scenario::ProblemKind;

/// Receives until `bytes_max`, the end, or `until`; true unless nothing came before `until`.
bool receive(int descriptor, size_t bytes_max, TimeUs until, std::string& bytes) {
  char buffer[4096];
  while (bytes.size() < bytes_max) {
    if (!wait_for(descriptor, kReadable, until)) return !bytes.empty();
    const ptrdiff_t count = receive_now(descriptor, {buffer, std::min(sizeof buffer, bytes_max - bytes.size())});
    if (count == kNothingYet) continue;
    if (count == 0) return true;
    bytes.append(buffer, static_cast<size_t>(count));
  }
  return true;
}

constexpr int32_t kTimeoutMs = 4000;
constexpr int32_t kPasswordBytes = 16;
/// Of a ConnectResponse with its length; a 41st only comes to those who asked with a 45th.
constexpr size_t kAnswerBytes = 40;
/// Of a reply without a body: its length, then xid, zxid and error.
constexpr size_t kReplyBytes = 20;

template <class Number>
void put(std::string& bytes, Number number) {
  const auto bits = static_cast<std::make_unsigned_t<Number>>(number);
  for (size_t i = sizeof number; i-- > 0;) bytes += static_cast<char>(bits >> (8 * i) & 0xff);
}

/// ConnectRequest: protocolVersion, lastZxidSeen, timeout, session, password; its length before it.
std::string handshake(const SessionKey& key) {
  std::string bytes;
  put(bytes, int32_t{44});
  put(bytes, int32_t{0});
  put(bytes, int64_t{0});
  put(bytes, kTimeoutMs);
  put(bytes, key.session);
  put(bytes, kPasswordBytes);
  bytes += key.password;
  bytes.resize(48, '\0');
  return bytes;
}

/// A header without a body: xid and type.
std::string closing() { return encode_buffer(request_header(1, OpCode::kCloseSession)); }

/// AuthPacket with its header and length; empty without credentials.
std::string digest_login(const std::string& credentials) {
  constexpr int32_t kAuthXid = -4;
  if (credentials.empty()) return "";
  return encode_buffer(request_header(kAuthXid, OpCode::kAuth) + encode_int(0) + encode_buffer("digest") +
                       encode_buffer(credentials));
}

/// ConnectResponse: 36 or 37 bytes (3.4 added a flag), protocolVersion 0.
bool is_handshake_answer(const std::string& bytes) {
  return bytes.size() >= 8 && bytes.substr(0, 3) == std::string(3, '\0') && (bytes[3] == 36 || bytes[3] == 37) &&
         bytes.substr(4, 4) == std::string(4, '\0');
}

/// The beginning of what a stranger said, for a message.
std::string quoted(const std::string& bytes) {
  std::string text;
  for (const char c : bytes.substr(0, 24)) text += c >= ' ' && c < 127 ? c : '.';
  return "\"" + text + "\"";
}

}  // namespace

std::string four_letter_word(const Address& address, const std::string& word, TimeUs patience_us) {
  std::string why;
  const Descriptor peer = connect_to(address, patience_us, why);
  std::string answer;
  if (!peer.ok() || !send_all(peer.get(), word)) return answer;
  if (!receive(peer.get(), 1u << 20, monotonic_us() + patience_us, answer)) return "";
  std::erase(answer, '\r');  // A server on Windows ends its lines with CRLF.
  return answer;
}

std::string zookeeper_version(const Address& address) {
  const std::string answer = four_letter_word(address, "srvr", 2 * kSecond);
  const std::string label = "Zookeeper version: ";
  if (!answer.starts_with(label)) return "";
  return answer.substr(label.size(), answer.find_first_not_of("0123456789.", label.size()) - label.size());
}

std::vector<Problem> check_zookeeper_version(const Address& address) {
  const std::string version = zookeeper_version(address);
  std::istringstream in(version);
  std::pair<int, int> release;
  char dot = 0;
  if (!(in >> release.first >> dot >> release.second) || release >= std::pair(3, 5)) return {};
  return {{to_text(address), "", i18n::diagnostic("error.zookeeper.too_old", version), ProblemKind::kEnvironment}};
}

std::string explain_zookeeper_error(zk::Error error) {
  if (error == kLoginRequired) return i18n::diagnostic("error.zookeeper.login_required");
  if (error == kOverQuota) return i18n::diagnostic("error.zookeeper.over_quota");
  if (error == kOverloaded) return i18n::diagnostic("error.zookeeper.throttled");
  switch (error) {
    case zk::Error::kNoAuth: return i18n::diagnostic("error.zookeeper.no_auth");
    case zk::Error::kAuthFailed: return i18n::diagnostic("error.zookeeper.auth_failed");
    case zk::Error::kUnimplemented: return i18n::diagnostic("error.zookeeper.unimplemented");
    case zk::Error::kOperationTimeout: return i18n::diagnostic("error.zookeeper.no_reply");
    default: return i18n::diagnostic("error.zookeeper.error_code", zk::name_of(error), static_cast<int>(error));
  }
}

std::vector<Problem> check_is_zookeeper(const Address& address, TimeUs patience_us) {
  const auto environment = [&](const std::string& message) {
    return std::vector<Problem>{{to_text(address), "", message, ProblemKind::kEnvironment}};
  };
  std::string why;
  const Descriptor peer = connect_to(address, patience_us, why);
  if (!peer.ok() && !was_reset(why)) {
    return environment(i18n::diagnostic("error.zookeeper.connect", i18n::translate_external(why)));
  }
  std::string answer;
  if (peer.ok() && send_all(peer.get(), handshake({})) &&
      !receive(peer.get(), kAnswerBytes, monotonic_us() + patience_us, answer)) {
    return environment(i18n::diagnostic("error.zookeeper.handshake_timeout", patience_us / kMillisecond));
  }
  if (answer.empty()) {
    return environment(i18n::diagnostic("error.zookeeper.handshake_closed"));
  }
  if (!is_handshake_answer(answer)) {
    return environment(i18n::diagnostic("error.zookeeper.wrong_protocol", live::quoted(answer)));
  }
  send_all(peer.get(), closing());
  receive(peer.get(), answer.size() + 64, monotonic_us() + kSecond, answer);
  return {};
}

namespace {

enum class Closing : uint8_t { kDone, kNoSuchSession, kInterrupted, kUnreachable };

/// Attaches and closes at once: the first handle is cut off by our handshake, comes back, and may cut us off in
/// turn before the server has looked at what we asked.
Closing try_to_close(const Address& address, const SessionKey& key, TimeUs until) {
  std::string why;
  const Descriptor peer = connect_to(address, until - monotonic_us(), why);
  std::string answer;
  const size_t expected = kAnswerBytes + (key.credentials.empty() ? 1 : 2) * kReplyBytes;
  if (!peer.ok() || !send_all(peer.get(), handshake(key) + digest_login(key.credentials) + closing()) ||
      !receive(peer.get(), expected, until, answer)) {
    return Closing::kUnreachable;
  }
  if (!is_handshake_answer(answer) || answer.size() < 12) return Closing::kInterrupted;
  const std::string timeout = answer.substr(8, 4);  // 0: no such session, or not with this password
  if (timeout == std::string(4, '\0')) return Closing::kNoSuchSession;
  return answer.size() >= expected ? Closing::kDone : Closing::kInterrupted;
}

}  // namespace

bool close_session(const Address& address, const SessionKey& key, TimeUs patience_us) {
  const TimeUs until = monotonic_us() + patience_us;
  bool interrupted = false;
  while (monotonic_us() < until) {
    switch (try_to_close(address, key, until)) {
      case Closing::kDone: return true;
      case Closing::kNoSuchSession: return interrupted;  // closed after all, unless it was never there
      case Closing::kInterrupted: interrupted = true; break;
      case Closing::kUnreachable: return false;
    }
  }
  return false;
}

}  // namespace lockstep::live
