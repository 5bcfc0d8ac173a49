using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using SimGraph.Coyote.Platform;
using SimGraph.Http;
using SimGraph.Http.Access;
using SimGraph.Http.Imports;
using SimGraph.Http.Prometheus;
using Xunit;

namespace SimGraph.CoyoteMemory.Tests.Races;

/// <summary>What concurrent HTTP requests share.</summary>
public sealed class HttpRaces
{
    [Fact]
    public void RequestGate_drains_the_requests_that_it_admitted() => Race.Explore([typeof(RequestGate)], async () =>
    {
        var gate = new RequestGate(requestsMax: 2);
        gate.Enter(isEndless: true);
        void Serve()
        {
            try
            {
                gate.Enter(isEndless: true);
                gate.Leave(isEndless: true);
            }
            catch (HttpProblemException)
            {
                Assert.True(gate.IsClosed);
            }
        }

        Task work = Race.RunTasksAsync(() => Race.RunAsync(Serve, () => gate.Leave(isEndless: true)), async () =>
        {
            Assert.True(await gate.CloseAsync(new CoyoteClock(), TimeSpan.FromHours(1)));
            Assert.Equal(0, gate.Count);
        });
        await Race.RepeatDuringAsync(work, () => Assert.True(gate.IsClosed || gate.Count <= 2));
    });

    [Fact]
    public void OpenRequests_cancels_a_request_that_begins_as_its_token_is_withdrawn() => Race.Explore([typeof(OpenRequests)], async () =>
    {
        AccessTokens tokens = ReadTokens("kept", "withdrawn");
        var open = new OpenRequests(() => tokens);
        OpenRequests.Permit? withdrawn = null;
        OpenRequests.Permit kept = open.Add("kept", AccessRole.Read);
        await Race.RunAsync(() => withdrawn = open.Add("withdrawn", AccessRole.Read), kept.Dispose, () =>
        {
            tokens = ReadTokens("kept");
            open.Review();
        });
        Assert.True(withdrawn!.Revoked.IsCancellationRequested);
        Assert.False(kept.Revoked.IsCancellationRequested);
    });

    [Fact]
    public void MetricFamily_is_written_while_it_records() => Race.Explore([typeof(MetricFamily)], async () =>
    {
        var family = new ValueFamily("requests", "counter", "Requests.", isSum: true);
        var page = new StringBuilder();
        await Race.RunAsync(() => family.Record("", 1), family.Clear, () => family.Write(page));
        Assert.True(page.Length == 0 || page.ToString().EndsWith("requests 1\n", StringComparison.Ordinal));
    });

    [Fact]
    public void RunningImport_shows_a_whole_report() => Race.Explore([typeof(RunningImport)], async () =>
    {
        var import = new RunningImport(name: null);
        using var text = new MemoryStream();
        await Race.RunAsync(() => import.Report(new(IsChecking: false, 1, 1, 1, 1)), () =>
        {
            using var writer = new Utf8JsonWriter(text);
            import.Write(writer);
        });
        using var shown = JsonDocument.Parse(text.ToArray());
        Assert.Equal(shown.RootElement.GetProperty("phase").ValueEquals("writing"), shown.RootElement.TryGetProperty("total", out _));
    });

    private static AccessTokens ReadTokens(params string[] secrets)
    {
        static string LineOf(string secret) => $"owner read {Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(secret)))}";
        return AccessTokens.Parse(string.Join('\n', secrets.Select(LineOf)), "tokens");
    }
}
