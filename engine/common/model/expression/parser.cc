// Recursive descent with the precedence of SQL: or, and, not, comparisons, + -, * / %, unary minus.
#include <fmt/format.h>

#include "base/text.h"
#include "engine/common/model/expression/syntax.h"
#include "engine/common/model/expression/tokens.h"
#include "engine/common/model/expression/typing.h"
#include "engine/common/model/record/dictionary.h"
#include "wavetank/decimal.h"

namespace wavetank::engine {
namespace {

constexpr int kMaxNesting = 48;
/// Some constructs repeat an operand, so nesting them doubles the size of a term with each level.
constexpr size_t kMaxTerms = 4000;

size_t term_count(const Term& term) {
  size_t count = 1;
  for (const Term& operand : term.operands) count += term_count(operand);
  return count;
}

/// After the first error it skips to the end, so that every loop stops and that error is the one reported.
class ExpressionParser {
 public:
  ExpressionParser(std::vector<Token> tokens, const Schema& schema, const ExtraFunctions& extra)
      : tokens_(std::move(tokens)), schema_(schema), extra_(extra) {}

  std::expected<Term, ExpressionError> parse() {
    Term term = disjunction();
    if (peek().kind != Token::Kind::kEnd) expected("an operator or the end of the expression");
    if (error_) return std::unexpected(std::move(*error_));
    return term;
  }

 private:
  const Token& peek() const { return tokens_[next_]; }
  bool take(std::string_view word) {
    const Token& token = peek();
    if (token.kind == Token::Kind::kText || token.kind == Token::Kind::kEnd || lower_case(token.text) != word)
      return false;
    ++next_;
    return true;
  }
  Term fail(size_t offset, std::string message) {
    if (!error_) error_ = {offset, std::move(message)};
    next_ = tokens_.size() - 1;
    return {};
  }
  Term expected(std::string_view what) {
    const Token& found = peek();
    return fail(found.offset, found.kind == Token::Kind::kEnd
                                  ? fmt::format("expected {}, but the expression ends here", what)
                                  : fmt::format("expected {}, but found '{}'", what, found.text));
  }
  void require(std::string_view word) {
    if (!take(word)) expected(fmt::format("'{}'", word));
  }
  Term checked(size_t offset, typing::Typed typed) {
    if (!typed) return fail(offset, std::move(typed.error()));
    if (term_count(*typed) > kMaxTerms) return fail(offset, "this expression is too complex; compute it in steps");
    return std::move(*typed);
  }

  Term disjunction() {
    if (++nesting_ > kMaxNesting)
      return fail(
          peek().offset,
          fmt::format(
              "this expression is nested too deeply: the limit is {} levels of parentheses, function calls or CASE",
              kMaxNesting - 1));
    Term left = conjunction();
    for (size_t at = peek().offset; take("or"); at = peek().offset)
      left = checked(at, typing::logical(Operation::kOr, {std::move(left), conjunction()}));
    --nesting_;
    return left;
  }

  Term conjunction() {
    Term left = negation();
    for (size_t at = peek().offset; take("and"); at = peek().offset)
      left = checked(at, typing::logical(Operation::kAnd, {std::move(left), negation()}));
    return left;
  }

  Term negation() {
    const size_t at = peek().offset;
    return take("not") ? checked(at, typing::logical(Operation::kNot, {negation()})) : predicate();
  }

  Term predicate() {
    Term left = sum();
    const size_t at = peek().offset;
    for (const std::string_view symbol : {"=", "==", "!=", "<>", "<", "<=", ">", ">="})
      if (take(symbol)) return checked(at, typing::comparison(symbol, std::move(left), sum()));
    const bool null_test = take("is");
    const bool negated = take("not");
    Term test;
    if (null_test) {
      require("null");
      test = typing::make_term(Operation::kIsNull, ColumnType::kBoolean, 0, {std::move(left)});
    } else if (take("in")) {
      require("(");
      std::vector<Term> operands = arguments();
      operands.insert(operands.begin(), std::move(left));
      test = checked(at, typing::membership(std::move(operands)));
    } else if (take("like")) {
      test = checked(at, typing::like(std::move(left), sum()));
    } else if (take("between")) {
      Term lower = checked(at, typing::comparison(">=", left, sum()));
      require("and");
      Term upper = checked(at, typing::comparison("<=", left, sum()));
      test = checked(at, typing::logical(Operation::kAnd, {std::move(lower), std::move(upper)}));
    } else {
      return negated ? expected("'in', 'like' or 'between'") : std::move(left);
    }
    return negated ? checked(at, typing::logical(Operation::kNot, {std::move(test)})) : std::move(test);
  }

  Term sum() { return chain_of("+-", &ExpressionParser::product); }
  Term product() { return chain_of("*/%", &ExpressionParser::factor); }
  Term chain_of(std::string_view symbols, Term (ExpressionParser::*operand)()) {
    Term left = (this->*operand)();
    while (peek().kind == Token::Kind::kSymbol && symbols.find(peek().text) != std::string_view::npos) {
      const Token& symbol = tokens_[next_++];
      left = checked(symbol.offset, typing::arithmetic(symbol.text.front(), std::move(left), (this->*operand)()));
    }
    return left;
  }

  Term factor() {
    const Token& token = peek();
    if (take("-")) return checked(token.offset, typing::negative(factor()));
    if (take("(")) {
      Term inner = disjunction();
      require(")");
      return inner;
    }
    if (take("null")) return typing::literal(ColumnType::kInteger, kNull);
    if (take("true")) return typing::literal(ColumnType::kBoolean, 1);
    if (take("false")) return typing::literal(ColumnType::kBoolean, 0);
    if (take("case")) {
      Term cases = alternatives();
      require("end");
      return cases;
    }
    if (token.kind == Token::Kind::kSymbol || token.kind == Token::Kind::kEnd) return expected("a value");
    ++next_;
    if (token.kind == Token::Kind::kText) return typing::literal(ColumnType::kText, text_code(token.text));
    if (token.kind == Token::Kind::kNumber) return number(token);
    if (take("(")) return call(token);
    const std::optional<ColumnRef> found = schema_.find(token.text);
    if (!found) return fail(token.offset, schema_.unknown(token.text) + "; put text in single quotes");
    return {Operation::kColumn, found->column.type, found->column.scale, found->slot, {}};
  }

  Term alternatives() {
    const size_t at = peek().offset;
    require("when");
    Term condition = disjunction();
    require("then");
    Term then = disjunction();
    Term otherwise = typing::literal(ColumnType::kInteger, kNull);
    if (peek().kind == Token::Kind::kName && lower_case(peek().text) == "when")
      otherwise = alternatives();
    else if (take("else"))
      otherwise = disjunction();
    return checked(at, typing::conditional(std::move(condition), std::move(then), std::move(otherwise)));
  }

  /// The opening parenthesis has been taken.
  std::vector<Term> arguments() {
    std::vector<Term> terms;
    if (take(")")) return terms;
    terms.push_back(disjunction());
    while (take(",")) terms.push_back(disjunction());
    if (!take(")")) expected("',' or ')'");
    return terms;
  }

  Term call(const Token& token) {
    const std::string name = lower_case(token.text);
    std::vector<Term> terms = arguments();
    if (extra_ && !error_)
      if (auto term = extra_(name, terms)) return checked(token.offset, std::move(*term));
    const bool unknown = !error_ && !typing::is_function(name);
    Term term = checked(token.offset, typing::call(name, std::move(terms)));
    if (unknown) error_->unknown_function = true;
    return term;
  }

  /// A decimal has as many places as are written: 1.00 has two.
  Term number(const Token& token) {
    const std::string& text = token.text;
    if (Duration duration; !is_digit(text.back()) && parse_option(text, duration))
      return typing::literal(ColumnType::kDuration, duration.ns);
    const size_t point = text.find('.');
    const int scale = point == std::string::npos ? 0 : static_cast<int>(text.size() - point - 1);
    std::string_view rest = text;
    const Result<Decimal> decimal = take_decimal(rest);
    if (!decimal || !rest.empty() || scale > kMostDecimals)
      return fail(token.offset, fmt::format("'{}' is not a number such as 12.50 or a duration such as 5s", text));
    const std::optional<int64_t> value = scaled_to(*decimal, scale);
    if (!value) return fail(token.offset, fmt::format("{} does not fit in 64 bits", text));
    return typing::literal(scale == 0 ? ColumnType::kInteger : ColumnType::kDecimal, *value, scale);
  }

  std::vector<Token> tokens_;
  const Schema& schema_;
  const ExtraFunctions& extra_;
  size_t next_ = 0;
  int nesting_ = 0;
  std::optional<ExpressionError> error_;
};

}  // namespace

std::expected<Term, ExpressionError> parse_expression(std::string_view text, const Schema& schema,
                                                      const ExtraFunctions& extra) {
  auto tokens = tokenize(text);
  if (!tokens) return std::unexpected(std::move(tokens.error()));
  return ExpressionParser(std::move(*tokens), schema, extra).parse();
}

std::expected<Term, ExpressionError> parse_expression(std::string_view text, const Schema& schema) {
  return parse_expression(text, schema, {});
}

std::expected<Term, ExpressionError> parse_condition(std::string_view text, const Schema& schema) {
  auto term = parse_expression(text, schema);
  if (!term || term->type == ColumnType::kBoolean) return term;
  return std::unexpected(ExpressionError{
      0, fmt::format("expected a condition such as amount > 100, but this is {}", typing::described(*term))});
}

}  // namespace wavetank::engine
