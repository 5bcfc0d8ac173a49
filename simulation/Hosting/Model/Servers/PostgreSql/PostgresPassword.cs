using System.Buffers.Binary;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using SimGraph.Hosting.Requests.Rows;

namespace SimGraph.Hosting.Model.Servers.PostgreSql;

/// <summary>Answers the authentication requests of a server.</summary>
internal sealed record PostgresPassword(string User, string Password)
{
    private const int Accepted = 0, Cleartext = 3, Md5 = 5, Sasl = 10, SaslContinue = 11, SaslFinal = 12;

    // The server is simulated, so it need not prove its identity, and a fixed nonce keeps the run repeatable.
    private const string FirstMessage = "n=,r=simgraph";
    private const string NoBinding = "n,,", EncodedNoBinding = "biws";

    /// <summary>Returns the body of the answer, or null if the request needs none.</summary>
    public string? Answer(byte[] request) => BinaryPrimitives.ReadInt32BigEndian(request) switch
    {
        Accepted or SaslFinal => null,
        Cleartext => $"{Password}\0",
        Md5 => $"md5{Md5Of(Md5Of(Password + User, []), request[sizeof(int)..])}\0",
        Sasl => $"SCRAM-SHA-256\0\0\0\0{(char)(NoBinding.Length + FirstMessage.Length)}{NoBinding}{FirstMessage}",
        SaslContinue => Prove(Encoding.UTF8.GetString(request.AsSpan(sizeof(int)))),
        _ => throw new DatabaseException("its server asks for something other than a password") { Code = PostgresLogin.NotAuthorized },
    };

    private static string Md5Of(string text, byte[] salt) =>
        Convert.ToHexStringLower(CryptographicOperations.HashData(HashAlgorithmName.MD5, [.. Encoding.UTF8.GetBytes(text), .. salt]));

    // RFC 5802, section 3.
    private string Prove(string challenge)
    {
        if (challenge.Split(',') is not [var nonce, ['s', '=', .. var salt], ['i', '=', .. var count], ..])
        {
            throw new DatabaseException("its server sends a malformed challenge");
        }

        string normalized = Password.Normalize(NormalizationForm.FormKC);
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
