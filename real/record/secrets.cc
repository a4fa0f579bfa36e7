// A secret is found as it is, line by line, and as JSON and URLs spell it. No other encoding is recognised.
#include "real/record/secrets.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <cctype>
#include <set>

#include "env/escape.h"
#include "env/text.h"
#include "scenarios/text/reader.h"
#include "scenarios/text/real_section.h"
#include "scenarios/text/secret_values.h"
#include "verify/sources/url.h"

namespace wavetank::real {
namespace {

constexpr size_t kShortestCredential = 3;
/// A text of this length does not occur by coincidence.
constexpr size_t kDistinctiveLength = 8;
constexpr size_t kShortestUnnamedToken = 16;

bool is_letter_or_digit(char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0; }

std::set<std::string> spellings_of_secret(const std::string& text) {
  const std::string json = escape::json(text);
  const std::string url = percent_encoded(text, "-._~");
  std::set<std::string> spellings{text, json.substr(1, json.size() - 2), url, verify::percent_decoded(text)};
  for (const std::string& part : words_of(text, "\r\n\t"))
    if (part.size() >= kDistinctiveLength) spellings.insert(part);
  return spellings;
}

/// A short secret counts only as a whole word.
void replace_secret(std::string& text, const std::string& secret, std::string_view replacement) {
  for (size_t at = text.find(secret); at != std::string::npos;) {
    const bool inside = (at > 0 && is_letter_or_digit(text[at - 1])) || is_letter_or_digit(text[at + secret.size()]);
    const bool replaced = !inside || secret.size() >= kDistinctiveLength;
    if (replaced) text.replace(at, secret.size(), replacement);
    at = text.find(secret, at + (replaced ? replacement.size() : 1));
  }
}

}  // namespace

Secrets::Secrets(const scenarios::Scenario& scenario) {
  scenarios::Document document = scenarios::parse_document("", scenarios::write_scenario(scenario));
  std::string visible;
  for (const char* key : {"programs", "inputs", "outputs", "services"})
    if (const scenarios::Node* const section = document.root.find(key))
      for (const scenarios::Node::Entry& entry : section->entries) visible += entry.key + "\n";
  for (const scenarios::SecretValue& value : scenarios::secret_values_in(document.root))
    for (const scenarios::SecretPart& part : value.parts)
      add(value.text_of(part), !value.of_env || scenarios::names_credential(part.name) || part.name.ends_with("_KEY"),
          visible);
  for (char** each = environ; *each != nullptr; ++each) {
    const std::string_view variable = *each;
    const size_t equals = variable.find('=');
    const std::string value(variable.substr(equals + 1));
    if (value.size() >= kDistinctiveLength && !variable.starts_with("PWD=") &&
        scenarios::names_credential(variable.substr(0, equals)))
      add(value, true, visible);
    else
      for (const scenarios::SecretPart& part : scenarios::credentials_in(value))
        if (part.size >= kDistinctiveLength) add(value.substr(part.begin, part.size), true, visible);
  }
  std::ranges::stable_sort(secrets_, std::greater<>(), [](const Secret& secret) { return secret.text.size(); });
}

void Secrets::add(const std::string& text, bool credential, const std::string& visible) {
  if (text.size() < (credential ? kShortestCredential : kDistinctiveLength)) return;
  for (const scenarios::SecretPart& part : scenarios::credentials_in(text))
    add(text.substr(part.begin, part.size), true, visible);
  // A value may go on after the secret, as in -Dtoken=… -Xmx1g, or begin before it, as in Bearer ….
  if (credential && text.find(' ') != std::string::npos) {
    if (text.starts_with("Bearer ") || text.starts_with("Basic "))
      add(text.substr(text.find(' ') + 1), true, visible);
    else
      add(text.substr(0, text.find(' ')), true, visible);
  }
  const bool digits = text.find_first_of("0123456789") != std::string::npos;
  const bool number_or_time = text.find_first_not_of("0123456789+-.:TZ ") == std::string::npos;
  const bool name = text.find_first_not_of("abcdefghijklmnopqrstuvwxyz_") == std::string::npos;
  const bool token =
      text.size() >= kShortestUnnamedToken && digits && text.find_first_of("{[\", ") == std::string::npos;
  const bool in_data = !number_or_time && (credential ? text.size() > (name ? kDistinctiveLength : 5) : token);
  const bool in_text = credential || visible.find(text + "\n") == std::string::npos;
  for (const std::string& spelling : spellings_of_secret(text)) secrets_.push_back({spelling, in_text, in_data});
}

std::string Secrets::hidden(std::string text) const {
  for (const Secret& secret : secrets_)
    if (secret.in_text) replace_secret(text, secret.text, scenarios::kHiddenValue);
  return text;
}

void Secrets::mask(std::string& bytes) const {
  for (size_t i = 0; i < secrets_.size(); ++i)
    if (const Secret& secret = secrets_[i]; secret.in_data && bytes.find(secret.text) != std::string::npos)
      replace_secret(bytes, secret.text, fmt::format("{:*^{}}", fmt::format("s{}", i), secret.text.size()));
}

void Secrets::hide(Record& record) const {
  for (scenarios::ProcessLog& log : record.logs)
    for (scenarios::LogLine& line : log.lines) line.text = hidden(std::move(line.text));
  for (InputEntry& entry : record.input) entry.error = hidden(std::move(entry.error));
  record.ending.survey.waiting_requests = hidden(std::move(record.ending.survey.waiting_requests));
  for (ProcessEvent& event : record.events) mask(event.text);
  for (Exchange& exchange : record.exchanges) {
    mask(exchange.client_id);
    mask(exchange.member);
    for (scenarios::ClientFact& field : exchange.fields) mask(field.value);
  }
}

void Secrets::hide(std::vector<Stream>& streams) const {
  for (Stream& stream : streams) {
    stream.unreadable = hidden(std::move(stream.unreadable));
    for (StoredRecord& record : stream.records) {
      if (record.key) mask(*record.key);
      if (record.value) mask(*record.value);
      for (scenarios::ClientFact& header : record.headers) mask(header.value);
    }
  }
}

}  // namespace wavetank::real
