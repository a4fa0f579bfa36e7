// The only file that knows muparser: formulas of metrics, with units and "did you mean".
#include "tuning/expression.h"

#include <fmt/format.h>
#include <muParser.h>

#include <algorithm>
#include <cmath>

#include "env/trimmed.h"
#include "scenarios/text/problem.h"
#include "wavetank/option.h"

namespace wavetank::tuning {
namespace {

/// A duration where a number may stand, read as everywhere else: of "4m30s + latency.p50" takes 270. muparser asks this
/// at each place where a value may begin, and reads plain numbers itself.
int take_duration(const char* text, int* place, mu::value_type* seconds) {
  const std::string_view rest(text);
  const size_t unit = rest.find_first_not_of(' ', std::min(rest.find_first_not_of("0123456789."), rest.size()));
  const size_t end = rest.find_first_not_of("0123456789.abcdefghijklmnopqrstuvwxyz", std::min(unit, rest.size()));
  Duration duration;
  const std::string_view taken = rest.substr(0, end);
  if (rest.find_first_of("0123456789") != 0 || !parse_option(taken, duration)) return 0;
  *seconds = static_cast<double>(duration.ns) / 1e9;
  *place += static_cast<int>(taken.size());
  return 1;
}

}  // namespace

/// muparser keeps pointers to variables: they live here, beside it.
class Expression::Parser {
 public:
  explicit Parser(const std::string& text) : values_(metric_kinds().size()) {
    parser_.ClearFun();  // "min" is a unit here
    parser_.DefineNameChars("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_.");
    for (size_t i = 0; i < values_.size(); ++i) parser_.DefineVar(std::string(metric_kinds()[i].name), &values_[i]);
    define_units();
    parser_.SetExpr(text);
    parser_.Eval();
  }

  double evaluate(const Values& values) {
    std::copy(values.begin(), values.end(), values_.begin());
    return parser_.Eval();
  }
  std::vector<size_t> used() const {
    std::vector<size_t> places;
    for (const auto& [name, place] : parser_.GetUsedVar()) places.push_back(metric_place(name));
    return places;
  }

 private:
  void define_units() {
    using Number = mu::value_type;
    parser_.AddValIdent(take_duration);
    parser_.DefinePostfixOprt("%", [](Number n) { return n / 100; });
    parser_.DefinePostfixOprt("kB", [](Number n) { return n * 1e3; });
    parser_.DefinePostfixOprt("MB", [](Number n) { return n * 1e6; });
    parser_.DefinePostfixOprt("GB", [](Number n) { return n * 1e9; });
    parser_.DefinePostfixOprt("TB", [](Number n) { return n * 1e12; });
  }

  Values values_;
  mu::Parser parser_;
};

namespace {

std::string known_metrics(const std::string& word) {
  std::vector<std::string> names;
  for (const MetricKind& kind : metric_kinds()) names.emplace_back(kind.name);
  const std::string meant = scenarios::did_you_mean(word, names);
  return meant.empty() ? fmt::format("the metrics are {}", fmt::join(names, ", ")) : meant;
}

}  // namespace

Result<Expression> Expression::parse(const std::string& text) {
  Expression expression;
  expression.text_ = trimmed(text);
  if (expression.text_.empty()) return make_error(ErrorCode::kInvalid, "the expression is empty");
  try {
    expression.parser_ = std::make_shared<Parser>(expression.text_);
    const std::vector<size_t> used = expression.parser_->used();
    if (used.empty()) expression.constant_ = expression.parser_->evaluate(Values(metric_kinds().size()));
    if (used.size() == 1 && metric_kinds()[used.front()].name == expression.text_) expression.metric_ = used.front();
    const auto same = [&](size_t place) { return metric_kinds()[place].unit == metric_kinds()[used.front()].unit; };
    if (!used.empty() && std::all_of(used.begin(), used.end(), same))
      expression.unit_ = metric_kinds()[used.front()].unit;
  } catch (const mu::ParserError& error) {
    const std::string& word = error.GetToken();
    if (error.GetCode() == mu::ecUNASSIGNABLE_TOKEN)
      return make_error(ErrorCode::kInvalid,
                        fmt::format("unknown metric '{}' in '{}'; {}", word, expression.text_, known_metrics(word)));
    return make_error(ErrorCode::kInvalid, fmt::format("cannot parse '{}': {}", expression.text_, error.GetMsg()));
  }
  return expression;
}

double Expression::evaluate(const Values& values) const { return parser_->evaluate(values); }

Result<Limit> Limit::parse(const std::string& text) {
  const size_t place = text.find_first_of("<>");
  if (place == std::string::npos)
    return make_error(ErrorCode::kInvalid,
                      fmt::format("'{}' is not a comparison; write a limit like \"recovery_time.p99 < 20s\"", text));
  const size_t end = place + (place + 1 < text.size() && text[place + 1] == '=' ? 2 : 1);
  if (text.find_first_of("<>", end) != std::string::npos)
    return make_error(ErrorCode::kInvalid,
                      fmt::format("'{}' has two comparisons; give each in its own --subject-to", text));
  Result<Expression> left = Expression::parse(text.substr(0, place));
  Result<Expression> right = Expression::parse(text.substr(end));
  if (!left) return tl::unexpected(left.error());
  if (!right) return tl::unexpected(right.error());
  Limit limit;
  limit.text_ = text;
  limit.smaller_ = text[place] == '<' ? std::move(*left) : *right;
  limit.larger_ = text[place] == '<' ? std::move(*right) : std::move(*left);
  return limit;
}

double Limit::margin(const Values& values) const { return larger_->evaluate(values) - smaller_->evaluate(values); }

double Limit::excess(const Values& values) const {
  const double allowed = std::abs((smaller_->constant() ? smaller_ : larger_)->evaluate(values));
  return std::max(-margin(values), 0.0) / std::max(allowed, 1e-12);
}

std::optional<Limit::QuantileBound> Limit::quantile_bound() const {
  const std::optional<size_t> metric = smaller_->metric();
  if (!metric || !larger_->constant() || metric_kinds()[*metric].percent == 0) return std::nullopt;
  return QuantileBound{*metric, *larger_->constant()};
}

}  // namespace wavetank::tuning
