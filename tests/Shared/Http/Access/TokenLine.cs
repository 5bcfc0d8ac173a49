using System.Security.Cryptography;
using System.Text;

namespace SimGraph.Tests.Http.Access;

/// <summary>Builds token file lines in the format of docs/database/http.md.</summary>
internal static class TokenLine
{
    public static string Of(string owner, string role, string token) => $"{owner} {role} {HashOf(token)}";

    public static string HashOf(string token) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(token)));
}
