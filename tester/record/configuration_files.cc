// Source code is left out, because `password = read_password()` there would hide ordinary words.
#include "tester/record/configuration_files.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <set>
#include <sstream>

#include "base/io/config/flink_application.h"
#include "base/io/config/syntax.h"
#include "base/text.h"
#include "harness/reader/command_secrets.h"
#include "harness/reader/secret_values.h"
#include "tester/record/project_files.h"

namespace wavetank::tester {
namespace {

constexpr uintmax_t kLargestFileWithSecrets = 1 << 20;
constexpr std::string_view kEndingsOfConfigurations =
    ".cfg .cnf .conf .config .env .hocon .ini .json .properties .toml .xml .yaml .yml";
/// Each run reads the project's files, so it reads only this much of each kind.
constexpr size_t kMostBytesOfSettings = 512 << 10;
constexpr size_t kMostBytesOfOtherFiles = 256 << 10;
/// A file with more is data, or a package manager's list of hashes.
constexpr size_t kMostSecretsOfOtherFile = 50;

using SecretFiles = std::set<std::filesystem::path>;

/// With LF line ends and without a byte order mark; "" unless it is a small text file.
std::string small_text_file(const std::filesystem::path& file, uintmax_t most_bytes = kLargestFileWithSecrets) {
  std::error_code error;
  // The kernel's files have the size 0, and reading one can block.
  if (const uintmax_t size = std::filesystem::file_size(file, error); size == 0 || size > most_bytes) return {};
  std::ostringstream bytes;
  bytes << std::ifstream(file).rdbuf();
  std::string text = replaced(replaced(harness::as_utf8(bytes.str()), "\r\n", "\n"), "\xEF\xBB\xBF", "");
  if (text.find('\0') != std::string::npos) text.clear();
  return text;
}

/// A file without an ending counts too, such as `.env` or `config`, unless it is a script.
bool is_configuration_file(const std::filesystem::path& file, const std::string& text) {
  const std::string ending = file.extension();
  return !text.starts_with("#!") &&
         (ending.empty() || is_among(ending, kEndingsOfConfigurations) || file.filename().string().starts_with(".env"));
}

bool is_shell_script(const std::filesystem::path& file, const std::string& text) {
  return file.extension() == ".sh" || (text.starts_with("#!") && mentions(text.substr(0, text.find('\n')), "sh"));
}

void add_files_named_in(const std::string& text, const SecretFiles& folders, SecretFiles& files) {
  std::vector<std::string> words = words_of(text, " \t\n=:;,&|<>()'\"@");
  words.push_back(text);
  for (const std::string& word : words)
    for (const std::filesystem::path& folder : folders)
      if (std::error_code ignored; std::filesystem::is_regular_file(folder / word, ignored))
        files.insert((folder / word).lexically_normal());
}

/// Each command runs in one of these.
SecretFiles working_folders(const harness::Scenario& scenario, const harness::Node& root) {
  const harness::Node* const real = root.find("real");
  const harness::Node* const given = (real != nullptr ? *real : root).find("directory");
  const std::filesystem::path folder =
      given != nullptr ? std::filesystem::path(given->text) : std::filesystem::path(scenario.path).parent_path();
  SecretFiles folders{folder};
  const auto add = [&](const harness::Node* program) {
    if (program != nullptr && program->find("directory") != nullptr)
      folders.insert(folder / program->find("directory")->text);
  };
  add(root.find("workers"));
  if (const harness::Node* const programs = root.find("programs"))
    for (const harness::Node::Entry& program : programs->entries) add(&program.value);
  return folders;
}

void add_secrets_of_script(const std::string& text, std::vector<secrets::Secret>& secrets) {
  for (const std::string& line : lines_of(replaced(text, "\\\n", " "))) {
    if (stripped(line).starts_with('#')) continue;
    std::vector<secrets::SecretPart> parts = secrets::credentials_in(line);
    parts.append_range(harness::secrets_of_command({line}).front());
    for (const secrets::SecretPart& part : parts)
      if (const std::string value = line.substr(part.begin, part.size); !mentions_any(value, {"$", "`"}))
        secrets.push_back({value.substr(0, value.find_last_not_of(';') + 1), part.secrecy});
  }
}

/// The SQL string whose opening quote is at `open`, as it is written: a quote within it is doubled.
std::string sql_string_at(const std::string& text, size_t open) {
  size_t close = text.find('\'', open + 1);
  while (close != std::string::npos && text.compare(close, 2, "''") == 0) close = text.find('\'', close + 2);
  return text.substr(open + 1, close == std::string::npos ? close : close - open - 1);
}

/// Of each 'KEY' = 'VALUE'. Only credentials count, because the other values name topics, formats and columns.
void add_secrets_of_sql_options(const std::string& text, std::vector<secrets::Secret>& secrets) {
  constexpr const char* kSpaces = " \t\r\n";
  for (size_t equals = text.find('=', 1); equals != std::string::npos; equals = text.find('=', equals + 1)) {
    const size_t key_end = text.find_last_not_of(kSpaces, equals - 1);
    const size_t open = text.find_first_not_of(kSpaces, equals + 1);
    if (key_end == std::string::npos || key_end == 0 || open == std::string::npos) continue;
    if (text[key_end] != '\'' || text[open] != '\'') continue;
    const size_t key = text.rfind('\'', key_end - 1) + 1;
    const std::string option =
        fmt::format("{}={}", text.substr(key, key_end - key), replaced(sql_string_at(text, open), "''", "'"));
    for (const secrets::Secret& secret : secrets::secrets_of_configuration("", option)) {
      if (secret.secrecy != secrets::Secrecy::kCredential) continue;
      secrets.push_back(secret);
      // A log can quote the statement.
      if (mentions(secret.text, "'")) secrets.push_back({replaced(secret.text, "'", "''")});
    }
  }
}

void add_secrets_of_sql(const std::string& text, std::vector<secrets::Secret>& secrets) {
  add_secrets_of_sql_options(text, secrets);
  // As in `SET shop.password=VALUE;`, or in a URL.
  for (const secrets::SecretPart& part : secrets::credentials_in(text))
    if (const std::string value = text.substr(part.begin, part.size); !mentions(value, "$"))
      secrets.push_back({value.substr(0, value.find_last_not_of(';') + 1)});
}

/// Its lists are settings, and its other texts are scripts. The words that show a product to be ready stay in its log.
void add_secrets_of_recipe(const harness::Node& node, bool in_list, std::vector<secrets::Secret>& found) {
  for (const harness::Node::Entry& entry : node.entries) add_secrets_of_recipe(entry.value, false, found);
  for (const harness::Node& item : node.items) add_secrets_of_recipe(item, true, found);
  if (in_list && mentions(node.text, "="))
    std::ranges::move(secrets::secrets_of_configuration("", node.text), std::back_inserter(found));
  else
    add_secrets_of_script(node.text, found);
}

/// A file of several YAML documents is read only line by line, which misses `{name: NAME, value: VALUE}`. Each document
/// is therefore also read by itself.
void add_secrets_of_configuration(const std::filesystem::path& file, const std::string& text,
                                  std::vector<secrets::Secret>& found) {
  std::ranges::move(secrets::secrets_of_configuration(file, text), std::back_inserter(found));
  const std::vector<config::TextFile> documents = config::split_documents({file, text}, "---");
  if (documents.size() == 1) return;
  for (const config::TextFile& document : documents)
    std::ranges::move(secrets::secrets_of_configuration(file, document.text), std::back_inserter(found));
}

/// `file` is the value of a key of the form SecretForm::kFile.
void add_secrets_of_file(const std::string& key, const std::filesystem::path& file,
                         std::vector<secrets::Secret>& found) {
  const std::string text = small_text_file(file);
  if (key.ends_with(".use"))
    add_secrets_of_recipe(harness::parse_document(file, text).root, false, found);
  else if (file.extension() == ".sql" || key.ends_with(".sql"))
    add_secrets_of_sql(text, found);
  else if (file.extension() == ".py")
    add_secrets_of_sql_options(text, found);  // a PyFlink job's tables
  else
    add_secrets_of_configuration(file, text, found);
  if (key.ends_with(".config"))
    for (const std::string& mounted : config::mounted_configurations({file, text}))
      add_secrets_of_file("", mounted, found);
}

/// A file with one word or one PEM block is a secret by itself, such as `secrets/db_password.txt`.
void add_secrets_of_settings(const std::filesystem::path& file, const std::string& text,
                             std::vector<secrets::Secret>& found) {
  const std::string whole = stripped(text);
  const bool is_value = words_of(whole, " \t\r\n=:").size() == 1 && !secrets::is_ordinary_value(whole);
  if (is_value && secrets::names_credential(file.stem().string()))
    found.push_back({whole, secrets::Secrecy::kCredential});
  else if (is_value || (whole.starts_with("-----BEGIN ") && mentions(whole, "PRIVATE KEY")))
    found.push_back({whole, secrets::Secrecy::kSetting});
  else if (is_shell_script(file, text))
    add_secrets_of_script(text, found);
  else if (!text.starts_with("#!"))
    add_secrets_of_configuration(file, text, found);
}

/// Compose's `env_file` is a path, or a list of paths or of maps with a `path`.
void add_env_files(const harness::Node& node, bool in_env_file, const std::filesystem::path& folder,
                   std::vector<std::filesystem::path>& files) {
  for (const harness::Node::Entry& entry : node.entries)
    add_env_files(entry.value, entry.key == "env_file" || (in_env_file && entry.key == "path"), folder, files);
  for (const harness::Node& item : node.items) add_env_files(item, in_env_file, folder, files);
  if (in_env_file && !node.text.empty()) files.push_back(folder / node.text);
}

void add_secrets_of_other_file(const std::filesystem::path& file, const std::string& text,
                               std::vector<secrets::Secret>& found) {
  constexpr size_t kLongestOrdinaryWord = 8;
  // A scenario states which of its keys are secret.
  if (mentions("\n" + text, "\nsystem: application")) return;
  std::vector<secrets::Secret> own;
  add_secrets_of_configuration(file, text, own);
  // As in a workflow's `id-token: write`, or a translation's `"password": "Password"`.
  std::erase_if(own, [](const secrets::Secret& secret) {
    return secret.secrecy == secrets::Secrecy::kSetting ||
           (secret.text.size() <= kLongestOrdinaryWord && secrets::is_plain_word(secret.text));
  });
  if (own.size() <= kMostSecretsOfOtherFile) std::ranges::move(own, std::back_inserter(found));
}

void add_secrets_of_project(const SecretFiles& folders, FileSecrets& found) {
  const ProjectFiles files = find_project_files(folders);
  std::vector<std::filesystem::path> env_files;
  const auto read = [&](const std::filesystem::path& file, size_t& budget) {
    std::string text = small_text_file(file, budget / 2);
    budget -= std::min(budget, text.size());
    if (mentions(text, "env_file"))
      add_env_files(harness::parse_document(file, text).root, false, file.parent_path(), env_files);
    return text;
  };
  size_t budget = kMostBytesOfOtherFiles;
  for (const std::filesystem::path& file : files.others)
    add_secrets_of_other_file(file, read(file, budget), found.of_other_files);
  budget = kMostBytesOfSettings;
  for (const std::filesystem::path& file : files.settings)
    add_secrets_of_settings(file, read(file, budget), found.of_project_settings);
  for (const std::filesystem::path& file : env_files)
    add_secrets_of_settings(file, small_text_file(file), found.of_project_settings);
}

}  // namespace

FileSecrets secrets_of_configuration_files(const harness::Scenario& scenario, harness::Node& root) {
  const SecretFiles folders = working_folders(scenario, root);
  SecretFiles configurations;
  for (const harness::LinkedKey& key : scenario.linked_keys) configurations.insert(key.file);
  SecretFiles named;
  FileSecrets found;
  std::vector<secrets::Secret>& secrets = found.of_named_files;
  for (const harness::SecretValue& value : harness::possible_secret_values_in(root))
    if (value.form != SecretForm::kFile)
      add_files_named_in(value.node->text, folders, named);
    else
      for (const std::filesystem::path& folder : folders)
        add_secrets_of_file(value.key, folder / value.node->text, secrets);
  for (const std::filesystem::path& file : SecretFiles(named)) {
    const std::string text = small_text_file(file);
    if (!is_shell_script(file, text)) continue;
    add_secrets_of_script(text, secrets);
    add_files_named_in(text, folders, named);
  }
  named.insert(configurations.begin(), configurations.end());
  for (const std::filesystem::path& file : named)
    if (const std::string text = small_text_file(file);
        configurations.contains(file) || is_configuration_file(file, text) || is_shell_script(file, text))
      add_secrets_of_settings(file, text, secrets);
  add_secrets_of_project(folders, found);
  return found;
}

}  // namespace wavetank::tester
