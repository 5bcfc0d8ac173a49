using System.Net;
using System.Net.Sockets;
using System.Text;
using Docker.DotNet;
using DotNet.Testcontainers.Builders;
using DotNet.Testcontainers.Configurations;
using DotNet.Testcontainers.Containers;
using DotNet.Testcontainers.Networks;
using Testcontainers.Redis;
using Xunit;

namespace SimGraph.ContainerTests;

/// <summary>Each test expects what the Docker Engine API specifies.</summary>
public sealed class EngineTests
{
    private static RedisBuilder Redis => new("redis:7");

    [Fact]
    public async Task RunsCommands()
    {
        await using RedisContainer redis = Redis.WithEnvironment("WORD", "one").Build();
        await redis.StartAsync();
        ExecResult result = await redis.ExecAsync(["sh", "-c", "printf $WORD; pwd >&2; exit 3"]);
        Assert.Equal(("one", "/data\n", 3), (result.Stdout, result.Stderr, result.ExitCode));
        Assert.Equal(127, (await redis.ExecAsync(["no-such-program"])).ExitCode);
        Assert.Equal("42\n", (await redis.ExecScriptAsync("return 6 * 7")).Stdout);
    }

    [Fact]
    public async Task CopiesAndMountsFiles()
    {
        string folder = Directory.CreateTempSubdirectory().FullName;
        await File.WriteAllTextAsync(Path.Join(folder, "redis.conf"), "databases 3");
        await using RedisContainer redis = Redis.WithBindMount(folder, "/conf").WithCommand("/conf/redis.conf")
            .WithResourceMapping("early"u8.ToArray(), FilePath.Of("/data/a/b")).Build();
        await redis.StartAsync();
        Assert.Equal("databases\n3\n", await AskAsync(redis, "config", "get", "databases"));
        Assert.Equal("early"u8.ToArray(), await redis.ReadFileAsync("/data/a/b"));
        await redis.CopyAsync("late"u8.ToArray(), "/data/a/b");
        Assert.Equal("late", (await redis.ExecAsync(["cat", "a/b"])).Stdout);
        await Assert.ThrowsAsync<FileNotFoundException>(() => redis.ReadFileAsync("/data/c"));
    }

    [Fact]
    public async Task WaitsAndLogs()
    {
        using var attached = new MemoryStream();
        using IOutputConsumer consumer = Consume.RedirectStdoutAndStderrToStream(attached, Stream.Null);
        IWaitForContainerOS waits = Wait.ForUnixContainer().UntilMessageIsLogged("Ready to accept").UntilInternalTcpPortIsAvailable(6379)
            .UntilFileExists("/data/healthy", FileSystem.Container).UntilContainerIsHealthy();
        await using RedisContainer redis = Redis.WithOutputConsumer(consumer).WithWaitStrategy(waits)
            .WithCreateParameterModifier(static one => one.Healthcheck = new() { Test = ["CMD-SHELL", "sleep 2; : > healthy"] }).Build();
        await redis.StartAsync();
        Assert.Matches(@"(?m)^\d{4}-\S+Z .*Ready to accept", (await redis.GetLogsAsync()).Stdout);
        Assert.Equal(Encoding.UTF8.GetString(attached.ToArray()), (await redis.GetLogsAsync(timestampsEnabled: false)).Stdout);
        Assert.Empty((await redis.GetLogsAsync(since: DateTime.UtcNow)).Stdout);
    }

    [Fact]
    public async Task ResolvesAliasesInTheirNetwork()
    {
        await using INetwork network = new NetworkBuilder().Build();
        await using RedisContainer cache = Redis.WithNetwork(network).WithNetworkAliases("cache").Build();
        await using RedisContainer inside = Redis.WithNetwork(network).Build(), outside = Redis.Build();
        await Task.WhenAll(cache.StartAsync(), inside.StartAsync(), outside.StartAsync());
        await AskAsync(inside, "-h", "cache", "set", "from", "inside");
        await AskAsync(outside, "-h", "cache", "set", "from", "outside");
        Assert.Equal("inside\n", await AskAsync(cache, "get", "from"));
    }

    [Fact]
    public async Task StopsAndStarts()
    {
        await using RedisContainer redis = Redis.WithPortBinding(7000, 6379).Build(), rival = Redis.WithPortBinding(7000, 6379).Build();
        await redis.StartAsync();
        await AskAsync(redis, "set", "kept", "yes");
        await Assert.ThrowsAsync<DockerApiException>(() => rival.StartAsync());
        await redis.StopAsync();
        Assert.Equal((TestcontainersStates.Exited, 0), (redis.State, await redis.GetExitCodeAsync()));
        await Assert.ThrowsAsync<SocketException>(() => PingAsync(7000));
        await rival.StartAsync();
        Assert.Equal("+PONG", await PingAsync(7000));
        await rival.StopAsync();
        await redis.StartAsync();
        Assert.Equal("yes\n", await AskAsync(redis, "get", "kept"));
    }

    [Fact]
    public async Task Pauses()
    {
        await using RedisContainer redis = Redis.Build();
        await redis.StartAsync();
        await redis.PauseAsync();
        Task<string?> answer = PingAsync(redis.GetMappedPublicPort(6379));
        await Assert.ThrowsAsync<TimeoutException>(() => answer.WaitAsync(TimeSpan.FromSeconds(5)));
        await redis.UnpauseAsync();
        Assert.Equal("+PONG", await answer);
    }

    [Fact]
    public async Task ReportsAnExit()
    {
        await using RedisContainer redis = Redis.WithCommand("--no-such-option").Build();
        await Assert.ThrowsAnyAsync<Exception>(() => redis.StartAsync());
        Assert.Equal(1, await redis.GetExitCodeAsync());
        Assert.Contains("no-such-option", (await redis.GetLogsAsync()).Stderr, StringComparison.Ordinal);
    }

    [Fact]
    public async Task AnswersWithTheSpecifiedStatus()
    {
        const string Image = """{"Image":"redis"}""";
        (string Call, string Body, int Status)[] calls =
        [
            ("POST containers/create?name=a", Image, 201), ("POST containers/create?name=a", Image, 409),
            ("POST containers/create", "{", 400), ("POST containers/create", """{"Image":1}""", 400), ("GET containers/z/json", "", 404),
            ("POST containers/a/stop", "", 304), ("POST containers/a/kill", "", 409), ("POST containers/a/exec", "{}", 409),
            ("POST containers/a/start", "", 204), ("POST containers/a/start", "", 304), ("DELETE containers/a", "", 409),
            ("POST containers/a/restart", "", 204), ("HEAD containers/a/archive?path=/data", "", 200),
            ("GET containers/a/archive", "", 400),
            ("POST containers/a/kill", "", 204), ("POST containers/a/wait", "", 200), ("DELETE containers/a", "", 204),
            ("GET exec/z/json", "", 404), ("GET images/z/json", "", 200), ("DELETE networks/bridge", "", 403),
            ("POST volumes/create", """{"Name":"v"}""", 201), ("DELETE volumes/v", "", 204), ("GET volumes/v", "", 404),
        ];
        var engine = new UriBuilder(Environment.GetEnvironmentVariable("DOCKER_HOST")!) { Scheme = "http", Path = "v1.47/" };
        using var client = new HttpClient { BaseAddress = engine.Uri };
        foreach ((string call, string body, int status) in calls)
        {
            using var request = new HttpRequestMessage(new(call.Split(' ')[0]), call.Split(' ')[1]) { Content = new StringContent(body) };
            using HttpResponseMessage answer = await client.SendAsync(request);
            Assert.Equal((call, status), (call, (int)answer.StatusCode));
        }
    }

    [Fact]
    public async Task NeedsAnotherImage()
    {
        await using IContainer mongo = new ContainerBuilder("mongo:7").Build();
        await mongo.StartAsync();
        Assert.Equal(TestcontainersStates.Running, mongo.State);
    }

    private static async Task<string> AskAsync(RedisContainer redis, params string[] words) =>
        (await redis.ExecAsync(["redis-cli", .. words])).Stdout;

    private static async Task<string?> PingAsync(int port)
    {
        using var client = new TcpClient();
        await client.ConnectAsync(IPAddress.Loopback, port);
        await client.GetStream().WriteAsync("PING\r\n"u8.ToArray());
        using var reader = new StreamReader(client.GetStream());
        return await reader.ReadLineAsync();
    }
}
