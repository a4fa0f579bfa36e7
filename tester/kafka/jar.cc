// A jar is a zip file. Kafka's client has the definitions of its messages in one.
#include "tester/kafka/jar.h"

#include <fmt/format.h>
#include <minizip/unzip.h>

#include <array>
#include <memory>

#include "tester/kafka/definitions.h"

namespace wavetank::tester {
namespace {

std::string current_entry_name(unzFile archive) {
  std::array<char, 512> name{};
  unz_file_info info{};  // minizip 1.1 does not accept null here
  unzGetCurrentFileInfo(archive, &info, name.data(), name.size() - 1, nullptr, 0, nullptr, 0);
  return name.data();
}

std::string current_entry(unzFile archive) {
  std::string text;
  if (unzOpenCurrentFile(archive) != UNZ_OK) return text;
  std::array<char, 1 << 14> buffer{};
  for (int size = 0; (size = unzReadCurrentFile(archive, buffer.data(), buffer.size())) > 0;)
    text.append(buffer.data(), static_cast<size_t>(size));
  unzCloseCurrentFile(archive);
  return text;
}

}  // namespace

Result<std::vector<JarEntry>> read_jar(const std::string& jar, std::string_view prefix, std::string_view suffix) {
  const std::unique_ptr<void, int (*)(unzFile)> archive(unzOpen(jar.c_str()), unzClose);
  if (!archive) return make_error(ErrorCode::kInvalid, fmt::format("cannot read {} as a jar", jar));
  std::vector<JarEntry> entries;
  for (int status = unzGoToFirstFile(archive.get()); status == UNZ_OK; status = unzGoToNextFile(archive.get()))
    if (const std::string name = current_entry_name(archive.get()); name.starts_with(prefix) && name.ends_with(suffix))
      entries.push_back({name, current_entry(archive.get())});
  return entries;
}

Result<Definitions> read_definitions(const std::string& jar) {
  const Result<std::vector<JarEntry>> entries = read_jar(jar, "common/message/", ".json");
  if (!entries) return std::unexpected(entries.error());
  Definitions definitions;
  for (const JarEntry& entry : *entries)
    if (const Result<void> added = definitions.add(entry.text); !added)
      return make_error(ErrorCode::kInvalid,
                        fmt::format("cannot read {} in {}: {}", entry.name, jar, added.error().message));
  if (definitions.named("RequestHeader") == nullptr || definitions.named("ResponseHeader") == nullptr)
    return make_error(ErrorCode::kInvalid, fmt::format("{} has no definitions of Kafka's messages", jar));
  return definitions;
}

}  // namespace wavetank::tester
