// One read-only transaction through libpq. The server writes each row as JSON, and rows arrive one at a time.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <libpq-fe.h>
#include <poll.h>

#include <array>

#include "base/io/client_library.h"
#include "base/io/records/database.h"
#include "base/io/records/deadline.h"
#include "base/io/secrets/url.h"

namespace wavetank::records {
namespace {

struct Libpq {
  io::ClientLibrary library{"libpq.so.5"};
#define WAVETANK_FIND(name) decltype(&::name) name = library.find<decltype(::name)>(#name)
  WAVETANK_FIND(PQconninfoParse);
  WAVETANK_FIND(PQconninfoFree);
  WAVETANK_FIND(PQconnectdbParams);
  WAVETANK_FIND(PQpingParams);
  WAVETANK_FIND(PQstatus);
  WAVETANK_FIND(PQerrorMessage);
  WAVETANK_FIND(PQsetNoticeProcessor);
  WAVETANK_FIND(PQfinish);
  WAVETANK_FIND(PQexec);
  WAVETANK_FIND(PQprepare);
  WAVETANK_FIND(PQdescribePrepared);
  WAVETANK_FIND(PQnfields);
  WAVETANK_FIND(PQfname);
  WAVETANK_FIND(PQftype);
  WAVETANK_FIND(PQsendQueryParams);
  WAVETANK_FIND(PQsetSingleRowMode);
  WAVETANK_FIND(PQsocket);
  WAVETANK_FIND(PQisBusy);
  WAVETANK_FIND(PQconsumeInput);
  WAVETANK_FIND(PQgetResult);
  WAVETANK_FIND(PQresultStatus);
  WAVETANK_FIND(PQresultErrorField);
  WAVETANK_FIND(PQgetvalue);
  WAVETANK_FIND(PQclear);
#undef WAVETANK_FIND
};

class PostgresRows final : public LineStream {
 public:
  PostgresRows(const Libpq& pq, DatabaseQuery query, Control& control)
      : pq_(pq), query_(std::move(query)), control_(control), connection_(nullptr, pq.PQfinish) {}

  Result<void> open() {
    if (Result<void> connected = connect(query_.location); !connected) return connected;
    pq_.PQsetNoticeProcessor(
        connection_.get(), [](void*, const char*) {}, nullptr);
    const Reply begun(
        pq_.PQexec(connection_.get(), "BEGIN READ ONLY; SET LOCAL TimeZone = 'UTC'; SET LOCAL extra_float_digits = 3"),
        pq_.PQclear);
    if (pq_.PQresultStatus(begun.get()) != PGRES_COMMAND_OK) return failure(begun.get());
    const Result<std::string> rows = with_plain_types(select_statement(query_.query));
    if (!rows) return std::unexpected(rows.error());
    // This call takes only one statement, so the query cannot end the transaction.
    const std::string sql = fmt::format("SELECT row_to_json(wavetank_row) FROM ({}\n) wavetank_row", *rows);
    if (pq_.PQsendQueryParams(connection_.get(), sql.c_str(), 0, nullptr, nullptr, nullptr, nullptr, 0) == 0 ||
        pq_.PQsetSingleRowMode(connection_.get()) == 0)
      return failure(nullptr);
    return {};
  }

 private:
  using Reply = std::unique_ptr<PGresult, decltype(&PQclear)>;

  /// `query` with char(n) as text, whose padding PostgreSQL ignores, and with money as a number.
  Result<std::string> with_plain_types(const std::string& query) {
    constexpr Oid kMoney = 790;
    constexpr Oid kPaddedText = 1042;
    const Reply prepared(pq_.PQprepare(connection_.get(), "", query.c_str(), 0, nullptr), pq_.PQclear);
    if (pq_.PQresultStatus(prepared.get()) != PGRES_COMMAND_OK) return failure(prepared.get());
    const Reply described(pq_.PQdescribePrepared(connection_.get(), ""), pq_.PQclear);
    if (pq_.PQresultStatus(described.get()) != PGRES_COMMAND_OK) return failure(described.get());
    std::vector<std::string> aliases;
    std::vector<std::string> columns;
    bool cast = false;
    for (int i = 0; i < pq_.PQnfields(described.get()); ++i) {
      const Oid type = pq_.PQftype(described.get(), i);
      const std::string_view plain = type == kMoney ? "::numeric" : type == kPaddedText ? "::text" : "";
      cast |= !plain.empty();
      aliases.push_back(fmt::format("c{}", i));
      columns.push_back(fmt::format("c{}{} AS {}", i, plain, sql_name(pq_.PQfname(described.get(), i))));
    }
    if (!cast) return query;
    return fmt::format("SELECT {} FROM ({}\n) wavetank_query({})", fmt::join(columns, ", "), query,
                       fmt::join(aliases, ", "));
  }

  /// Retries while the server does not answer or is starting.
  Result<void> connect(const std::string& url) {
    // libpq's own message would quote the URL.
    PQconninfoOption* const parsed = pq_.PQconninfoParse(url.c_str(), nullptr);
    if (parsed == nullptr)
      return invalid("the URL is malformed, or has a parameter that libpq does not know",
                     "write postgresql://USER@HOST:PORT/DATABASE, and % in a password as %25; or set PGPASSWORD");
    pq_.PQconninfoFree(parsed);
    for (Deadline deadline(query_.timeout);;) {
      const std::string seconds = std::to_string(deadline.milliseconds() / 1000 + 1);
      const std::array<const char*, 5> names{"connect_timeout", "fallback_application_name", "dbname",
                                             "client_encoding", nullptr};
      const std::array<const char*, 5> values{seconds.c_str(), "wavetank-verify", url.c_str(), "UTF8", nullptr};
      const bool ready = pq_.PQpingParams(names.data(), values.data(), 1) == PQPING_OK;
      if (!ready && deadline.wait_for_retry(control_)) continue;
      connection_.reset(pq_.PQconnectdbParams(names.data(), values.data(), 1));
      if (pq_.PQstatus(connection_.get()) == CONNECTION_OK) return {};
      return failure(nullptr);
    }
  }

  std::unexpected<Error> failure(const PGresult* reply) const {
    const char* const primary = pq_.PQresultErrorField(reply, PG_DIAG_MESSAGE_PRIMARY);
    const char* const state = pq_.PQresultErrorField(reply, PG_DIAG_SQLSTATE);
    if (query_.redact && state != nullptr)
      return invalid(fmt::format("PostgreSQL: error {} (details are redacted)", state));
    const std::string_view message = primary != nullptr ? primary : pq_.PQerrorMessage(connection_.get());
    return invalid(fmt::format("PostgreSQL: {}", message.substr(0, message.find('\n'))));
  }

  Result<bool> append_line(std::string& text) override {
    constexpr int kWaitForRowMilliseconds = 50;
    while (pq_.PQisBusy(connection_.get()) != 0) {
      if (control_.stopped()) return cancelled();
      pollfd wanted{pq_.PQsocket(connection_.get()), POLLIN, 0};
      ::poll(&wanted, 1, kWaitForRowMilliseconds);
      if (pq_.PQconsumeInput(connection_.get()) == 0) return failure(nullptr);
    }
    const Reply reply(pq_.PQgetResult(connection_.get()), pq_.PQclear);
    const ExecStatusType status = pq_.PQresultStatus(reply.get());
    if (status == PGRES_TUPLES_OK) return false;
    if (status != PGRES_SINGLE_TUPLE) return failure(reply.get());
    // A column of type json keeps its line breaks.
    for (const char c : std::string_view(pq_.PQgetvalue(reply.get(), 0, 0))) text += c == '\n' || c == '\r' ? ' ' : c;
    text += '\n';
    return true;
  }

  const Libpq& pq_;
  DatabaseQuery query_;
  Control& control_;
  std::unique_ptr<PGconn, decltype(&PQfinish)> connection_;
};

}  // namespace

Result<StreamPointer> query_postgres(const DatabaseQuery& query, Control& control) {
  if (const Result<void> checked = secrets::check_user_info(query.location); !checked)
    return std::unexpected(checked.error());
  if (query.query.empty())
    return invalid("a database needs " + query.option, "pass a SELECT statement, or the name of a table");
  static const Libpq pq;
  if (!pq.library.problem().empty())
    return invalid("reading PostgreSQL needs libpq: " + pq.library.problem(), "install it (Debian: libpq5)");
  auto rows = std::make_unique<PostgresRows>(pq, query, control);
  if (const Result<void> opened = rows->open(); !opened) return std::unexpected(opened.error());
  return rows;
}

}  // namespace wavetank::records
