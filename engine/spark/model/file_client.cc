// Quorums and retries of file operations.
#include "engine/spark/model/file_client.h"

#include <algorithm>
#include <tuple>

#include "base/check.h"
#include "base/ranges.h"

namespace wavetank::spark {
namespace {

constexpr Duration kReconnectDelay = 1_s;
/// A connection loses a request only if it breaks, which is usually reported. So requests are seldom repeated.
constexpr Duration kResendAfter = 5_s;
/// Timeouts grow with the size of a file, as if it moved at 10 MB/s.
constexpr Duration kAllowancePerByte = 100_ns;

std::vector<FileInfo> valid_copies(std::vector<FileInfo> files) {
  std::ranges::stable_sort(
      files, [](const FileInfo& a, const FileInfo& b) { return std::tie(a.id, b.run) < std::tie(b.id, a.run); });
  const auto same_file = [](const FileInfo& a, const FileInfo& b) { return a.id == b.id; };
  files.erase(std::unique(files.begin(), files.end(), same_file), files.end());
  return files;
}

}  // namespace

FileClient::FileClient(const std::vector<NodeId>& stores, Duration timeout, uint64_t first_request, Duration part_time)
    : stores_(stores), timeout_(timeout), part_time_(part_time), request_{.request = first_request} {}

bool FileClient::uses(NodeId node) const { return ranges::count(stores_, node) != 0; }

void FileClient::begin(FileRequest request, Bytes body, uint64_t size_bytes, Time now) {
  CHECK(targets_.empty(), "a file operation is in progress");
  request.request = request_.request + 1;
  request_ = request;
  body_ = std::move(body);
  targets_.assign(stores_.size(), {.send_at = now});
  successes_ = failures_ = 0;
  files_.clear();
  const Duration allowance = part_time_ != 0_s ? part_time_ : kAllowancePerByte * static_cast<int64_t>(size_bytes);
  patience_ = kResendAfter + allowance;
  deadline_ = now + timeout_ + allowance;
}

void FileClient::open(uint32_t run, Time now) {
  begin({.operation = FileOperation::kOpen, .run = run, .file = {0, FileKind::kRun, run}}, {}, 0, now);
}

void FileClient::list(uint32_t unit, Time now) {
  begin({.operation = FileOperation::kList, .file = {.unit = unit}}, {}, 0, now);
}

void FileClient::read(const FileInfo& file, Time now) {
  begin({.operation = FileOperation::kRead, .run = file.run, .file = file.id}, {}, file.size_bytes, now);
  for (size_t i = 0; i < stores_.size(); ++i)
    if (stores_[i] != file.holder) targets_[i].send_at = Time::never();
}

void FileClient::write(uint32_t run, FileId file, Bytes contents, Time now) {
  const uint64_t size_bytes = contents.weighted_size();
  begin({.operation = FileOperation::kWrite, .run = run, .file = file}, std::move(contents), size_bytes, now);
}

void FileClient::purge(uint32_t run, uint32_t unit, uint64_t below) {
  const FileRequest request{.operation = FileOperation::kPurge, .run = run, .file = {.unit = unit, .version = below}};
  for (const NodeId store : stores_) outbox_.emplace_back(store, make_message(request));
}

void FileClient::finish(FileResult result) {
  result_ = std::move(result);
  targets_.clear();
  body_ = {};
}

/// Schedules the read at the next store that has not refused it.
void FileClient::read_from_next(size_t after, Time at) {
  for (Target& target : targets_) target.send_at = Time::never();
  for (size_t step = 1; step <= targets_.size(); ++step)
    if (Target& target = targets_[(after + step) % targets_.size()]; !target.answered) {
      target.send_at = at;
      return;
    }
}

std::vector<std::pair<NodeId, Message>> FileClient::poll(Time now) {
  if (!targets_.empty() && now >= deadline_) finish({FileStatus::kTimedOut});
  for (size_t i = 0; i < targets_.size(); ++i) {
    if (targets_[i].answered || now < targets_[i].send_at) continue;
    outbox_.emplace_back(stores_[i], make_message(request_, body_));
    if (request_.operation == FileOperation::kRead)
      read_from_next(i, now + patience_);
    else
      targets_[i].send_at = now + patience_;
  }
  return std::exchange(outbox_, {});
}

Time FileClient::next_wake() const {
  Time wake = targets_.empty() ? Time::never() : deadline_;
  for (const Target& target : targets_)
    if (!target.answered) wake = std::min(wake, target.send_at);
  return wake;
}

void FileClient::progressed(Time now) {
  deadline_ = now + timeout_ + part_time_;
  for (Target& target : targets_)
    if (target.send_at != Time::never()) target.send_at = now + patience_;
}

void FileClient::disconnected(NodeId node, Time now) {
  const auto index = static_cast<size_t>(ranges::find(stores_, node) - stores_.begin());
  if (index >= targets_.size() || targets_[index].answered) return;
  if (request_.operation == FileOperation::kRead)
    read_from_next(index, now + kReconnectDelay);
  else
    targets_[index].send_at = std::min(targets_[index].send_at, now + kReconnectDelay);
}

void FileClient::receive(NodeId from, const Message& reply) {
  const auto head = head_of<FileReply>(reply);
  const auto index = static_cast<size_t>(ranges::find(stores_, from) - stores_.begin());
  if (head.request != request_.request || index >= targets_.size() || targets_[index].answered) return;
  targets_[index].answered = true;
  const bool reads = request_.operation == FileOperation::kRead;
  if (head.status == FileStatus::kFenced) return finish({head.status, head.latest_run});
  if (head.status != FileStatus::kOk) {
    if (++failures_ > stores_.size() - needed()) return finish({FileStatus::kFailed});
    if (reads) read_from_next(index, Time{});
    return;
  }
  if (reads) return finish({.contents = reply.body});
  if (request_.operation != FileOperation::kWrite)
    files_.append_range(decode<std::vector<FileInfo>>(reply.body).value());
  if (++successes_ == needed()) finish({.files = valid_copies(std::move(files_))});
}

}  // namespace wavetank::spark
