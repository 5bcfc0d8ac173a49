using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;

namespace SimGraph.Properties.Http;

/// <summary>The tokens of a run's clients: each client has one of every role.</summary>
internal static class HttpTokens
{
    /// <summary>From the least to the most. Nobody has a token of the first one.</summary>
    public static readonly ImmutableArray<string> Roles = ["none", "read", "write", "operate"];

    /// <summary>What ordinary clients use.</summary>
    public const string Ordinary = "write";

    /// <summary>What the members know.</summary>
    public static string FileOf(IEnumerable<string> clients) =>
        string.Concat(clients.SelectMany(static client => Roles[1..].Select(role => $"{LineOf(client, role)}\n")));

    /// <summary>What a client sends.</summary>
    public static string TokenOf(string client, string role) => $"secret-of-{client}-to-{role}";

    /// <summary>What the audit log calls the owner of that token.</summary>
    public static string OwnerOf(string client, string role) => $"{client}-{role}";

    private static string LineOf(string client, string role) =>
        $"{OwnerOf(client, role)} {role} {Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(TokenOf(client, role))))}";
}
