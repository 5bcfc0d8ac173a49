using Microsoft.Extensions.Logging;
using SimGraph.Runtime;
using SimGraph.Runtime.Time;

namespace SimGraph.Http.Monitoring;

/// <summary>Warns when the number of live tasks keeps growing; event ids 8080 to 8089.</summary>
public sealed partial class TaskGrowthAlert
{
    private readonly IPlatform _platform;
    private readonly Func<int> _liveTasks;
    private readonly TaskGrowthOptions _options;
    private volatile bool _isRaised;

    /// <param name="platform">Provides the clock and the log.</param>
    /// <param name="liveTasks">Counts the tasks of this process; called once for each sample.</param>
    /// <param name="options">Validated here.</param>
    public TaskGrowthAlert(IPlatform platform, Func<int> liveTasks, TaskGrowthOptions options)
    {
        ArgumentNullException.ThrowIfNull(platform);
        ArgumentNullException.ThrowIfNull(liveTasks);
        ArgumentNullException.ThrowIfNull(options);
        options.Validate();
        _platform = platform;
        _liveTasks = liveTasks;
        _options = options;
    }

    /// <summary>True while the number keeps growing. Thread-safe.</summary>
    public bool IsRaised => _isRaised;

    /// <summary>Takes samples until it is cancelled. The caller runs it once, in a scope of its own.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        ILogger logger = _platform.Logging.CreateLogger("SimGraph.Monitoring");
        var detector = new TaskGrowthDetector(_options);
        while (true)
        {
            await _platform.Clock.DelayAsync(_options.Window / _options.SamplesPerWindow, cancellationToken);
            int count = _liveTasks();
            detector.Add(count);
            if (detector.IsGrowing && !_isRaised)
            {
                _isRaised = true;
                LogRaised(logger, detector.Baseline, count);
            }
            else if (!detector.IsGrowing && _isRaised)
            {
                _isRaised = false;
                LogCleared(logger, count);
            }
        }
    }

    [LoggerMessage(EventId = 8080, Level = LogLevel.Warning,
        Message = "The number of live tasks keeps growing, from {Baseline} to {Count}: GET /debug/tasks lists them")]
    private static partial void LogRaised(ILogger logger, int baseline, int count);

    [LoggerMessage(EventId = 8081, Level = LogLevel.Information, Message = "The number of live tasks has stopped growing, and is {Count}")]
    private static partial void LogCleared(ILogger logger, int count);
}
