// Records of Kinesis, as `aws kinesis get-records` prints them and as Lambda and Firehose pass them on.

#include "base/io/records/base64.h"
#include "base/io/records/json_tree.h"
#include "base/io/records/messages.h"
#include "base/io/records/text/columns.h"

namespace wavetank::records {
namespace {

/// The API writes `Data` where Lambda's events have `data`.
const JsonNode& member_of(const JsonNode& object, std::string_view name) {
  for (const JsonNode& member : object)
    if (equal_ignoring_case(member.name, name)) return member;
  return object[name];
}

const JsonNode& body_of(const JsonNode& record) {
  return record["kinesis"].kind == JsonNode::Kind::kObject ? record["kinesis"] : record;
}

bool is_kinesis_record(const JsonNode& record) {
  const JsonNode& body = body_of(record);
  const auto has = [&](std::string_view name) { return member_of(body, name).kind == JsonNode::Kind::kString; };
  return has("data") && (has("sequenceNumber") || has("partitionKey") || has("recordId"));
}

class KinesisDump final : public Messages {
 public:
  explicit KinesisDump(Text& text) : text_(text) {}

  bool recognises(std::string_view json) {
    const JsonNode* const root = tree_.parse(json);
    if (root == nullptr) return false;
    const JsonNode& list = member_of(*root, "Records");
    if (list.kind == JsonNode::Kind::kArray)
      return list.nodes == 1 ? list.name == "Records" : is_kinesis_record(*list.begin());
    // Without the list, a user's own record may have the same names.
    return is_kinesis_record(*root) && member_of(body_of(*root), "sequenceNumber").kind == JsonNode::Kind::kString &&
           decode_base64(member_of(body_of(*root), "data").text, data_);
  }

  Result<bool> next(KafkaRecord& record) override {
    while (at_ == end_) {
      const auto line = text_.next_line();
      if (!line) return std::unexpected(line.error());
      if (!*line) return false;
      const std::string_view json = strip(**line);
      if (json.empty()) continue;
      const JsonNode* const root = tree_.parse(json);
      if (root == nullptr) {
        record = {.line = ++records_, .problem = "the JSON is truncated or malformed"};
        return true;
      }
      const JsonNode& list = member_of(*root, "Records");
      at_ = list.kind == JsonNode::Kind::kArray ? list.begin() : JsonNode::Iterator{root};
      end_ = list.kind == JsonNode::Kind::kArray ? list.end() : root->end();
    }
    record = {.line = ++records_};
    read_record(*at_, record);
    ++at_;
    return true;
  }

  MessageOrigin origin() const override { return {.format = "Kinesis records", .may_have_transactions = false}; }
  bool keeps_bytes() const override { return true; }

 private:
  void read_record(const JsonNode& node, KafkaRecord& record) {
    const JsonNode& body = body_of(node);
    if (!is_kinesis_record(node))
      record.problem = "it is not a record of Kinesis: JSON with Data and SequenceNumber";
    else if (!decode_base64(member_of(body, "data").text, data_))
      record.problem = "its Data is not base64";
    else if (data_.starts_with("\xF3\x89\x9A\xC2"))
      record.problem = "the format is not recognised: the Kinesis Producer Library has aggregated this record";
    record.value = data_;
    if (const JsonNode& key = member_of(body, "partitionKey"); key.kind == JsonNode::Kind::kString)
      record.key = key.text;
    const std::string_view arrival = member_of(body, "approximateArrivalTimestamp").text;
    if (arrival.empty()) return;
    record.timestamp_ms = times_.parse(arrival).value_or(0) / 1'000'000;
    record.log_append_time = true;
  }

  Text& text_;
  JsonTree tree_;
  JsonNode::Iterator at_{};
  JsonNode::Iterator end_{};
  TimeColumn times_{ColumnOptions{}};
  std::string data_;
  uint64_t records_ = 0;
};

}  // namespace

std::unique_ptr<Messages> kinesis_dump(Text& text) {
  const std::string_view start = from_first_record(text.buffer.data());
  auto dump = std::make_unique<KinesisDump>(text);
  if (!dump->recognises(strip(start.substr(0, find_line_end(start))))) return nullptr;
  return dump;
}

}  // namespace wavetank::records
