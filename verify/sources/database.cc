// What both databases share.
#include "verify/sources/database.h"

#include "oracle/events/json_text.h"

namespace wavetank::verify {

std::string select_statement(std::string_view query) {
  query = event_files::skip_json_blanks(query);
  query = query.substr(0, query.find_last_not_of("; \t\r\n") + 1);
  const bool table =
      query.find_first_of(" \t\r\n(") == std::string_view::npos || (query.starts_with('"') && query.ends_with('"'));
  return (table ? "SELECT * FROM " : "") + std::string(query);
}

}  // namespace wavetank::verify
