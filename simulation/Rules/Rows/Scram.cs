using System.Globalization;
using System.Security.Cryptography;
using System.Text;

namespace SimGraph.Rules.Rows;

/// <summary>The client's side of SCRAM-SHA-256 (RFC 5802, section 3).</summary>
internal sealed class Scram(string user, string password)
{
    private const string NoBinding = "n,,", EncodedNoBinding = "biws";

    public string Greeting => NoBinding + FirstMessage;

    // The server is simulated, so it need not prove its identity, and a fixed nonce keeps the run repeatable.
    private string FirstMessage =>
        $"n={user.Replace("=", "=3D", StringComparison.Ordinal).Replace(",", "=2C", StringComparison.Ordinal)},r=simgraph";

    public string Prove(string challenge)
    {
        if (challenge.Split(',') is not [var nonce, ['s', '=', .. var salt], ['i', '=', .. var count], ..])
        {
            throw new DatabaseException("its server sends a malformed challenge");
        }

        string normalized = password.Normalize(NormalizationForm.FormKC);
        int iterations = int.Parse(count, CultureInfo.InvariantCulture);
        byte[] salted = Rfc2898DeriveBytes.Pbkdf2(
            normalized, Convert.FromBase64String(salt), iterations, HashAlgorithmName.SHA256, SHA256.HashSizeInBytes);
        byte[] key = HMACSHA256.HashData(salted, "Client Key"u8);
        string final = $"c={EncodedNoBinding},{nonce}";
        byte[] signature = HMACSHA256.HashData(SHA256.HashData(key), Encoding.UTF8.GetBytes($"{FirstMessage},{challenge},{final}"));
        byte[] proof = [.. key.Zip(signature, static (one, other) => (byte)(one ^ other))];
        return $"{final},p={Convert.ToBase64String(proof)}";
    }
}
