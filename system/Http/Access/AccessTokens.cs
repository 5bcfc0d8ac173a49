// A token file has one line per token, with owner, role and hash.
//
//     # owner      role     SHA-256 of the token
//     dashboard    read     9f86d081884c7d65…
//
// The file holds only hashes, so a copy of it grants no access. Tokens are long random strings that cannot be guessed, so a fast unsalted
// hash is enough. Error messages never quote the third field, because it may be a token that was left unhashed by accident.

using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;

namespace SimGraph.Http.Access;

/// <summary>A set of valid tokens. Immutable.</summary>
public sealed class AccessTokens
{
    private const int OwnerLengthMax = 100;
    private const int HashDigits = 2 * SHA256.HashSizeInBytes;
    private readonly ImmutableArray<AccessToken> _tokens;

    private AccessTokens(ImmutableArray<AccessToken> tokens) => _tokens = tokens;

    /// <summary>The number of tokens.</summary>
    public int Count => _tokens.Length;

    /// <summary>Parses the content of a token file.</summary>
    /// <param name="text">One token per line; '#' starts a comment.</param>
    /// <param name="file">Name of the file, for messages.</param>
    /// <exception cref="FormatException">A line is malformed (the message names the file and line), or there are no tokens.</exception>
    public static AccessTokens Parse(string text, string file)
    {
        ArgumentNullException.ThrowIfNull(text);
        ArgumentNullException.ThrowIfNull(file);
        AccessTokens tokens = ParseValidLines(text, file, out string? error);
        return error is null ? tokens : throw new FormatException(error);
    }

    /// <summary>Leaves out each malformed line and each token that is listed twice, and reports the first of these errors.</summary>
    internal static AccessTokens ParseValidLines(string text, string file, out string? error)
    {
        error = null;
        var tokens = new List<AccessToken>();
        var lineOfHash = new Dictionary<string, int>(StringComparer.OrdinalIgnoreCase);
        string[] lines = text.Split('\n');
        for (int number = 1; number <= lines.Length; number++)
        {
            string[] fields = lines[number - 1].Split('#')[0].Split(default(char[]), StringSplitOptions.RemoveEmptyEntries);
            if (fields.Length == 0)
            {
                continue;
            }

            try
            {
                AccessToken token = ParseLine(fields);
                tokens.Add(token);
                if (!lineOfHash.TryAdd(fields[2], number))
                {
                    error ??= $"{file}:{number}: this token is on line {lineOfHash[fields[2]]} too";
                    tokens.RemoveAll(other => other.Hash.AsSpan().SequenceEqual(token.Hash.AsSpan()));
                }
            }
            catch (FormatException exception)
            {
                error ??= $"{file}:{number}: {exception.Message}";
            }
        }

        error ??= tokens.Count > 0 ? null : $"{file}: there is no token, so no client has access; a line is 'OWNER ROLE HASH'";
        return new AccessTokens([.. tokens]);
    }

    /// <summary>The tokens that one of two other sets has too, with at least their role.</summary>
    internal AccessTokens ConfirmedBy(AccessTokens first, AccessTokens second)
    {
        ILookup<string, AccessRole> roles = first._tokens.Concat(second._tokens).ToLookup(KeyOf, static token => token.Role);
        return new AccessTokens([.. _tokens.Where(token => roles[KeyOf(token)].Any(role => role >= token.Role))]);

        static string KeyOf(AccessToken token) => Convert.ToHexString(token.Hash.AsSpan());
    }

    /// <summary>Looks up a token; returns null if it is invalid. The time taken does not depend on which tokens are valid.</summary>
    internal AccessToken? Find(string token)
    {
        byte[] hash = SHA256.HashData(Encoding.UTF8.GetBytes(token));
        AccessToken? found = null;
        foreach (AccessToken known in _tokens)
        {
            found = CryptographicOperations.FixedTimeEquals(hash, known.Hash.AsSpan()) ? known : found;
        }

        return found;
    }

    private static AccessToken ParseLine(string[] fields)
    {
        if (fields is not [var owner, var role, var hash])
        {
            throw new FormatException("a line is 'OWNER ROLE HASH', but this one has a different number of fields");
        }

        if (owner.Length > OwnerLengthMax || owner.Any(char.IsControl))
        {
            throw new FormatException($"the owner's name has more than {OwnerLengthMax} characters, or control characters");
        }

        AccessRole known = role switch
        {
            "read" => AccessRole.Read,
            "write" => AccessRole.Write,
            "operate" => AccessRole.Operate,
            _ => throw new FormatException($"there is no role '{role}'; the roles are read, write and operate"),
        };
        return hash.Length == HashDigits && hash.All(char.IsAsciiHexDigit)
            ? new AccessToken(owner, known, [.. Convert.FromHexString(hash)])
            : throw new FormatException($"the third field is not a SHA-256 hash, which has {HashDigits} hexadecimal digits");
    }
}
