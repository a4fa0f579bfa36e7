// Recognises passwords and tokens in command lines, URLs and settings by the names that they are given.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace wavetank::scenarios {

struct SecretPart {
  size_t begin = 0;
  size_t size = 0;
  std::string name;  ///< as it is written: "--db-password"
};

/// True for --password, DB_PASS and apiKey, but not for --password-file, --max-tokens or --key.
bool names_credential(std::string_view name);

/// The values in `--token=VALUE`, `--token VALUE`, `token: VALUE` and `://user:VALUE@`, in ascending order. `text` is
/// one argument, which may be a shell's whole command line.
std::vector<SecretPart> credentials_in(std::string_view text);

}  // namespace wavetank::scenarios
