// The proxy's parser against generated conversations.
#include "real/kafka/protocol.h"

#include <gtest/gtest.h>
#include <rapidcheck.h>

#include <set>

#include "real/kafka/steps.h"
#include "systems/built_in.h"

namespace wavetank::real {
namespace {

std::string wire_number(uint32_t value, int bytes) {
  std::string text;
  while (bytes-- > 0) text += static_cast<char>(value >> (8 * bytes));
  return text;
}

std::string framed(const std::string& content) { return wire_number(content.size(), 4) + content; }

/// Feeds `frames` in pieces of generated sizes, and expects them back.
void expect_frames(Conversation& conversation, bool replies, const std::vector<Frame>& frames) {
  std::string stream;
  for (const Frame& frame : frames) stream += frame.bytes;
  size_t next = 0;
  for (size_t at = 0, size = 0; at < stream.size(); at += size) {
    size = *rc::gen::inRange<size_t>(1, 200);
    for (const Frame& frame : conversation.read(replies, stream.substr(at, size)).value_or(std::vector<Frame>())) {
      const Frame& expected = frames.at(next++);
      const bool same = frame.api == expected.api && frame.reply == replies && frame.bytes == expected.bytes;
      RC_ASSERT(same);
    }
  }
  RC_ASSERT(next == frames.size());
}

TEST(Conversation, each_reply_gets_the_api_of_its_request_however_the_streams_are_cut) {
  EXPECT_TRUE(rc::check([](uint32_t id, const std::vector<std::string>& bodies) {
    std::vector<Frame> requests;
    std::vector<Frame> replies;
    for (const std::string& body : bodies) {
      const auto key = *rc::gen::inRange<uint32_t>(0, 300);
      const auto api = static_cast<Api>(key);
      requests.push_back({api, false, framed(wire_number(key, 2) + wire_number(9, 2) + wire_number(++id, 4) + body)});
      if (*rc::gen::arbitrary<bool>()) replies.push_back({api, true, framed(wire_number(id, 4) + body)});
    }
    Conversation conversation;
    expect_frames(conversation, false, requests);
    expect_frames(conversation, true, replies);
  }));
}

TEST(Conversation, a_reply_without_a_request_is_forwarded_as_unknown) {
  EXPECT_TRUE(rc::check([](uint32_t id) {
    Conversation conversation;
    expect_frames(conversation, true, {{Api::kUnknown, true, framed(wire_number(id, 4))}});
  }));
}

TEST(Conversation, other_protocols_and_cut_headers_are_refused) {
  for (const std::string& bytes :
       {std::string("GET / HTTP/1.1"), std::string("\x16\x03\x01\x02"), framed("1234567"), wire_number(UINT32_MAX, 4)})
    EXPECT_FALSE(Conversation().read(false, bytes).has_value()) << bytes;
}

TEST(ProtocolSteps, the_models_know_both_names_of_each_step_of_a_commit) {
  for (const std::string_view name : {"barrier", "kafka-consumer", "kafka-streams"}) {
    const Vocabulary& vocabulary = std::ranges::find(systems::built_in_systems(), name, &SystemKind::name)->vocabulary;
    std::set<Api> apis;
    for (const ProtocolStep& step : protocol_steps(vocabulary)) {
      EXPECT_TRUE(apis.insert(step.api).second) << step.request;
      EXPECT_TRUE(step.reply.empty() || vocabulary.find_message(message_type(step.reply)) != nullptr) << step.reply;
    }
    for (const Api api : {Api::kProduce, Api::kOffsetCommit, Api::kEndTxn}) EXPECT_TRUE(apis.contains(api)) << name;
  }
}

}  // namespace
}  // namespace wavetank::real
