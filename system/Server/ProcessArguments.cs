using System.CommandLine;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Logging;
using SimGraph.Http.Monitoring;
using SimGraph.Server.Configuration;
using SimGraph.Server.Telemetry;

namespace SimGraph.Server;

/// <summary>The options for configuration, logs and monitoring, which nodes and read replicas share.</summary>
internal sealed class ProcessArguments(ServerConfiguration configuration)
{
    private readonly Option<string> _level = new("--log-level")
    {
        Description = "Lowest level that is logged: trace, debug, information, warning, error, critical or none.",
        DefaultValueFactory = _ => "information",
    };

    private readonly Option<string> _format = new("--log-format")
    {
        Description = "Format of log lines: simple, json or systemd.",
        DefaultValueFactory = _ => "simple",
    };

    private readonly Option<int> _growthWindowMs = new("--task-growth-window-ms")
    {
        Description = "Window of the alert on live tasks, in milliseconds. Growth in ten windows, by 100 tasks in total, raises it.",
        DefaultValueFactory = _ => (int)new TaskGrowthOptions().Window.TotalMilliseconds,
    };

    public void AddTo(Command command)
    {
        command.Options.Add(configuration.FileOption);
        command.Options.Add(_level);
        command.Options.Add(_format);
        command.Options.Add(_growthWindowMs);
    }

    /// <exception cref="FormatException">An option or a variable of OpenTelemetry is invalid.</exception>
    public ProcessOptions Read(ParseResult parsed)
    {
        var logging = new ServerLogging(
            SettingValues.ReadName<LogLevel>(parsed.GetValue(_level), _level.Name),
            SettingValues.ReadName<LogFormat>(parsed.GetValue(_format), _format.Name),
            configuration.CategoryLevels);
        int window = parsed.GetValue(_growthWindowMs);
        if (window < 10)
        {
            throw new FormatException($"{_growthWindowMs.Name}: expected at least 10, found {window}");
        }

        IConfiguration environment = new ConfigurationBuilder().AddEnvironmentVariables().Build();
        return new ProcessOptions(
            logging, new TaskGrowthOptions { Window = TimeSpan.FromMilliseconds(window) }, OtlpSignal.Read(environment, "METRICS"),
            OtlpSignal.Read(environment, "TRACES"), configuration.UnknownVariables);
    }

    /// <summary>Reports an invalid option; returns the exit code.</summary>
    public async Task<int> RefuseAsync(Exception reason)
    {
        await ExitMessage.WriteAsync(reason.Message + configuration.Origins);
        return ExitCodes.Usage;
    }
}
