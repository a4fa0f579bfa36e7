// Recognises passwords and tokens in command lines, URLs and settings by the names that they are given.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace wavetank::secrets {

/// How sure it is that a value is secret. A scenario hides all three; logs and results hide more of the later ones.
enum class Secrecy : uint8_t {
  kSetting,     ///< it is in a place with mostly harmless values, such as `env`
  kLikely,      ///< it is in a usual place for secrets, such as a header
  kCredential,  ///< its name or a known client's option shows it
};

struct SecretPart {
  size_t begin = 0;
  size_t size = 0;
  std::string name;  ///< as it is written: "--db-password"
  Secrecy secrecy = Secrecy::kCredential;
};

/// True for --password, DB_PASS and apiKey, but not for --password-file, --max-tokens or --key.
bool names_credential(std::string_view name);
/// Also true if any word of the name hints at one, as in X-Auth-Key or fs.azure.account.key.shop, but not for the key
/// of a record.
bool suggests_credential(std::string_view name);
/// In lower case: "db" and "url" for dbUrl and DB_URL.
std::vector<std::string> words_of_name(std::string_view name);

/// The values in `--token=VALUE`, `--token VALUE`, `token: VALUE`, `://user:VALUE@` and SQL's `PASSWORD 'VALUE'`, in
/// ascending order. `text` is one argument, which may be a shell's whole command line.
std::vector<SecretPart> credentials_in(std::string_view text);

}  // namespace wavetank::secrets
