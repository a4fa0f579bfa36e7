// A member's file: what it says is written survives a power failure at any moment, and nothing half-written counts.
#include "engine/roles/state_file.h"

#include <gtest/gtest.h>

#include "engine/log/frames.h"
#include "tests/engine/fake_env.h"

namespace wavetank::engine {
namespace {

/// One life of a member with that file.
struct FileLife {
  explicit FileLife(FakeFiles& files, Duration patience = {})
      : file("consensus", patience),
        env(files, std::make_unique<DiskUser>([this](DiskOperation operation, const Result<Bytes>& outcome) {
              const StateFile::News news = file.completed(operation, outcome);
              if (const auto* read = std::get_if<StateFile::Found>(&news)) found = read->state;
              if (const auto* save = std::get_if<StateFile::Written>(&news)) written = save->save;
            })) {
    file.open(env);
  }
  /// Writes the entries from 1 on, each durable before the next.
  void fill(uint64_t entries);
  /// The disk works, and what it has left open is asked again.
  void settle() {
    for (int i = 0; i < 5; ++i) env.work(), file.tick();
  }

  StateFile file;
  std::optional<DurableState> found;
  uint64_t written = 0;
  FakeEnv env;
};

/// Number n adds the entry n; with a snapshot it covers all before that.
Raft::Save save(uint64_t number, bool snapshot = false) {
  Raft::Save save{number, number, {.term = number, .vote = 2, .entries = {{number, number, Bytes::copy_of("entry")}}}};
  if (snapshot) save.change.snapshot = LogSnapshot{number - 1, number - 1, Bytes::copy_of("all before")};
  return save;
}

void FileLife::fill(uint64_t entries) {
  env.work();
  for (uint64_t number = 1; number <= entries; ++number) file.write(save(number)), env.work();
}

TEST(StateFile, begins_empty_and_gives_back_what_was_written) {
  FakeFiles files;
  {
    FileLife life(files);
    life.env.work();
    ASSERT_TRUE(life.found);
    EXPECT_EQ(life.found->term, 0u);
    for (uint64_t number = 1; number <= 3; ++number) life.file.write(save(number));
    life.env.work();
    EXPECT_EQ(life.written, 3u);
  }
  files.lose_power();
  FileLife life(files);
  life.env.work();
  ASSERT_TRUE(life.found);
  EXPECT_EQ(life.found->term, 3u);
  EXPECT_EQ(life.found->vote, 2u);
  EXPECT_EQ(life.found->entries.size(), 3u);
}

TEST(StateFile, loses_nothing_that_it_called_written_whenever_the_power_fails) {
  for (size_t operations = 0; operations < 40; ++operations) {
    FakeFiles files;
    uint64_t written = 0;
    {
      FileLife life(files);
      life.env.work();
      uint64_t next = 1;
      for (size_t done = 0; done < operations; ++done) {
        if (done % 2 == 0) life.file.write(save(next, next % 3 == 0)), ++next;
        life.env.work_once();
      }
      written = life.written;
    }
    files.lose_power();
    FileLife life(files);
    life.env.work();
    ASSERT_TRUE(life.found) << operations;
    EXPECT_GE(life.found->term, written) << operations;
    EXPECT_EQ(life.found->snapshot.index + life.found->entries.size(), life.found->term) << operations;
  }
}

TEST(StateFile, syncs_what_a_killed_process_had_only_written_before_it_counts) {
  FakeFiles files;
  {
    FileLife life(files);
    life.env.work();
    life.file.write(save(1));
    life.env.work_once();
    EXPECT_EQ(life.written, 0u) << "it is written, and not yet synced";
  }
  FileLife life(files);
  life.env.work();
  ASSERT_TRUE(life.found);
  EXPECT_EQ(life.found->term, 1u);
  EXPECT_EQ(files.durable["consensus"], files.cached["consensus"]);
}

TEST(StateFile, what_need_not_be_synced_counts_as_written_at_once_and_waits_for_no_longer_than_it_may) {
  FakeFiles files;
  FileLife life(files, 1_s);
  life.env.work();
  Raft::Save unsynced = save(1);
  unsynced.sync = false;
  life.file.write(unsynced);
  life.env.work();
  EXPECT_EQ(life.written, 1u);
  EXPECT_TRUE(files.durable["consensus"].empty());
  EXPECT_EQ(life.file.next_wake(), life.env.now() + 1_s);
  life.env.advance(1_s);
  life.file.tick();
  EXPECT_EQ(life.file.next_wake(), Time::never()) << "its sync is under way";
  life.env.work();
  EXPECT_EQ(files.durable["consensus"], files.cached["consensus"]);
  // A vote is never only in memory, and takes along what was written before.
  Raft::Save entry = save(2);
  entry.sync = false;
  life.file.write(entry);
  life.env.work();
  life.file.write(save(3));
  life.env.work();
  files.lose_power();
  FileLife next(files, 1_s);
  next.env.work();
  ASSERT_TRUE(next.found);
  EXPECT_EQ(next.found->entries.size(), 3u);
}

TEST(StateFile, writes_again_what_the_disk_refused) {
  for (int failures = 1; failures <= 5; ++failures)
    for (const bool snapshot : {false, true}) {
      FakeFiles files;
      FileLife life(files);
      life.env.work();
      life.file.write(save(1));
      life.env.work();
      life.file.write(save(2, snapshot));
      life.env.failures = failures;
      for (int tries = 0; tries < 10; ++tries) life.env.work(), life.file.tick();
      EXPECT_EQ(life.written, 2u) << failures;
      uint64_t good_bytes = 0;
      const Bytes file = Bytes::copy_of(files.durable["consensus"]);
      EXPECT_EQ(read_frames<DurableChange>(file, good_bytes).size(), snapshot ? 1u : 2u) << failures;
      EXPECT_EQ(good_bytes, file.size()) << failures;
    }
}

TEST(StateFile, a_file_that_is_misread_is_read_again) {
  FakeFiles files;
  FileLife(files).fill(1);
  FileLife next(files);
  next.env.misreads = 2;
  next.settle();
  ASSERT_TRUE(next.found);
  EXPECT_EQ(next.found->term, 1u);
  EXPECT_TRUE(next.env.events_of(EventKind::kJournalDamaged).empty());
}

TEST(StateFile, forgets_a_torn_end_and_stays_out_when_the_middle_is_damaged) {
  FakeFiles files;
  FileLife(files).fill(3);
  const std::string whole = files.cached["consensus"];
  files.cached["consensus"].resize(whole.size() - 3);
  FileLife torn(files);
  torn.settle();
  ASSERT_TRUE(torn.found);
  EXPECT_EQ(torn.found->term, 2u);

  files.cached["consensus"] = whole;
  files.cached["consensus"][whole.size() / 2] ^= 1;
  FileLife damaged(files);
  damaged.settle();
  EXPECT_EQ(damaged.env.events_of(EventKind::kJournalDamaged).size(), 1u);
  EXPECT_FALSE(damaged.found);
}

TEST(StateFile, a_torn_end_whose_records_look_like_a_frame_is_no_damage) {
  FakeFiles files;
  {
    FileLife life(files);
    life.fill(1);
    Raft::Save second = save(2);
    second.change.entries[0].content = Bytes::copy_of(std::string(frame(uint64_t{7}).text()) + "and more");
    life.file.write(second);
    life.env.work();
  }
  files.cached["consensus"].resize(files.cached["consensus"].size() - 3);
  FileLife torn(files);
  torn.settle();
  ASSERT_TRUE(torn.found);
  EXPECT_EQ(torn.found->term, 1u);
}

TEST(EndOfFile, a_disk_that_misreads_for_days_confirms_nothing) {
  const Bytes marker = Bytes::copy_of(std::string(8, 'm'));
  Random random(1);
  EndOfFile end;
  for (int reading = 0; reading < 3'000'000; ++reading)
    ASSERT_FALSE(end.confirmed(with_flipped_bit(marker, random.below(32)))) << reading;
  for (int reading = 1; reading < 8; ++reading) EXPECT_FALSE(end.confirmed(marker));
  EXPECT_TRUE(end.confirmed(marker));
}

}  // namespace
}  // namespace wavetank::engine
