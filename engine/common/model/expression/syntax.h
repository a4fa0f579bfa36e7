// The expression language: text is parsed and type-checked against a schema into a tree of terms.
#pragma once

#include <cstdint>
#include <expected>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/common/model/record/schema.h"

namespace wavetank::engine {

/// A null operand makes the result null, except where stated. So do overflow and division by zero.
enum class Operation : uint8_t {
  kLiteral,  ///< Term::value
  kColumn,   ///< the slot Term::value
  kRescale,  ///< to the term's scale; rounds half away from zero
  kAdd,      ///< operands of this, of kSubtract, kModulo and the comparisons have equal scales
  kSubtract,
  kMultiply,  ///< rounds half away from zero to the term's scale
  kDivide,    ///< a decimal result is rounded half away from zero, any other toward zero
  kModulo,    ///< has the sign of the dividend
  kFloorTo,   ///< the largest multiple of the second operand, which must be positive, that is not above the first
  kAbs,
  kLeast,
  kGreatest,
  kEqual,
  kLess,
  kIn,  ///< the first operand equals one of the others, which are literals and not null
  kNot,
  kAnd,  ///< three-valued, as in SQL
  kOr,
  kIsNull,    ///< never null
  kIf,        ///< condition, then, else; a null condition selects else
  kCoalesce,  ///< the first of two operands that is not null
  kHash,      ///< mix64 of the operand, shifted right by one bit
  kLike,      ///< the text matches the second operand, a literal pattern with % and _
  kLength,    ///< of a text, in bytes
};

struct Term {
  Operation operation = Operation::kLiteral;
  ColumnType type = ColumnType::kInteger;
  int32_t scale = 0;
  int64_t value = 0;
  std::vector<Term> operands;

  /// A column that holds this term's values.
  Column as_column(std::string name) const { return {std::move(name), type, scale}; }
};

struct ExpressionError {
  size_t offset = 0;    ///< of the offending token in the text, in bytes from 0
  std::string message;  ///< what is wrong and what would be right
  bool unknown_function = false;
};

/// Names may contain dots, so a join can offer `payments.amount` by naming the columns of `schema` that way.
std::expected<Term, ExpressionError> parse_expression(std::string_view text, const Schema& schema);
/// Functions beside the built-in ones: the term of a call or what is wrong with it; nothing for an unknown name.
using ExtraFunctions = std::function<std::optional<std::expected<Term, std::string>>(
    const std::string& name, const std::vector<Term>& arguments)>;
std::expected<Term, ExpressionError> parse_expression(std::string_view text, const Schema& schema,
                                                      const ExtraFunctions& extra);
/// The same, for an expression that must be boolean.
std::expected<Term, ExpressionError> parse_condition(std::string_view text, const Schema& schema);

/// An item of a list such as [card, fee = amount * 0.02].
struct NamedText {
  std::string name;   ///< empty if the item does not begin with `NAME =`
  std::string text;   ///< the rest of the item
  size_t offset = 0;  ///< of `text` in the item
};
NamedText split_name(std::string_view item);

}  // namespace wavetank::engine
