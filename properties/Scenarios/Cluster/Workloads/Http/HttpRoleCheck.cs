// Sends requests with a token of each role, with an unknown token, and with none. The role that each request needs is deliberately repeated
// here, so that a route with the wrong role shows up as a mismatch.

using System.Collections.Immutable;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Cluster.Workloads.Http;

/// <summary>Checks that routes enforce their roles.</summary>
/// <param name="world">Receives violations.</param>
/// <param name="name">The client's name.</param>
/// <param name="ask">Sends a request to any member.</param>
internal sealed class HttpRoleCheck(World world, string name, Func<HttpRequest, CancellationToken, Task<HttpReply>> ask)
{
    private static readonly ImmutableArray<(string Method, string Target, string Needed)> Requests =
    [
        ("GET", "/", "none"), ("GET", "/health/live", "none"), ("GET", "/nodes/{node}", "read"), ("GET", "/labels", "read"),
        ("HEAD", "/changes", "read"), ("PUT", "/nodes/{node}/labels/visited", "write"), ("DELETE", "/edges/1", "write"),
        ("GET", "/status", "operate"), ("GET", "/audit?limit=1", "operate"), ("POST", "/import", "write"), ("HEAD", "/export", "read"),
        ("GET", "/metrics", "operate"), ("GET", "/debug/tasks", "operate"), ("GET", "/audit/verification?no", "operate"),
        ("GET", "/health/ready", "none"), ("OPTIONS", "/nodes", "none"), ("POST", "/query", "read"), ("GET", "/imports", "read"),
        ("GET", "/count", "read"), ("POST", "/nodes", "write"), ("DELETE", "/nodes/1", "write"),
    ];

    public async Task TryAsync(Random random, string node, CancellationToken stop)
    {
        (string method, string template, string needed) = Requests[random.Next(Requests.Length)];
        string target = template.Replace("{node}", node, StringComparison.Ordinal);
        int rank = random.Next(HttpTokens.Roles.Length);
        string role = HttpTokens.Roles[rank];
        string token = rank > 0 ? HttpTokens.TokenOf(name, role) : random.Next(2) == 0 ? "guessed" : string.Empty;
        HttpReply reply = await ask(new HttpRequest(method, target) { Token = token }, stop);
        int refusal = HttpTokens.RefusalOf(role, needed);
        bool isRight = refusal == 0 ? reply.Status is not (401 or 403) : reply.Status == refusal || reply.Status is 0 or 503;
        if (!isRight)
        {
            world.Fail(
                ViolationClass.Safety, "http.role-misjudged",
                $"{name}: {method} {target} needs the role '{needed}', but returned {reply.Status} with the role '{role}'");
        }
    }
}
