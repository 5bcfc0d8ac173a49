using System.CommandLine;
using System.Text;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Logging;
using SimGraph.Server;
using SimGraph.Server.Configuration;
using SimGraph.Server.Telemetry;
using Xunit;

namespace SimGraph.Tests.Server;

public sealed class ConfigurationTests : IDisposable
{
    private readonly string _file = Path.GetTempFileName();

    public void Dispose() => File.Delete(_file);

    [Fact]
    public void The_command_line_overrides_the_environment_which_overrides_the_file()
    {
        ParseResult parsed = Parse(
            new ServerConfiguration(Variables("ID=2", "HEARTBEAT_MS=20", "MEMBER:0=3=c:1")),
            """{"Id":1, "Data":"@my data", "HeartbeatMs":10, "Member":["1=a:1","2=b:1"], "Audit":true, "Seed":[], /* note */ }""",
            "--id", "3");
        Assert.Empty(parsed.Errors);
        Assert.Equal(3, parsed.GetValue<int>("--id"));
        Assert.Equal(20, parsed.GetValue<int>("--heartbeat-ms"));
        Assert.Equal("@my data", parsed.GetValue<string>("--data"));
        Assert.Equal(["3=c:1"], parsed.GetValue<string[]>("--member")!);
        Assert.True(parsed.GetValue<bool>("--audit"));
    }

    [Fact]
    public void A_read_replica_is_configured_too()
    {
        ParseResult parsed = Parse(new ServerConfiguration(Variables("DATA=d")), """{"From":["a:1","b:1"]}""", "read-replica");
        Assert.Empty(parsed.Errors);
        Assert.Equal(["a:1", "b:1"], parsed.GetValue<string[]>("--from")!);
    }

    [Fact]
    public void Variables_of_Kubernetes_and_of_the_simulator_are_ignored_and_misspelled_ones_are_reported()
    {
        var configuration = new ServerConfiguration(Variables(
            "PORT=tcp://a:1", "PORT_8080_TCP_ADDR=a", "SERVICE_HOST=a", "SERVICE_PORT_HTTP=1", "HTTP_PORT=1", "SEED=7", "HTTP_TOKEN=t"));
        Assert.Empty(Parse(configuration, "{}").GetValue<string[]>("--seed")!);
        Assert.Equal(["SIMGRAPH_HTTP_TOKEN"], configuration.UnknownVariables);
    }

    [Fact]
    public void Categories_have_their_own_levels()
    {
        var configuration = new ServerConfiguration(Variables("Logging:LogLevel:SimGraph.Http=debug"));
        ParseResult parsed = Parse(configuration, """{"Logging":{"LogLevel":{"Default":"Error","SimGraph.Http":"None"}}}""");
        var level = Enum.Parse<LogLevel>(parsed.GetValue<string>("--log-level")!);
        using ILoggerFactory logging = new ServerLogging(level, LogFormat.Json, configuration.CategoryLevels).Create();
        Assert.True(logging.CreateLogger("SimGraph.Http").IsEnabled(LogLevel.Debug));
        Assert.False(logging.CreateLogger("SimGraph.Server").IsEnabled(LogLevel.Warning));
        Assert.False(logging.CreateLogger("Microsoft.AspNetCore").IsEnabled(LogLevel.Warning));
    }

    [Theory]
    [InlineData("""{"Htp":"a:1"}""", "Htp: unknown key; the keys are Id, Data,")]
    [InlineData("""{"Id":"one"}""", "Id: expected a 32-bit integer, found 'one'")]
    [InlineData("""{"Audit":"yes"}""", "Audit: expected true or false")]
    [InlineData("""{"HttpTokens":""}""", "HttpTokens: expected a value")]
    [InlineData("""{"Http":["a:1"]}""", "Http: expected a single value")]
    [InlineData("""{"Member":[{"Id":1}]}""", "Member: expected a list")]
    [InlineData("""{"HeartbeatMs":1,"heartbeat-ms":2}""", "--heartbeat-ms is set twice")]
    [InlineData("""{"Logging":{"LogLevel":{"SimGraph":"loud"}}}""", "Logging:LogLevel:SimGraph: expected one of Trace,")]
    [InlineData("""{"Logging":{"Console":{"QueueFullMode":"Wait"}}}""", "QueueFullMode: unknown key")]
    [InlineData("{\n\"Id\" 1}", "invalid JSON at line 2")]
    [InlineData("[]", "must be an object")]
    public void An_error_names_the_file_and_the_cause(string json, string cause)
    {
        string message = Assert.Throws<FormatException>(() => Parse(new ServerConfiguration(Variables()), json)).Message;
        Assert.Contains(_file, message, StringComparison.Ordinal);
        Assert.Contains(cause, message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("OTEL_SERVICE_NAME=a")]
    [InlineData("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT=http://a")]
    [InlineData("OTEL_EXPORTER_OTLP_ENDPOINT=http://a", "OTEL_METRICS_EXPORTER=none")]
    [InlineData("OTEL_EXPORTER_OTLP_ENDPOINT=http://a", "OTEL_SDK_DISABLED=true")]
    public void A_signal_is_off_without_an_endpoint_or_on_request(params string[] variables) =>
        Assert.Null(OtlpSignal.Read(Variables(variables), "METRICS"));

    [Theory]
    [InlineData("OTEL_EXPORTER_OTLP_ENDPOINT=collector:4317")]
    [InlineData("OTEL_EXPORTER_OTLP_HEADERS=key", "OTEL_EXPORTER_OTLP_ENDPOINT=http://a")]
    [InlineData("OTEL_EXPORTER_OTLP_METRICS_PROTOCOL=http/json", "OTEL_EXPORTER_OTLP_ENDPOINT=http://a")]
    public void An_invalid_OpenTelemetry_variable_is_reported_by_name(params string[] variables) => Assert.StartsWith(
        variables[0].Split('=')[0], Assert.Throws<FormatException>(() => OtlpSignal.Read(Variables(variables), "METRICS")).Message,
        StringComparison.Ordinal);

    private static IConfigurationRoot Variables(params string[] variables) => new ConfigurationBuilder().AddCommandLine(variables).Build();

    private ParseResult Parse(ServerConfiguration configuration, string json, params string[] arguments)
    {
        // Writes a byte order mark, as Windows editors do.
        File.WriteAllText(_file, json, Encoding.UTF8);
        return configuration.Parse(new ServerRootCommand(configuration).Root, [.. arguments, "--config", _file]);
    }
}
