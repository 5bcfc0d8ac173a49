using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using SimGraph.Rules.Rows;

namespace SimGraph.Hosting.Model.Servers.PostgreSql;

/// <summary>Answers the authentication requests of a server.</summary>
internal sealed record PostgresPassword(string User, string Password)
{
    private const int Accepted = 0, Cleartext = 3, Md5 = 5, Sasl = 10, SaslContinue = 11, SaslFinal = 12;

    // The server takes the user from the first message of the connection.
    private Scram Scram => new(user: string.Empty, Password);

    /// <summary>Returns the body of the answer, or null if the request needs none.</summary>
    public string? Answer(byte[] request) => BinaryPrimitives.ReadInt32BigEndian(request) switch
    {
        Accepted or SaslFinal => null,
        Cleartext => $"{Password}\0",
        Md5 => $"md5{Md5Of(Md5Of(Password + User, []), request[sizeof(int)..])}\0",
        Sasl => $"SCRAM-SHA-256\0\0\0\0{(char)Scram.Greeting.Length}{Scram.Greeting}",
        SaslContinue => Scram.Prove(Encoding.UTF8.GetString(request.AsSpan(sizeof(int)))),
        _ => throw new DatabaseException("its server asks for something other than a password") { Code = PostgresLogin.NotAuthorized },
    };

    private static string Md5Of(string text, byte[] salt) =>
        Convert.ToHexStringLower(CryptographicOperations.HashData(HashAlgorithmName.MD5, [.. Encoding.UTF8.GetBytes(text), .. salt]));
}
