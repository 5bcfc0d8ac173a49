using SimGraph.Http.Access;
using Xunit;

namespace SimGraph.Tests.Http.Access;

public sealed class AccessTests
{
    private static readonly string[] Roles = ["none", "read", "write", "operate"];

    private static readonly AccessTokens Tokens = AccessTokens.Parse(
        string.Join('\n', Roles[1..].Select(static role => TokenLine.Of($"owner-of-{role}", role, $"{role}-token"))), "tokens");

    [Theory]
    [InlineData("GET", "/", "none")]
    [InlineData("OPTIONS", "/nodes", "none")]
    [InlineData("GET", "/health/live", "none")]
    [InlineData("GET", "/health/ready", "none")]
    [InlineData("GET", "/nodes/1", "read")]
    [InlineData("HEAD", "/nodes/1", "read")]
    [InlineData("GET", "/nodes?label=a", "read")]
    [InlineData("GET", "/count", "read")]
    [InlineData("GET", "/scan", "read")]
    [InlineData("GET", "/nodes/1/traverse", "read")]
    [InlineData("POST", "/nodes", "write")]
    [InlineData("POST", "/commands", "write")]
    [InlineData("DELETE", "/nodes/1", "write")]
    [InlineData("PUT", "/edges/1/properties/a", "write")]
    [InlineData("GET", "/status", "operate")]
    [InlineData("GET", "/metrics", "operate")]
    [InlineData("GET", "/debug/tasks", "operate")]
    [InlineData("GET", "/audit", "operate")]
    [InlineData("GET", "/audit/verification", "operate")]
    public void Each_request_needs_a_role_and_higher_roles_include_lower_ones(string method, string target, string needed) =>
        HttpLab.Run(
            1,
            async lab =>
            {
                foreach (string role in Roles)
                {
                    int status = (await SendAsync(lab, method, target, role == "none" ? null : $"Bearer {role}-token")).Status;
                    bool isAllowed = Array.IndexOf(Roles, role) >= Array.IndexOf(Roles, needed);
                    Assert.Equal((role, isAllowed ? 0 : role == "none" ? 401 : 403), (role, status is 401 or 403 ? status : 0));
                }
            },
            tokens: Tokens);

    [Theory]
    [InlineData(null, "token-missing", "Bearer realm=\"simgraph\"")]
    [InlineData("Basic YWRhOnNlY3JldA==", "token-missing", "Bearer realm=\"simgraph\"")]
    [InlineData("Bearer", "token-missing", "Bearer realm=\"simgraph\"")]
    [InlineData("Bearer read-token2", "token-unknown", "Bearer realm=\"simgraph\", error=\"invalid_token\"")]
    [InlineData("Bearer read-token,write-token", "token-unknown", "Bearer realm=\"simgraph\", error=\"invalid_token\"")]
    public void A_missing_or_invalid_token_gets_a_bearer_challenge(string? authorization, string code, string challenge) => HttpLab.Run(
        1,
        async lab =>
        {
            MemoryExchange answer = await SendAsync(lab, "GET", "/count", authorization);
            Assert.Equal((401, code), (answer.Status, answer.Code));
            Assert.Equal([new("WWW-Authenticate", challenge)], answer.Head!.Headers);
        },
        tokens: Tokens);

    [Fact]
    public void The_scheme_is_case_insensitive() => HttpLab.Run(
        1, async lab => Assert.Equal(200, (await SendAsync(lab, "GET", "/count", "bearer  read-token")).Status), tokens: Tokens);

    [Fact]
    public void An_insufficient_role_is_reported_with_the_required_role_and_changes_nothing() => HttpLab.Run(
        1,
        async lab =>
        {
            MemoryExchange answer = await SendAsync(lab, "POST", "/nodes", "Bearer read-token");
            Assert.Equal("role-missing", answer.Code);
            Assert.Equal(
                [new("WWW-Authenticate", "Bearer realm=\"simgraph\", error=\"insufficient_scope\", scope=\"write\"")],
                answer.Head!.Headers);
            Assert.Equal(
                "POST /nodes needs a token with the role 'write'; the token of 'owner-of-read' has 'read'",
                answer.Json.GetProperty("detail").GetString());
            Assert.Equal("{\"nodes\":0}\n", (await SendAsync(lab, "GET", "/count", "Bearer read-token")).Text);
        },
        tokens: Tokens);

    [Fact]
    public void The_audit_log_names_the_owner_of_the_token() => HttpLab.Run(
        1,
        async lab =>
        {
            await SendAsync(lab, "POST", "/nodes", "Bearer write-token");
            await SendAsync(lab, "POST", "/nodes", "Bearer read-token");
            await SendAsync(lab, "POST", "/nodes", null);
            MemoryExchange log = await SendAsync(lab, "GET", "/audit", "Bearer operate-token");
            Assert.Equal(
                [("owner-of-write", "begun"), ("owner-of-write", "success"), ("owner-of-read", "denied"), ("tester", "denied")],
                log.Lines.Select(static line => System.Text.Json.JsonElement.Parse(line))
                    .Select(static line => (line.GetProperty("actor").GetString()!, line.GetProperty("outcome").GetString()!)));
            Assert.Contains("\"client\":\"tester\"", log.Lines[0], StringComparison.Ordinal);
        },
        tokens: Tokens);

    [Fact]
    public void The_audit_log_has_a_line_for_the_longest_request() => HttpLab.Run(
        1,
        async lab =>
        {
            string escapedInJson = new('\u0001', 64 * 1024);
            MemoryExchange created = await SendAsync(lab, "POST", $"/nodes?{new string('&', 64 * 1024)}", "Bearer write-token");
            MemoryExchange refused = await SendAsync(lab, escapedInJson, $"/{escapedInJson}", "Bearer write-token");
            MemoryExchange log = await SendAsync(lab, "GET", "/audit", "Bearer operate-token");
            Assert.Equal((201, 404), (created.Status, refused.Status));
            Assert.Collection(
                log.Lines,
                static line => Assert.Contains("\"outcome\":\"begun\"", line, StringComparison.Ordinal),
                static line => Assert.Contains("\"resource-bytes\":\"65543\",\"status\":\"201\"", line, StringComparison.Ordinal),
                static line => Assert.Contains("\"resource-bytes\":\"65537\",\"status\":\"404\"", line, StringComparison.Ordinal));
        },
        tokens: Tokens);

    [Theory]
    [InlineData("GET", "Host", "page.example:8080", "foreign-host")]
    [InlineData("POST", "Sec-Fetch-Site", "cross-site", "foreign-page")]
    public void A_valid_token_does_not_open_the_graph_to_foreign_pages(string method, string header, string value, string code) =>
        HttpLab.Run(
            1,
            async lab =>
            {
                var exchange = new MemoryExchange(method, "/nodes?label=a", "{}")
                {
                    Headers = { ["Authorization"] = "Bearer operate-token", ["Accept-Language"] = "en", [header] = value },
                };
                await lab.Services[0].ServeAsync(exchange);
                Assert.Equal((403, code), (exchange.Status, exchange.Code));
            },
            tokens: Tokens);

    private static async Task<MemoryExchange> SendAsync(HttpLab lab, string method, string target, string? authorization)
    {
        var exchange = new MemoryExchange(method, target, "{}");
        if (authorization is not null)
        {
            exchange.Headers.Add("Authorization", authorization);
        }

        await lab.Services[0].ServeAsync(exchange);
        return exchange;
    }
}
