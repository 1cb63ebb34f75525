#include "live/worker/worker_words.h"

#include <algorithm>

#include "trace/names.h"

namespace lockstep::live {
namespace {

void describe_reply(const zk::Reply& reply, const zk::Request& request, ClientReport& report) {
  report.data.path = request.path;
  report.data.zxid = zk::newest_change(reply.stat);
  if (reply.error != zk::Error::kOk && reply.error != zk::Error::kNoNode) return;
  switch (request.op) {
    case zk::Op::kCreate:
      if (reply.error == zk::Error::kOk) {
        report.data.path = reply.path;
        report.needs_zxid = reply.stat.czxid;
      }
      return;
    case zk::Op::kDelete: report.needs_absent = request.path; return;
    case zk::Op::kGetChildren:
      // The parent's pzxid is the last change of its children that the server had applied.
      report.needs_zxid = std::max(reply.stat.pzxid, reply.stat.czxid);
      if (request.watch && reply.error == zk::Error::kOk) {
        report.watch_path = request.path;
        report.watch_table = trace::WatchTable::kChildren;
      }
      return;
    case zk::Op::kExists:
    case zk::Op::kGetData:
      if (reply.error == zk::Error::kNoNode) report.needs_absent = request.path;
      report.needs_zxid = reply.stat.mzxid;
      // exists leaves a watch on a node that is not there; getData does not.
      if (request.watch && (reply.error == zk::Error::kOk || request.op == zk::Op::kExists)) {
        report.watch_path = request.path;
      }
      return;
    case zk::Op::kSetData: report.needs_zxid = reply.stat.mzxid; return;
    case zk::Op::kSync:
    case zk::Op::kCheck:
    case zk::Op::kMulti:
    case zk::Op::kGetAcl:
    case zk::Op::kSetAcl:
    case zk::Op::kAddAuth: return;
  }
}

}  // namespace

void describe_input(const recipes::Input& input, const zk::Request& request, ClientReport& report) {
  report.data.what = trace::input_name(input);
  if (const auto* arrived = std::get_if<recipes::ReplyArrived>(&input)) describe_reply(arrived->reply, request, report);
  if (const auto* reply = std::get_if<recipes::ResourceReplied>(&input)) report.data.value = reply->value;
  if (const auto* fired = std::get_if<recipes::WatchFired>(&input)) {
    report.data.path = fired->path;
    if (fired->type == zk::WatchEventType::kNodeDeleted) {
      report.needs_absent = fired->path;
    } else {
      report.needs_change = fired->path;
    }
  }
}

ClientReport report_of(const recipes::Notice& notice, const recipes::Recipe& recipe) {
  ClientReport report = {.event = trace::event_kind_of(notice.kind)};
  report.data.what = notice.detail;
  report.data.token = notice.token;
  report.data.path = recipes::node(recipe);
  if (notice.error != zk::Error::kOk) report.data.error = zk::name_of(notice.error);
  return report;
}

}  // namespace lockstep::live
