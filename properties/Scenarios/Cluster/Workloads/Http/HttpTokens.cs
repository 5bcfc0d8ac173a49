using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using SimGraph.Replication.Access;

namespace SimGraph.Properties.Cluster.Workloads.Http;

/// <summary>The tokens of a run's clients: each client has one of every role.</summary>
internal static class HttpTokens
{
    /// <summary>The roles, from least to most privileged. There are no tokens for the first.</summary>
    public static readonly ImmutableArray<string> Roles = ["none", "read", "write", "operate"];

    /// <summary>The role that ordinary clients use.</summary>
    public const string Ordinary = "write";

    /// <summary>A token that the operator adds, revokes, and gives other roles.</summary>
    public const string GuestToken = "secret-of-guest";

    /// <summary>The client whose token the other workloads and the operator present.</summary>
    public const string Others = "others";

    public static MemberKey Key { get; } = MemberKey.Parse("the-secret-of-the-simulated-members", "tokens.key", isOptional: false);

    public static Credential OfOthers { get; } = Credential.FromToken(TokenOf(Others, "operate"));

    /// <summary>The content of the members' token file.</summary>
    public static string FileOf(IEnumerable<string> clients) =>
        string.Concat(clients.SelectMany(
            static client => Roles[1..].Select(role => $"{LineOf(client, role, TokenOf(client, role))}\n")));

    public static string TokenOf(string client, string role) => $"secret-of-{client}-to-{role}";

    /// <summary>The name of the token's owner in the audit log.</summary>
    public static string OwnerOf(string client, string role) => $"{client}-{role}";

    /// <summary>The status with which a role is refused; 0 if it suffices.</summary>
    public static int RefusalOf(string role, string needed) =>
        Roles.IndexOf(role) >= Roles.IndexOf(needed) ? 0 : role == Roles[0] ? 401 : 403;

    public static string LineOf(string client, string role, string token) =>
        $"{OwnerOf(client, role)} {role} {Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(token)))}";
}
