// A SQLite file is opened read-only, and each row is written as a JSON object.
#include <fmt/format.h>
#include <sqlite3.h>

#include <cmath>

#include "base/escape.h"
#include "base/io/records/database.h"
#include "base/io/records/descriptor.h"

namespace wavetank::records {
namespace {

class SqliteRows final : public LineStream {
 public:
  SqliteRows(DatabaseQuery query, Control& control) : query_(std::move(query)), control_(control) {}

  Result<void> open() {
    constexpr int kStepsBetweenChecks = 100'000;
    const std::string file = sqlite_file(query_.location);
    sqlite3* database = nullptr;
    // With "./", no name is a URI or :memory:.
    const int status =
        sqlite3_open_v2((file.starts_with('/') ? file : "./" + file).c_str(), &database, SQLITE_OPEN_READONLY, nullptr);
    database_.reset(database);
    if (status != SQLITE_OK) return failure();
    sqlite3_busy_timeout(database, static_cast<int>(std::min<int64_t>(query_.timeout / 1_ms, INT32_MAX)));
    sqlite3_progress_handler(
        database, kStepsBetweenChecks, [](void* control) { return static_cast<Control*>(control)->stopped() ? 1 : 0; },
        &control_);
    if (query_.query.empty()) return invalid("a database needs " + query_.option, tables());
    const std::string sql = select_statement(query_.query);
    const char* rest = nullptr;
    if (!prepare(sql.c_str(), &rest)) return failure();
    sqlite3_stmt* second = nullptr;
    const bool single = sqlite3_prepare_v2(database, rest, -1, &second, nullptr) == SQLITE_OK && second == nullptr;
    sqlite3_finalize(second);
    if (!single || sqlite3_stmt_readonly(statement_.get()) == 0 || sqlite3_column_count(statement_.get()) == 0)
      return invalid(query_.option + " must be one SELECT statement, or the name of a table");
    for (int i = 0; i < sqlite3_column_count(statement_.get()); ++i)
      prefixes_.push_back((i == 0 ? "{" : ",") + escape::json(sqlite3_column_name(statement_.get(), i)) + ":");
    return {};
  }

 private:
  bool prepare(const char* sql, const char** rest) {
    sqlite3_stmt* statement = nullptr;
    const int status = sqlite3_prepare_v2(database_.get(), sql, -1, &statement, rest);
    statement_.reset(statement);
    return status == SQLITE_OK;
  }

  std::string tables() {
    std::string names;
    prepare("SELECT name FROM sqlite_master WHERE type IN ('table', 'view') ORDER BY name", nullptr);
    while (sqlite3_step(statement_.get()) == SQLITE_ROW) names.append(names.empty() ? "" : ", ").append(bytes_of(0));
    return "pass a SELECT statement, or one of the tables: " + escape::excerpt(names, 400);
  }

  std::unexpected<Error> failure() const {
    const int code = sqlite3_errcode(database_.get());
    return invalid(fmt::format("SQLite: {}", query_.redact ? sqlite3_errstr(code) : sqlite3_errmsg(database_.get())));
  }

  std::string_view bytes_of(int column) const {
    const auto* const bytes = static_cast<const char*>(sqlite3_column_type(statement_.get(), column) == SQLITE_BLOB
                                                           ? sqlite3_column_blob(statement_.get(), column)
                                                           : sqlite3_column_text(statement_.get(), column));
    return {bytes, static_cast<size_t>(sqlite3_column_bytes(statement_.get(), column))};
  }

  void append_value(int column, std::string& text) const {
    const int type = sqlite3_column_type(statement_.get(), column);
    if (type == SQLITE_FLOAT) {
      const double value = sqlite3_column_double(statement_.get(), column);
      text += std::isfinite(value) ? fmt::format("{}", value) : value < 0 ? "-Infinity" : "Infinity";
    } else if (type == SQLITE_NULL || type == SQLITE_INTEGER) {
      text += type == SQLITE_NULL ? "null" : bytes_of(column);
    } else if (const std::string_view bytes = bytes_of(column); is_utf8(bytes)) {
      text += escape::json(bytes);
    } else {
      text += R"("\\x)";  // as PostgreSQL writes bytes
      for (const char byte : bytes) text += fmt::format("{:02x}", static_cast<unsigned char>(byte));
      text += '"';
    }
  }

  Result<bool> append_line(std::string& text) override {
    const int status = sqlite3_step(statement_.get());
    if (status == SQLITE_DONE) return false;
    if (status != SQLITE_ROW) return failure();
    for (size_t i = 0; i < prefixes_.size(); ++i) append_value(static_cast<int>(i), text += prefixes_[i]);
    text += "}\n";
    return true;
  }

  DatabaseQuery query_;
  Control& control_;
  std::unique_ptr<sqlite3, decltype(&sqlite3_close)> database_{nullptr, &sqlite3_close};
  std::unique_ptr<sqlite3_stmt, decltype(&sqlite3_finalize)> statement_{nullptr, &sqlite3_finalize};
  std::vector<std::string> prefixes_;
};

}  // namespace

std::string sqlite_file(const std::string& location) {
  constexpr std::string_view kScheme = "sqlite:";
  if (!location.starts_with(kScheme)) return file_starts_with(location, {"SQLite format 3\0", 16}) ? location : "";
  const std::string path = location.substr(kScheme.size() + (location.starts_with("sqlite://") ? 2 : 0));
  // SQLAlchemy writes a relative path after three slashes, and others an absolute one.
  return location.starts_with("sqlite:///") && !file_size(path) && file_size(path.substr(1)) ? path.substr(1) : path;
}

Result<StreamPointer> query_sqlite(const DatabaseQuery& query, Control& control) {
  auto rows = std::make_unique<SqliteRows>(query, control);
  if (const Result<void> opened = rows->open(); !opened) return std::unexpected(opened.error());
  return rows;
}

}  // namespace wavetank::records
